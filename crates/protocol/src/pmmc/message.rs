//! The messages of Paxos Made Moderately Complex.

use super::Pvalues;
use crate::store::Store;
use crate::{Ballot, Content, Map, MessageKind, NodeId, ProtocolMessage, Sequence, Value};

/// A command ⟨κ, cid, operation⟩: the client, its sequence number and the operation's name. The cluster settings map
/// names to operations.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Command {
    /// The command's name, or the text of an operation.
    pub value: Value,
    /// The client that waits for the result, and its number for this command, counted from 1. A replica numbers the
    /// requests that it is given directly in the same way. `None` for a command that is identified by its name.
    pub asked_by: Option<(NodeId, u32)>,
}

impl Command {
    /// Creates a command that has no client.
    pub fn by_hand(value: Value) -> Self {
        Command { value, asked_by: None }
    }

    /// Returns a no-op, which fills a slot without changing the state.
    pub(super) fn nothing() -> Self {
        Command::by_hand(Value::new(Self::NOTHING))
    }

    /// Whether the command is a no-op.
    pub(super) fn is_nothing(&self) -> bool {
        self.value.as_str() == Self::NOTHING && self.value.request_id().is_none()
    }

    pub const NOTHING: &str = "no-op";
}

/// A replica's state, sent to another replica that has fallen behind.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Snapshot {
    /// The next slot to be executed.
    pub slot_out: u32,
    /// The executed commands, in order.
    pub executed: Sequence,
    /// The application state after those commands.
    pub store: Store,
    /// The last response to each client: the number of its command, and the result.
    pub answers: Map<NodeId, (u32, Value)>,
    /// Each configuration with the slot at which it takes effect.
    pub configurations: Vec<(u32, u8)>,
}

/// The messages between clients, replicas, leaders and acceptors.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// ⟨request, c⟩: a client requests a command.
    Request(Command),
    /// ⟨propose, s, c⟩: a replica proposes a command for a slot.
    Propose(u32, Command),
    /// ⟨p1a, b⟩: a scout asks an acceptor to adopt a ballot.
    P1a(Ballot),
    /// ⟨p1b, b, accepted⟩: the acceptor's ballot and pvalues. Slots below the last field have been executed everywhere
    /// and discarded.
    P1b(Ballot, Pvalues, u32),
    /// ⟨p2a, ⟨b, s, c⟩⟩: a commander asks an acceptor to accept a pvalue.
    P2a(Ballot, u32, Command),
    /// ⟨p2b, b⟩: the acceptor's adopted ballot, followed by the slot and ballot of the commander that it answers.
    ///
    /// In the paper, commanders are separate processes. Here the extra fields keep a late reply from being mistaken for
    /// a reply to a later commander.
    P2b(Ballot, u32, Ballot),
    /// ⟨decision, s, c⟩: a command is decided for a slot.
    Decision(u32, Command),
    /// ⟨response, cid, result⟩: a command and its result.
    Response(Command, Value),
    /// A preempted leader checks whether its rival is still alive.
    Ping,
    /// The reply to a ping.
    Pong,
    /// A replica that needs this slot next asks another replica for its state.
    CatchUp(u32),
    /// The reply to a catch-up request.
    State(Box<Snapshot>),
    /// A replica has executed all slots below this one.
    Executed(u32),
    /// All replicas have executed the slots below this one, so they can be discarded.
    Collect(u32),
}

impl ProtocolMessage for Message {
    fn kind(&self) -> MessageKind {
        match self {
            Message::Request(_) => MessageKind::Request,
            Message::Propose(..) => MessageKind::Propose,
            Message::P1a(_) => MessageKind::Prepare,
            Message::P1b(..) => MessageKind::Promise,
            Message::P2a(..) => MessageKind::Accept,
            Message::P2b(..) => MessageKind::Accepted,
            Message::Decision(..) => MessageKind::Success,
            Message::Response(..) => MessageKind::Reply,
            Message::Ping => MessageKind::Heartbeat,
            Message::Pong => MessageKind::Ack,
            Message::CatchUp(_) => MessageKind::Inquire,
            Message::State(_) => MessageKind::State,
            Message::Executed(_) => MessageKind::Learn,
            Message::Collect(_) => MessageKind::Collect,
        }
    }

    fn content(&self) -> Content<'_> {
        match self {
            Message::Request(command) => Content::Command(&command.value),
            Message::Propose(slot, command) | Message::Decision(slot, command) => {
                Content::Entry(*slot, &command.value)
            }
            Message::P1a(ballot) => Content::Number(*ballot),
            Message::P1b(ballot, accepted, _) => {
                let votes = accepted.iter();
                let reports = votes.map(|(slot, vote)| (slot, vote.ballot, &vote.command.value));
                Content::Reports(*ballot, reports.collect())
            }
            Message::P2a(ballot, slot, command) => Content::Order(*ballot, &command.value, Some(*slot)),
            Message::P2b(ballot, slot, _) => Content::Answered(*ballot, *slot),
            Message::Response(command, result) => Content::Result(&command.value, result),
            Message::Ping | Message::Pong => Content::Nothing,
            Message::CatchUp(slot) | Message::Executed(slot) | Message::Collect(slot) => Content::Slot(*slot),
            Message::State(snapshot) => Content::Slot(snapshot.slot_out),
        }
    }
}
