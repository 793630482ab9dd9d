//! Schedulers, which choose the next event during playback.
//!
//! Each is a pure function of the state and its own settings. The page can therefore preview the next event, and resume
//! playback at any moment of any branch.

pub(super) mod duel;
pub(super) mod random;
pub(super) mod routine;
pub(super) mod timed;
pub(super) mod turn;
pub(super) mod waiting;

use super::{Event, RandomSchedule, World};
use protocol::{Link, NodeId, Timer};

/// A strategy for choosing the next event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Schedule {
    /// Delivers the oldest message first and lets proposers take turns. Injects no faults. In a timed run, it chooses the
    /// event that is due first instead.
    InOrder,
    /// Runs in rounds, without faults. Each round delivers the messages that were in flight at its start, in send
    /// order, and then runs the nodes' local steps.
    Synchronous,
    /// Visits the nodes in turn, without faults. Each node receives its oldest message or, if it has none, takes a
    /// local step. A node that can do neither is skipped.
    RoundRobin,
    /// Chooses events at random, from a seed.
    Random(RandomSchedule),
    /// Makes two proposers preempt each other forever, so that nothing is accepted.
    Duel,
}

impl Schedule {
    /// Returns the next event for this state, or `None` if there is nothing left to do.
    pub fn next(&self, world: &World) -> Option<Event> {
        match self {
            Schedule::InOrder if world.time().is_some() => world.next_due().map(|(_, event)| event),
            Schedule::InOrder => due_timer(world).or_else(|| in_order(world)),
            Schedule::Synchronous => due_timer(world).or_else(|| synchronous(world)),
            Schedule::RoundRobin => due_timer(world).or_else(|| round_robin(world)),
            Schedule::Random(random) => random.next(world),
            Schedule::Duel => duel::next(world),
        }
    }
}

/// Returns the timeout of a countdown that has run out, once the current round's messages have arrived.
fn due_timer(world: &World) -> Option<Event> {
    let (pending, left) = world.next_timeout()?;
    let is_round_over =
        || !world.in_flight().iter().any(|packet| !packet.is_held && world.is_in_round(packet.id));
    (left == 0 && is_round_over()).then_some(Event::Fire(pending.node, pending.timer))
}

fn in_order(world: &World) -> Option<Event> {
    let oldest = world.in_flight().iter().find(|packet| !packet.is_held);
    oldest
        .map(|packet| Event::Deliver(packet.id))
        .or_else(|| spontaneous(world).next())
        .or_else(|| first_timer(world))
}

/// Returns the first timeout. Fault-free schedulers fire timers only when nothing else can happen, a failure detector
/// only if its suspicion is correct, and a Multi-Paxos leader's heartbeat only if it has news. Timers that count down
/// fire in the order in which they run out. Grants end in the order in which they began. They end, and leases are renewed,
/// only while somebody waits for an answer or for a new leader.
fn first_timer(world: &World) -> Option<Event> {
    if let Some((pending, _)) = world.next_timeout() {
        return Some(Event::Fire(pending.node, pending.timer));
    }
    let is_accurate = |node: NodeId| {
        let is_cut = |other: NodeId| world.cuts().contains(&Link::new(node, other));
        let up =
            world.setup().nodes().filter(|&other| other == node || !(world.is_down(other) || is_cut(other)));
        // A node that has promised a higher ballot ignores older leaders.
        let is_current = |leader: &NodeId| world.node(*leader).promised() >= world.node(node).promised();
        let leaders = world.leaders().iter().filter(is_current).collect();
        world.node(node).suspects(world.setup(), node, up.collect(), leaders)
    };
    // A leader would renew its lease for ever.
    let is_lease_awaited = || {
        let mut detectors = world.timers().iter().filter(|pending| pending.timer == Timer::Detector);
        routine::is_client_waiting(world) || detectors.any(|detector| is_accurate(detector.node))
    };
    let mut due = world.timers().iter().filter(|due| match due.timer {
        Timer::Lease => world.lease_order().first() == Some(&due.node) && is_lease_awaited(),
        Timer::Renewal => is_lease_awaited(),
        Timer::Detector => is_accurate(due.node),
        Timer::Heartbeat => has_news(world, due.node) != Some(false),
        Timer::Retry | Timer::Timeout | Timer::Retransmit => true,
    });
    due.next().map(|pending| Event::Fire(pending.node, pending.timer))
}

/// Whether a leader's heartbeat would tell a server about its ballot or its log. Returns `None` if the protocol's
/// heartbeats carry neither.
fn has_news(world: &World, leader: NodeId) -> Option<bool> {
    let setup = world.setup();
    let is_reached = |&id: &NodeId| !world.is_down(id) && !world.cuts().contains(&Link::new(leader, id));
    if world.has_countdowns() {
        let progress = |id| {
            let node = world.node(id);
            (node.promised().map(|ballot| ballot.round), node.last_executed_slot(), node.last_slot())
        };
        return Some(setup.proposers().filter(is_reached).any(|id| progress(id) < progress(leader)));
    }
    for id in setup.nodes().filter(is_reached) {
        if world.node(leader).heartbeat_informs(setup, leader, id, world.node(id))? {
            return Some(true);
        }
    }
    Some(false)
}

fn synchronous(world: &World) -> Option<Event> {
    let oldest = || world.in_flight().iter().find(|packet| !packet.is_held);
    oldest()
        .filter(|packet| world.is_in_round(packet.id))
        .map(|packet| Event::Deliver(packet.id))
        .or_else(|| spontaneous(world).next())
        .or_else(|| oldest().map(|packet| Event::Deliver(packet.id)))
        .or_else(|| first_timer(world))
}

fn round_robin(world: &World) -> Option<Event> {
    let size = world.setup().size();
    let first = world.last_to_move().map_or(0, |node| node.index() + 1);
    let turn = |offset: usize| {
        let index = (first + offset) % size;
        let mut incoming = world.in_flight().iter().filter(|packet| packet.to.index() == index);
        let oldest = incoming.find(|packet| !packet.is_held).map(|packet| Event::Deliver(packet.id));
        let is_own_step = |event: &Event| matches!(event, Event::Act(node, _) if node.index() == index);
        oldest.or_else(|| spontaneous(world).find(is_own_step))
    };
    (0..size).find_map(turn).or_else(|| first_timer(world))
}

/// Returns the steps that nodes take spontaneously: those that their state requires, and the first prepare of a
/// proposer that has a value. Later prepares are left to timers and the user. If timers count down, nothing happens
/// spontaneously until they have produced a leader.
pub(super) fn spontaneous(world: &World) -> impl Iterator<Item = Event> + '_ {
    let awaits_election = world.has_countdowns() && world.leaders().is_empty();
    let up = world.setup().nodes().filter(move |&node| !world.is_down(node) && !awaits_election);
    up.filter_map(|node| world.node(node).next_action(world.setup(), node).map(|act| Event::Act(node, act)))
}
