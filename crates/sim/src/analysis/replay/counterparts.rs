//! Finds the message of a replay that plays the part of a message of the original run.
//!
//! A counterpart travels between nodes of the same names. Its content may differ, which is the point of a replay: an
//! accept may carry another value, and a rejection may stand for a promise.

use crate::{MsgId, Packet, World};
use protocol::{Ballot, Map, MessageKind, NodeId, Setup};
use std::rc::Rc;

#[derive(Clone)]
pub(super) struct Counterparts {
    /// Each original node's id in the replay, if it exists there.
    nodes: Vec<Option<NodeId>>,
    messages: Map<MsgId, MsgId>,
    /// The inverse of `messages`.
    originals: Map<MsgId, MsgId>,
    /// A server's ballots depend on the size of the cluster.
    ballots: Map<Ballot, Ballot>,
}

/// Ways in which two messages of one step can be alike, from the strictest to the loosest.
const LIKENESSES: [fn(&Packet, &Packet) -> bool; 3] = [
    |a, b| has_same_purpose(a, b) && a.message.request() == b.message.request(),
    |a, b| {
        has_same_purpose(a, b)
            || a.message.kind() == b.message.kind() && a.message.request() == b.message.request()
    },
    |a, b| a.message.kind().is_answer() && b.message.kind().is_answer(),
];

pub(super) fn has_same_purpose(a: &Packet, b: &Packet) -> bool {
    // A leader's check for a read is no first phase.
    let subject = |packet: &Packet| (packet.message.slot(), packet.message.read_round().is_some());
    purpose(a.message.kind()) == purpose(b.message.kind()) && subject(a) == subject(b)
}

/// Protocols have different names for their first phase.
pub fn purpose(kind: MessageKind) -> MessageKind {
    match kind {
        MessageKind::Check | MessageKind::CanCommit => MessageKind::Prepare,
        MessageKind::Found => MessageKind::Promise,
        other => other,
    }
}

impl Counterparts {
    pub fn new(original: &Setup, replayed: &Setup) -> Self {
        let nodes = original.nodes().map(|node| replayed.node_named(original.name(node))).collect();
        Counterparts { nodes, messages: Map::default(), originals: Map::default(), ballots: Map::default() }
    }

    pub fn node(&self, original: NodeId) -> Option<NodeId> {
        self.nodes[original.index()]
    }

    pub fn original_node(&self, replayed: NodeId) -> Option<NodeId> {
        (0..).map(NodeId).zip(&self.nodes).find(|(_, node)| **node == Some(replayed)).map(|(id, _)| id)
    }

    pub fn original_message(&self, replayed: MsgId) -> Option<MsgId> {
        self.originals.get(&replayed).copied()
    }

    pub fn message(&self, original: MsgId) -> Option<MsgId> {
        self.messages.get(&original).copied()
    }

    pub fn into_originals(self) -> Map<MsgId, MsgId> {
        self.originals
    }

    pub fn is_paired(&self, original: MsgId) -> bool {
        self.messages.get(&original).is_some()
    }

    /// Whether a node of the replay does not exist in the original.
    pub fn is_new(&self, replayed: NodeId) -> bool {
        !self.nodes.contains(&Some(replayed))
    }

    /// Pairs up the messages that one step sent in both runs.
    pub fn pair(&mut self, original: &[Rc<Packet>], replayed: &[Rc<Packet>]) {
        for is_alike in LIKENESSES {
            for packet in original {
                let other =
                    replayed.iter().find(|other| self.may_pair(packet, other) && is_alike(packet, other));
                if let Some(other) = other.filter(|_| self.messages.get(&packet.id).is_none()) {
                    self.record(packet, other);
                }
            }
        }
    }

    /// Returns a message's counterpart. That may have been sent by another step, for example because a quorum was
    /// complete only one reply later.
    pub fn find(&mut self, packet: &Packet, replayed: &World) -> Option<MsgId> {
        if let Some(&id) = self.messages.get(&packet.id) {
            return Some(id);
        }
        let ballot = packet.message.ballot().map(|ballot| *self.ballots.get(&ballot).unwrap_or(&ballot));
        let is_alike = |other: &&Rc<Packet>| {
            self.may_pair(packet, other)
                && has_same_purpose(packet, other)
                && other.message.ballot() == ballot
        };
        let candidates = replayed.in_flight().iter().filter(is_alike);
        let other = candidates.min_by_key(|other| other.message.request() != packet.message.request())?;
        self.record(packet, other);
        Some(other.id)
    }

    fn may_pair(&self, packet: &Packet, other: &Packet) -> bool {
        self.node(packet.from) == Some(other.from)
            && self.node(packet.to) == Some(other.to)
            && self.original_message(other.id).is_none()
    }

    pub fn record(&mut self, packet: &Packet, other: &Packet) {
        self.messages.insert(packet.id, other.id);
        self.originals.insert(other.id, packet.id);
        if let Some((original, replayed)) = packet.message.ballot().zip(other.message.ballot()) {
            self.ballots.get_or_insert(original, replayed);
        }
    }
}
