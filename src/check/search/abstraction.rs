//! What of a world counts for what a search looks for: its gist.
//!
//! Such a search need neither tell all worlds apart nor try everything that can happen in them. Worlds with one gist go on
//! alike, so whatever is looked for is as many steps away from the one as from the other; and what has no part in any
//! shortest run is not tried. So it finds runs as short as any, and finds nothing only where there is nothing. Why that is
//! so, and of which worlds a search may begin in, each construction says for itself; `tests/check/abstraction.rs`,
//! `tests/check/gist_anywhere.rs` and `tests/check/pmmc_gist.rs` hold it against the search that leaves nothing out.

use super::bounds::{Bounds, Spent};
use super::goal::Goal;
use crate::check::checks;
use crate::sim::{Event, World};
use foldhash::quality::FixedState;
use std::hash::{BuildHasher, Hash};
use std::rc::Rc;

/// Reads the gist of a world.
pub(crate) trait Abstraction {
    /// Whether an event may as well happen at once.
    fn is_free(&self, _: &Event) -> bool {
        false
    }

    /// Whether an event can have a part in a shortest run from here.
    fn has_part(&self, event: &Event) -> bool;

    /// All of it in 64 bits, with what is used up of the bounds.
    fn fingerprint(&self) -> u64;

    /// Of the moves, each with its place among all, those that can have a part in a shortest run from here.
    fn choose(&self, moves: Vec<Event>) -> Vec<(u16, Event)> {
        let mut moves: Vec<(u16, Event)> = (0..).zip(moves).collect();
        if let Some(free) = moves.iter().position(|(_, event)| self.is_free(event)) {
            return vec![moves.swap_remove(free)];
        }
        moves.retain(|(_, event)| self.has_part(event));
        moves
    }
}

/// A protocol that has state abstractions.
pub(crate) trait Reducible {
    /// A reduction that is sound for this search, if there is one.
    fn reduction(&self, root: &World, bounds: &Bounds, goals: &[Goal]) -> Option<Rc<dyn Reduction>>;
}

/// Maps the states of one search to their abstractions.
pub(crate) trait Reduction {
    fn read<'a>(
        &'a self,
        world: &'a World,
        bounds: &'a Bounds,
        spent: &'a Spent,
    ) -> Box<dyn Abstraction + 'a>;
}

pub(super) fn reduction(root: &World, bounds: &Bounds, goals: &[Goal]) -> Option<Rc<dyn Reduction>> {
    checks(root.setup()).reduction?.reduction(root, bounds, goals)
}

pub(crate) fn of(what: &impl Hash) -> u64 {
    FixedState::with_seed(2).hash_one(what)
}

pub(crate) fn sum(parts: impl Iterator<Item = u64>) -> u64 {
    parts.fold(0, u64::wrapping_add)
}
