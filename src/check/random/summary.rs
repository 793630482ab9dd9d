//! A coarse summary of each node, which tells the search whether a state is unlike those it has seen.
//!
//! Ballots and values are described relative to the chosen proposal. States that differ only in names or in the size of
//! their ballots therefore have the same summary.

use super::workload::Workload;
use crate::protocol::{NodeId, Phase, Proposal, Sequence, Value};
use crate::sim::{Step, World, fingerprint_of};

pub(super) struct Summary<'a> {
    workload: &'a dyn Workload,
    /// The slot that is summarized, if there is a log.
    slot: Option<u32>,
    nodes: Vec<NodeFacts>,
}

#[derive(PartialEq)]
struct NodeFacts {
    vote: Option<Proposal>,
    executed: Option<Sequence>,
    leads: bool,
    is_down: bool,
    detail: u64,
}

impl<'a> Summary<'a> {
    pub fn of(world: &World, workload: &'a dyn Workload) -> Self {
        let mut summary = Summary { workload, slot: world.setup().first_slot(), nodes: Vec::new() };
        summary.nodes = world.setup().nodes().map(|id| summary.facts(world, id)).collect();
        summary
    }

    /// Takes account of a step. Returns whether the summary may have changed.
    pub fn update(&mut self, world: &World, step: &Step) -> bool {
        let Some(id) = step.place() else { return false };
        let facts = self.facts(world, id);
        let has_changed = facts != self.nodes[id.index()];
        self.nodes[id.index()] = facts;
        has_changed
    }

    /// A fingerprint of each node's summary.
    pub fn nodes(&self, world: &World) -> Vec<u64> {
        let (setup, ledger) = (world.setup(), world.ledger());
        let chosen = match self.slot {
            Some(slot) => ledger.slots.page(slot).and_then(|page| page.chosen.first()),
            None => ledger.chosen.get(0).map(|choice| &choice.proposal),
        };
        let votes = || self.nodes.iter().filter_map(|node| node.vote.as_ref());
        let numbering = setup.numbering();
        let reference = chosen.or_else(|| votes().max_by(|a, b| numbering.compare(a.ballot, b.ballot)));
        let agrees = |value: &Value| reference.map(|it| it.value == *value);
        let summary = |(id, node): (NodeId, &NodeFacts)| {
            let vote = node.vote.as_ref().zip(reference);
            let vote =
                vote.map(|(vote, it)| (numbering.compare(vote.ballot, it.ballot), agrees(&vote.value)));
            let executed = node.executed.as_ref().and_then(|it| it.latest_first().last()).map(agrees);
            let count = node.executed.as_ref().map(|it| it.len().min(2));
            fingerprint_of(&(
                setup.role(id),
                chosen.is_some(),
                vote,
                executed,
                count,
                node.leads,
                node.detail,
            ))
        };
        setup.nodes().zip(&self.nodes).map(summary).collect()
    }

    fn facts(&self, world: &World, id: NodeId) -> NodeFacts {
        let node = world.node(id);
        NodeFacts {
            vote: self.slot.map_or_else(|| node.accepted().cloned(), |slot| node.accepted_in(slot)),
            executed: node.executed().cloned(),
            leads: node.leads() || node.phase() == Phase::Accepting,
            is_down: world.is_down(id),
            detail: self.workload.detail(world, id),
        }
    }
}
