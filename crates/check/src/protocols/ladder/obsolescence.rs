//! The ladder's messages that no shortest run delivers.

use crate::Bounds;
use crate::interface::checks::Obsolescence;
use protocol::MessageKind;
use protocol::ladder::{Config, Message, Takeover};
use sim::{Packet, World};

impl Obsolescence for Config {
    fn is_obsolete(&self, packet: &Packet, receiver: &protocol::Node, _: &World, _: &Bounds) -> bool {
        // These spread a reconfiguration in any ballot.
        if self.hands_over() && matches!(packet.message.kind(), MessageKind::Heartbeat | MessageKind::Prepare)
        {
            return false;
        }
        if packet.message.commit_index().is_some() || packet.message.read_round().is_some() {
            return packet.message.ballot() < receiver.promised();
        }
        let (protocol::Message::Ladder(message), Some(server)) = (&packet.message, receiver.server()) else {
            return false;
        };
        match message {
            Message::Learn(.., slot) | Message::Commit(.., slot) if self.has_commit_index() => {
                server.knows_chosen(*slot)
            }
            // A server's round never decreases, and it ignores these from lower rounds.
            Message::Accept(round, ..) | Message::Prepare(round) | Message::Promise(round, _) => {
                *round < server.round
            }
            // Only the owner of a round counts learns for anything but executing the slot.
            Message::Learn(round, _, slot)
                if self.takeover == Takeover::Prepare && round.proposer != packet.to =>
            {
                let mut learns = server.learns.get(*slot).into_iter().flatten();
                *slot <= server.done
                    || learns.any(|tally| tally.round == *round && tally.by.len() >= self.majority())
            }
            Message::Commit(_, _, slot) => *slot <= server.done,
            _ => false,
        }
    }
}
