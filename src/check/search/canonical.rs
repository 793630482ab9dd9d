//! Worlds up to an order-preserving renaming of numbers: numbers only grow, so no world comes twice as it was, but it may
//! come again with higher ones.
//!
//! The renaming is a bisimulation, as long as all that rules do with numbers is to compare them and to go on to the next
//! one. What is next depends on a node's own last number, on what it has heard, and on its step, not on what is free. So
//! numbers from the lowest that a node may still go on from keep their distances, moved by whole steps. Lower ones are only
//! compared any more: they become 1, 2, …, and gaps are closed. Nodes stay who they are, since they break ties. It would be
//! none for a rule that adds two numbers or asks for a certain one, nor where a number must not exceed a bound: the greatest
//! that a proposer may use is left out of account.
//!
//! What else of a world counts, each construction says for itself.

use crate::check::checks;
use crate::protocol::{Act, Ballot, NodeId, NodeSet, Setup};
use crate::sim::{Event, World};
use foldhash::quality::FixedState;
use std::hash::{BuildHasher, Hash};

/// What a search for livelocks must know of a construction in which nodes compete for a choice.
pub(crate) trait Contention {
    /// Whether a livelock needs failure detectors that keep suspecting a live leader.
    fn needs_false_suspicion(&self) -> bool {
        false
    }

    /// A world's fingerprint up to renumbering. Left out is what has no influence on whether something will be chosen, as
    /// long as nothing fails and no timer is needed.
    fn fingerprint(&self, world: &World) -> u64;

    /// Something that can happen at any time with the same effect, if there is something.
    fn free(&self, world: &World) -> Option<Event>;

    /// Who goes on to a new number by an event, if somebody does.
    fn bidder(&self, _: &World, event: &Event) -> Option<NodeId> {
        match event {
            Event::Act(node, Act::Prepare { .. }) => Some(*node),
            _ => None,
        }
    }

    /// Whether a node's number may still lead somewhere, so that the node does not give it up.
    fn is_busy(&self, world: &World, node: NodeId) -> bool {
        let is_its = |ballot: Ballot| ballot.proposer == node;
        world.in_flight().iter().any(|packet| packet.message.ballot().is_some_and(is_its))
            || world.acts(node).iter().any(|act| !matches!(act, Act::Prepare { .. }))
    }

    /// Whether a loop may begin in a world, in which this can happen: somebody waits for a choice, and no message is on its
    /// way, so that what is sent in the loop arrives in it.
    fn begins(&self, world: &World, _: &[Event]) -> bool {
        world.in_flight().is_empty()
    }

    /// Whose messages are on their way, where loops may begin all the same: they have arrived when the node tries again, so
    /// it must do that in the loop.
    fn open(&self, _: &World) -> NodeSet {
        NodeSet::default()
    }

    /// Whether there is nothing more to choose.
    fn is_over(&self, _: &World) -> bool {
        false
    }
}

pub(super) fn contention(setup: &Setup) -> Option<&dyn Contention> {
    checks(setup).livelock.ok()
}

/// A world's fingerprint up to renumbering; none where there are no rivals.
pub fn fingerprint(world: &World) -> Option<u64> {
    contention(world.setup()).map(|contention| contention.fingerprint(world))
}

pub(crate) fn of(what: &impl Hash) -> u64 {
    FixedState::with_seed(1).hash_one(what)
}

pub(crate) fn sum(parts: &mut dyn Iterator<Item = u64>) -> u64 {
    parts.fold(0, u64::wrapping_add)
}

/// The new numbers.
pub(crate) struct CanonicalBallots {
    /// The numbers that are only compared any more, in order.
    low: Vec<u32>,
    /// What the first of them becomes.
    first: u32,
    /// The lowest number that a node may still go on from.
    level: u32,
    /// What is taken from it and from all above.
    shift: u32,
}

impl CanonicalBallots {
    /// Given are the numbers in a world, the lowest that there is at all, the lowest that a node may still go on from, by how
    /// much that may sink at most, and the step in which it must.
    pub(crate) fn new(mut low: Vec<u32>, first: u32, level: u32, room: u32, step: u32) -> Self {
        low.retain(|round| *round < level);
        low.sort_unstable();
        low.dedup();
        // What is higher does not come below what is lower.
        let canonical = u32::try_from(low.len()).unwrap_or(u32::MAX);
        let room = room.min(level.saturating_sub(canonical.saturating_add(first)));
        let step = step.max(1);
        CanonicalBallots { low, first, level, shift: room / step * step }
    }

    pub(crate) fn round(&self, round: u32) -> u32 {
        if round >= self.level {
            return round - self.shift;
        }
        let place = self.low.binary_search(&round);
        place.map_or(0, |place| u32::try_from(place).unwrap_or(u32::MAX) + self.first)
    }

    pub(crate) fn ballot(&self, ballot: Ballot) -> Ballot {
        Ballot { round: self.round(ballot.round), ..ballot }
    }
}
