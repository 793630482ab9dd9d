//! Raft's two RPCs and their replies, and the messages of clients.

use super::{Entry, EntryId, Index, Term};
use crate::{Ballot, Content, Detail, Fact, MessageKind, NodeId, ProtocolMessage, Value, saturating_u32};

/// A message of Raft.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A call or a reply between servers.
    Rpc(Rpc),
    /// A client's command.
    Request(Value),
    /// The command has been applied.
    Reply(Value),
    /// The command should go to this leader.
    Redirect(Value, NodeId),
}

/// A call or a reply between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rpc {
    /// The sender's current term.
    pub term: Term,
    /// The `candidateId` or `leaderId` of the call.
    pub(crate) caller: NodeId,
    pub body: Body,
}

/// The network does not pair a reply with its call, so `AppendReply` repeats what the leader needs to know of it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Body {
    RequestVote { last_log: EntryId },
    VoteReply { vote_granted: bool },
    AppendEntries { prev_log: EntryId, entries: Vec<Entry>, leader_commit: Index },
    AppendReply { success: bool, prev_log_index: Index, entries: u32 },
}

/// The kinds are those of the corresponding Paxos messages. The catalogue gives them Raft's names.
impl ProtocolMessage for Message {
    fn kind(&self) -> MessageKind {
        match self {
            Message::Rpc(rpc) => match rpc.body {
                Body::RequestVote { .. } => MessageKind::Prepare,
                Body::VoteReply { vote_granted: true } => MessageKind::Promise,
                Body::AppendEntries { .. } => MessageKind::Accept,
                Body::AppendReply { success: true, .. } => MessageKind::Accepted,
                Body::VoteReply { .. } | Body::AppendReply { .. } => MessageKind::Reject,
            },
            Message::Request(_) => MessageKind::Request,
            Message::Reply(_) => MessageKind::Reply,
            Message::Redirect(..) => MessageKind::Forward,
        }
    }

    fn content(&self) -> Content<'_> {
        match self {
            Message::Rpc(Rpc { term, caller, body }) => {
                let ballot = Ballot { round: *term, proposer: *caller };
                match body {
                    Body::AppendEntries { entries, .. } if let [entry] = &entries[..] => {
                        Content::Order(ballot, &entry.command, None)
                    }
                    _ => Content::Number(ballot),
                }
            }
            Message::Request(command) | Message::Reply(command) | Message::Redirect(command, _) => {
                Content::Command(command)
            }
        }
    }

    fn implied_slot(&self) -> Option<u32> {
        let Message::Rpc(rpc) = self else { return None };
        let (before, count) = match &rpc.body {
            Body::AppendEntries { prev_log, entries, .. } => (prev_log.index, saturating_u32(entries.len())),
            Body::AppendReply { prev_log_index, entries, .. } => (*prev_log_index, *entries),
            Body::RequestVote { .. } | Body::VoteReply { .. } => return None,
        };
        (count > 0).then_some(before + count)
    }

    fn details(&self) -> Vec<Detail> {
        let counts = |key, counts: &[(&'static str, u32)]| Detail {
            key,
            facts: counts.iter().map(|&(name, count)| (name, Fact::Count(count))).collect(),
        };
        let Rpc { term, body, .. } = match self {
            Message::Rpc(rpc) => rpc,
            Message::Redirect(_, leader) => {
                return vec![Detail { key: "leader-id", facts: vec![("leader", Fact::Node(*leader))] }];
            }
            Message::Request(_) | Message::Reply(_) => return Vec::new(),
        };
        let entry = |key, id: &EntryId| counts(key, &[("index", id.index), ("term", id.term)]);
        let mut details = vec![counts("term", &[("term", *term)])];
        match body {
            Body::RequestVote { last_log } => details.push(entry("last-log", last_log)),
            Body::VoteReply { .. } | Body::AppendReply { success: false, .. } => {}
            Body::AppendEntries { prev_log, entries, leader_commit } => {
                let count = saturating_u32(entries.len());
                let range =
                    [("count", count), ("first", prev_log.index + 1), ("last", prev_log.index + count)];
                details.push(counts("entries", &range));
                details.extend((prev_log.index > 0).then(|| entry("prev-log", prev_log)));
                details.extend(
                    (*leader_commit > 0).then(|| counts("leader-commit", &[("index", *leader_commit)])),
                );
            }
            Body::AppendReply { prev_log_index, entries, .. } => {
                let index = prev_log_index + entries;
                details.extend((index > 0).then(|| counts("match-index", &[("index", index)])));
            }
        }
        details
    }
}
