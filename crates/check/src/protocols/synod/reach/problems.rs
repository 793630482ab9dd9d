//! Seeded problem sheets.

use super::obstacle::Impossibility;
use super::search::{Target, plan};
use super::table::{LastVote, VoteTable};
use protocol::{Set, Value};
use sim::SeededRng;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Direct,
    NeedsHiddenBallot,
    EvidentlyUnreachable,
    NoQuorum,
}

/// Generates eight tables: one of each kind of problem with three acceptors, in random order, then likewise with five.
pub fn problem_sheet(seed: u32) -> Vec<VoteTable> {
    let mut rng = SeededRng::for_exercise(seed);
    let mut tables = Vec::new();
    for acceptors in [3, 5] {
        let mut kinds =
            vec![Kind::Direct, Kind::NeedsHiddenBallot, Kind::EvidentlyUnreachable, Kind::NoQuorum];
        while !kinds.is_empty() {
            let wanted = kinds.remove(rng.within(0..=kinds.len() - 1));
            tables.extend(
                std::iter::repeat_with(|| random_table(acceptors, &mut rng))
                    .find(|table| kind(table) == Some(wanted)),
            );
        }
    }
    tables
}

fn random_table(acceptors: usize, rng: &mut SeededRng) -> VoteTable {
    let values: Vec<_> = (0..7).map(|_| Value::new(["x", "y", "z"][rng.within(0..=4) / 2])).collect();
    let vote = |_| {
        Some(rng.up_to(6))
            .filter(|&ballot| ballot > 0)
            .map(|ballot| LastVote { ballot, value: values[ballot as usize].clone() })
    };
    VoteTable((0..acceptors).map(vote).collect())
}

/// Classifies a table. Returns `None` if it has fewer than two values, which makes it trivial.
fn kind(table: &VoteTable) -> Option<Kind> {
    let votes: Set<_> = table.0.iter().flatten().collect();
    let values: Set<_> = votes.iter().map(|vote| &vote.value).collect();
    let kind = match plan(&Target::with_majorities(table.0.clone())).ok()? {
        Ok(plan) if plan.len() > votes.len() => Kind::NeedsHiddenBallot,
        Ok(_) => Kind::Direct,
        Err(obstacle) if obstacle.cause == Impossibility::NoQuorum => Kind::NoQuorum,
        Err(_) => Kind::EvidentlyUnreachable,
    };
    (values.len() > 1).then_some(kind)
}
