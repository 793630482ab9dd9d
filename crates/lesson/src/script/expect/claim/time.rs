//! The expectations about time, and those that end a wait.

use super::{Claim, Evidence, Expectation};
use crate::script::clock::{ClockCommand, Until, WaitCondition, invalid};
use crate::source::Span;
use crate::{Condition, LessonError};
use sim::{Step, Time, Timing, TimingKey, World};
use std::ops::RangeInclusive;
use std::rc::Rc;
use text::{Notation, say};

const NEVER: Time = Time(u64::MAX);

/// An expectation that concerns the clock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClockClaim {
    /// The clock shows one of these times.
    Time(RangeInclusive<Time>),
    /// A setting has this value, in its usual notation.
    Setting(TimingKey, String),
    /// Whether every message and timer has been left to the clock.
    OnTime(bool),
}

impl ClockClaim {
    /// Parses `time = 260 ms`, `time < 1 s`, `delays = 200` or `on time = yes`. Returns `None` for any other text.
    pub(super) fn parse(notation: &Notation<'_>, text: Span<'_>) -> Option<Result<Self, LessonError>> {
        const TICK: Time = Time(1);
        let (name, rest) = text.text.split_at(text.text.find(['=', '<', '>'])?);
        let value = rest.trim_start_matches(['=', '<', '>']);
        let operator = &rest[..rest.len() - value.len()];
        let value = text.part(value).trim();
        let is_equation = ["=", "=="].contains(&operator);
        let claim = match name.trim().to_lowercase().as_str() {
            "time" => match (operator, Time::parse(value.text)) {
                (_, Err(error)) => Err(error),
                ("=" | "==", Ok(time)) => Ok(ClockClaim::Time(time..=time)),
                ("<=", Ok(time)) => Ok(ClockClaim::Time(Time::ZERO..=time)),
                ("<", Ok(time)) if time > Time::ZERO => Ok(ClockClaim::Time(Time::ZERO..=time - TICK)),
                (">=", Ok(time)) => Ok(ClockClaim::Time(time..=NEVER)),
                (">", Ok(time)) => Ok(ClockClaim::Time(time + TICK..=NEVER)),
                _ => return None,
            },
            "on time" if is_equation && (value.is("yes") || value.is("no")) => {
                Ok(ClockClaim::OnTime(value.is("yes")))
            }
            name => {
                let key = name.parse().ok().filter(|_| is_equation)?;
                let mut timing = Timing::default();
                timing
                    .set(notation.setup, key, value.text)
                    .map(|()| ClockClaim::Setting(key, timing.get(notation.setup, key)))
            }
        };
        Some(claim.map_err(|error| invalid(value, &error)))
    }

    /// Describes the actual state if it contradicts the claim.
    pub(super) fn contradiction(&self, world: &World) -> Option<String> {
        let Some(timetable) = world.timetable() else { return Some(say("wait-time-off", &[])) };
        match self {
            ClockClaim::Time(times) => {
                (!times.contains(&timetable.now)).then(|| format!("time = {} ms", timetable.now))
            }
            ClockClaim::Setting(key, expected) => {
                let actual = timetable.timing.get(world.setup(), *key);
                (actual != *expected).then(|| format!("{} = {actual}", key.name()))
            }
            ClockClaim::OnTime(expected) => (timetable.is_on_time != *expected)
                .then(|| format!("on time = {}", if *expected { "no" } else { "yes" })),
        }
    }

    /// Whether the claim's time has passed.
    pub(crate) fn is_past(&self, world: &World) -> bool {
        matches!(self, ClockClaim::Time(times) if world.time() > Some(*times.end()))
    }
}

/// Parses the expectations after `wait until`, which semicolons separate.
pub(in crate::script) fn wait_until(
    notation: &Notation<'_>,
    text: Span<'_>,
) -> Result<ClockCommand, LessonError> {
    let facts = text.split(';').into_iter().map(|fact| crate::script::expect::parse(notation, fact));
    let facts: Vec<Expectation> = facts.collect::<Result<_, _>>()?;
    let bounds = || facts.iter().filter_map(allowed_times);
    let earliest = bounds().map(|times| *times.start()).max().unwrap_or_default();
    let latest = bounds().map(|times| *times.end()).min().unwrap_or(NEVER);
    let text = text.text.to_owned();
    Ok(ClockCommand::WaitUntil(Until { text, condition: Rc::new(facts), times: earliest..=latest }))
}

fn allowed_times(fact: &Expectation) -> Option<&RangeInclusive<Time>> {
    if let Condition::Claim(Claim::Clock(ClockClaim::Time(times))) = &fact.condition {
        Some(times)
    } else {
        None
    }
}

impl WaitCondition for Vec<Expectation> {
    fn contradiction(&self, notation: &Notation<'_>, world: &World) -> String {
        let evidence = Evidence { world, steps: &[], notation: *notation };
        let failures = self.iter().filter_map(|fact| fact.check(&evidence).err());
        failures.map(|failure| failure.message).collect::<Vec<_>>().join("; ")
    }

    fn is_only_about_time(&self) -> bool {
        self.iter().all(|fact| allowed_times(fact).is_some())
    }

    fn holds(&self, notation: &Notation<'_>, world: &World, steps: &[Step]) -> bool {
        self.iter().all(|fact| fact.holds(&Evidence { world, steps, notation: *notation }))
    }
}
