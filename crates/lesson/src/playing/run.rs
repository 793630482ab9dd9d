//! Plays a lesson, records the stops at which the reader pauses, and checks its expectations.
//!
//! A lesson is played to its end once, when it is opened. Its stops are moments of one history, and moment `n` is the
//! state after `n` events. Comparing moment numbers therefore tells whether the reader is on the lesson's path. The
//! reader's own steps become branches.

use super::verdict::{LineId, decided_at, judge, undecided_answers};
use super::{refusal, tasks, trial, vacuous};
use crate::script::expect::Evidence;
use crate::script::given::with_search_budget;
use crate::script::line::Order;
use crate::script::nearest;
use crate::source::Place;
use crate::{Command, Expectation, Item, Lesson, LessonError, Line, Tried, Verdict};
use protocol::Setup;
use sim::{BallotLog, ClockEvent, Event, History, NotEnabled, SharedBallot, ShortLease, Step, World};
use std::rc::Rc;
use text::{Notation, say};

/// The maximum number of steps in a lesson.
const EVENTS_MAX: u32 = 200_000;
/// The limit on messages in flight, summed over all steps. The page keeps every state, so this bounds its memory.
const WEIGHT_MAX: u32 = 16_000_000;

/// The result of playing a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonRun {
    /// The stops at which the reader pauses, in order.
    pub stops: Vec<Stop>,
    /// The events, in order.
    pub events: Vec<Event>,
    /// The numbers of the events, from 1, that drop the copies which a line such as `P prepares 1 to A1, A2` leaves out.
    pub unsent: Vec<usize>,
    /// The number of expectations that were checked.
    pub expectations: usize,
    /// The correct answers to the questions that the simulator decides, in order.
    pub verdicts: Vec<Verdict>,
    /// The runs that demonstrate the consequences of wrong answers.
    pub trials: Vec<Tried>,
}

impl LessonRun {
    /// Plays the events of a lesson's run. The cursor is at their end.
    pub fn history(&self, lesson: &Lesson) -> Result<History, NotEnabled> {
        replay(&lesson.setup, &self.events, &self.unsent)
    }

    /// Returns the first stop at which an item is visible.
    pub fn stop_showing(&self, part: usize, item: usize) -> Option<usize> {
        self.stops.iter().position(|stop| stop.part == part && stop.items > item)
    }

    /// Returns the correct answer to a question that the simulator decides.
    pub fn verdict(&self, part: usize, item: usize) -> Option<Verdict> {
        self.verdicts.iter().copied().find(|verdict| (verdict.part, verdict.item) == (part, item))
    }
}

pub(super) fn replay(setup: &Rc<Setup>, events: &[Event], unsent: &[usize]) -> Result<History, NotEnabled> {
    let mut history = History::new(Rc::clone(setup));
    for event in events {
        history.act(event)?;
    }
    for &position in unsent {
        history.mark_unsent(history.line()[position]);
    }
    Ok(history)
}

/// A point at which the reader pauses. There is one stop at the start of each part and one after each command. A
/// command that affects every message or timer of a kind has a single stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    /// The index of the part.
    pub part: usize,
    /// The number of events so far.
    pub events: usize,
    /// The number of the part's items that are visible.
    pub items: usize,
}

/// Plays a lesson. The error is the first failure: an event that is not enabled, or an expectation that does not hold.
pub fn run(lesson: &Lesson) -> Result<LessonRun, LessonError> {
    let (run, mut failures) = examine(lesson);
    if failures.is_empty() { Ok(run) } else { Err(failures.swap_remove(0)) }
}

/// Like [`run()`], but an expectation or request that format version 1 did not check is only a warning, so stored lessons still open.
pub fn run_stored(lesson: &Lesson) -> Result<(LessonRun, Option<LessonError>), LessonError> {
    let items = lesson.parts.iter().flat_map(|part| &part.items);
    let lines = items.flat_map(Item::lines);
    let was_unchecked =
        |line: &&Line| matches!(&line.order, Order::Expect(fact) if fact.was_unchecked(&lesson.setup));
    let Player { run, failures, futile_requests, .. } = with_search_budget(|| play(lesson));
    let unchecked: Vec<usize> = lines.filter(was_unchecked).map(|line| line.place.line).collect();
    // Version 1 let an expectation pass that cannot match.
    let vacuous = if failures.is_empty() { Vec::new() } else { vacuous::check(lesson, &run) };
    match failures.iter().find(|failure| !unchecked.contains(&failure.line) && !vacuous.contains(failure)) {
        Some(error) => Err(error.clone()),
        None => Ok((run, futile_requests.into_iter().chain(failures).next())),
    }
}

/// Plays a lesson and collects all failures. The run continues after a failed expectation, but ends at an event that is
/// not enabled.
pub fn examine(lesson: &Lesson) -> (LessonRun, Vec<LessonError>) {
    let Player { run, failures, futile_requests, .. } = with_search_budget(|| play(lesson));
    (run, [futile_requests, failures].concat())
}

/// Plays a lesson, and returns the lines that pass but probably do not mean what the author intended.
pub(crate) fn warnings(lesson: &Lesson) -> Vec<LessonError> {
    with_search_budget(|| play(lesson)).warnings
}

fn play(lesson: &Lesson) -> Player<'_> {
    let mut player = Player {
        notation: Notation { setup: &lesson.setup, terms: lesson.terms },
        world: World::new(Rc::clone(&lesson.setup)),
        steps: Vec::new(),
        run: LessonRun::default(),
        weight: 0,
        ballots: BallotLog::default(),
        failures: Vec::new(),
        futile_requests: Vec::new(),
        warnings: Vec::new(),
    };
    for (index, part) in lesson.parts.iter().enumerate() {
        if let Err(failure) = player.play(index, &part.items) {
            player.failures.push(failure);
            return player;
        }
    }
    let (trials, failures) = trial::play(lesson, &player.run);
    player.run.trials = trials;
    player.failures.extend(failures);
    player.failures.extend(tasks::check(lesson, &player.run));
    player.failures.extend(vacuous::check(lesson, &player.run));
    player
}

struct Player<'a> {
    notation: Notation<'a>,
    world: World,
    /// The steps of the last command.
    steps: Vec<Step>,
    run: LessonRun,
    /// The messages in flight, summed over all steps.
    weight: usize,
    ballots: BallotLog,
    failures: Vec<LessonError>,
    /// The requests that cannot do what they say. They run nonetheless, so that stored lessons still open.
    futile_requests: Vec<LessonError>,
    warnings: Vec<LessonError>,
}

impl Player<'_> {
    fn play(&mut self, part: usize, items: &[Item]) -> Result<(), LessonError> {
        self.add_stop(part, visible_items(items, 0));
        let questions = self.questions(items);
        for (at, item) in items.iter().enumerate() {
            let Item::Run(lines) = item else { continue };
            let before = self.run.events.len();
            for (index, line) in lines.iter().enumerate() {
                self.execute_line(part, at, line)?;
                let question = questions.iter().find(|(_, decided)| *decided == (at, index));
                match (question, &line.order) {
                    (Some(&(question, _)), _) => self.answer(part, question, &items[question]),
                    (None, Order::Answer) => {
                        self.failures.push(line.place.error("lesson-answers-nothing", &[]));
                    }
                    _ => {}
                }
            }
            // The items after this script become visible with its last event.
            if self.run.events.len() > before
                && let Some(stop) = self.run.stops.last_mut()
            {
                stop.items = visible_items(items, at + 1);
            }
        }
        Ok(())
    }

    /// Returns the questions of a part that the simulator decides, each with the line at which it is decided.
    fn questions(&mut self, items: &[Item]) -> Vec<(usize, LineId)> {
        let mut questions = Vec::new();
        for (at, item) in items.iter().enumerate() {
            let Item::Ask(question) = item else { continue };
            match decided_at(items, at) {
                _ if !question.is_computed() => {}
                Some(line) => questions.push((at, line)),
                None => self.failures.push(question.place.error("lesson-undecided", &[])),
            }
        }
        questions
    }

    fn answer(&mut self, part: usize, item: usize, question: &Item) {
        let Item::Ask(question) = question else { return };
        match judge(question, &self.evidence()) {
            Ok(choice) => {
                self.run.verdicts.push(Verdict { part, item, choice, events: self.run.events.len() });
                self.warnings.extend(undecided_answers(question, &self.evidence()));
            }
            Err(failure) => self.failures.push(failure),
        }
    }

    fn execute_line(&mut self, part: usize, item: usize, line: &Line) -> Result<(), LessonError> {
        match &line.order {
            Order::Expect(expectation) => self.check(expectation),
            Order::Answer => {}
            Order::Do(_) if line.order.starts_group() => {}
            Order::Do(commands) => {
                for command in commands {
                    self.apply_command(line.place, command)?;
                    match self.run.stops.last_mut() {
                        // The lesson opens in the given state.
                        Some(stop) if matches!(command, Command::Given(_)) => {
                            stop.events = self.run.events.len();
                        }
                        _ => self.add_stop(part, item + 1),
                    }
                }
            }
        }
        Ok(())
    }

    fn check(&mut self, expectation: &Expectation) {
        self.run.expectations += 1;
        let failure = expectation.check(&self.evidence()).err();
        self.failures.extend(failure);
        self.warnings.extend(expectation.unknown_value(&self.world));
    }

    fn evidence(&self) -> Evidence<'_> {
        Evidence { world: &self.world, steps: &self.steps, notation: self.notation }
    }

    fn apply_command(&mut self, place: Place, command: &Command) -> Result<(), LessonError> {
        let impossible = |why: String| place.error("lesson-impossible", &[("why", why.into())]);
        let notation = self.notation;
        let refused = |world: &World, why: String| {
            let why = if let Some(lines) = nearest::missing_lines(&notation, world, command) {
                say("lesson-missing-lines", &[("why", why.into()), ("lines", lines.join("; ").into())])
            } else if let Some(line) = nearest::possible_line(&notation, world, command) {
                say("lesson-nearest", &[("why", why.into()), ("line", line.into())])
            } else {
                why
            };
            impossible(why)
        };
        let events = command.events(&notation, &self.world).map_err(|why| refused(&self.world, why))?;
        if let Some(text) = command.unmatched_retry(&self.world) {
            self.futile_requests.push(impossible(say("lesson-retries-nothing", &[("text", text.into())])));
        }
        self.steps.clear();
        for event in events {
            if let Some(reason) = self.world.futility(event.bare()) {
                self.futile_requests.push(place.error(reason.key(), &[]));
            }
            let step = self.world.apply(&event);
            let step = step.map_err(|why| {
                refused(&self.world, refusal::explain(&notation, &self.world, event.bare(), why))
            })?;
            self.weight += self.world.in_flight().len();
            if self.weight > WEIGHT_MAX as usize || self.run.events.len() >= EVENTS_MAX as usize {
                return Err(place.error(
                    "lesson-run-too-large",
                    &[("events", EVENTS_MAX.into()), ("messages", WEIGHT_MAX.into())],
                ));
            }
            // The author does not pick the proposers of a given state, but later lines can collide with their ballots.
            if let Some(shared) = self.ballots.record(&step, &self.world)
                && !matches!(command, Command::Given(_))
            {
                self.warnings.push(shared_ballot(&self.world, shared, place));
            }
            // The first event is the broadcast itself.
            if command.names_receivers() && !self.steps.is_empty() && matches!(step.event, Event::Drop(_)) {
                self.run.unsent.push(self.run.events.len() + 1);
            }
            if let Some(ClockEvent::Set(timing)) = event.as_clock() {
                let warning = timing.short_lease(self.world.setup());
                self.warnings.extend(warning.map(|short| place.error(ShortLease::KEY, &short.arguments())));
            }
            self.steps.push(step);
            self.run.events.push(event);
        }
        Ok(())
    }

    fn add_stop(&mut self, part: usize, items: usize) {
        let events = self.run.events.len();
        self.run.stops.push(Stop { part, events, items });
    }
}

fn shared_ballot(world: &World, shared: SharedBallot, place: Place) -> LessonError {
    let setup = world.setup();
    let args = [
        ("node", setup.name(shared.proposer).into()),
        ("owner", setup.name(shared.owner).into()),
        ("ballot", shared.round.to_string().into()),
        ("roles", if setup.apart().is_some() { "apart" } else { "together" }.into()),
    ];
    place.error("lesson-shared-ballot", &args)
}

/// Returns the number of items before the first script with a step at or after `from`. These are the visible items.
fn visible_items(items: &[Item], from: usize) -> usize {
    let next = items.iter().skip(from).position(|item| item.stop_count() > 0);
    next.map_or(items.len(), |distance| from + distance)
}
