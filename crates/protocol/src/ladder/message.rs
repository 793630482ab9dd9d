//! The messages between clients and servers.

use super::Accepted;
use crate::{Ballot, Content, MessageKind, NodeId, ProtocolMessage, Sequence, Slots, Value};

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Request {
    /// The command, which identifies the request: it has a sequence number or a unique name.
    pub value: Value,
    /// The client to reply to; `None` if the user gave the request directly to a server.
    pub client: Option<NodeId>,
}

impl Request {
    pub(super) fn no_op() -> Self {
        Request { value: Value::new(super::NO_OP), client: None }
    }
}

/// The messages of clients and servers. The round is [`Ballot::UNNUMBERED`] on rungs that do not distinguish leaders.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A client's request to a server.
    Request(Request),
    /// A server's state after executing the client's request.
    Reply(Sequence, NodeId),
    /// ⟨Acc, rnd, m, seqno⟩: the leader of a round orders a request.
    Accept(Ballot, Request, u32),
    /// ⟨Lrn, rnd, m⟩: a server has accepted the request. This is phase 2b, not an action of a learner.
    Learn(Ballot, Request, u32),
    /// ⟨Cmt, rnd, m⟩: the leader has executed the request.
    Commit(Ballot, Request, u32),
    /// ⟨Prep, rnd⟩: a server starts phase 1 to take over as leader.
    Prepare(Ballot),
    /// ⟨Prom, rnd, (vrnd, vval)⟩: a server promises to ignore lower rounds. With
    /// [`Config::promise_carries`](super::Config::promise_carries), it also reports its accepted entries and its last
    /// executed slot.
    Promise(Ballot, Option<(Slots<Accepted>, u32)>),
}

impl Message {
    /// Returns the slot, round and request of each entry that a promise reports.
    fn reported(&self) -> Vec<(u32, Ballot, &Value)> {
        match self {
            Message::Promise(_, Some((accepted, _))) => {
                accepted.iter().map(|(slot, entry)| (slot, entry.round, &entry.request.value)).collect()
            }
            _ => Vec::new(),
        }
    }
}

impl ProtocolMessage for Message {
    fn kind(&self) -> MessageKind {
        match self {
            Message::Request(_) => MessageKind::Request,
            Message::Reply(..) => MessageKind::Reply,
            Message::Accept(..) => MessageKind::Accept,
            Message::Learn(..) => MessageKind::Accepted,
            Message::Commit(..) => MessageKind::Commit,
            Message::Prepare(_) => MessageKind::Prepare,
            Message::Promise(..) => MessageKind::Promise,
        }
    }

    fn implied_slot(&self) -> Option<u32> {
        match self {
            Message::Learn(.., slot) | Message::Commit(.., slot) => Some(*slot).filter(|slot| *slot > 0),
            _ => None,
        }
    }

    fn content(&self) -> Content<'_> {
        match self {
            Message::Request(request) => Content::Command(&request.value),
            Message::Reply(state, server) => Content::Sequence(state, *server),
            // The slot is 0 if accepts have no sequence numbers.
            Message::Accept(round, request, slot) => {
                Content::Order(*round, &request.value, Some(*slot).filter(|slot| *slot > 0))
            }
            Message::Learn(round, request, _) | Message::Commit(round, request, _) => {
                Content::Order(*round, &request.value, None)
            }
            Message::Prepare(round) | Message::Promise(round, None) => Content::Number(*round),
            Message::Promise(round, Some(_)) => Content::Reports(*round, self.reported()),
        }
    }
}
