//! Splits a world into parts and reassembles it, so that the model checker can share parts between states.

use super::{Packet, PendingTimer, World};
use crate::protocol::{Link, Node, NodeSet, Set, Setup};
use crate::sim::Ledger;
use crate::sim::costs::Costs;
use crate::sim::turn::Turn;
use std::rc::Rc;

/// What of a world counts for what can still happen.
#[derive(Clone, Debug)]
pub struct Parts {
    /// The nodes, by id.
    pub nodes: Vec<Rc<Node>>,
    /// The nodes that are down.
    pub down: NodeSet,
    /// The messages in flight, in the order of their numbers.
    pub in_flight: Vec<Rc<Packet>>,
    /// The timers that run.
    pub timers: Vec<PendingTimer>,
    /// The links that are cut.
    pub cuts: Set<Link>,
    /// What has happened so far.
    pub ledger: Rc<Ledger>,
    /// How many events led here.
    pub steps: u32,
}

impl World {
    /// A world of these parts.
    pub fn of_parts(setup: Rc<Setup>, parts: Parts) -> Self {
        let Parts { nodes, down, in_flight, timers, cuts, ledger, steps } = parts;
        let messages_sent = in_flight.last().map_or(0, |last| last.id.0 + 1);
        let (turn, costs) = (Turn::default(), Costs::default());
        World { setup, nodes, down, in_flight, timers, cuts, steps, messages_sent, turn, costs, ledger }
    }

    /// What of this world counts for what can still happen.
    pub fn into_parts(self) -> Parts {
        let World { nodes, down, in_flight, timers, cuts, ledger, steps, .. } = self;
        Parts { nodes, down, in_flight, timers, cuts, ledger, steps }
    }
}
