//! A protocol-independent view of a node's log, slot by slot.

use super::{Actor, Ballot, Context, Node, NodeId, Proposal, Sequence, Setup, Value, pmmc};

/// A command's progress at one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    Proposed,
    Accepted,
    Learned,
    Executed,
}

/// A node's command in one slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub status: Status,
    pub command: Value,
    pub ballot: Option<Ballot>,
}

impl Entry {
    pub(super) fn new(status: Status, command: &Value) -> Self {
        Entry { status, command: command.clone(), ballot: None }
    }

    pub(super) fn at(self, ballot: Ballot) -> Self {
        Entry { ballot: Some(ballot), ..self }
    }

    pub(super) fn accepted(vote: Proposal) -> Self {
        Entry { status: Status::Accepted, command: vote.value, ballot: Some(vote.ballot) }
    }

    pub(super) fn decided(is_executed: bool, command: &Value) -> Self {
        Entry::new(if is_executed { Status::Executed } else { Status::Learned }, command)
    }

    /// The `nth` executed command, counted from 1.
    pub(super) fn executed(sequence: &Sequence, nth: u32) -> Option<Self> {
        let command = sequence.latest_first().nth(sequence.len().checked_sub(nth)? as usize)?;
        Some(Entry::new(Status::Executed, command))
    }
}

impl Setup {
    /// The number of the log's first slot, if the protocol has a log.
    pub fn first_slot(&self) -> Option<u32> {
        self.cluster().first_slot()
    }

    /// Whether nodes ignore slots, so that a node's log is simply its execution order.
    pub fn executes_on_arrival(&self) -> bool {
        self.cluster().executes_on_arrival()
    }
}

impl Node {
    /// The highest slot that the node uses; 0 if it uses none.
    pub fn last_slot(&self) -> u32 {
        with_node!(self, |node| node.last_slot())
    }

    /// The slot of the node's last executed command.
    pub fn last_executed_slot(&self) -> u32 {
        with_node!(self, |node| node.last_executed_slot())
    }

    /// Whether the node has finished with a slot and may have discarded it.
    pub fn has_passed(&self, slot: u32) -> bool {
        with_node!(self, |node| node.has_passed(slot))
    }

    /// Whether the node knows the decision for a slot.
    pub fn knows_decision(&self, setup: &Setup, me: NodeId, slot: u32) -> bool {
        if let Node::Pmmc(pmmc::Node::Leader(leader)) = self {
            return leader.proposals.get(slot).is_some_and(|proposal| proposal.is_decided);
        }
        self.log_entry(setup, me, slot).is_some_and(|entry| entry.status >= Status::Learned)
    }

    pub fn log_entry(&self, setup: &Setup, me: NodeId, slot: u32) -> Option<Entry> {
        with_context!(self, setup, me, |node, context| node.log_entry(context, slot))
    }
}
