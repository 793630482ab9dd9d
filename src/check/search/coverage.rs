//! Tracks the progress made by the explored runs. A search in which nothing is chosen passes vacuously.

use crate::check::{Bounds, Goal, Lack, checks, lack};
use crate::protocol::{FieldValue, Node, NodeId, NodeSet, NodeState, Phase, Sequence, Setup};
use crate::sim::{Ledger, World};
use serde::{Deserialize, Serialize};

/// The progress made by the explored runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Coverage {
    /// The kind of result that is counted, or `None` if the protocol only elects leaders.
    pub(crate) milestone: Option<Milestone>,
    /// The most slots that one run filled. Without a log, it is 1 if a value was chosen or a transaction decided.
    pub slots: u32,
    /// The most slots filled by a run with a leader change, or `None` if there was no such run.
    pub slots_with_leader_change: Option<u32>,
    /// Whether another node can take over in this protocol.
    pub can_change_leader: bool,
}

/// The result that a protocol works towards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Milestone {
    Choice,
    Decision,
    Execution,
}

impl Coverage {
    pub(super) fn new(setup: &Setup) -> Self {
        let checks = checks(setup);
        Coverage {
            milestone: checks.milestone,
            slots: 0,
            slots_with_leader_change: None,
            can_change_leader: checks.changes_leader,
        }
    }

    /// Whether some run reached a result and some run changed leader. Each condition applies only if the protocol
    /// supports it.
    pub fn is_adequate(&self) -> bool {
        (self.milestone.is_none() || self.slots > 0)
            && (!self.can_change_leader || self.slots_with_leader_change.is_some())
    }

    /// A complete search for violations shows nothing if no run reached a result. Returns the key of the bound that is
    /// then in the way.
    #[doc(hidden)]
    pub fn bound_to_raise(&self, root: &World, bounds: &Bounds, goals: &[Goal]) -> Option<&'static str> {
        let is_vacuous = self.milestone.is_some() && self.slots == 0 && goals.iter().all(Goal::is_safety);
        is_vacuous.then(|| match lack(root) {
            Some((Lack::Voters(_) | Lack::Proposers, _))
                if u32::from(bounds.restarts) < root.down().len() =>
            {
                "restarts"
            }
            Some((Lack::Links(_), _)) if bounds.partitions == 0 => "partitions",
            _ if bounds.proposals == 0 || root.timers().is_empty() => "proposals",
            _ => "timers",
        })
    }

    /// Records a state, given the nodes that were leader on the path to it.
    pub(super) fn record<'a>(
        &mut self,
        settled: u32,
        nodes: impl Iterator<Item = &'a Node>,
        leaders: NodeSet,
    ) {
        let slots = match self.milestone {
            Some(Milestone::Execution) => {
                nodes.filter_map(Node::executed).map(Sequence::len).max().unwrap_or(0)
            }
            _ => settled,
        };
        self.slots = self.slots.max(slots);
        if leaders.len() > 1 {
            self.slots_with_leader_change = self.slots_with_leader_change.max(Some(slots));
        }
    }
}

/// Returns the number of slots with a chosen value or a decision.
pub(super) fn settled(ledger: &Ledger) -> u32 {
    let slots: u32 = ledger.slots.pages().map(|page| u32::from(!page.chosen.is_empty())).sum();
    slots.max(u32::from(!ledger.chosen.is_empty() || !ledger.decisions.is_empty()))
}

/// Whether a node is a leader, a proposer in phase 2, or a server that continues alone.
pub(super) fn leads(world: &World, id: NodeId) -> bool {
    let node = world.node(id);
    let is_alone = || world.fields(id).iter().any(|field| field.value == FieldValue::State(NodeState::Alone));
    node.leads() || node.phase() == Phase::Accepting || (node.executed().is_some() && is_alone())
}

pub(super) fn leaders(world: &World) -> NodeSet {
    world.setup().nodes().filter(|&node| leads(world, node)).collect()
}
