//! What the random search needs to know about a protocol.

use crate::check::properties::invariants::Invariant;
use crate::check::{Property, properties};
use crate::protocol::{Member, NodeId, Setup};
use crate::sim::{Event, Step, World};

pub(crate) trait Workload {
    /// Clusters with the same rules, and enough nodes to expose rare bugs.
    fn larger_clusters(&self) -> Vec<Setup>;

    /// The commands that may be given to a node now.
    fn commands(&self, world: &World) -> Vec<&'static str>;

    /// The properties that the protocol claims under its assumptions.
    fn properties(&self, setup: &Setup) -> Vec<Property> {
        properties(setup).to_vec()
    }

    /// Whether the protocol assumes that a silent node has crashed.
    fn assumes_accurate_timeouts(&self) -> bool {
        false
    }

    /// Whether the protocol's assumptions allow a timeout or a fault. Most protocols assume nothing about either.
    fn admits(&self, _world: &World, _event: &Event) -> bool {
        true
    }

    /// A fingerprint of what matters about a node, besides its vote, its executed commands and whether it leads.
    fn detail(&self, _world: &World, _node: NodeId) -> u64 {
        0
    }

    /// The protocol's own invariant that this step has broken, if any.
    fn broken_invariant(&self, _world: &World, _step: &Step) -> Option<Invariant> {
        None
    }
}

/// Enough different values for three ballots to compete.
pub(crate) const VALUES: [&str; 3] = ["x", "y", "z"];

/// The servers of a single-decree cluster, the first of which want [`VALUES`].
pub(crate) fn competing_servers(count: usize) -> Vec<Member> {
    Member::numbered('S', count, &VALUES.map(Some))
}
