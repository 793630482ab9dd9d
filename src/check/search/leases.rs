//! The order of the lease timers. It spans several nodes, so it is a part of the state of its own.

use crate::protocol::{NodeId, Timer, saturating_u32};
use crate::sim::{World, lease_order_fingerprint};

/// The orders that a search has met, each with its servers oldest first, and its fingerprint. There are few.
#[derive(Default)]
pub(super) struct LeaseOrders(Vec<(Vec<NodeId>, u64)>);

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
        let [old, new] = [before, after].map(|world| world.start_of_lease_timer(node));
        (old != new).then(|| LeaseChange { expires: fired == Some(Timer::LEASE), starts: new.is_some() })
    }
}

impl LeaseOrders {
    pub(super) fn intern(&mut self, servers: Vec<NodeId>) -> u32 {
        let known = self.0.iter().position(|(other, _)| *other == servers);
        saturating_u32(known.unwrap_or_else(|| {
            let fingerprint = lease_order_fingerprint(&servers);
            self.0.push((servers, fingerprint));
            self.0.len() - 1
        }))
    }

    pub(super) fn servers(&self, order: u32) -> &[NodeId] {
        &self.0[order as usize].0
    }

    pub(super) fn fingerprint(&self, order: u32) -> u64 {
        self.0[order as usize].1
    }

    pub(super) fn may_expire(&self, order: u32, node: NodeId) -> bool {
        self.servers(order).first() == Some(&node)
    }

    /// Returns the order after a change, or `None` if a timer would expire out of turn.
    pub(super) fn after(&mut self, order: u32, node: NodeId, change: LeaseChange) -> Option<u32> {
        if change.expires && !self.may_expire(order, node) {
            return None;
        }
        let mut servers = self.servers(order).to_vec();
        servers.retain(|&server| server != node);
        servers.extend(change.starts.then_some(node));
        Some(self.intern(servers))
    }
}
