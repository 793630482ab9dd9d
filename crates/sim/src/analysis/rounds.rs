//! Groups messages into rounds: a broadcast, or all replies to one. Rounds are derived from the history and never
//! stored.

use crate::{Event, History, Packet};
use protocol::{Act, MessageKind, NodeId};

/// Identifies a round on a history's current line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RoundId {
    sent_at: u32,
    sender: NodeId,
    kind: MessageKind,
    slot: Option<u32>,
    pub is_reply: bool,
}

impl RoundId {
    /// The node that sent the broadcast.
    pub fn sender(self) -> NodeId {
        self.sender
    }

    /// The step that sent the broadcast.
    pub fn sent_at(self) -> u32 {
        self.sent_at
    }

    /// The round of the replies to this broadcast.
    #[must_use]
    pub fn replies(self) -> RoundId {
        RoundId { is_reply: true, ..self }
    }
}

impl History {
    pub fn round_of(&self, packet: &Packet) -> RoundId {
        let step = self.line().get(packet.sent_at as usize).and_then(|&id| self.moment(id).step.as_ref());
        let request =
            step.and_then(|step| step.consumed.as_deref()).filter(|_| packet.message.kind().is_answer());
        let Packet { sent_at, from, message, .. } = request.unwrap_or(packet);
        RoundId {
            sent_at: *sent_at,
            sender: *from,
            kind: message.kind(),
            slot: message.index(),
            is_reply: request.is_some(),
        }
    }

    /// Whether an event belongs to the same round as the last step. Consecutive execute or reply steps also form a
    /// round.
    pub fn continues_round(&self, next: &Event) -> bool {
        let Some(last) = &self.current().step else { return false };
        match (&last.event, next.bare()) {
            (_, Event::Deliver(id) | Event::Drop(id)) => last
                .consumed
                .as_ref()
                .zip(self.world().packet(*id))
                .is_some_and(|(a, b)| self.round_of(a) == self.round_of(b)),
            (Event::Act(_, Act::Execute { .. }), Event::Act(_, Act::Execute { .. }))
            | (Event::Act(_, Act::Reply { .. }), Event::Act(_, Act::Reply { .. })) => true,
            _ => false,
        }
    }
}
