//! What of a world counts for what a search looks for: its gist.
//!
//! Such a search need neither tell all worlds apart nor try everything that can happen in them. Worlds with one gist go on
//! alike, so whatever is looked for is as many steps away from the one as from the other; and what has no part in any
//! shortest run is not tried. So it finds runs as short as any, and finds nothing only where there is nothing. Why that is
//! so, and of which worlds a search may begin in, each construction says for itself; `tests/check/gist.rs`,
//! `tests/check/gist_anywhere.rs` and `tests/check/pmmc_gist.rs` hold it against the search that leaves nothing out.

mod pmmc;
mod synod;

use super::bounds::{Bounds, Spent};
use super::goal::Goal;
use crate::protocol::Setup;
use crate::sim::{Event, World};
use foldhash::quality::FixedState;
use std::hash::{BuildHasher, Hash};

/// Reads the gist of a world.
pub(super) trait Gist {
    /// Whether an event may as well happen at once.
    fn is_free(&self, _: &Event) -> bool {
        false
    }

    /// Whether an event can have a part in a shortest run from here.
    fn has_part(&self, event: &Event) -> bool;

    /// All of it in 64 bits, with what is used up of the bounds.
    fn print(&self) -> u64;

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

/// What a search asks for, where the gist of worlds is enough.
#[derive(Clone, Copy, Debug)]
pub(super) enum Interest {
    /// Of single-decree Paxos.
    Synod(synod::Interest),
    /// Whether two commands get into a slot.
    Slots,
}

impl Interest {
    /// What these goals ask for in a search from a world; none if the gist is not enough for them.
    pub(super) fn of(root: &World, bounds: &Bounds, goals: &[Goal]) -> Option<Self> {
        match &**root.setup() {
            Setup::Synod(config) => synod::Interest::of(config, root, goals).map(Interest::Synod),
            Setup::Pmmc(config) => pmmc::is_enough(config, root, bounds, goals).then_some(Interest::Slots),
            _ => None,
        }
    }

    /// The gist of a world on the way to which so much of the bounds was used up.
    pub(super) fn read<'a>(
        self,
        world: &'a World,
        bounds: &'a Bounds,
        spent: &'a Spent,
    ) -> Box<dyn Gist + 'a> {
        match (self, &**world.setup()) {
            (Interest::Synod(interest), Setup::Synod(config)) => {
                Box::new(synod::Gist { world, config, interest, bounds, spent })
            }
            (Interest::Slots, Setup::Pmmc(config)) => Box::new(pmmc::Gist { world, config, spent }),
            _ => unreachable!("nothing else has a gist"),
        }
    }
}

fn of(what: &impl Hash) -> u64 {
    FixedState::with_seed(2).hash_one(what)
}

fn sum(parts: impl Iterator<Item = u64>) -> u64 {
    parts.fold(0, u64::wrapping_add)
}
