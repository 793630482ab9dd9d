//! Demonstrates the consequence of a wrong answer in the simulator.
//!
//! A trial replays the lesson's events with a rule or setting changed so that the answer would be right. The run must
//! reach the outcome that the author claims, and the page links to it.

use super::expect::{self, Evidence};
use super::source::{Place, Placed};
use super::{Expectation, Item, Lesson, LessonError, Run};
use crate::protocol::Setup;
use crate::sim::{Event, History, transpose};
use crate::text::{Notation, Terms};
use std::rc::Rc;

/// A trial as its author writes it, `{promises: none; chosen = foo, bar}`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    /// Where it stands.
    pub place: Place,
    /// The cluster, with something otherwise.
    pub setup: Rc<Setup>,
    /// What is otherwise, `promises none`; empty if it is more than one thing.
    pub change: String,
    /// What must come of it, all at once.
    pub facts: Vec<Expectation>,
}

/// A trial that was played, of one answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tried {
    /// The part that asks, by its index.
    pub part: usize,
    /// The question, by its place among the part's items.
    pub item: usize,
    /// The wrong answer, by its index.
    pub choice: usize,
    /// The cluster, with something otherwise.
    pub setup: Rc<Setup>,
    /// What happened there, up to the moment at which the facts held.
    pub events: Vec<Event>,
}

/// Reads what stands in braces: settings, written as in the lesson's head, and then what comes of them.
pub(super) fn parse(notation: &Notation<'_>, text: Placed<'_>) -> Result<Trial, LessonError> {
    let mut setup = notation.setup.clone();
    let cluster = setup.cluster();
    let keys: Vec<&str> = cluster.rules().into_iter().chain(cluster.settings()).map(|(key, _)| key).collect();
    let (mut facts, mut changes) = (Vec::new(), Vec::new());
    for piece in text.split(';') {
        match piece.split_once(":").filter(|(key, _)| keys.contains(&key.text)) {
            Some((key, value)) => {
                let set = setup.cluster_mut().set(key.text, value.text);
                set.map_err(|_| value.complaint("lesson-bad-setting"))?;
                changes.push([key.text, " ", value.text].concat());
            }
            None => facts.push(expect::parse(notation, piece)?),
        }
    }
    // Facts speak of nodes by their places, and the lesson's events happen to them.
    let has_same_nodes = notation
        .setup
        .nodes()
        .map(|node| notation.setup.name(node))
        .eq(setup.nodes().map(|node| setup.name(node)));
    let is_sound =
        setup != *notation.setup && has_same_nodes && !facts.is_empty() && setup.cluster().validate().is_ok();
    if is_sound {
        let change = if changes.len() == 1 { changes.remove(0) } else { String::new() };
        Ok(Trial { place: text.place, setup: Rc::new(setup), change, facts })
    } else {
        Err(text.error("lesson-trial", &[("keys", keys.join(", ").into())]))
    }
}

/// Plays the trials of a lesson that has been played, and says which of them do not come out as they should.
pub(super) fn play(lesson: &Lesson, run: &Run) -> (Vec<Tried>, Vec<LessonError>) {
    let mut history = History::new(Rc::clone(&lesson.setup));
    for event in &run.events {
        history.act(event).expect("the lesson has just been played");
    }
    let (mut tried, mut failures) = (Vec::new(), Vec::new());
    for (part, item, choice, trial) in trials(lesson) {
        let asked = run.stops.iter().find(|stop| stop.part == part && stop.items > item);
        match trial.play(&history, lesson.terms, asked.map_or(0, |stop| stop.events)) {
            Ok(events) => {
                tried.push(Tried { part, item, choice, setup: Rc::clone(&trial.setup), events });
            }
            Err(failure) => failures.push(failure),
        }
    }
    (tried, failures)
}

/// The trials, each with its part, its item and its answer.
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
    /// The events of the lesson's run, as far as they can happen here, up to the moment at which the facts hold. That is after
    /// the question, which is asked when so many events of the lesson have happened. Facts that come true in the lesson
    /// itself prove nothing.
    fn play(&self, lesson: &History, terms: Terms, asked: usize) -> Result<Vec<Event>, LessonError> {
        if self.comes_true(lesson, terms, asked).is_ok() {
            return Err(self.place.error("lesson-trial-idle", &[]));
        }
        let there = transpose(lesson, &self.setup);
        let asked = asked - there.refused.iter().filter(|&&step| step <= asked).count();
        self.comes_true(&there.history, terms, asked)
            .map_err(|why| self.place.error("lesson-trial-fails", &[("why", why.into())]))
    }

    /// The events up to the first moment after so many at which the facts hold; or what is there instead at the end.
    fn comes_true(&self, history: &History, terms: Terms, asked: usize) -> Result<Vec<Event>, String> {
        let notation = Notation { setup: history.world().setup(), terms };
        let (mut events, mut why) = (Vec::new(), String::new());
        for moment in history.line().iter().map(|id| history.moment(*id)) {
            let steps = moment.step.as_deref().map(std::slice::from_ref).unwrap_or_default();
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
