//! Replays the timed part of a run. The user's moves keep their times, and the clock decides everything else anew.

use super::{Fate, Replayer};
use crate::{
    ClockEvent, Event, IN_FLIGHT_MAX, NotEnabled, Step, TIMED_STEPS_MAX, Time, Victim, Waiting, World,
};
use protocol::Role;

impl Replayer<'_> {
    /// Takes a step that the original run took with time on.
    pub(super) fn take_timed(&mut self, original: usize, step: &Step) -> Result<(), Fate> {
        let before = &self.run.at(original - 1).world;
        let event = self.run.at(original).world.event_of(step);
        let time = before.time_of(event).unwrap_or_default();
        let is_lost = step.consumed.as_ref().is_some_and(|packet| self.changes.loses(packet.id));
        self.is_verbatim &= self.changes.retimed(step.event.clone()) == step.event;
        // A stored run may have been played by an earlier clock, and the past must stay as the class saw it.
        if self.is_verbatim && !is_lost {
            return self.push(event).map_err(Fate::Refused);
        }
        self.catch_up(before, time);
        if before.is_due(event) && !is_lost {
            return self.await_counterpart(original, step, time).ok_or(Fate::NotDue);
        }
        if let Some(clock) = step.event.as_clock() {
            self.pause_until(time);
            if matches!(clock, ClockEvent::Wait(_)) {
                return Ok(());
            }
        }
        self.take(original, step, time)
    }

    /// Runs the clock up to a time. The events at that very time happen too, if the original had none left then.
    pub(super) fn catch_up(&mut self, original: &World, time: Time) {
        let is_over = original.next_due().is_none_or(|(due, _)| due > time);
        while let Some((due, event)) = self.world().next_due()
            && (due < time || due == time && is_over)
            && !self.is_verbatim
            && !self.is_overloaded()
        {
            self.act(&event);
        }
    }

    /// Whether the replay has outgrown the original by more than one wait may.
    pub fn is_overloaded(&self) -> bool {
        self.position() > self.run.position() + TIMED_STEPS_MAX as usize
            || self.world().in_flight().len() > IN_FLIGHT_MAX as usize
    }

    pub(super) fn pause_until(&mut self, time: Time) {
        let rest = time - self.world().time().unwrap_or(time);
        self.apply(&Event::Clock(ClockEvent::Wait(rest)));
    }

    /// Redirects a command to the leader, if its server cannot take it. Returns `None` for any other step.
    pub(super) fn redirected(&self, step: &Step) -> Option<Result<Event, Fate>> {
        let Event::Request(server, command) = &step.event else { return None };
        let world = self.world();
        let is_direct =
            world.setup().cluster().elects() && self.run.world().setup().role(*server) == Role::Server;
        let is_willing = |node| !world.is_down(node) && world.node(node).takes_requests();
        if world.time().is_none() || !is_direct || self.counterparts.node(*server).is_some_and(is_willing) {
            return None;
        }
        let leader = world.running_victim(Victim::Leader).ok_or(Fate::Refused(NotEnabled::TakesNoRequests));
        Some(leader.map(|leader| {
            // A retry stays the same request.
            let same = Event::Request(leader, command.clone());
            if world.check(&same).is_ok() { same } else { world.new_request(leader, command.as_str()) }
        }))
    }

    /// Follows the clock as far as the counterpart of a step that the clock took, if that is due at the same time.
    fn await_counterpart(&mut self, original: usize, step: &Step, time: Time) -> Option<()> {
        let counterpart = self.translate(original, step).ok()?;
        let mut preview = Waiting::new(self.world())?;
        while preview.step_by(time).ok()?.event != counterpart {}
        loop {
            let (_, event) = self.world().next_due().filter(|(due, _)| *due <= time)?;
            self.act(&event);
            if *event.bare() == counterpart {
                return Some(());
            }
        }
    }
}
