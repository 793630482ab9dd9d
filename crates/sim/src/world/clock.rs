//! Countdowns, which order a protocol's timers while time is off. Their unit is one message delay. `timetable.rs` has the
//! clock of a timed run.
//!
//! The clock only guides playback. Any timer may still fire at any moment, so no search or property depends on it.

use crate::{Event, PendingTimer, SeededRng, World};
use protocol::{NodeId, Timer};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Clock {
    now: u32,
    /// The time at which each timer runs out, as of its last start.
    deadlines: Vec<(NodeId, Timer, u32)>,
}

impl World {
    /// Whether the protocol's timers count down.
    pub(crate) fn has_countdowns(&self) -> bool {
        !self.clock.deadlines.is_empty()
    }

    /// Returns the time until a timer runs out, if it counts down.
    pub fn time_left(&self, pending: PendingTimer) -> Option<u32> {
        let (.., deadline) =
            self.clock.deadlines.iter().find(|entry| (entry.0, entry.1) == (pending.node, pending.timer))?;
        Some(deadline.saturating_sub(self.clock.now))
    }

    /// Returns the timer that runs out first, and the time until then.
    pub fn next_timeout(&self) -> Option<(&PendingTimer, u32)> {
        self.timers
            .iter()
            .filter_map(|pending| Some((pending, self.time_left(*pending)?)))
            .min_by_key(|(_, left)| *left)
    }

    /// Whether nothing but a timer or the user can cause the next step.
    pub fn is_quiet(&self) -> bool {
        self.in_flight.iter().all(|packet| packet.is_held)
    }

    pub(super) fn start_countdown(&mut self, node: NodeId, timer: Timer) {
        let Some(range) = self.setup.cluster().duration(timer) else { return };
        let extra = SeededRng::for_timer(node, self.steps).up_to(range.end() - range.start());
        self.clock.deadlines.retain(|entry| (entry.0, entry.1) != (node, timer));
        self.clock.deadlines.push((node, timer, self.clock.now + range.start() + extra));
    }

    /// Lets the time before an event pass: one unit for a round of messages, or a quiet spell until the next timeout.
    /// Time stands still while a timer is due, so steps taken by hand leave no other timer overdue.
    pub(super) fn advance_clock(&mut self, event: &Event, starts_round: bool) {
        let Some((_, soonest)) = self.has_countdowns().then(|| self.next_timeout()).flatten() else { return };
        let is_punctual = |pending: &PendingTimer| {
            *event == Event::Fire(pending.node, pending.timer) && self.time_left(*pending) == Some(soonest)
        };
        if starts_round {
            self.clock.now += soonest.min(1);
        } else if self.is_quiet() && self.timers.iter().any(is_punctual) {
            self.clock.now += soonest;
        }
    }
}
