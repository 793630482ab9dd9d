//! The clock of a timed run, with the time at which each message arrives and each timer runs out.
//!
//! The timetable follows from the events, like the rest of a state. Any event stays possible at any time, so time
//! restricts no run, and no search or property depends on it. `timestamps.rs` decides when an event happens.

use crate::timing::{TimeRange, renewal_after};
use crate::{
    BorrowedDraws, ClockEvent, Draw, Event, MsgId, Packet, PendingTimer, SeededRng, Step, Time, Timing,
    Victim, World,
};
use protocol::{Act, MessageKind, NodeId, NodeSet, Role, Setup, Timer};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timetable {
    pub timing: Rc<Timing>,
    pub now: Time,
    /// One for each message in flight, in the same order.
    pub transits: Vec<Transit>,
    /// One for each running timer.
    pub deadlines: Vec<Deadline>,
    /// The planned crashes that are still to come.
    pub planned_crashes: Vec<(Victim, Time)>,
    /// The nodes that have crashed since time was turned on.
    pub crashed: NodeSet,
    /// A server that has become the leader at this very time, and has not told the others.
    pub unannounced: Option<NodeId>,
    /// The last event, if it had a timestamp. Its [`Step`] has the event without it.
    pub stamped: Option<Event>,
    draws: Rc<BorrowedDraws>,
    usual_lease: TimeRange,
    /// Whether every message and timer has been left to the clock.
    pub is_on_time: bool,
}

/// A message's way through the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transit {
    pub id: MsgId,
    pub sent: Time,
    pub arrival: Time,
    pub is_lost: bool,
}

impl Transit {
    /// The time of the delivery. A lost message is dropped halfway.
    pub fn due(self) -> Time {
        if self.is_lost { Time(self.sent.0.midpoint(self.arrival.0)) } else { self.arrival }
    }
}

/// The span in which a timer runs down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Deadline {
    pub pending: PendingTimer,
    pub started: Time,
    pub due: Time,
    /// The number of ballots, elections or retries that the node has begun in a row.
    attempts: u32,
}

impl Deadline {
    pub fn draw(self) -> Draw {
        Draw::Timeout(self.pending.node, self.pending.set_at)
    }
}

impl Timetable {
    fn new(draws: BorrowedDraws) -> Self {
        Timetable {
            timing: Rc::default(),
            planned_crashes: Vec::new(),
            unannounced: None,
            stamped: None,
            draws: Rc::new(draws),
            usual_lease: TimeRange::exactly(Time::ZERO),
            now: Time::ZERO,
            transits: Vec::new(),
            deadlines: Vec::new(),
            crashed: NodeSet::default(),
            is_on_time: true,
        }
    }

    pub fn transit(&self, id: MsgId) -> Option<Transit> {
        self.transits.binary_search_by_key(&id, |transit| transit.id).ok().map(|index| self.transits[index])
    }

    pub fn deadline(&self, node: NodeId, timer: Timer) -> Option<Deadline> {
        self.deadlines
            .iter()
            .copied()
            .find(|deadline| deadline.pending.node == node && deadline.pending.timer == timer)
    }

    /// Whether this is a lease timer, and one that was started earlier is due no later. That one then expires first.
    pub fn follows_older_lease(&self, deadline: Deadline) -> bool {
        let older = self.deadlines.iter().take_while(|other| other.pending != deadline.pending);
        let mut leases = older.filter(|other| other.pending.timer == Timer::Lease);
        deadline.pending.timer == Timer::Lease && leases.any(|other| other.due <= deadline.due.max(self.now))
    }

    /// Returns the draw whose random numbers this one takes.
    pub fn source(&self, draw: Draw) -> Draw {
        self.draws.source(draw)
    }

    fn rng(&self, draw: Draw) -> SeededRng {
        self.source(draw).rng(self.timing.seed)
    }

    /// The time at which a node begins by itself, if it does.
    pub fn start_of(&self, node: NodeId) -> Option<Time> {
        Some(self.timing.starts.get(node)?.draw(&mut self.rng(Draw::Start(node))))
    }

    /// The time for which a crash is planned, if one is.
    pub fn crash_of(&self, victim: Victim) -> Option<Time> {
        /// No node has this id, so the leader's draw is its own.
        const LEADER: NodeId = NodeId(u8::MAX);
        let node = if let Victim::Node(node) = victim { node } else { LEADER };
        Some(self.timing.crashes.get(victim)?.draw(&mut self.rng(Draw::Crash(node))))
    }

    fn plan_transit(&self, packet: &Packet, sent: Time) -> Transit {
        let mut rng = self.rng(Draw::Message(packet.id));
        let delay = self.timing.delay(packet.from, packet.to).draw(&mut rng);
        let is_lost = packet.from != packet.to && rng.occurs(self.timing.loss);
        Transit { id: packet.id, sent, arrival: sent + delay, is_lost }
    }

    fn plan_deadline(&self, pending: PendingTimer, started: Time, attempts: u32) -> Deadline {
        let rng = || self.rng(Draw::Timeout(pending.node, pending.set_at));
        let lease = || self.timing.leases.get(pending.node).unwrap_or(self.usual_lease).draw(&mut rng());
        let duration = match pending.timer {
            Timer::Heartbeat => self.timing.heartbeat(),
            Timer::Lease => lease(),
            Timer::Renewal => renewal_after(lease()),
            Timer::Retry | Timer::Timeout | Timer::Retransmit | Timer::Detector => {
                let mut rng = rng();
                let timeout = self.timing.timeout(pending.node).draw(&mut rng);
                timeout + self.timing.backoff_after(attempts).draw(&mut rng)
            }
        };
        Deadline { pending, started, due: started + duration, attempts }
    }

    /// Returns the deadline of a timer that runs after `event`.
    fn deadline_after(&self, event: &Event, pending: PendingTimer, world: &World) -> Deadline {
        let is_attempt = match *event {
            Event::Fire(node, Timer::Retry | Timer::Detector) | Event::Act(node, Act::Prepare { .. }) => {
                node == pending.node && pending.timer != Timer::Retransmit
            }
            _ => false,
        };
        // A proposer's timeout covers its whole ballot, although it sets the timer again in phase 2.
        let is_same_ballot =
            pending.timer == Timer::Retry && world.setup().role(pending.node) != Role::Client;
        match self.deadline(pending.node, pending.timer) {
            Some(running) if pending.set_at < world.steps() => running,
            running if is_attempt => {
                self.plan_deadline(pending, self.now, running.map_or(0, |deadline| deadline.attempts) + 1)
            }
            Some(running) if is_same_ballot => running,
            // If time is turned on during a ballot, that ballot is the first attempt.
            _ => self.plan_deadline(pending, self.now, is_same_ballot.into()),
        }
    }

    /// Applies other settings as if they had held since each message was sent and each timer started.
    fn replan(&mut self, setup: &Setup, timing: &Timing, in_flight: &[Rc<Packet>]) {
        self.usual_lease = timing.usual_lease(setup);
        let settings = Rc::new(Timing { draws: BorrowedDraws::default(), ..timing.clone() });
        let old = std::mem::replace(&mut self.timing, settings);
        let is_to_come = |&victim: &Victim| {
            old.crashes.get(victim) != timing.crashes.get(victim)
                || self.planned_crashes.iter().any(|&(planned, _)| planned == victim)
        };
        let victims = timing.crashes.exceptions.keys().copied().filter(is_to_come);
        self.planned_crashes =
            victims.filter_map(|victim| Some((victim, self.crash_of(victim)?.max(self.now)))).collect();
        let transits = in_flight.iter().zip(&self.transits);
        self.transits = transits.map(|(packet, transit)| self.plan_transit(packet, transit.sent)).collect();
        let deadlines = self.deadlines.iter();
        self.deadlines = deadlines
            .map(|deadline| self.plan_deadline(deadline.pending, deadline.started, deadline.attempts))
            .collect();
    }
}

impl World {
    /// The timetable, if time is on.
    pub fn timetable(&self) -> Option<&Timetable> {
        self.timetable.as_deref()
    }

    /// The settings of the clock, if time is on.
    pub fn timing(&self) -> Option<&Rc<Timing>> {
        self.timetable().map(|timetable| &timetable.timing)
    }

    /// The time since the clock was turned on, if it is.
    pub fn time(&self) -> Option<Time> {
        self.timetable().map(|timetable| timetable.now)
    }

    /// The settings of the clock, or those that it had when it was turned off.
    pub fn last_timing(&self) -> Option<&Rc<Timing>> {
        self.timing().or(self.stopped_timing.as_ref())
    }

    /// Plans again as if these draws had been borrowed from the start. The earlier ones of messages and timers that are
    /// gone are forgotten, because a replay calls this for most of its steps.
    pub(crate) fn borrow_draws(&mut self, all: &BorrowedDraws) {
        let Some(timetable) = &mut self.timetable else { return };
        let messages = self.in_flight.iter().map(|packet| Draw::Message(packet.id));
        let timers = timetable.deadlines.iter().map(|deadline| deadline.draw());
        let nodes = self.setup.nodes().flat_map(|node| [Draw::Start(node), Draw::Crash(node)]);
        let in_use = messages.chain(timers).chain(nodes).map(|draw| (draw, all.source(draw)));
        timetable.draws = Rc::new(BorrowedDraws(in_use.collect()));
        timetable.replan(&self.setup, &Rc::clone(&timetable.timing), &self.in_flight);
    }

    pub(super) fn allows_clock_event(&self, event: &ClockEvent) -> bool {
        match event {
            ClockEvent::Set(timing) => timing.fits(self.setup()),
            ClockEvent::Stop => self.timetable.is_some(),
            ClockEvent::At(time, event) => {
                let is_ahead = self.time().is_some_and(|now| (now..=now + Time::MAX).contains(time));
                is_ahead && event.as_clock().is_none()
            }
            ClockEvent::Wait(duration) => {
                self.timetable.is_some() && (Time(1)..=Time::MAX).contains(duration)
            }
        }
    }

    pub(super) fn apply_clock_event(&mut self, event: &ClockEvent) {
        match event {
            ClockEvent::Set(timing) => {
                let start = || Box::new(Timetable::new(timing.draws.clone()));
                self.timetable.get_or_insert_with(start).replan(&self.setup, timing, &self.in_flight);
            }
            ClockEvent::Stop => self.stopped_timing = self.timetable.take().map(|timetable| timetable.timing),
            // The clock has already moved.
            ClockEvent::Wait(_) | ClockEvent::At(..) => {}
        }
    }

    /// Returns the new leader that still has to announce itself after a step. An accept does that as well as a heartbeat.
    fn unannounced_after(&self, step: &Step, before: &Timetable) -> Option<NodeId> {
        let is_new =
            |&node: &NodeId| self.node(node).leads() && before.deadline(node, Timer::Heartbeat).is_none();
        let leader = step.place().filter(is_new).or(before.unannounced)?;
        let announces = |packet: &Rc<Packet>| {
            packet.from == leader
                && matches!(packet.message.kind(), MessageKind::Accept | MessageKind::Heartbeat)
        };
        let heartbeat = Event::Fire(leader, Timer::Heartbeat);
        let has_announced = step.event == heartbeat || step.sent.iter().chain(&step.lost).any(announces);
        let has_audience = self.setup.proposers().count() > 1;
        (has_audience && !has_announced && self.check(&heartbeat).is_ok()).then_some(leader)
    }

    /// Enters the messages and timers that a step has added, and removes those that are gone.
    pub(super) fn update_timetable(&mut self, step: &Step) {
        let Some(mut timetable) = self.timetable.take() else { return };
        let event = &step.event;
        timetable.unannounced = self.unannounced_after(step, &timetable);
        if let Some(packet) = &step.consumed {
            timetable.transits.retain(|transit| transit.id != packet.id);
        }
        for packet in &self.in_flight[timetable.transits.len()..] {
            timetable.transits.push(timetable.plan_transit(packet, timetable.now));
        }
        let deadlines =
            self.timers.iter().map(|pending| timetable.deadline_after(event, *pending, self)).collect();
        timetable.deadlines = deadlines;
        if let Event::Crash(node) = event {
            timetable.crashed.insert(*node);
        }
        self.timetable = Some(timetable);
    }
}
