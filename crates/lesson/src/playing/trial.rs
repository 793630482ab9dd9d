//! Demonstrates the consequence of a wrong answer in the simulator.
//!
//! A trial replays the lesson's events with a rule or setting changed so that the answer would be right. The run must
//! reach the outcome that the author claims, and the page links to it.

use crate::script::expect::{self, Evidence};
use crate::source::{Place, Span};
use crate::{Expectation, Item, Lesson, LessonError, LessonRun};
use protocol::Setup;
use sim::transpose;
use sim::{Event, History};
use std::rc::Rc;
use text::{Notation, Terms};

/// A counterfactual run as its author specifies it, such as `{promises: none; chosen = foo, bar}`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    /// The position in the source.
    pub place: Place,
    /// The lesson's cluster with the trial's settings applied.
    pub setup: Rc<Setup>,
    /// The changed setting, such as `promises none`; empty if several settings change.
    pub change: String,
    /// The facts that must all hold in the same state.
    pub facts: Vec<Expectation>,
}

/// The result of playing the trial of one answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tried {
    /// The index of the part that contains the question.
    pub part: usize,
    /// The index of the question among the part's items.
    pub item: usize,
    /// The index of the wrong answer.
    pub choice: usize,
    /// The lesson's cluster with the trial's settings applied.
    pub setup: Rc<Setup>,
    /// The events on that cluster, up to the moment at which the facts hold.
    pub events: Vec<Event>,
    /// See [`LessonRun::unsent`].
    pub unsent: Vec<usize>,
}

/// Parses the text in braces: settings in front-matter syntax, followed by the expected facts.
pub(crate) fn parse(notation: &Notation<'_>, text: Span<'_>) -> Result<Trial, LessonError> {
    let mut setup = notation.setup.clone();
    let cluster = setup.cluster();
    let mut keys: Vec<&str> =
        cluster.rules().into_iter().chain(cluster.settings()).map(|(key, _)| key).collect();
    keys.extend(cluster.conditional_rules());
    let mut facts = Vec::new();
    let mut changes = Vec::new();
    for piece in text.split(';') {
        // A node may have the name of a setting in another letter case.
        let named = |word: Span<'_>| {
            keys.iter().copied().find(|&key| {
                word.text == key || word.is(key) && notation.setup.node_named(word.text).is_none()
            })
        };
        match piece.split_once(":").and_then(|(key, value)| Some((named(key)?, value))) {
            Some((key, value)) => {
                let set = setup.cluster_mut().set(key, value.text);
                set.map_err(|_| value.quoting_error("lesson-bad-setting"))?;
                let spelt = setup
                    .all_settings()
                    .into_iter()
                    .find(|(other, _)| *other == key)
                    .map(|(_, applied)| applied);
                let is_option = setup.cluster().options(key).contains(&value.text);
                changes
                    .push([key, " ", spelt.as_deref().filter(|_| !is_option).unwrap_or(value.text)].concat());
            }
            None => facts.push(expect::parse(notation, piece)?),
        }
    }
    // Facts and events refer to nodes by index, so the changed cluster must have the same nodes.
    let has_same_nodes = notation
        .setup
        .nodes()
        .map(|node| notation.setup.name(node))
        .eq(setup.nodes().map(|node| setup.name(node)));
    let is_valid =
        setup != *notation.setup && has_same_nodes && !facts.is_empty() && setup.cluster().validate().is_ok();
    if is_valid {
        let change = if changes.len() == 1 { changes.remove(0) } else { String::new() };
        Ok(Trial { place: text.place, setup: Rc::new(setup), change, facts })
    } else {
        Err(text.error("lesson-trial", &[("keys", keys.join(", ").into())]))
    }
}

/// Plays the trials of a lesson that has already been played. Returns the successful trials and the failures.
pub(crate) fn play(lesson: &Lesson, run: &LessonRun) -> (Vec<Tried>, Vec<LessonError>) {
    let history = run.history(lesson).expect("the lesson has just been played");
    let mut tried = Vec::new();
    let mut failures = Vec::new();
    for (part, item, choice, trial) in trials(lesson) {
        match trial.play(&history, lesson.terms, events_before(run, part, item)) {
            Ok(shown) => {
                let events = shown.events().cloned().collect();
                let unsent = shown.unsent().collect();
                tried.push(Tried { part, item, choice, setup: Rc::clone(&trial.setup), events, unsent });
            }
            Err(failure) => failures.push(failure),
        }
    }
    (tried, failures)
}

/// Returns the number of events before a question is asked.
fn events_before(run: &LessonRun, part: usize, item: usize) -> usize {
    run.stop_showing(part, item).map_or(0, |stop| run.stops[stop].events)
}

impl Tried {
    pub(crate) fn history(&self) -> History {
        super::run::replay(&self.setup, &self.events, &self.unsent)
            .expect("the trial has played these events")
    }

    /// The number of the trial's events that precede the question, and therefore the mistake.
    pub(crate) fn mistake_position(&self, lesson: &Lesson, run: &LessonRun) -> usize {
        let mut history = History::new(Rc::clone(&lesson.setup));
        for event in &run.events[..events_before(run, self.part, self.item)] {
            history.act(event).expect("the lesson has been played");
        }
        transpose(&history, &self.setup).history.position()
    }
}

/// Returns each trial with the indices of its part, item and answer.
fn trials(lesson: &Lesson) -> impl Iterator<Item = (usize, usize, usize, &Trial)> {
    let items = lesson.parts.iter().enumerate().flat_map(|(part, content)| {
        content.items.iter().enumerate().map(move |(item, content)| (part, item, content))
    });
    let choices = items.flat_map(|(part, item, content)| {
        let choices = if let Item::Ask(question) = content { &question.choices[..] } else { &[] };
        choices.iter().enumerate().map(move |(index, choice)| (part, item, index, choice))
    });
    choices.filter_map(|(part, item, index, choice)| {
        choice.consequence.trial.as_ref().map(|trial| (part, item, index, trial))
    })
}

impl Trial {
    /// Replays the lesson's events on the changed cluster, skipping those that are not enabled, until the facts hold.
    /// They must hold after the question, which is asked after `asked` events. Facts that also hold in the lesson
    /// itself prove nothing and are an error.
    fn play(&self, lesson: &History, terms: Terms, asked: usize) -> Result<History, LessonError> {
        if self.events_until_facts_hold(lesson, terms, asked).is_ok() {
            return Err(self.place.error("lesson-trial-idle", &[]));
        }
        let mut replayed = transpose(lesson, &self.setup);
        let asked = asked - replayed.refused.iter().filter(|&&step| step <= asked).count();
        let events = self.events_until_facts_hold(&replayed.history, terms, asked);
        let events = events.map_err(|why| self.place.error("lesson-trial-fails", &[("why", why.into())]))?;
        replayed.history.seek(events.len());
        Ok(replayed.history)
    }

    /// Returns the events up to the first moment after `asked` events at which the facts hold. The error describes the
    /// mismatch in the final state.
    fn events_until_facts_hold(
        &self,
        history: &History,
        terms: Terms,
        asked: usize,
    ) -> Result<Vec<Event>, String> {
        let notation = Notation { setup: history.world().setup(), terms };
        let mut events = Vec::new();
        let mut why = String::new();
        for moment in history.line().iter().map(|id| history.moment(*id)) {
            let steps = moment.step.as_deref().map_or_default(std::slice::from_ref);
            events.extend(steps.iter().map(|step| step.event.clone()));
            if events.len() <= asked {
                continue;
            }
            let evidence = Evidence { world: &moment.world, steps, notation };
            match self.facts.iter().find_map(|fact| fact.check(&evidence).err()) {
                None => return Ok(events),
                Some(error) => why = error.message,
            }
        }
        Err(why)
    }
}
