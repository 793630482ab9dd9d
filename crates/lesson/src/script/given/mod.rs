//! `given` lines and `expect unreachable`: acceptor states, decided by the search over tables.

mod logs;
mod raft;
mod votes;

use super::{names, pattern};
use crate::LessonError;
use crate::source::{Place, Span};
use check::VoteTable;
use protocol::{FieldKey, Setup};
use sim::{Event, History};
use std::cell::Cell;
use text::{Notation, say};

/// The number of tables that all searches of one lesson may visit together.
const LESSON_STATES_MAX: u32 = 2 * VoteTable::STATES_MAX;

thread_local! {
    /// The number of tables left for the lesson that is being parsed or played.
    static BUDGET: Cell<Option<u32>> = const { Cell::new(None) };
}

/// Parses or plays a lesson with one budget for all its searches.
pub(crate) fn with_search_budget<T>(act: impl FnOnce() -> T) -> T {
    let outer = BUDGET.replace(Some(LESSON_STATES_MAX));
    let result = act();
    BUDGET.set(outer);
    result
}

/// Runs a search with what is left of the lesson's budget.
fn spend<T, E>(search: impl FnOnce(&mut u32) -> Result<T, E>) -> Result<T, Failure> {
    let limit = BUDGET.get().unwrap_or(u32::MAX).min(VoteTable::STATES_MAX);
    let mut left = limit;
    let found = search(&mut left);
    BUDGET.set(BUDGET.get().map(|budget| budget - (limit - left)));
    found.map_err(|_| {
        Failure::Undecided(match limit {
            VoteTable::STATES_MAX => say("reach-too-hard", &[("max", limit.into())]),
            _ => say("lesson-search-budget", &[("max", LESSON_STATES_MAX.into())]),
        })
    })
}

/// The reason why a search has no run, as a sentence.
enum Failure {
    Unreachable(String),
    Undecided(String),
}

/// The votes and promises of the acceptors. An acceptor that is not mentioned has accepted nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcceptorStates(Box<States>);

#[derive(Clone, Debug, PartialEq, Eq)]
enum States {
    Votes(votes::Votes),
    Logs(logs::Logs),
    Raft(raft::RaftLogs),
}

/// Parses lists such as `A1: accepted = (1, x), promised = 2; A2: accepted = none`.
pub(crate) fn parse<'a>(
    notation: &Notation<'_>,
    place: Place,
    lists: impl IntoIterator<Item = Span<'a>>,
) -> Result<AcceptorStates, LessonError> {
    let states = match notation.setup {
        Setup::Synod(config) if votes::is_standard(config) => {
            States::Votes(votes::parse(notation, config, lists)?)
        }
        Setup::Raft(config) => States::Raft(raft::parse(notation, config, place, lists)?),
        setup => {
            logs::check_support(setup, place)?;
            States::Logs(logs::parse(notation, lists)?)
        }
    };
    Ok(AcceptorStates(Box::new(states)))
}

/// Splits lists into the index of an acceptor, a field and its value. `error` is the key of the message for other text.
fn assignments<'a>(
    notation: &Notation<'_>,
    lists: impl IntoIterator<Item = Span<'a>>,
    error: &'static str,
) -> Result<Vec<(usize, FieldKey, Span<'a>)>, LessonError> {
    let acceptors = notation.setup.quorums().map_or_default(|quorums| quorums.voters);
    let mut stated: Vec<(usize, FieldKey, Span<'a>)> = Vec::new();
    for state in lists.into_iter().flat_map(|list| list.split(';')).filter(|state| !state.text.is_empty()) {
        let invalid = || state.quoting_error(error);
        let (name, fields) = state.split_once(":").ok_or_else(invalid)?;
        let node = pattern::node(notation, name)?;
        let index = acceptors.iter().position(|id| id == node).ok_or_else(invalid)?;
        for field in fields.split(',') {
            let (key, value) = field.split_once("=").ok_or_else(invalid)?;
            let key = names::field_key(notation, node, key)?;
            if stated.iter().any(|earlier| (earlier.0, earlier.1) == (index, key)) {
                return Err(field.quoting_error("lesson-given-twice"));
            }
            stated.push((index, key, value));
        }
    }
    Ok(stated)
}

impl AcceptorStates {
    fn search(&self) -> Result<History, Failure> {
        match &*self.0 {
            States::Votes(votes) => votes.search(),
            States::Logs(logs) => logs.search(),
            States::Raft(logs) => logs.search(),
        }
    }

    pub(crate) fn events(&self, place: Place) -> Result<Vec<Event>, LessonError> {
        match self.search() {
            Ok(run) => Ok(run.events().cloned().collect()),
            Err(Failure::Unreachable(why)) => Err(place.error("lesson-impossible", &[("why", why.into())])),
            Err(Failure::Undecided(why)) => {
                Err(place.error("lesson-given-undecided", &[("why", why.into())]))
            }
        }
    }

    /// Describes the search result if it contradicts the lesson's expectation, or confirms nothing.
    pub(crate) fn contradiction(&self, is_reachable: bool) -> Option<String> {
        match self.search() {
            Ok(run) => (!is_reachable)
                .then(|| say("lesson-reachable", &[("steps", run.position().to_string().into())])),
            Err(Failure::Unreachable(why)) => is_reachable.then_some(why),
            Err(Failure::Undecided(why)) => Some(why),
        }
    }
}
