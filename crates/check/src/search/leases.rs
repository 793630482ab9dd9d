//! The order of the leases and grants. It spans several nodes, so it is a part of the state of its own.

use protocol::{NodeId, saturating_u32};
use sim::{LeaseChange, lease_order_fingerprint};

/// The orders that a search has met, each with its servers oldest first, and its fingerprint. There are few.
#[derive(Default)]
pub(super) struct LeaseOrders(Vec<(Vec<NodeId>, u64)>);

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
        if change.must_be_first() && !self.may_expire(order, node) {
            return None;
        }
        let mut servers = self.servers(order).to_vec();
        change.apply(&mut servers, node);
        Some(self.intern(servers))
    }
}
