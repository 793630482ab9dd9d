//! The messages that textbook Multi-Paxos adds to those of the ladder.

use crate::ladder::Request;
use crate::{Ballot, Content, Detail, Fact, MessageKind, ProtocolMessage};

/// A message that carries the leader's commit index, asks for chosen commands, or confirms a leader. The commit index is the
/// highest slot up to which the leader knows every command to be chosen.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Phase 2a.
    Accept { ballot: Ballot, request: Request, slot: u32, commit: u32 },
    /// The leader is still running.
    Heartbeat { ballot: Ballot, commit: u32 },
    /// Asks for the chosen commands of these slots, in ascending order. Each is answered with a commit.
    Inquire(Vec<u32>),
    /// Asks whether the receiver has promised no higher ballot. With leases, it also asks for a grant. The leader numbers
    /// these rounds from 1 in each ballot.
    Confirm { ballot: Ballot, round: u32 },
    /// The sender has promised no higher ballot. With leases, this is its grant.
    Confirmed { ballot: Ballot, round: u32 },
}

impl ProtocolMessage for Message {
    fn kind(&self) -> MessageKind {
        match self {
            Message::Accept { .. } => MessageKind::Accept,
            Message::Heartbeat { .. } => MessageKind::Heartbeat,
            Message::Inquire(_) => MessageKind::Inquire,
            Message::Confirm { .. } => MessageKind::Check,
            Message::Confirmed { .. } => MessageKind::Ack,
        }
    }

    fn content(&self) -> Content<'_> {
        match self {
            Message::Accept { ballot, request, slot, .. } => {
                Content::Order(*ballot, &request.value, Some(*slot))
            }
            Message::Heartbeat { ballot, .. }
            | Message::Confirm { ballot, .. }
            | Message::Confirmed { ballot, .. } => Content::Number(*ballot),
            Message::Inquire(slots) => slots.first().copied().map_or(Content::Nothing, Content::Slot),
        }
    }

    fn commit_index(&self) -> Option<u32> {
        match self {
            Message::Accept { commit, .. } | Message::Heartbeat { commit, .. } => Some(*commit),
            _ => None,
        }
    }

    fn read_round(&self) -> Option<u32> {
        match self {
            Message::Confirm { round, .. } | Message::Confirmed { round, .. } => Some(*round),
            _ => None,
        }
    }

    fn details(&self) -> Vec<Detail> {
        let (Message::Confirm { ballot, round } | Message::Confirmed { ballot, round }) = *self else {
            return Vec::new();
        };
        vec![
            Detail { key: "ballot", facts: vec![("ballot", Fact::Ballot(ballot))] },
            Detail { key: "read-round", facts: vec![("round", Fact::Count(round))] },
        ]
    }

    fn wanted_slots(&self) -> &[u32] {
        if let Message::Inquire(slots) = self { slots } else { &[] }
    }
}
