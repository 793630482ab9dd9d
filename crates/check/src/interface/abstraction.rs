//! State abstraction: the part of a state that is relevant to a search's goals.
//!
//! States with the same abstraction are equally far from any goal, so the search merges them. It also skips events that
//! occur in no shortest run. It therefore still finds a shortest run whenever one exists.
//!
//! Each protocol documents why its abstraction is sound and from which states a search may start.
//! `tests/check/abstraction.rs`, `tests/check/abstraction_anywhere.rs` and `tests/check/pmmc_abstraction.rs` compare
//! the results with the full search.

use crate::{Bounds, Goal, Spent};
use foldhash::quality::FixedState;
use sim::{Event, World};
use std::hash::{BuildHasher, Hash};
use std::rc::Rc;

/// The abstract view of one state.
pub trait Abstraction {
    /// Whether an event can be taken immediately without exploring alternatives.
    fn is_free(&self, _: &Event) -> bool {
        false
    }

    /// Whether an event can occur in a shortest run from here.
    fn is_relevant(&self, event: &Event) -> bool;

    /// A fingerprint of the abstract state and the budget spent.
    fn fingerprint(&self) -> u64;

    /// Returns the moves that can occur in a shortest run from here, with their original indices.
    fn choose(&self, moves: Vec<Event>) -> Vec<(u16, Event)> {
        let mut moves: Vec<(u16, Event)> = (0..).zip(moves).collect();
        if let Some(free) = moves.iter().position(|(_, event)| self.is_free(event)) {
            return vec![moves.swap_remove(free)];
        }
        moves.retain(|(_, event)| self.is_relevant(event));
        moves
    }
}

/// A protocol that has state abstractions.
pub trait Reducible {
    /// Returns a reduction that is sound for this search, if there is one.
    fn reduction(&self, root: &World, bounds: &Bounds, goals: &[Goal]) -> Option<Rc<dyn Reduction>>;
}

/// Maps the states of one search to their abstractions.
pub trait Reduction {
    fn read<'a>(
        &'a self,
        world: &'a World,
        bounds: &'a Bounds,
        spent: &'a Spent,
    ) -> Box<dyn Abstraction + 'a>;
}

pub(crate) fn hash_of(value: &impl Hash) -> u64 {
    FixedState::with_seed(2).hash_one(value)
}

pub(crate) fn sum(parts: impl Iterator<Item = u64>) -> u64 {
    parts.fold(0, u64::wrapping_add)
}
