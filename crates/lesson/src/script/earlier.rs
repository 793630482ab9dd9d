//! The meanings that `wants`, `given` and the clock had in earlier releases. A stored lesson may hold only with one of them.

use super::clock::{self, ClockCommand, Until};
use super::command::{Appointment, Command};
use super::expect::claim::facts::expects_to_lead;
use super::expect::claim::protocols::{Proofs, proofs};
use super::line::Order;
use crate::{Claim, Condition, Expectation, Item, Lesson, LessonError};
use sim::{Event, Time, Timing, Waiting, World};
use text::Notation;

#[derive(Clone, Copy)]
enum Meaning {
    /// The leader of the last term stays in office after `given`.
    LastLeaderStays,
    AllLeadersStay,
    /// Requests with the same text are one request.
    SameTextRetries,
    /// See [`Command::events_under_first_clock`].
    FirstClock,
    /// An `at` line holds back all the messages that it matches, apart from heartbeats.
    HoldsEveryMatch,
}

/// The readings to try, from the smallest departure to the largest.
const READINGS: [&[Meaning]; 4] = [
    &[Meaning::LastLeaderStays],
    &[Meaning::AllLeadersStay],
    &[Meaning::SameTextRetries],
    &[Meaning::AllLeadersStay, Meaning::SameTextRetries],
];

/// Returns the earlier readings of a lesson that may differ from today's, each with the warnings for its author.
pub(crate) fn readings(lesson: &Lesson) -> Vec<(Lesson, Vec<LessonError>)> {
    let read = |meanings: &[Meaning]| {
        let mut earlier = lesson.clone();
        let warnings = meanings.iter().map(|meaning| meaning.restore(&mut earlier)).collect::<Option<_>>()?;
        Some((earlier, warnings))
    };
    let of_requests = READINGS.into_iter().filter(|_| lesson.setup.cluster().numbers_requests());
    let of_clock = fits_first_clock(lesson).then_some(&[Meaning::FirstClock][..]);
    let of_timeline = [&[Meaning::HoldsEveryMatch][..]];
    let mut readings: Vec<_> = of_requests.chain(of_clock).chain(of_timeline).filter_map(read).collect();
    readings.dedup_by(|later, earlier| later.0.parts == earlier.0.parts);
    readings
}

impl Lesson {
    /// Returns the lesson as the first clock played it, if that clock could.
    pub fn under_first_clock(&self) -> Option<Lesson> {
        let mut earlier = fits_first_clock(self).then(|| self.clone())?;
        Meaning::FirstClock.restore(&mut earlier)?;
        Some(earlier)
    }
}

/// Whether a lesson is timed, and has no `at` or `until quiet`, which the first clock lacked.
fn fits_first_clock(lesson: &Lesson) -> bool {
    let lines = lesson.parts.iter().flat_map(|part| &part.items).flat_map(Item::lines);
    let mut commands =
        lines.flat_map(|line| if let Order::Do(commands) = &line.order { &commands[..] } else { &[] });
    let is_timed = commands.clone().any(|command| match command {
        Command::Given(events) => events.iter().any(|event| event.as_clock().is_some()),
        other => matches!(other, Command::Clock(_)),
    });
    is_timed && !commands.any(|command| matches!(command, Command::At(_) | Command::DeliverUntilQuiet))
}

impl Command {
    /// Resolves a command as the first clock did. A move by hand advanced the clock if it was due next, `set` replaced whole
    /// lists, and `wait until` ended only at an event. No node crashed twice, and no new leader announced itself.
    pub(super) fn events_under_first_clock(
        &self,
        notation: &Notation<'_>,
        world: &World,
    ) -> Result<Vec<Event>, String> {
        let setup = notation.setup;
        let waiting =
            || clock::waiting(world).map(|waiting| Waiting { scheduler: World::implied_next, ..waiting });
        match self {
            Command::Clock(ClockCommand::Wait(duration)) => clock::wait_for(*duration, waiting()?),
            Command::Clock(ClockCommand::WaitUntil(until)) => {
                Until { times: Time::ZERO..=*until.times.end(), ..until.clone() }.events(notation, waiting()?)
            }
            Command::Clock(ClockCommand::Set(settings)) => {
                let timing = world.timing().cloned().unwrap_or_else(|| Timing::plain(setup).into());
                clock::set(timing.reset(setup, settings).and_then(|timing| timing.changed(setup, settings)))
            }
            _ => self.bare_events(notation, world),
        }
    }
}

/// Whether a failure is a claim about who can be elected. Leaders that stayed in office made such claims come out wrong,
/// so an earlier reading must not rescue one.
pub(crate) fn is_election_claim(lesson: &Lesson, failure: &LessonError) -> bool {
    let is_it = |fact: &Expectation| {
        let Condition::Claim(Claim::Possible(facts, _)) = &fact.condition else { return false };
        fact.place.line == failure.line && lesson.setup.nodes().any(|node| expects_to_lead(facts, node))
    };
    proofs(&lesson.setup).is_some_and(Proofs::restricts_elections)
        && lesson.parts.iter().flat_map(|part| &part.items).any(|item| match item {
            Item::Ask(question) => question.choices.iter().flat_map(|choice| &choice.facts).any(is_it),
            _ => item.lines().iter().any(|line| matches!(&line.order, Order::Expect(fact) if is_it(fact))),
        })
}

impl Meaning {
    /// Rewrites the script. Returns a warning at the first line that changes, if any does.
    fn restore(self, lesson: &mut Lesson) -> Option<LessonError> {
        let mut first = None;
        for item in lesson.parts.iter_mut().flat_map(|part| &mut part.items) {
            let Item::Run(lines) = item else { continue };
            for line in lines {
                let Order::Do(commands) = &mut line.order else { continue };
                for command in commands {
                    if let Some(earlier) = self.rewritten(command) {
                        *command = earlier;
                        first = first.or(Some(line.place));
                    }
                }
            }
        }
        let key = match self {
            Meaning::LastLeaderStays | Meaning::AllLeadersStay => "lesson-given-leaders-stay",
            Meaning::SameTextRetries => "lesson-same-text-retries",
            Meaning::FirstClock => "lesson-first-clock",
            Meaning::HoldsEveryMatch => "lesson-holds-every-match",
        };
        Some(first?.error(key, &[]))
    }

    fn rewritten(self, command: &Command) -> Option<Command> {
        match (self, command) {
            (Meaning::FirstClock, Command::Given(_) | Command::Together | Command::Retry(..)) => None,
            (Meaning::FirstClock, _) => Some(Command::UnderFirstClock(command.clone().into())),
            (Meaning::HoldsEveryMatch, Command::At(appointment)) => Some(Command::At(
                Appointment { holds_every_match: true, ..Appointment::clone(appointment) }.into(),
            )),
            (Meaning::SameTextRetries, Command::Happen(Event::Request(node, value))) => {
                Some(Command::Submit(*node, value.clone()))
            }
            (_, Command::Multicast(inner, to)) => {
                Some(Command::Multicast(self.rewritten(inner)?.into(), *to))
            }
            (Meaning::LastLeaderStays, Command::Given(events)) => {
                Some(Command::Given(without_last_reboot(events)?.to_vec()))
            }
            (Meaning::AllLeadersStay, Command::Given(events)) => {
                let shorter =
                    std::iter::successors(without_last_reboot(events), |rest| without_last_reboot(rest));
                Some(Command::Given(shorter.last()?.to_vec()))
            }
            _ => None,
        }
    }
}

/// The run of a `given` ends by rebooting the leaders, in the order of their terms.
fn without_last_reboot(events: &[Event]) -> Option<&[Event]> {
    if let [rest @ .., Event::Crash(_), Event::Restart(_)] = events { Some(rest) } else { None }
}
