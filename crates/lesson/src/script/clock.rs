//! The commands `wait` and `set`. `timeline.rs` has the command `at`.

use crate::LessonError;
use crate::source::Span;
use sim::{
    ClockEvent, Cutoff, Event, IN_FLIGHT_MAX, Step, TIMED_STEPS_MAX, Time, Timing, TimingError, Waiting,
    World,
};
use std::fmt::Debug;
use std::ops::RangeInclusive;
use std::rc::Rc;
use text::{Notation, say};

/// A command that concerns the clock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClockCommand {
    Wait(Time),
    WaitUntil(Until),
    /// Changes these settings, and turns time on if it is off.
    Set(String),
    Stop,
}

/// The condition that ends a wait, and its text.
#[derive(Clone, Debug)]
pub struct Until {
    pub(super) text: String,
    pub(super) condition: Rc<dyn WaitCondition>,
    /// The times that the condition allows.
    pub(super) times: RangeInclusive<Time>,
}

/// Expectations implement this. They are built on commands, so a command cannot name their type.
pub(super) trait WaitCondition: Debug {
    fn holds(&self, notation: &Notation<'_>, world: &World, steps: &[Step]) -> bool;

    /// Describes what holds instead.
    fn contradiction(&self, notation: &Notation<'_>, world: &World) -> String;

    fn is_only_about_time(&self) -> bool;
}

impl PartialEq for Until {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl Eq for Until {}

impl Until {
    pub(super) fn events(&self, notation: &Notation<'_>, mut waiting: Waiting) -> Result<Vec<Event>, String> {
        if self.condition.holds(notation, &waiting.world, &[]) {
            return Err(say("wait-already-so", &[]));
        }
        let Err(cutoff) = self.wait(notation, &mut waiting) else { return Ok(waiting.events) };
        let found = self.condition.contradiction(notation, &waiting.world);
        Err(say("wait-failed", &[("why", explain(cutoff, &waiting).into()), ("found", found.into())]))
    }

    fn wait(&self, notation: &Notation<'_>, waiting: &mut Waiting) -> Result<(), Cutoff> {
        let earliest = *self.times.start();
        loop {
            // The condition may come to hold between two events, just because its time has come.
            let stops_for_time = waiting.now() < earliest
                && (self.condition.is_only_about_time() || waiting.due_by(earliest).is_err());
            let step = if stops_for_time {
                waiting.run_to(earliest)?;
                None
            } else {
                Some(waiting.step_by(*self.times.end())?)
            };
            if self.condition.holds(notation, &waiting.world, step.as_slice()) {
                return Ok(());
            }
        }
    }
}

pub(crate) fn invalid(place: Span<'_>, error: &TimingError) -> LessonError {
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
            ClockCommand::Wait(duration) => wait_for(*duration, waiting(world)?),
            ClockCommand::WaitUntil(until) => until.events(notation, waiting(world)?),
            ClockCommand::Set(settings) => set(current_timing(world).changed(notation.setup, settings)),
            ClockCommand::Stop => waiting(world).map(|_| vec![Event::Clock(ClockEvent::Stop)]),
        }
    }
}

pub(super) fn waiting(world: &World) -> Result<Waiting, String> {
    Waiting::new(world).ok_or_else(|| say("wait-time-off", &[]))
}

pub(super) fn wait_for(duration: Time, mut waiting: Waiting) -> Result<Vec<Event>, String> {
    waiting.run_to(waiting.now() + duration).map_err(|cutoff| explain(cutoff, &waiting))?;
    Ok(waiting.events)
}

pub(super) fn set(timing: Result<Timing, TimingError>) -> Result<Vec<Event>, String> {
    let timing = timing.map_err(|error| say(error.key(), &[("text", error.text.into())]))?;
    Ok(vec![Event::Clock(ClockEvent::Set(Rc::new(timing)))])
}

fn current_timing(world: &World) -> Timing {
    world.last_timing().map_or_else(|| Timing::plain(world.setup()), |timing| Timing::clone(timing))
}

pub(super) fn explain(cutoff: Cutoff, waiting: &Waiting) -> String {
    let time = ("time", waiting.now().to_string().into());
    match cutoff {
        Cutoff::Time => say("wait-too-late", &[]),
        Cutoff::Steps => say("wait-too-long", &[("steps", TIMED_STEPS_MAX.into()), time]),
        Cutoff::Messages => say("wait-too-many-messages", &[("count", IN_FLIGHT_MAX.into()), time]),
        Cutoff::Standstill => say("wait-standstill", &[time]),
    }
}

/// Returns the script line for an event that concerns only the clock.
pub(super) fn script_line(world: &World, event: &ClockEvent) -> Option<String> {
    Some(match event {
        ClockEvent::Set(timing) => match timing.changes_from(&current_timing(world), world.setup()) {
            changes if changes.is_empty() => "set time: on".to_owned(),
            changes => format!("set {changes}"),
        },
        ClockEvent::Stop => "set time: off".to_owned(),
        ClockEvent::Wait(duration) => format!("wait {duration} ms"),
        ClockEvent::At(..) => return None,
    })
}

/// Returns one `wait` for the first events, and their number, if the clock has chosen them.
pub(super) fn wait_line(world: &World, events: &[&Event]) -> Option<(String, usize)> {
    let start = world.time()?;
    let mut after = world.clone();
    // A wait ends only when nothing else is due at that time.
    let mut longest = None;
    for (count, event) in (1..).zip(events.iter().take(TIMED_STEPS_MAX as usize)) {
        let is_pause = matches!(event.as_clock(), Some(ClockEvent::Wait(_)));
        let fits = match after.next_due() {
            Some((time, _)) if is_pause => Some(time) > after.time_of(event),
            Some((_, due)) => due == **event,
            None => is_pause,
        };
        if !fits {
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
