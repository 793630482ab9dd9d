//! A state as one node knows it: its own state, and what it has heard from the others.

use super::{Packet, World};
use crate::{Envelope, Event, MsgId, NodeEvent, Step};
use protocol::{Ballot, Map, Message, MessageKind, NodeId, Proposal};
use std::rc::Rc;

/// The node whose view a state is. The other nodes keep their initial states, which mean nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observer {
    pub node: NodeId,
    heard: Map<NodeId, Rc<Heard>>,
}

/// What the messages from one node have said.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heard {
    pub last: Message,
    /// The highest ballot that the sender is known to have promised.
    pub promised: Option<Ballot>,
    /// Its highest known vote in each slot. Single-decree Paxos has no slot.
    pub votes: Map<Option<u32>, Proposal>,
}

impl Observer {
    /// Returns `None` if no message from this node has arrived.
    pub fn heard(&self, from: NodeId) -> Option<&Heard> {
        self.heard.get(&from).map(Rc::as_ref)
    }
}

impl World {
    /// The node whose view this is, or `None` for the state of a whole cluster.
    pub fn observer(&self) -> Option<&Observer> {
        self.observer.as_deref()
    }

    /// Whether this is another node's view, so that this node's state is not known.
    pub fn hides(&self, node: NodeId) -> bool {
        self.observer().is_some_and(|observer| observer.node != node)
    }

    /// The ballot that a node has promised, as far as the observer knows.
    pub fn known_promise(&self, node: NodeId) -> Option<Ballot> {
        match self.observer() {
            Some(observer) if observer.node != node => observer.heard(node)?.promised,
            _ => self.node(node).promised(),
        }
    }

    /// A node's latest vote, as far as the observer knows.
    pub fn known_vote(&self, node: NodeId, slot: Option<u32>) -> Option<Proposal> {
        match (self.observer(), slot) {
            (Some(observer), _) if observer.node != node => observer.heard(node)?.votes.get(&slot).cloned(),
            (_, Some(slot)) => self.node(node).accepted_in(slot),
            (_, None) => self.node(node).accepted().cloned(),
        }
    }

    /// Makes this the view of a node that has heard nothing.
    pub(crate) fn observe_from(&mut self, node: NodeId) {
        self.discard_messages();
        self.ledger = Rc::default();
        self.observer = Some(Rc::new(Observer { node, heard: Map::default() }));
    }

    /// Returns the simulator's event for a node's. A message is put in flight first, whether or not it was sent.
    pub(crate) fn stage_event(&mut self, event: &NodeEvent) -> Event {
        let Envelope { from, to, message } = match event {
            NodeEvent::Local(event) => return event.clone(),
            NodeEvent::Receive(envelope) => Envelope::clone(envelope),
        };
        let id = MsgId(self.messages_sent);
        self.messages_sent += 1;
        let packet = Packet { id, from, to, message, sent_at: self.steps, copy_of: None, is_held: false };
        self.in_flight.push(Rc::new(packet));
        Event::Deliver(id)
    }

    /// Applies an event at a node, and keeps no message in flight. Returns `None` if it is not enabled.
    pub fn apply_at_node(&mut self, event: &NodeEvent) -> Option<Step> {
        let event = self.stage_event(event);
        let step = self.apply(&event).ok();
        self.discard_messages();
        step
    }

    /// Tells the observer about a message that it has received.
    pub(crate) fn hear(&mut self, Packet { from, message, .. }: &Packet) {
        let Some(observer) = self.observer.as_mut().map(Rc::make_mut) else { return };
        let earlier = observer.heard(*from);
        let numbering = self.setup.numbering();
        // Messages can overtake each other, but promises and votes only rise.
        let mut votes = earlier.map_or_default(|earlier| earlier.votes.clone());
        for (slot, vote) in self.setup.votes_shown_by(*from, message) {
            if votes.get(&slot).is_none_or(|known| numbering.compare(known.ballot, vote.ballot).is_le()) {
                votes.insert(slot, vote);
            }
        }
        let binds_sender = match message.kind() {
            MessageKind::Promise => true,
            MessageKind::Accepted => self.setup.cluster().accepting_promises(),
            _ => false,
        };
        let promise = message.promised().or(message.ballot().filter(|_| binds_sender));
        let ballots = earlier.and_then(|earlier| earlier.promised).into_iter().chain(promise);
        let promised = ballots.max_by(|a, b| numbering.compare(*a, *b));
        observer.heard.insert(*from, Rc::new(Heard { last: message.clone(), promised, votes }));
    }
}
