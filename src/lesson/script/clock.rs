//! The commands `wait` and `set`.

use crate::lesson::LessonError;
use crate::lesson::source::Span;
use crate::sim::{ClockEvent, Event, Step, TIMED_STEPS_MAX, Time, Timing, TimingError, WaitError, World};
use crate::text::{Notation, say};
use std::fmt::Debug;
use std::rc::Rc;

/// A command that concerns the clock.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ClockCommand {
    Wait(Time),
    WaitUntil(Until),
    /// Changes these settings, and turns time on if it is off.
    Set(String),
    Stop,
}

/// The condition that ends a wait, and its text.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Until {
    pub(super) text: String,
    pub(super) condition: Rc<dyn Condition>,
}

/// Expectations implement this. They are built on commands, so a command cannot name their type.
pub(super) trait Condition: Debug {
    fn holds(&self, notation: &Notation<'_>, world: &World, steps: &[Step]) -> bool;
}

impl PartialEq for Until {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl Eq for Until {}

pub(in crate::lesson) fn invalid(place: Span<'_>, error: &TimingError) -> LessonError {
    place.error(error.key(), &[("text", error.text.as_str().into())])
}

impl ClockCommand {
    /// Parses the text after a line's first word. Returns `None` if that word is not for the clock.
    pub(super) fn parse(
        notation: &Notation<'_>,
        keyword: &str,
        text: Span<'_>,
    ) -> Option<Result<Self, LessonError>> {
        let (word, rest) = text.word();
        let duration =
            |text: Span<'_>| Time::parse_duration(text.text).map_err(|error| invalid(text, &error));
        Some(match keyword {
            "wait" => duration(if word.is("for") { rest } else { text }).map(ClockCommand::Wait),
            "set" if text.is("time: off") => Ok(ClockCommand::Stop),
            "set" if text.is("time: on") => Ok(ClockCommand::Set(String::new())),
            "set" => match Timing::default().changed(notation.setup, text.text) {
                Ok(_) => Ok(ClockCommand::Set(text.text.to_owned())),
                Err(error) => Err(invalid(text, &error)),
            },
            _ => return None,
        })
    }

    pub(super) fn events(&self, notation: &Notation<'_>, world: &World) -> Result<Vec<Event>, String> {
        if !notation.setup.can_be_timed() {
            return Err(say("timing-protocol", &[("text", notation.setup.key().into())]));
        }
        match self {
            ClockCommand::Wait(duration) => world.wait(*duration).map_err(explain),
            ClockCommand::WaitUntil(Until { condition, .. }) => {
                if condition.holds(notation, world, &[]) {
                    return Err(say("wait-already-so", &[]));
                }
                world.wait_until(|world, step| condition.holds(notation, world, &[step])).map_err(explain)
            }
            ClockCommand::Set(settings) => {
                let timing = current_timing(world).changed(notation.setup, settings);
                let timing = timing.map_err(|error| say(error.key(), &[("text", error.text.into())]))?;
                Ok(vec![Event::Clock(ClockEvent::Set(Rc::new(timing)))])
            }
            ClockCommand::Stop if world.time().is_none() => Err(explain(WaitError::TimeIsOff)),
            ClockCommand::Stop => Ok(vec![Event::Clock(ClockEvent::Stop)]),
        }
    }
}

fn current_timing(world: &World) -> Timing {
    world.timing().map_or_else(|| Timing::plain(world.setup()), |timing| Timing::clone(timing))
}

pub(super) fn explain(error: WaitError) -> String {
    match error {
        WaitError::TimeIsOff => say("wait-time-off", &[]),
        WaitError::TooManySteps(time) => {
            say("wait-too-long", &[("steps", TIMED_STEPS_MAX.into()), ("time", time.to_string().into())])
        }
        WaitError::Standstill(time) => say("wait-standstill", &[("time", time.to_string().into())]),
    }
}

/// Returns the script line for a clock event.
pub(super) fn script_line(world: &World, event: &ClockEvent) -> String {
    match event {
        ClockEvent::Set(timing) => match timing.changes_from(&current_timing(world), world.setup()) {
            changes if changes.is_empty() => "set time: on".to_owned(),
            changes => format!("set {changes}"),
        },
        ClockEvent::Stop => "set time: off".to_owned(),
        ClockEvent::Wait(duration) => format!("wait {duration} ms"),
    }
}

/// Returns one `wait` for the first events, and their number, if the clock has chosen them.
pub(super) fn wait_line(world: &World, events: &[&Event]) -> Option<(String, usize)> {
    let start = world.time()?;
    let mut after = world.clone();
    // A wait ends only when nothing else is due at that time.
    let mut longest = None;
    for (count, event) in (1..).zip(events.iter().take(TIMED_STEPS_MAX as usize)) {
        let is_pause = matches!(event.as_clock(), Some(ClockEvent::Wait(_)));
        if !is_pause && after.due_time(event).is_none() {
            break;
        }
        after.apply(event).ok()?;
        let now = after.time()?;
        if now > start && after.next_due().is_none_or(|(due, _)| due > now) {
            longest = Some((format!("wait {} ms", now - start), count));
        }
        if is_pause {
            break;
        }
    }
    longest
}
