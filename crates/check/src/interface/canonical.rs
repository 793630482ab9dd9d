//! Ballot canonicalization. Ballots only grow, so a livelock repeats a state only up to an order-preserving renaming of
//! ballots.
//!
//! The renaming is a bisimulation as long as the rules only compare ballots and advance to the next one. A node's next
//! round depends on its last round, the rounds it has seen and its stride, not on which rounds are unused. Rounds at or
//! above the lowest from which a node may still advance therefore keep their distances and shift by whole strides.
//! Lower rounds are only compared, so they are renumbered consecutively. Node ids are preserved because they break
//! ties.
//!
//! It would not be a bisimulation for a rule that adds ballots, tests for a specific ballot or imposes an upper bound.
//! The maximum round that a proposer may use is ignored.
//!
//! Each protocol's `canonical.rs` defines which other state is relevant.

use foldhash::quality::FixedState;
use protocol::saturating_u32;
use protocol::{Act, Ballot, NodeId, NodeSet};
use sim::{Event, World};
use std::hash::{BuildHasher, Hash};

/// Livelock support for a protocol in which nodes compete to get a value chosen.
pub trait Contention {
    /// Whether a livelock needs failure detectors that keep suspecting a live leader.
    fn needs_false_suspicion(&self) -> bool {
        false
    }

    /// Returns a state's fingerprint up to ballot renaming. It omits whatever cannot affect whether a value is chosen,
    /// assuming no faults and no need for timers.
    fn fingerprint(&self, world: &World) -> u64;

    /// Returns an enabled event that commutes with all others, if any.
    fn independent_event(&self, world: &World) -> Option<Event>;

    /// Returns the node that starts a new ballot in this event, if any.
    fn preparing_node(&self, _: &World, event: &Event) -> Option<NodeId> {
        match event {
            Event::Act(node, Act::Prepare { .. }) => Some(*node),
            _ => None,
        }
    }

    /// Whether a node's ballot can still make progress, so that the node does not abandon it.
    fn is_busy(&self, world: &World, node: NodeId) -> bool {
        let is_its = |ballot: Ballot| ballot.proposer == node;
        world.in_flight().iter().any(|packet| packet.message.ballot().is_some_and(is_its))
            || world.acts(node).iter().any(|act| !matches!(act, Act::Prepare { .. }))
    }

    /// Whether a cycle may start here, given the enabled events. By default, a choice must be outstanding and the
    /// network empty, so that everything sent in the cycle is delivered in it.
    fn can_start_cycle(&self, world: &World, _: &[Event]) -> bool {
        world.in_flight().is_empty()
    }

    /// Returns the nodes with messages in flight at the start of a cycle. Each must retry within the cycle, which
    /// ensures that its messages have arrived.
    fn must_retry(&self, _: &World) -> NodeSet {
        NodeSet::default()
    }

    /// Whether nothing is left to choose.
    fn is_over(&self, _: &World) -> bool {
        false
    }
}

pub(crate) fn hash_of(value: &impl Hash) -> u64 {
    FixedState::with_seed(1).hash_one(value)
}

pub(crate) fn sum(parts: &mut dyn Iterator<Item = u64>) -> u64 {
    parts.fold(0, u64::wrapping_add)
}

/// An order-preserving renaming of rounds.
pub(crate) struct CanonicalBallots {
    /// The rounds that are only used in comparisons, sorted.
    low: Vec<u32>,
    /// The canonical value of the first round in `low`.
    first: u32,
    /// The lowest round from which a node may still advance.
    level: u32,
    /// The amount subtracted from rounds at or above `level`.
    shift: u32,
}

impl CanonicalBallots {
    /// Builds the renaming from a state's rounds (`low`), the minimum round (`first`) and the lowest round from which a
    /// node may advance (`level`). The shift is a multiple of `step` and at most `room`.
    pub(crate) fn new(mut low: Vec<u32>, first: u32, level: u32, room: u32, step: u32) -> Self {
        low.retain(|round| *round < level);
        low.sort_unstable();
        low.dedup();
        // Shifted rounds must stay above the renumbered low rounds.
        let canonical = saturating_u32(low.len());
        let room = room.min(level.saturating_sub(canonical.saturating_add(first)));
        let step = step.max(1);
        CanonicalBallots { low, first, level, shift: room / step * step }
    }

    pub(crate) fn round(&self, round: u32) -> u32 {
        if round >= self.level {
            return round - self.shift;
        }
        let index = self.low.binary_search(&round);
        index.map_or(0, |index| saturating_u32(index) + self.first)
    }

    pub(crate) fn ballot(&self, ballot: Ballot) -> Ballot {
        Ballot { round: self.round(ballot.round), ..ballot }
    }
}
