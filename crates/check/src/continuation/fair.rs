//! The fair schedule, under which a cluster recovers once the faults have stopped.
//!
//! Consensus can promise progress only with partial synchrony, so the schedule is also timely. Every message arrives
//! before the next timer fires, and a failure detector fires only after a whole round without a sign from its leader.

use crate::checks;
use protocol::{Act, NodeId, NodeSet, Role, Timer, Value};
use sim::{Event, World};

/// The rounds without completed work after which a run has stalled. A correct protocol needs a few per election.
pub(crate) const PATIENCE: u32 = 60;

pub(crate) fn running(world: &World) -> NodeSet {
    world.setup().nodes().filter(|&node| !world.is_down(node)).collect()
}

pub(crate) fn work_done(world: &World) -> u32 {
    let backlog = checks(world.setup()).backlog;
    running(world).iter().map(|node| backlog.completed(world.node(node))).sum()
}

/// Returns the events by which a node may try to become leader, in a round that began after this many steps.
pub(super) fn takeovers(world: &World, round_start: u32) -> Vec<Event> {
    let detectors = world.timers().iter().filter(|pending| pending.timer == Timer::Detector);
    // A sign from the leader during this round would have set the detector again.
    let expired = detectors.filter(|detector| detector.set_at <= round_start);
    let timeouts = expired.map(|detector| Event::Fire(detector.node, detector.timer));
    let is_start = |event: &Event| {
        matches!(event, Event::Act(_, Act::Prepare { .. } | Act::SendCheck | Act::SendAccept))
    };
    timeouts.chain(world.progress().into_iter().filter(is_start)).collect()
}

/// Returns a local step that continues work in progress.
pub(crate) fn routine_step(world: &World, node: NodeId) -> Option<Event> {
    let is_routine = |&act: &Act| match act {
        // In a protocol without phase 1, this starts a proposal, and is always possible.
        Act::SendAccept => world.node(node).eager_act(world.setup(), node) == Some(act),
        _ => !act.starts_proposal(),
    };
    world.acts(node).into_iter().find(is_routine).map(|act| Event::Act(node, act))
}

/// A run that the fair schedule extends.
pub(crate) trait FairRun {
    fn world(&self) -> &World;

    /// Applies an event, if it is enabled.
    fn apply(&mut self, event: Event);

    fn has_steps_left(&self) -> bool;

    /// Whether the run wants this timeout or takeover now.
    fn admits(&self, _event: &Event) -> bool {
        true
    }

    /// Whether the run must not take this local step at all.
    fn forbids(&self, _event: &Event) -> bool {
        false
    }

    /// Submits the request, fires each periodic timer once, and then lets the node that `pick` chooses take over.
    fn round(&mut self, request: Option<&Value>, pick: impl FnOnce(&[Event]) -> Option<&Event>) {
        let round_start = self.world().steps();
        let work_before = work_done(self.world());
        if let Some(request) = request {
            self.submit(request);
        }
        let periodic = self.world().timers().iter().filter(|pending| pending.timer != Timer::Detector);
        for timeout in periodic.map(|pending| Event::Fire(pending.node, pending.timer)).collect::<Vec<_>>() {
            self.start(timeout);
        }
        // Two takeovers at once could preempt each other, and even one could depose a leader that gets work done.
        if let Some(takeover) = pick(&takeovers(self.world(), round_start))
            && work_done(self.world()) == work_before
        {
            self.start(takeover.clone());
        }
    }

    /// Applies an event and all that follows from it, if the run admits it.
    fn start(&mut self, event: Event) {
        if self.admits(&event) && !self.forbids(&event) && self.world().keeps_lease_order(&event) {
            self.apply(event);
            self.settle();
        }
    }

    /// Gives a request to every running leader and replica for which it is new.
    fn submit(&mut self, request: &Value) {
        for node in running(self.world()).iter() {
            let setup = self.world().setup();
            let state = self.world().node(node);
            let takes_requests = state.leads() || setup.role(node) == Role::Replica;
            if takes_requests && !state.would_repeat(setup, request) {
                self.apply(Event::Request(node, request.clone()));
                self.settle();
            }
        }
    }

    /// Delivers every message that is not held and takes every routine step, until none is left.
    fn settle(&mut self) {
        self.settle_losing(NodeSet::default());
    }

    /// Like [`Self::settle`], but drops the messages to these nodes.
    fn settle_losing(&mut self, unreached: NodeSet) {
        while self.has_steps_left() {
            let world = self.world();
            let routine = |node| routine_step(world, node).filter(|step| !self.forbids(step));
            let delivery = world.in_flight().iter().find(|packet| !packet.is_held).map(|packet| {
                if unreached.contains(packet.to) { Event::Drop(packet.id) } else { Event::Deliver(packet.id) }
            });
            let Some(event) = delivery.or_else(|| world.setup().nodes().find_map(routine)) else { return };
            self.apply(event);
        }
    }
}
