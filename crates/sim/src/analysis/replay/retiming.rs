//! The changes to a timed run's settings that a class asks about.

use crate::{ClockEvent, Event, History, RetryPolicy, Time, TimeRange, Timing};
use protocol::Map;
use std::rc::Rc;

/// How much longer a message takes on a slow network.
const SLOWDOWN: u64 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr, strum::VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Retiming {
    NoBackoff,
    RandomBackoff,
    /// Every node has the shortest timeout, without a random part.
    EqualTimeouts,
    SlowNetwork,
}

impl Retiming {
    pub(super) fn sets_backoff(self) -> bool {
        matches!(self, Retiming::NoBackoff | Retiming::RandomBackoff)
    }

    /// Changes an event that sets the timing. Returns `None` if that makes no difference.
    pub(super) fn applied_to(self, event: &Event) -> Option<Event> {
        let ClockEvent::Set(original) = event.as_clock()? else { return None };
        let mut timing = Timing::clone(original);
        match self {
            Retiming::NoBackoff => timing.retry = RetryPolicy::Fixed,
            Retiming::RandomBackoff => timing.retry = RetryPolicy::Random,
            Retiming::EqualTimeouts => {
                timing.timeouts.default = Some(TimeRange::exactly(original.shortest_timeout()));
                timing.timeouts.exceptions = Map::default();
            }
            Retiming::SlowNetwork => {
                let slowed = |time: Time| time.times(SLOWDOWN).min(Time::MAX);
                for range in timing.delays.default.iter_mut().chain(timing.delays.exceptions.values_mut()) {
                    *range = TimeRange { min: slowed(range.min), max: slowed(range.max) };
                }
            }
        }
        (timing != **original).then(|| Event::Clock(ClockEvent::Set(Rc::new(timing))))
    }

    pub(super) fn affects(self, run: &History) -> bool {
        run.steps().any(|(_, step)| self.applied_to(&step.event).is_some())
    }
}
