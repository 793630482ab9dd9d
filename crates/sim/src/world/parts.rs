//! Splits a `World` into parts and reassembles it, so that the model checker can share parts between states.

use super::{Clock, Packet, PendingTimer, World};
use crate::analysis::costs::CostBook;
use crate::schedule::turn::Turn;
use crate::{Divergence, Event, Ledger, MsgId, Step};
use protocol::{Input, Link, Node, NodeId, NodeSet, Observation, Sequence, Set, Setup};
use std::rc::Rc;

/// The parts of a [`World`] that affect future steps.
#[derive(Clone, Debug)]
pub struct Parts {
    /// The nodes, by id.
    pub nodes: Vec<Rc<Node>>,
    /// The nodes that are down.
    pub down: NodeSet,
    /// The messages in flight, sorted by id.
    pub in_flight: Vec<Rc<Packet>>,
    /// The running timers.
    pub timers: Vec<PendingTimer>,
    /// The servers whose grants and leases are running, oldest first.
    pub lease_order: Vec<NodeId>,
    /// The links that are cut.
    pub cuts: Set<Link>,
    /// The observations recorded so far.
    pub ledger: Rc<Ledger>,
    /// The number of events applied so far.
    pub steps: u32,
}

impl World {
    /// Assembles a state from its parts.
    pub fn of_parts(setup: Rc<Setup>, parts: Parts) -> Self {
        let Parts { nodes, down, in_flight, timers, lease_order, cuts, ledger, steps } = parts;
        let messages_sent = in_flight.last().map_or(0, |last| last.id.0 + 1);
        let turn = Turn::default();
        let costs = CostBook::default();
        let wiped = NodeSet::default();
        World {
            setup,
            nodes,
            down,
            wiped,
            freshly_wiped: wiped,
            numbered: Sequence::default(),
            in_flight,
            timers,
            lease_order,
            early_expiry: None,
            cuts,
            steps,
            messages_sent,
            turn,
            clock: Clock::default(),
            timetable: None,
            stopped_timing: None,
            costs,
            ledger,
            divergence: Divergence::default(),
            report: None,
            observer: None,
        }
    }

    /// Delivers a copy of a message that was delivered earlier, as if it had been duplicated beforehand.
    pub fn redeliver(&mut self, packet: &Packet) -> Step {
        let id = MsgId(self.messages_sent);
        self.messages_sent += 1;
        self.in_flight.push(Rc::new(Packet { id, copy_of: Some(packet.id), ..packet.clone() }));
        // Searches ignore time.
        self.timetable = None;
        self.apply(&Event::Deliver(id)).expect("the copy is in flight")
    }

    /// Forgets the messages in flight, which will never be delivered. Later messages get the same ids as if they had stayed.
    pub fn discard_messages(&mut self) {
        self.in_flight.clear();
        self.timetable = None;
    }

    /// Returns the observations that an enabled event at this node would report to the ledger.
    pub fn observations(&self, id: NodeId, event: &Event) -> Vec<Observation> {
        let mut input = match event {
            Event::Request(_, value) => Some(Input::Request(value.clone())),
            Event::Act(_, act) => Some(Input::Act(*act)),
            Event::Fire(_, timer) => Some(Input::Timer(*timer)),
            Event::Restart(_) => Some(Input::Start),
            Event::Deliver(message) => {
                self.packet(*message).map(|packet| Input::Message(packet.from, &packet.message))
            }
            _ => None,
        };
        let mut node = self.node(id).clone();
        let mut observations = Vec::new();
        while let Some(next) = input {
            observations.extend(node.handle(&self.setup, id, next, &mut Vec::new()).observations);
            input = node.eager_act(&self.setup, id).filter(|_| self.setup.is_eager()).map(Input::Act);
        }
        observations
    }

    /// Returns the parts of this state that affect future steps.
    pub fn into_parts(self) -> Parts {
        let World { nodes, down, in_flight, timers, lease_order, cuts, ledger, steps, .. } = self;
        Parts { nodes, down, in_flight, timers, lease_order, cuts, ledger, steps }
    }
}
