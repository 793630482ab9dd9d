//! Lets time pass in a timed run, within limits.

use crate::{ClockEvent, Event, Step, Time, World};
use serde::{Deserialize, Serialize};

/// The most steps that one wait, or one run of a measurement, may take.
pub const TIMED_STEPS_MAX: u32 = 20_000;
/// Messages pile up when delays are far above the timeouts, and each one slows down every step.
pub const IN_FLIGHT_MAX: u32 = 1_000;

/// The reason why a run was stopped short of its goal.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, strum::IntoStaticStr,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Cutoff {
    /// The next event is due too late.
    Time,
    /// The run has taken too many steps.
    Steps,
    /// Too many messages are in flight.
    Messages,
    /// Nothing is due any more.
    Standstill,
}

/// A timed run that is being continued.
#[derive(Clone)]
pub struct Waiting {
    pub world: World,
    pub events: Vec<Event>,
    pub scheduler: fn(&World) -> Option<(Time, Event)>,
}

impl Waiting {
    /// Returns `None` if time is off.
    pub fn new(world: &World) -> Option<Self> {
        world.time().map(|_| Waiting { world: world.clone(), events: Vec::new(), scheduler: World::next_due })
    }

    pub fn now(&self) -> Time {
        self.world.time().unwrap_or_default()
    }

    /// Returns the next event and its time, unless that is after `end`.
    pub fn due_by(&self, end: Time) -> Result<(Time, Event), Cutoff> {
        let (time, event) = (self.scheduler)(&self.world).ok_or(Cutoff::Standstill)?;
        if time > end { Err(Cutoff::Time) } else { Ok((time, event)) }
    }

    /// Takes the next step, unless it is due after `end`.
    pub fn step_by(&mut self, end: Time) -> Result<Step, Cutoff> {
        let (_, event) = self.due_by(end)?;
        self.apply(event)
    }

    /// Applies an enabled event.
    pub fn apply(&mut self, event: Event) -> Result<Step, Cutoff> {
        if self.events.len() >= TIMED_STEPS_MAX as usize {
            return Err(Cutoff::Steps);
        }
        if self.world.in_flight().len() > IN_FLIGHT_MAX as usize {
            return Err(Cutoff::Messages);
        }
        let step = self.world.apply(&event).expect("the event is enabled");
        self.events.push(event);
        Ok(step)
    }

    /// Runs the clock to a time. The events at that very time happen too.
    pub fn run_to(&mut self, end: Time) -> Result<(), Cutoff> {
        while let Ok((_, event)) = self.due_by(end) {
            self.apply(event)?;
        }
        let rest = (end - self.now()).min(Time::MAX);
        if rest > Time::ZERO {
            self.apply(Event::Clock(ClockEvent::Wait(rest)))?;
        }
        Ok(())
    }
}
