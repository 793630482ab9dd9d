//! The part of a run that a diagram shows: its lanes, and a range of steps.
//!
//! Nodes can be hidden individually or by role. This affects the diagram and the stage, but not the message list.

use protocol::{NodeId, NodeSet, Role, Setup};
use sim::History;

/// The user's lane order and hidden nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lanes {
    /// The user's node order. Empty for the cluster's default order.
    order: Vec<NodeId>,
    /// The hidden nodes.
    hidden: NodeSet,
}

impl Lanes {
    /// Returns all nodes in order, each with whether it is shown.
    pub fn all(&self, setup: &Setup) -> Vec<(NodeId, bool)> {
        let mut nodes: Vec<NodeId> =
            self.order.iter().copied().filter(|node| node.index() < setup.size()).collect();
        nodes.extend(setup.nodes().filter(|node| !self.order.contains(node)));
        nodes.into_iter().map(|node| (node, !self.hidden.contains(node))).collect()
    }

    /// Like [`Lanes::all`], but unless the user has chosen an order, rivals face each other across the acceptors, and
    /// clients across the servers.
    pub fn on_diagram(&self, setup: &Setup) -> Vec<(NodeId, bool)> {
        let mut lanes = self.all(setup);
        if self.order.is_empty() {
            lanes.sort_by_cached_key(|&(node, _)| setup.role(node) != Role::Client);
            let rivals = setup.with_role(Role::Proposer).chain(setup.with_role(Role::Leader));
            let opposite: NodeSet = rivals.skip(1).step_by(2).collect();
            lanes.sort_by_cached_key(|&(node, _)| opposite.contains(node));
            let opposite: NodeSet = setup.with_role(Role::Client).skip(1).step_by(2).collect();
            lanes.sort_by_cached_key(|&(node, _)| opposite.contains(node));
        }
        lanes
    }

    /// Returns the lanes with the diagram's order as the chosen one.
    #[must_use]
    pub fn in_diagram_order(&self, setup: &Setup) -> Self {
        Lanes {
            order: self.on_diagram(setup).into_iter().map(|(node, _)| node).collect(),
            hidden: self.hidden,
        }
    }

    /// Returns the hidden nodes.
    pub fn hidden(&self) -> NodeSet {
        self.hidden
    }

    /// Hides all nodes of a role, or shows them if all are hidden. At least one node always remains visible.
    pub fn toggle_group(&mut self, setup: &Setup, role: Role) {
        let group: NodeSet = setup.with_role(role).collect();
        let is_shown = group.iter().any(|node| !self.hidden.contains(node));
        let hidden = if is_shown { self.hidden.0 | group.0 } else { self.hidden.0 & !group.0 };
        if setup.nodes().any(|node| !NodeSet(hidden).contains(node)) {
            self.hidden = NodeSet(hidden);
        }
    }

    /// Moves a lane up or down by one place.
    pub fn shift(&mut self, setup: &Setup, node: NodeId, is_up: bool) {
        self.order = self.all(setup).into_iter().map(|(node, _)| node).collect();
        let Some(at) = self.order.iter().position(|&other| other == node) else { return };
        let other =
            if is_up { at.checked_sub(1) } else { Some(at + 1).filter(|&next| next < self.order.len()) };
        if let Some(other) = other {
            self.order.swap(at, other);
        }
    }

    /// Hides or shows a lane. The last visible lane cannot be hidden.
    pub fn toggle(&mut self, setup: &Setup, node: NodeId) {
        if self.hidden.contains(node) {
            self.hidden.remove(node);
        } else if self.all(setup).iter().filter(|(_, is_shown)| *is_shown).count() > 1 {
            self.hidden.insert(node);
        }
    }

    /// Serializes the lanes as node indices in order, with a dash before each hidden node.
    pub fn write(&self, setup: &Setup) -> String {
        let lane = |(node, is_shown): (NodeId, bool)| {
            [if is_shown { "" } else { "-" }, &node.index().to_string()].concat()
        };
        self.on_diagram(setup).into_iter().map(lane).collect::<Vec<_>>().join(",")
    }

    /// Parses the output of [`Lanes::write`].
    pub fn parse(text: &str) -> Option<Self> {
        let mut lanes = Lanes::default();
        for lane in text.split(',') {
            let node = NodeId(lane.trim_start_matches('-').parse().ok()?);
            lanes.order.push(node);
            if lane.starts_with('-') {
                lanes.hidden.insert(node);
            }
        }
        Some(lanes)
    }
}

/// An inclusive range of steps on the current branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Stretch {
    /// The first step.
    pub from: usize,
    /// The last step.
    pub to: usize,
}

impl Stretch {
    /// Returns the range that covers the whole current branch.
    pub fn all(history: &History) -> Self {
        Stretch { from: 0, to: history.line().len() - 1 }
    }

    /// Truncates the range so that it ends no later than `step`.
    #[must_use]
    pub fn until(self, step: usize) -> Self {
        Stretch { to: self.to.min(step), ..self }
    }
}
