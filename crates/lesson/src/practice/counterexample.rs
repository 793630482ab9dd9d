//! Simulates a mistake and searches for a counterexample that it enables.

use check::{Bounds, Finder, Goal, Outcome, Property, Spent};
use protocol::Setup;
use sim::transpose;
use sim::{Event, History};
use std::rc::Rc;

pub(super) const DISAGREEMENT: Goal = Goal::Breaks(Property::Agreement);

pub(super) fn extended(history: &History, events: &[Event]) -> Option<History> {
    let mut history = history.clone();
    for event in events {
        history.act(event).ok()?;
    }
    Some(history)
}

/// Replays the run with one setting changed, followed by `events`. Returns `None` if the change alters the votes so
/// far.
pub(super) fn mistake(history: &History, (key, value): (&str, &str), events: &[Event]) -> Option<History> {
    let mut setup = Setup::clone(history.world().setup());
    setup.cluster_mut().set(key, value).ok()?;
    let changed = transpose(history, &setup.into()).history;
    let is_same = changed.world().ledger().acceptances == history.world().ledger().acceptances;
    extended(&changed, events).filter(|_| is_same)
}

/// Continues `run` to the goal by the rules of `correct`, with one ballot per proposer.
pub(super) fn find(
    run: &History,
    correct: &History,
    goal: &Goal,
    states_max: Option<u32>,
) -> Option<History> {
    let root = run.world().under(Rc::clone(correct.world().setup()));
    let mut finder = Finder::after(Spent::by(run.events()), root, Bounds::default(), vec![goal.clone()]);
    if let Some(states) = states_max {
        finder.advance(states)?;
    }
    let (Outcome::Found(_, events), _) = finder.run() else { return None };
    extended(run, &events).filter(|run| goal.is_reached(run.world()))
}
