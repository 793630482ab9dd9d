//! The one assumption about clocks that leases need: lease timers expire in the order in which they were started.
//!
//! Searches and schedulers keep to it. A move by hand, or a timed run with unequal durations, can break it.

use crate::protocol::{Grant, NodeId, Timer};
use crate::sim::{Event, World};

/// A grant that has ended while a leader's earlier lease still ran.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct EarlyExpiry {
    pub server: NodeId,
    pub leader: NodeId,
    pub step: u32,
}

impl World {
    /// The servers whose lease timers are running, in the order in which those were started.
    pub(crate) fn lease_order(&self) -> Vec<NodeId> {
        let leases = self.timers.iter().filter(|pending| self.is_lease_timer(pending.timer));
        leases.map(|pending| pending.node).collect()
    }

    pub(crate) fn is_lease_timer(&self, timer: Timer) -> bool {
        timer == Timer::LEASE && self.setup.cluster().has_leases()
    }

    /// The step that started a server's lease timer, if that is running.
    pub(crate) fn start_of_lease_timer(&self, server: NodeId) -> Option<u32> {
        let mut own = self.timers.iter().filter(|pending| pending.node == server);
        own.find(|pending| self.is_lease_timer(pending.timer)).map(|pending| pending.set_at)
    }

    /// Whether an event keeps to the assumption. Only the expiry of a lease timer can break it.
    pub fn keeps_lease_order(&self, event: &Event) -> bool {
        match *event.bare() {
            Event::Fire(node, timer) if self.is_lease_timer(timer) => {
                self.lease_order().first() == Some(&node)
            }
            _ => true,
        }
    }

    /// Returns the leader whose lease would outlast this server's grant, if that ended now.
    pub(crate) fn outlasting_leader(&self, server: NodeId) -> Option<NodeId> {
        let mut earlier = self.lease_order().into_iter().take_while(|&node| node != server);
        let grant = self.node(server).grant()?;
        let may_be_granted_to = |leader| [Grant::To(leader), Grant::Forgotten].contains(&grant);
        earlier.find(|&node| self.node(node).leads() && may_be_granted_to(node))
    }

    /// The latest grant that has ended too early.
    pub(crate) fn early_expiry(&self) -> Option<EarlyExpiry> {
        self.early_expiry
    }

    pub(super) fn record_expiry(&mut self, server: NodeId, timer: Timer) {
        if self.is_lease_timer(timer)
            && let Some(leader) = self.outlasting_leader(server)
        {
            self.early_expiry = Some(EarlyExpiry { server, leader, step: self.steps });
        }
    }
}
