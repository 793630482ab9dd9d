//! A protocol-independent view of a node's log, slot by slot.

use super::{Ballot, Context, Node, NodeId, Sequence, Setup, Value, bank, ladder, pmmc};
use crate::protocol::saturating_u32;

/// A command's progress at one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Status {
    Proposed,
    Accepted,
    Learned,
    Executed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    pub status: Status,
    pub command: Value,
    pub ballot: Option<Ballot>,
}

impl Entry {
    fn new(status: Status, command: &Value) -> Self {
        Entry { status, command: command.clone(), ballot: None }
    }

    fn at(self, ballot: Ballot) -> Self {
        Entry { ballot: Some(ballot), ..self }
    }
}

impl Setup {
    /// The number of the log's first slot, if the protocol has a log.
    pub(crate) fn first_slot(&self) -> Option<u32> {
        match self {
            Setup::Ladder(_) => Some(1),
            Setup::Pmmc(config) => Some(config.first_slot),
            Setup::Bank(config) => Some((config.order == bank::Order::Arrival).into()),
            Setup::Synod(_) | Setup::Attempt(_) | Setup::Commit(_) | Setup::Election(_) => None,
            #[cfg(feature = "full")]
            Setup::Script(_) => None,
        }
    }

    /// Whether nodes ignore slots, so that a node's log is simply its execution order.
    pub(crate) fn executes_on_arrival(&self) -> bool {
        match self {
            Setup::Ladder(config) => !config.keeps_slots(),
            Setup::Bank(config) => config.order == bank::Order::Arrival,
            Setup::Synod(_) | Setup::Attempt(_) | Setup::Commit(_) | Setup::Election(_) | Setup::Pmmc(_) => {
                false
            }
            #[cfg(feature = "full")]
            Setup::Script(_) => false,
        }
    }
}

impl Node {
    /// The highest slot that the node uses; 0 if it uses none.
    pub(crate) fn last_slot(&self) -> u32 {
        let count = |length: usize| saturating_u32(length);
        match self {
            Node::Ladder(ladder::Node::Server(it)) => {
                it.accepted.highest().max(it.executed.len() + count(it.queue.len()))
            }
            Node::Pmmc(pmmc::Node::Replica(it)) => it.decisions.end().max(it.slot_in).saturating_sub(1),
            Node::Pmmc(pmmc::Node::Leader(it)) => it.proposals.end().saturating_sub(1),
            Node::Pmmc(pmmc::Node::Acceptor(it)) => {
                it.accepted.iter().next_back().map_or(0, |(slot, _)| slot)
            }
            Node::Bank(it) => count(it.entries.len()).saturating_sub(1),
            Node::Synod(_)
            | Node::Attempt(_)
            | Node::Commit(_)
            | Node::Election(_)
            | Node::Ladder(_)
            | Node::Pmmc(_) => 0,
            #[cfg(feature = "full")]
            Node::Script(_) => 0,
        }
    }

    /// The slot of the node's last executed command.
    pub(crate) fn last_executed_slot(&self) -> u32 {
        match self {
            Node::Pmmc(pmmc::Node::Replica(replica)) => replica.slot_out.saturating_sub(1),
            _ => self.server().map_or(0, |it| it.done).max(self.executed().map_or(0, Sequence::len)),
        }
    }

    /// Whether the node has finished with a slot and may have discarded it.
    pub(crate) fn has_passed(&self, slot: u32) -> bool {
        match self {
            Node::Pmmc(pmmc::Node::Replica(replica)) => slot < replica.slot_out,
            Node::Pmmc(pmmc::Node::Acceptor(acceptor)) => slot < acceptor.collected,
            Node::Synod(_)
            | Node::Attempt(_)
            | Node::Commit(_)
            | Node::Election(_)
            | Node::Bank(_)
            | Node::Ladder(_)
            | Node::Pmmc(_) => false,
            #[cfg(feature = "full")]
            Node::Script(_) => false,
        }
    }

    /// Whether the node knows the decision for a slot.
    pub(crate) fn knows_decision(&self, setup: &Setup, me: NodeId, slot: u32) -> bool {
        if let Node::Pmmc(pmmc::Node::Leader(leader)) = self {
            return leader.proposals.get(slot).is_some_and(|proposal| proposal.is_decided);
        }
        self.log_entry(setup, me, slot).is_some_and(|entry| entry.status >= Status::Learned)
    }

    pub(crate) fn log_entry(&self, setup: &Setup, me: NodeId, slot: u32) -> Option<Entry> {
        let decided = |is_executed, command| {
            Entry::new(if is_executed { Status::Executed } else { Status::Learned }, command)
        };
        let accepted =
            || self.accepted_in(slot).map(|vote| Entry::new(Status::Accepted, &vote.value).at(vote.ballot));
        match (self, setup) {
            _ if setup.executes_on_arrival() => executed(self.executed()?, slot).or_else(|| {
                let server = self.server()?;
                let queued = server.queue.get(slot.checked_sub(server.executed.len() + 1)? as usize)?;
                Some(Entry::new(Status::Accepted, &queued.value))
            }),
            (Node::Ladder(ladder::Node::Server(server)), _) if slot <= server.done => {
                // An unsafe rung may overwrite a slot after executing it. Skipped duplicates shift the sequence.
                let actual =
                    executed(&server.executed, slot).filter(|_| server.executed.len() == server.done);
                let held =
                    accepted().filter(|held| actual.as_ref().is_none_or(|it| it.command == held.command));
                held.map(|held| Entry { status: Status::Executed, ..held }).or(actual)
            }
            (Node::Ladder(ladder::Node::Server(server)), Setup::Ladder(config)) => {
                let learned = server.learned_entry(Context { config, me }, slot);
                learned
                    .map(|it| Entry::new(Status::Learned, &it.request.value).at(it.round))
                    .or_else(accepted)
            }
            (Node::Pmmc(pmmc::Node::Replica(replica)), _) => match replica.decisions.get(slot) {
                Some(command) => Some(decided(slot < replica.slot_out, &command.value)),
                None => Some(Entry::new(Status::Proposed, &replica.proposals.get(&slot)?.value)),
            },
            (Node::Pmmc(pmmc::Node::Leader(leader)), _) => {
                Some(Entry::new(Status::Proposed, &leader.proposals.get(slot)?.command.value))
            }
            (Node::Bank(replica), _) => {
                Some(decided(slot < replica.executed.len(), replica.entries.get(slot as usize)?.as_ref()?))
            }
            (
                Node::Synod(_)
                | Node::Attempt(_)
                | Node::Commit(_)
                | Node::Election(_)
                | Node::Ladder(_)
                | Node::Pmmc(_),
                _,
            ) => accepted(),
            #[cfg(feature = "full")]
            (Node::Script(_), _) => None,
        }
    }
}

/// The `nth` executed command, counted from 1.
fn executed(sequence: &Sequence, nth: u32) -> Option<Entry> {
    Some(Entry::new(
        Status::Executed,
        sequence.latest_first().nth(sequence.len().checked_sub(nth)? as usize)?,
    ))
}
