//! Internal invariants of the protocols. A bug usually violates one of them many steps before it violates a property,
//! so the random search monitors them.

use crate::{Invariant, checks};
use protocol::{Ballot, NodeId, Role, Sequence};
use sim::{Event, Step, World};

/// Checks the invariants along one run.
pub(crate) struct Monitor {
    /// Each node's promised ballot and executed commands after its last step.
    nodes: Vec<(Option<Ballot>, Option<Sequence>)>,
}

impl Monitor {
    pub fn new(world: &World) -> Self {
        Monitor { nodes: world.setup().nodes().map(|id| Self::observe(world, id)).collect() }
    }

    /// Returns the invariant that this step violated, if any.
    pub fn check(&mut self, world: &World, step: &Step) -> Option<Invariant> {
        let setup = world.setup();
        let id = step.place()?;
        let (promised, executed) = std::mem::replace(&mut self.nodes[id.index()], Self::observe(world, id));
        let now = &self.nodes[id.index()];
        let is_lower = |before| now.0.is_none_or(|now| setup.numbering().compare(now, before).is_lt());
        if matches!(setup.role(id), Role::Acceptor | Role::Server) && promised.is_some_and(is_lower) {
            return Some(Invariant::PromiseOnlyGrows);
        }
        // A replica may lose its log in a crash, and execute it again.
        let is_rewritten =
            executed.as_ref().zip(now.1.as_ref()).is_some_and(|(old, new)| !old.is_prefix_of(new));
        if is_rewritten && !matches!(step.event, Event::Crash(_)) {
            return Some(Invariant::ExecutedIsFinal);
        }
        checks(setup).workload.broken_invariant(world, step)
    }

    fn observe(world: &World, id: NodeId) -> (Option<Ballot>, Option<Sequence>) {
        (world.node(id).promised(), world.node(id).executed().cloned())
    }
}
