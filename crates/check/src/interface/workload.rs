//! The protocol-specific inputs to the random search.

use crate::{Invariant, Property};
use protocol::{Member, NodeId, NodeSet, Role, Setup, Value};
use sim::{Event, Step, World};

pub trait Workload {
    /// Returns clusters with the same rules and enough nodes to expose rare bugs.
    fn larger_clusters(&self) -> Vec<Setup>;

    /// Returns the other kinds of cluster that lessons use, with the same rules.
    fn variants(&self) -> Vec<Setup> {
        Vec::new()
    }

    /// Returns the commands that may be submitted in this state.
    fn commands(&self, world: &World) -> Vec<&'static str>;

    /// Returns the request that an exhaustive search may make to each node. By default, each replica gets its own value.
    fn direct_requests(&self, setup: &Setup) -> Vec<(NodeId, Value)> {
        setup.with_role(Role::Replica).zip(setup.cluster().values().into_iter().cloned()).collect()
    }

    /// Returns the cluster's change of members, if the search should guide runs through one.
    fn reconfiguration(&self) -> Option<Reconfiguration> {
        None
    }

    /// Whether the protocol claims one of its properties under its assumptions.
    fn claims(&self, _property: Property) -> bool {
        true
    }

    /// Whether the protocol promises to serve requests from this state on, if these nodes run and no more faults occur.
    fn promises_progress(&self, _world: &World, _running: NodeSet) -> bool {
        false
    }

    /// Whether that promise includes executing every chosen command without a further request.
    fn catches_up_when_idle(&self) -> bool {
        false
    }

    /// Whether the protocol assumes that a silent node has crashed.
    fn assumes_accurate_timeouts(&self) -> bool {
        false
    }

    /// Whether the protocol's assumptions allow a timeout, a fault or a local step. Most protocols allow all of them.
    fn admits(&self, _world: &World, _event: &Event) -> bool {
        true
    }

    /// Returns a fingerprint of a node's relevant state, other than its vote, executed commands and leadership.
    fn detail(&self, _world: &World, _node: NodeId) -> u64 {
        0
    }

    /// Returns the protocol-specific invariant that this step violated, if any.
    fn broken_invariant(&self, _world: &World, _step: &Step) -> Option<Invariant> {
        None
    }
}

/// A change of members.
pub struct Reconfiguration {
    pub command: Value,
    /// The servers that belong only to the old configuration.
    pub leaving: NodeSet,
}

/// Enough different values for three ballots to compete.
pub(crate) const VALUES: [&str; 3] = ["x", "y", "z"];

/// Returns the servers of a single-decree cluster. The first three propose [`VALUES`].
pub(crate) fn competing_servers(count: usize) -> Vec<Member> {
    Member::numbered('S', count, &VALUES.map(Some))
}

/// Changes a cluster by each list of settings, in the notation of links. A setting that the cluster lacks is left out.
pub(crate) fn variants_of(base: Option<&Setup>, changes: &[&str]) -> Vec<Setup> {
    let variant = |settings: &&str| {
        let base = base?;
        let mut variant = base.clone();
        for (key, value) in settings.split('&').filter_map(|setting| setting.split_once('=')) {
            variant.cluster_mut().set(key, value).ok();
        }
        // A variant must not be unsafe by itself, as plain ballots are if two proposers share them.
        let has_same_warnings = variant.cluster().validate() == base.cluster().validate();
        (has_same_warnings && variant != *base).then_some(variant)
    };
    changes.iter().filter_map(variant).collect()
}
