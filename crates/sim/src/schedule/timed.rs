//! The timed scheduler, which chooses the event that is due first.
//!
//! Events with the same time happen in this order: planned crashes, the nodes' own steps, deliveries in the order of
//! sending, timeouts, and a new leader's first heartbeat. Within each kind, the node that is listed first goes first.

use crate::world::timetable::Timetable;
use crate::{Event, Time, Victim, World};
use protocol::{Act, NodeId, Timer};

impl World {
    /// Returns the event that is due first, and its time. Returns `None` if time is off or nothing is due.
    pub fn next_due(&self) -> Option<(Time, Event)> {
        let timetable = self.timetable()?;
        let crashes = timetable.planned_crashes.iter().filter_map(|&(victim, time)| {
            Some((time.max(timetable.now), Event::Crash(self.running_victim(victim)?)))
        });
        // The followers' timers have been running since the prepare, so a whole interval of silence could depose a leader.
        let announcement =
            timetable.unannounced.map(|leader| (timetable.now, Event::Fire(leader, Timer::Heartbeat)));
        let implied = self.implied_next();
        let first = crashes.chain(implied.clone()).chain(announcement).min_by_key(|(time, _)| *time);
        if first == implied { first } else { first.map(|(time, event)| (time, self.at(time, event))) }
    }

    /// Whether a planned crash is still to come.
    pub fn awaits_crash(&self) -> bool {
        let mut planned = self.timetable().into_iter().flat_map(|timetable| &timetable.planned_crashes);
        planned.any(|&(victim, _)| victim == Victim::Leader || self.running_victim(victim).is_some())
    }

    /// Whether a proposer or client is going to begin by itself.
    pub fn awaits_start(&self) -> bool {
        let mut running = self.setup().nodes().filter(|&node| !self.is_down(node));
        self.timetable().is_some_and(|timetable| running.any(|node| self.own_step(timetable, node).is_some()))
    }

    /// Returns the node that a crash would hit now.
    pub(crate) fn running_victim(&self, victim: Victim) -> Option<NodeId> {
        match victim {
            Victim::Node(node) => Some(node).filter(|&node| !self.is_down(node)),
            Victim::Leader => self.leaders().iter().find(|&leader| !self.is_deposed(leader)),
        }
    }

    /// Returns the one event that moves the clock without a timestamp, and its time. It is almost always the one that is due.
    ///
    /// Stored runs get their times from this choice, so it must never change. New rules belong in [`World::next_due`].
    pub fn implied_next(&self) -> Option<(Time, Event)> {
        let timetable = self.timetable()?;
        let running = || self.setup().nodes().filter(|&node| !self.is_down(node));
        let crashes = running()
            .filter(|&node| !timetable.crashed.contains(node))
            .filter_map(|node| Some((timetable.crash_of(Victim::Node(node))?, Event::Crash(node))));
        let own_steps = running().filter_map(|node| self.own_step(timetable, node));
        let transits = self.in_flight().iter().zip(&timetable.transits);
        let moving = transits.filter(|(packet, _)| !packet.is_held);
        let first_transit = moving.min_by_key(|(_, transit)| transit.due().max(timetable.now));
        let first_message = first_transit.map(|(packet, transit)| {
            (transit.due(), if transit.is_lost { Event::Drop(packet.id) } else { Event::Deliver(packet.id) })
        });
        let timeouts = timetable
            .deadlines
            .iter()
            .filter(|deadline| !timetable.follows_older_lease(**deadline))
            .map(|deadline| (deadline.due, Event::Fire(deadline.pending.node, deadline.pending.timer)));
        // Anything overdue, such as a message that was held, is due now. Of equal times, the first wins.
        let not_before_now = |(time, event): (Time, Event)| (time.max(timetable.now), event);
        let first_timeout = timeouts.map(not_before_now).min();
        crashes
            .chain(own_steps)
            .chain(first_message)
            .map(not_before_now)
            .chain(first_timeout)
            .min_by_key(|(time, _)| *time)
    }

    /// Returns the step that a node takes by itself, and its time. Only a first ballot or a request is not immediate.
    fn own_step(&self, timetable: &Timetable, node: NodeId) -> Option<(Time, Event)> {
        let act = self.node(node).next_action(self.setup(), node)?;
        let time = match act {
            Act::Ask if self.leaders().is_empty() => return None,
            Act::Ask | Act::Prepare { .. } => timetable.start_of(node)?,
            _ => timetable.now,
        };
        Some((time, self.with_unused_ballot(Event::Act(node, act))))
    }
}
