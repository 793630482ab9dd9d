//! `given` lines and `expect unreachable`: acceptor states, decided by the search over tables.

use super::{names, pattern};
use crate::check::{LastVote, Target, VoteTable, plan_within, witness};
use crate::lesson::LessonError;
use crate::lesson::source::{Place, Span};
use crate::protocol::synod::{Adoption, Config};
use crate::protocol::{Ballot, Cluster, FieldKey, NodeId, Numbering, Quorums, Setup, Value};
use crate::sim::Event;
use crate::text::{Notation, say};
use std::cell::Cell;

/// The number of tables that all searches of one lesson may visit together.
const LESSON_STATES_MAX: u32 = 2 * VoteTable::STATES_MAX;

thread_local! {
    /// The number of tables left for the lesson that is being parsed or played.
    static BUDGET: Cell<Option<u32>> = const { Cell::new(None) };
}

/// Parses or plays a lesson with one budget for all its searches.
pub(in crate::lesson) fn with_search_budget<T>(act: impl FnOnce() -> T) -> T {
    let outer = BUDGET.replace(Some(LESSON_STATES_MAX));
    let result = act();
    BUDGET.set(outer);
    result
}

/// The votes and promises of the acceptors. An acceptor that is not mentioned has accepted nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcceptorStates {
    config: Box<Config>,
    target: Target,
}

/// Parses lists such as `A1: accepted = (1, x), promised = 2; A2: accepted = none`.
pub(in crate::lesson) fn parse<'a>(
    notation: &Notation<'_>,
    place: Place,
    lists: impl IntoIterator<Item = Span<'a>>,
) -> Result<AcceptorStates, LessonError> {
    let config = match notation.setup {
        Setup::Synod(config) if is_standard(config) => config,
        _ => return Err(place.error("lesson-given-protocol", &[])),
    };
    let count = config.acceptors.len();
    let mut target = Target { votes: vec![None; count], promises: vec![None; count] };
    let mut stated = Vec::new();
    for state in lists.into_iter().flat_map(|list| list.split(';')).filter(|state| !state.text.is_empty()) {
        let invalid = || state.quoting_error("lesson-bad-given");
        let (name, fields) = state.split_once(":").ok_or_else(invalid)?;
        let node = pattern::node(notation, name)?;
        let index = config.acceptor_ids().position(|id| id == node).ok_or_else(invalid)?;
        for field in fields.split(',') {
            let (key, value) = field.split_once("=").ok_or_else(invalid)?;
            let (key, is_none) = (names::field_key(notation, node, key)?, value.is("none") || value.is("-"));
            match key {
                _ if stated.contains(&(node, key)) => return Err(field.quoting_error("lesson-given-twice")),
                FieldKey::Accepted if is_none => {}
                FieldKey::Accepted => {
                    let pair =
                        value.strip_prefix("(").and_then(|it| it.strip_suffix(")")).ok_or_else(invalid)?;
                    let [ballot, value] = pair.split(',')[..] else { return Err(invalid()) };
                    let value = Some(Value::new(value.text)).filter(Value::is_sound).ok_or_else(invalid)?;
                    target.votes[index] = Some(LastVote { ballot: rank(notation, config, ballot)?, value });
                }
                FieldKey::Promised => {
                    target.promises[index] =
                        Some(if is_none || value.is("0") { 0 } else { rank(notation, config, value)? });
                }
                _ => return Err(invalid()),
            }
            stated.push((node, key));
        }
    }
    Ok(AcceptorStates { config: Box::new(config.clone()), target })
}

fn is_standard(config: &Config) -> bool {
    config.adoption == Adoption::Highest
        && config.unusual_rules().all(|(key, _)| ["ties", "server-ballots"].contains(&key))
        && config.quorums().is_some_and(|it| it == Quorums::majority(it.voters))
}

fn proposer_count(config: &Config) -> u32 {
    u32::try_from(config.proposers.len()).expect("at most 9 proposers")
}

/// Returns the position of a ballot among all ballots of the cluster, counted from 1.
fn rank(notation: &Notation<'_>, config: &Config, text: Span<'_>) -> Result<u32, LessonError> {
    if config.numbering == Numbering::Plain {
        return text.number();
    }
    match pattern::leading_ballot(notation, text)? {
        (Some(pattern::Number { round: round @ 1.., proposer: Some(owner) }), rest)
            if rest.text.is_empty() && config.owns_numbers(owner) =>
        {
            Ok((round - 1) * proposer_count(config) + u32::from(owner.0) + 1)
        }
        _ => Err(text.quoting_error("lesson-given-pair")),
    }
}

impl AcceptorStates {
    /// The inverse of [`rank`]. All plain ballots are assigned to the last proposer.
    fn ballot(&self, rank: u32) -> Ballot {
        let count = proposer_count(&self.config);
        let (round, owner) = if self.config.numbering == Numbering::Plain {
            (rank, count - 1)
        } else {
            ((rank - 1) / count + 1, (rank - 1) % count)
        };
        Ballot { round, proposer: NodeId(u8::try_from(owner).expect("at most 9 proposers")) }
    }

    /// Returns a run that reaches these states, or a sentence that names the impossible vote. The outer error means
    /// that the search gave up.
    fn search(&self) -> Result<Result<Vec<Event>, String>, String> {
        let limit = BUDGET.get().unwrap_or(u32::MAX).min(VoteTable::STATES_MAX);
        let mut left = limit;
        let found = plan_within(&self.target, &mut left);
        BUDGET.set(BUDGET.get().map(|budget| budget - (limit - left)));
        let found = found.map_err(|_| match limit {
            VoteTable::STATES_MAX => say("reach-too-hard", &[("max", limit.into())]),
            _ => say("lesson-search-budget", &[("max", LESSON_STATES_MAX.into())]),
        })?;
        Ok(match found {
            Ok(plan) => {
                let run = witness(&self.config, &self.target, &plan, |rank| self.ballot(rank));
                Ok(run.expect("the simulator confirms every plan").events().cloned().collect())
            }
            Err(obstacle) => Err(say(
                "lesson-impossible-vote",
                &[("node", self.config.acceptors[obstacle.acceptor].as_str().into())],
            )),
        })
    }

    pub(in crate::lesson) fn events(&self, place: Place) -> Result<Vec<Event>, LessonError> {
        self.search().flatten().map_err(|why| place.error("lesson-impossible", &[("why", why.into())]))
    }

    /// Describes the search result if it contradicts the lesson's expectation.
    pub(in crate::lesson) fn contradiction(&self, is_reachable: bool) -> Option<String> {
        match self.search() {
            Ok(found) if found.is_ok() == is_reachable => None,
            Ok(Ok(events)) => Some(say("lesson-reachable", &[("steps", events.len().to_string().into())])),
            Ok(Err(why)) | Err(why) => Some(why),
        }
    }
}
