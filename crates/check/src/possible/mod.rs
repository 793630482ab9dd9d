//! "What could be true": runs that a node cannot tell apart, and that differ in what it would like to know.
//!
//! The only input is the node's local history. `clues.rs` reads what its messages say about the others, `search.rs` drives
//! the real handlers until they have sent all those messages, and `answer.rs` tells which case a run is.
//! The search is seeded and bounded, so it can miss a run. It is never the reason for saying that a node *knows*.

mod answer;
mod breaking;
mod clues;
mod moves;
mod plan;
mod search;

pub use super::definitions::question::{Case, Question};
pub use super::protocols::questions::{has_quorum, own_value};
pub use answer::{chooses, proposals, voters};

use protocol::Map;
use search::{CASES, Search};
use sim::{History, LocalHistory};

/// The most events at the node for which runs are searched.
const EVENTS_MAX: usize = 400;

/// Runs that give a node the same inputs.
#[derive(Clone, Debug, Default)]
pub struct PossibleRuns {
    /// One run for each case that was found, in the order of the cases.
    pub runs: Vec<(Case, History)>,
    /// A run in which the node proposes its own value and two are chosen, with the position from which to show it.
    pub broken: Option<(History, usize)>,
}

/// Searches for a run of each case. There are none if the node has no [`Question`].
pub fn possible_runs(local: &LocalHistory) -> PossibleRuns {
    let question = Question::of(&local.view()).filter(|_| local.events.len() <= EVENTS_MAX);
    let Some(question) = question else { return PossibleRuns::default() };
    let remembered = local.without_forgotten();
    let mut plans = Search::new(&remembered, &question).run();
    // A forgotten vote may have completed a quorum, and a late reply needs its forgotten request. The disk rules out
    // neither past, so both are searched.
    if plans.len() < CASES && remembered != *local {
        for (&case, events) in Map::iter(&Search::new(local, &question).run()) {
            plans.get_or_insert(case, events.clone());
        }
    }
    let shorten = |(&case, events): (&Case, &Vec<_>)| {
        let events = plan::shorten(local, events, |world| question.case(world) == Some(case));
        (case, plan::play(&local.setup, &events))
    };
    let runs: Vec<_> = Map::iter(&plans).map(shorten).collect();
    let broken = runs.iter().find_map(|(_, run)| breaking::propose_own_value(run, local.node, &question));
    PossibleRuns { runs, broken }
}
