//! The messages of Paxos Made Moderately Complex that no shortest run delivers.

use crate::Bounds;
use crate::interface::checks::Obsolescence;
use protocol::pmmc::{Answers, Config, ElectionPolicy, Guard, Message, Node};
use sim::{Packet, World};

impl Obsolescence for Config {
    fn is_obsolete(&self, packet: &Packet, receiver: &protocol::Node, root: &World, bounds: &Bounds) -> bool {
        let (protocol::Message::Pmmc(message), protocol::Node::Pmmc(receiver)) = (&packet.message, receiver)
        else {
            return false;
        };
        // An earlier part of the run may have lost messages or erased ballots.
        if root.steps() > 0 {
            return false;
        }
        // If no leader can retry, preemption only removes options, so rejections need not be delivered.
        let is_only_attempt = bounds.proposals <= 1
            && bounds.timers == 0
            && self.office == ElectionPolicy::ByHand
            && self.answers != Answers::Any
            && !self.elects_per_slot
            && !self.adopts_every;
        match (message, receiver) {
            (Message::P1a(ballot), Node::Acceptor(acceptor)) => {
                is_only_attempt && Some(*ballot) < acceptor.ballot
            }
            (Message::P2a(ballot, ..), Node::Acceptor(acceptor)) => {
                is_only_attempt && self.guard != Guard::Any && Some(*ballot) < acceptor.ballot
            }
            // Ballots only grow, and a ballot has one scout and one commander per slot.
            (Message::P1b(ballot, ..), Node::Leader(leader)) => {
                *ballot < leader.ballot
                    || (*ballot == leader.ballot && leader.is_ballot_used && leader.scout.is_none())
            }
            (Message::P2b(ballot, slot, asked), Node::Leader(leader)) => {
                *ballot.min(asked) < leader.ballot || leader.commanders.get(slot).is_none()
            }
            // At most, the leader would repeat a decision that is already in flight or delivered.
            (Message::Propose(slot, _), Node::Leader(leader)) => {
                bounds.partitions == 0 && leader.proposals.get(*slot).is_some()
            }
            (Message::Decision(slot, _), Node::Replica(replica)) => {
                *slot < replica.slot_out || replica.decisions.get(*slot).is_some()
            }
            _ => false,
        }
    }
}
