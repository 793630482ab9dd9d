//! The order of the lease timers. It spans several nodes, so it is a part of the state of its own.

use super::interner::Interner;
use crate::protocol::{NodeId, Timer};
use crate::sim::{World, lease_order_fingerprint};

/// An interned order of lease timers, oldest first.
pub(super) struct LeaseOrder {
    pub(super) servers: Vec<NodeId>,
    pub(super) fingerprint: u64,
}

/// What a step does to its node's lease timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct LeaseChange {
    /// Whether the timer expires, which only the oldest may.
    pub(super) expires: bool,
    /// Whether the step starts it, which makes it the youngest.
    pub(super) starts: bool,
}

impl LeaseChange {
    /// Returns `None` if the step leaves the timer alone.
    pub(super) fn between(before: &World, after: &World, node: NodeId, fired: Option<Timer>) -> Option<Self> {
        let started_at = |world: &World| {
            let mut own = world.timers().iter().filter(|pending| pending.node == node);
            own.find(|pending| world.is_lease_timer(pending.timer)).map(|pending| pending.set_at)
        };
        (started_at(before) != started_at(after)).then(|| LeaseChange {
            expires: fired == Some(Timer::LEASE),
            starts: started_at(after).is_some(),
        })
    }
}

impl Interner {
    pub(super) fn lease_order(&mut self, servers: Vec<NodeId>) -> u32 {
        let fingerprint = lease_order_fingerprint(&servers);
        let (number, is_new) = self.intern(fingerprint, self.lease_orders.len());
        if is_new {
            self.lease_orders.push(LeaseOrder { servers, fingerprint });
        }
        number
    }

    pub(super) fn has_oldest_lease(&self, order: u32, node: NodeId) -> bool {
        self.lease_orders[order as usize].servers.first() == Some(&node)
    }

    /// Returns the order after a change, or `None` if a timer would expire out of turn.
    pub(super) fn lease_order_after(&mut self, order: u32, node: NodeId, change: LeaseChange) -> Option<u32> {
        if change.expires && !self.has_oldest_lease(order, node) {
            return None;
        }
        let mut servers = self.lease_orders[order as usize].servers.clone();
        servers.retain(|&server| server != node);
        servers.extend(change.starts.then_some(node));
        Some(self.lease_order(servers))
    }
}
