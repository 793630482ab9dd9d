//! The one assumption about clocks that leases need: no grant ends before a lease or a grant that began earlier.
//!
//! Searches and schedulers keep to it. A move by hand, or a timed run with a slow clock, can break it.

use crate::{Event, PendingTimer, Step, World};
use protocol::{Grant, NodeId, Timer};

/// What a step does to the lease or renewal timer of its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LeaseChange {
    fired: Option<Timer>,
    started: Option<Timer>,
}

impl LeaseChange {
    /// Returns `None` if the step leaves the timer alone.
    pub fn of(step: &Step, node: NodeId, after: &World) -> Option<Self> {
        let fired = if let Event::Fire(_, timer) = step.event { Some(timer) } else { None };
        let fired = fired.filter(|timer| timer.is_for_leases());
        let started = after.lease_timer(node).filter(|pending| pending.set_at == after.steps);
        let is_crash = matches!(step.event, Event::Crash(_)) && after.setup.cluster().has_leases();
        let change = LeaseChange { fired, started: started.map(|pending| pending.timer) };
        (fired.is_some() || started.is_some() || is_crash).then_some(change)
    }

    /// Whether the node must be the first in the order. A leader may renew at any time.
    pub fn must_be_first(self) -> bool {
        self.fired == Some(Timer::Lease)
    }

    /// Updates a [`World::lease_order`].
    pub fn apply(self, order: &mut Vec<NodeId>, node: NodeId) {
        if (self.fired, self.started) == (Some(Timer::Renewal), Some(Timer::Renewal)) {
            if let Some(older) = order.iter().position(|&server| server == node) {
                order.remove(older);
            }
            return order.push(node);
        }
        order.retain(|&server| server != node);
        match self.started {
            // The first round lasts until the second renewal.
            Some(Timer::Renewal) => order.extend([node, node]),
            Some(_) => order.push(node),
            None => {}
        }
    }
}

/// A grant that has ended while a leader's earlier lease still ran.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EarlyExpiry {
    pub server: NodeId,
    pub leader: NodeId,
    pub step: u32,
}

impl World {
    /// The servers whose grants and leases are running, in the order in which those began. A leader appears once for each
    /// of its two rounds.
    pub fn lease_order(&self) -> &[NodeId] {
        &self.lease_order
    }

    /// A server's lease or renewal timer, if one is running.
    pub fn lease_timer(&self, server: NodeId) -> Option<&PendingTimer> {
        self.timers.iter().find(|pending| pending.timer.is_for_leases() && pending.node == server)
    }

    /// Whether an event keeps to the assumption. Only the end of a grant can break it.
    pub fn keeps_lease_order(&self, event: &Event) -> bool {
        match event.bare() {
            Event::Fire(node, Timer::Lease) => self.lease_order.first() == Some(node),
            _ => true,
        }
    }

    pub(super) fn update_lease_order(&mut self, step: &Step) {
        if let Some(node) = step.place()
            && let Some(change) = LeaseChange::of(step, node, self)
        {
            change.apply(&mut self.lease_order, node);
        }
    }

    /// Returns the leader whose lease would outlast this server's grant, if that ended now.
    pub fn outlasting_leader(&self, server: NodeId) -> Option<NodeId> {
        let mut earlier = self.lease_order.iter().copied().take_while(|&node| node != server);
        let grant = self.node(server).grant()?;
        let may_be_granted_to = |leader| [Grant::To(leader), Grant::Forgotten].contains(&grant);
        earlier.find(|&node| self.node(node).leads() && may_be_granted_to(node))
    }

    /// The latest grant that has ended too early.
    pub fn early_expiry(&self) -> Option<EarlyExpiry> {
        self.early_expiry
    }

    pub(super) fn record_expiry(&mut self, server: NodeId, timer: Timer) {
        if timer == Timer::Lease
            && let Some(leader) = self.outlasting_leader(server)
        {
            self.early_expiry = Some(EarlyExpiry { server, leader, step: self.steps });
        }
    }
}
