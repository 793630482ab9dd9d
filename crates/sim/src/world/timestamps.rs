//! Decides when an event of a timed run happens.
//!
//! An event happens at its timestamp. Most have none, which keeps links short: the timetable's next event then happens
//! when it is due, and any other one now. A move by hand always happens now, so it may need a timestamp to say so.

use crate::{ClockEvent, Event, Step, Time, Victim, World};

impl World {
    /// Returns the time at which an event would happen.
    pub fn time_of(&self, event: &Event) -> Option<Time> {
        let now = self.time()?;
        Some(match event.as_clock() {
            Some(ClockEvent::Wait(duration)) => now + *duration,
            Some(ClockEvent::At(time, _)) => *time,
            _ => self.implied_time(event).unwrap_or(now),
        })
    }

    fn implied_time(&self, event: &Event) -> Option<Time> {
        self.implied_next().filter(|(_, next)| next == event).map(|(time, _)| time)
    }

    /// Whether the clock brings about this event next.
    pub(crate) fn is_due(&self, event: &Event) -> bool {
        self.implied_time(event).is_some() || self.next_due().is_some_and(|(_, next)| next == *event)
    }

    /// Returns the event in the form in which it happens at this time.
    pub(crate) fn at(&self, time: Time, event: Event) -> Event {
        let is_right = event.as_clock().is_some() || self.time_of(&event).is_none_or(|own| own == time);
        if is_right { event } else { event.stamped(time) }
    }

    /// Returns the event as a move by hand, which does not advance the clock.
    pub fn by_hand(&self, event: Event) -> Event {
        self.at(self.time().unwrap_or_default(), event)
    }

    /// Returns a series of moves by hand that all happen at this time.
    pub fn all_at(&self, time: Time, events: Vec<Event>) -> Vec<Event> {
        let mut world = self.clone();
        let take = |event| {
            let event = world.at(time, event);
            // The caller gets the reason when it applies an event that is not enabled.
            world.apply(&event).ok();
            event
        };
        events.into_iter().map(take).collect()
    }

    /// Returns the event that repeats the step into this state, at the same time.
    pub fn event_of<'a>(&'a self, last: &'a Step) -> &'a Event {
        self.timetable().and_then(|timetable| timetable.stamped.as_ref()).unwrap_or(&last.event)
    }

    /// Moves the clock to the time of the event that is about to be applied.
    pub(super) fn advance_time(&mut self, event: &Event) {
        let implied = self.implied_time(event);
        let Some(now) = implied.or_else(|| self.time_of(event)) else { return };
        let is_out_of_turn = implied.is_none()
            && matches!(event.bare(), Event::Deliver(_) | Event::Fire(..) | Event::Hold(_))
            && !self.is_due(event);
        let Some(mut timetable) = self.timetable.take() else { return };
        timetable.planned_crashes.retain(|&(victim, time)| {
            let happens =
                time <= now && self.running_victim(victim).map(Event::Crash).as_ref() == Some(event.bare());
            // A node that is down at the time misses its crash.
            let is_missed = time < now && victim != Victim::Leader;
            !happens && !is_missed
        });
        if now > timetable.now {
            timetable.unannounced = None;
        }
        timetable.now = now;
        timetable.is_on_time &= !is_out_of_turn;
        timetable.stamped = event.timestamp().map(|_| event.clone());
        self.timetable = Some(timetable);
    }
}
