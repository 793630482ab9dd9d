//! A coarse summary of each node, used to decide whether a state differs from those already visited.
//!
//! Ballots and values are described relative to the chosen proposal, or else to the highest vote. States that differ
//! only in names or in the size of their ballots therefore have the same summary. A log is summarized by one slot.

use crate::interface::workload::Workload;
use protocol::{Ballot, NodeId, Phase, Proposal, Sequence, Value};
use sim::{Step, World, fingerprint_of};
use std::cmp::Ordering;

pub(super) struct Summary<'a> {
    workload: &'a dyn Workload,
    /// The slot that is summarized, if there is a log.
    slot: Option<u32>,
    nodes: Vec<NodeFacts>,
}

#[derive(PartialEq)]
struct NodeFacts {
    promised: Option<Ballot>,
    /// The ballot for which the node is collecting promises.
    prepared: Option<Ballot>,
    vote: Option<Proposal>,
    /// The number of executed commands, up to and including the slot.
    executed_count: Option<u32>,
    /// The command executed in the slot.
    executed: Option<Value>,
    leads: bool,
    detail: u64,
}

impl<'a> Summary<'a> {
    pub fn of(world: &World, slot: Option<u32>, workload: &'a dyn Workload) -> Self {
        let mut summary = Summary { workload, slot, nodes: Vec::new() };
        summary.nodes = world.setup().nodes().map(|id| summary.facts(world, id)).collect();
        summary
    }

    /// Updates the summary after a step. Returns whether it may have changed.
    pub fn update(&mut self, world: &World, step: &Step) -> bool {
        let Some(id) = step.place() else { return false };
        let facts = self.facts(world, id);
        let has_changed = facts != self.nodes[id.index()];
        self.nodes[id.index()] = facts;
        has_changed
    }

    /// Returns a fingerprint of each node's summary.
    pub fn nodes(&self, world: &World) -> Vec<u64> {
        let setup = world.setup();
        let ledger = world.ledger();
        let numbering = world.setup().numbering();
        let chosen = match self.slot {
            Some(slot) => ledger.slots.page(slot).and_then(|page| page.chosen.first()),
            None => ledger.chosen.get(0).map(|choice| &choice.proposal),
        };
        let votes = || self.nodes.iter().filter_map(|node| node.vote.as_ref());
        let reference = chosen.or_else(|| votes().max_by(|a, b| numbering.compare(a.ballot, b.ballot)));
        let agrees = |value: &Value| reference.map(|reference| reference.value == *value);
        let issued = match self.slot {
            Some(slot) => ledger.slots.page(slot).map_or(&[][..], |page| &page.issued),
            None => &ledger.issued.proposals,
        };
        let situation =
            (chosen.is_some(), issued.iter().any(|proposal| agrees(&proposal.value) == Some(false)));
        let rank = |ballot: Option<Ballot>| {
            ballot.zip(reference).map(|(own, reference)| numbering.compare(own, reference.ballot))
        };
        let summary = |(id, node): (NodeId, &NodeFacts)| {
            let vote = node.vote.as_ref().map(|vote| (rank(Some(vote.ballot)), agrees(&vote.value)));
            let is_behind = rank(node.promised).is_some_and(Ordering::is_lt);
            let is_reusing = rank(node.prepared).is_some_and(Ordering::is_eq);
            let executed = (node.executed_count, node.executed.as_ref().map(agrees));
            fingerprint_of(&(
                setup.role(id),
                situation,
                vote,
                is_behind,
                is_reusing,
                executed,
                node.leads,
                node.detail,
            ))
        };
        setup.nodes().zip(&self.nodes).map(summary).collect()
    }

    fn facts(&self, world: &World, id: NodeId) -> NodeFacts {
        let node = world.node(id);
        let count = self.slot.zip(world.setup().first_slot()).map_or(0, |(slot, first)| slot - first + 1);
        let executed = node.executed().map(|executed| executed.first(count));
        NodeFacts {
            promised: node.promised(),
            prepared: node.last_ballot(id).filter(|_| node.phase() == Phase::Preparing),
            vote: self.slot.map_or_else(|| node.accepted().cloned(), |slot| node.accepted_in(slot)),
            executed_count: executed.as_ref().map(Sequence::len),
            executed: executed
                .filter(|commands| commands.len() == count)
                .and_then(|commands| commands.latest_first().next().cloned()),
            leads: node.leads() || node.phase() == Phase::Accepting,
            detail: self.workload.detail(world, id),
        }
    }
}
