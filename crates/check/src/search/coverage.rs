//! Tracks the progress made by the explored runs. A search in which nothing is chosen passes vacuously.

use crate::interface::checks::Milestone;
use crate::{Bounds, Goal, Lack, checks, lack};
use protocol::{Act, FieldValue, Node, NodeId, NodeSet, NodeState, Phase, Sequence, Setup};
use serde::{Deserialize, Serialize};
use sim::{Event, Ledger, World};

/// The progress made by the explored runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coverage {
    /// The kind of result that is counted, or `None` if the protocol only elects leaders.
    pub milestone: Option<Milestone>,
    /// The most slots that one run filled. Without a log, it is 1 if a value was chosen or a transaction decided.
    pub slots: u32,
    /// The most slots filled by a run with a leader change, or `None` if there was no such run.
    pub slots_with_leader_change: Option<u32>,
    /// Whether another node can take over in this protocol.
    pub can_change_leader: bool,
    /// Whether any run had a leader.
    has_leader: bool,
}

/// Why a search could decide nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortage {
    /// The bound with this key is too low.
    Bound(&'static str),
    /// Nobody has a value or a request, so no bound would help.
    Work,
}

impl Coverage {
    pub(super) fn new(setup: &Setup) -> Self {
        let checks = checks(setup);
        Coverage {
            milestone: checks.milestone,
            slots: 0,
            slots_with_leader_change: None,
            can_change_leader: checks.changes_leader,
            has_leader: false,
        }
    }

    /// Whether some run reached a result and some run changed leader. Each condition applies only if the protocol
    /// supports it.
    pub fn is_adequate(&self) -> bool {
        (self.milestone.is_none() || self.slots > 0)
            && (!self.can_change_leader || self.slots_with_leader_change.is_some())
    }

    /// A complete search for violations shows nothing if no run reached a result. Returns what is then in the way.
    pub fn shortage(&self, root: &World, bounds: &Bounds, goals: &[Goal]) -> Option<Shortage> {
        let has_result = if self.milestone.is_some() { self.slots > 0 } else { self.has_leader };
        if has_result || goals.iter().any(|goal| matches!(goal, Goal::Stuck | Goal::Livelock(_))) {
            return None;
        }
        let restarts = u32::from(bounds.restarts);
        Some(match lack(root) {
            Some((Lack::Voters(up), needed)) if up + restarts < needed => Shortage::Bound("restarts"),
            Some((Lack::Proposers, _)) if restarts == 0 => Shortage::Bound("restarts"),
            Some((Lack::Links(_), _)) if bounds.partitions == 0 => Shortage::Bound("partitions"),
            _ if !has_work(root) => Shortage::Work,
            _ if bounds.proposals == 0 || root.timers().is_empty() => Shortage::Bound("proposals"),
            _ => Shortage::Bound("timers"),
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
        self.has_leader |= !leaders.is_empty();
        if leaders.len() > 1 {
            self.slots_with_leader_change = self.slots_with_leader_change.max(Some(slots));
        }
    }
}

/// Whether there would be something to decide if every node were running.
fn has_work(root: &World) -> bool {
    let mut world = root.clone();
    for node in root.down().iter() {
        world.apply(&Event::Restart(node)).expect("the node is down");
    }
    let setup = world.setup();
    let checks = checks(setup);
    let mut acts = setup.nodes().flat_map(|node| world.acts(node));
    checks.backlog.is_outstanding(&world)
        || !checks.workload.direct_requests(setup).is_empty()
        || acts.any(|act| !matches!(act, Act::Prepare { .. }))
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
