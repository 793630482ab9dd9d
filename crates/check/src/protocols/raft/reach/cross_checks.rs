//! Compares the search with an enumeration of all runs, term by term.
#![doc(hidden)]

use super::{TermTable, witness};
use crate::VoteTable;
use protocol::raft::{Config, Term};
use std::collections::BTreeSet;

/// The servers' logs, sorted.
type Logs = Vec<Vec<Term>>;

/// Returns each leader's log at its election, with the states in which its term can end. It may append any entries.
fn reigns(logs: &Logs, term: Term, length_max: usize) -> Vec<(Vec<Term>, BTreeSet<Logs>)> {
    let reign = |leader: usize| {
        let mut ends = BTreeSet::new();
        for length in logs[leader].len()..=length_max {
            let mut own = logs[leader].clone();
            own.resize(length, term);
            let mut states = BTreeSet::from([vec![own.clone()]]);
            for (_, log) in logs.iter().enumerate().filter(|(id, _)| *id != leader) {
                let received =
                    (1..=length).map(|count| &own[..count]).filter(|prefix| !log.starts_with(prefix));
                let results: Vec<&[Term]> = received.chain([&log[..]]).collect();
                let with = |state: &Logs, result: &[Term]| {
                    let mut state = [&state[..], &[result.to_vec()]].concat();
                    state.sort();
                    state
                };
                states = states
                    .iter()
                    .flat_map(|state| results.iter().map(|result| with(state, result)))
                    .collect();
            }
            ends.extend(states);
        }
        (logs[leader].clone(), ends)
    };
    let votes = |own: &Vec<Term>| {
        logs.iter().filter(|log| (log.last(), log.len()) <= (own.last(), own.len())).count()
    };
    let is_first = |&id: &usize| id == 0 || logs[id - 1] != logs[id];
    (0..logs.len()).filter(is_first).filter(|&id| 2 * votes(&logs[id]) > logs.len()).map(reign).collect()
}

fn after_terms(start: Logs, terms: std::ops::RangeInclusive<Term>, length_max: usize) -> BTreeSet<Logs> {
    let mut states = BTreeSet::from([start]);
    for term in terms {
        // Most successors are duplicates, and `collect` would hold them all in memory.
        for logs in states.clone() {
            states.extend(reigns(&logs, term, length_max).into_iter().flat_map(|reign| reign.1));
        }
    }
    states
}

/// Returns every sorted table of logs whose terms do not decrease.
fn all_tables(servers: usize, last_term: Term, length_max: usize) -> Vec<Logs> {
    fn sorted_lists<T: Clone + Ord>(items: &[T], length: usize) -> Vec<Vec<T>> {
        let extend = |list: Vec<T>| {
            let later = items.iter().filter(|item| list.last().is_none_or(|last| last <= item));
            later.map(|item| [&list[..], std::slice::from_ref(item)].concat()).collect::<Vec<_>>()
        };
        (0..length).fold(vec![Vec::new()], |lists, _| lists.into_iter().flat_map(extend).collect())
    }
    let terms: Vec<Term> = (1..=last_term).collect();
    sorted_lists(
        &(0..=length_max).flat_map(|length| sorted_lists(&terms, length)).collect::<Vec<_>>(),
        servers,
    )
}

/// The number of tables of one size that are searched, evenly spaced.
const TABLES_MAX: usize = 5_000;

/// The enumeration has three more terms than the tables. The search has the page's limit, which 1% of the tables
/// with seven servers reach. Without a limit, some of those take many minutes.
fn assert_same_verdicts(servers: u8, last_term: Term, length: usize) {
    let reachable = after_terms(vec![Vec::new(); servers.into()], 1..=last_term + 3, length);
    let mut config = Config::default();
    (config.servers, config.clients, config.batch) = (servers, 0, 1);
    let mut counts = [0; 2];
    let mut undecided = Vec::new();
    let tables = all_tables(servers.into(), last_term, length);
    let stride = tables.len().div_ceil(TABLES_MAX);
    for logs in tables.into_iter().step_by(stride) {
        let expected = reachable.contains(&logs);
        let table = TermTable { logs };
        let Ok(plan) = table.plan(&mut { VoteTable::STATES_MAX }).map(Result::ok) else {
            undecided.push(table.to_string());
            continue;
        };
        assert_eq!(plan.is_some(), expected, "{table}");
        assert!(plan.is_none_or(|plan| witness(&config, &plan).is_some()), "{table}");
        counts[usize::from(expected)] += 1;
    }
    assert!(counts.iter().all(|&count| count > 0));
    let allowed = if servers < 7 { 0 } else { counts.iter().sum::<usize>() / 100 };
    assert!(undecided.len() <= allowed, "{undecided:?}");
}

#[test]
fn raft_verdicts_match_the_enumeration_in_ci() {
    for (servers, last_term, length) in [(2, 3, 3), (3, 3, 3), (4, 3, 2), (5, 3, 2)] {
        assert_same_verdicts(servers, last_term, length);
    }
}

#[ignore = "slow; `cargo xtask test --full` runs it"]
#[test]
fn raft_verdicts_match_the_enumeration_of_larger_tables() {
    for (servers, last_term, length) in [(3, 4, 4), (5, 5, 2), (5, 3, 3), (7, 3, 2), (5, 4, 3)] {
        assert_same_verdicts(servers, last_term, length);
    }
}

#[test]
fn safe_entries_are_those_of_all_later_leaders_in_ci() {
    for (servers, length) in [(3, 3), (5, 2)] {
        for logs in after_terms(vec![Vec::new(); servers], 1..=4, length) {
            let future = after_terms(logs.clone(), 5..=6, length);
            let table = TermTable { logs };
            let leaders = future.into_iter().flat_map(|logs| {
                let table = TermTable { logs };
                table.electable().iter().map(move |id| table.logs[id.index()].clone())
            });
            let shared = |a: Vec<Term>, b: Vec<Term>| {
                a.into_iter().zip(b).take_while(|(a, b)| a == b).map(|pair| pair.0).collect()
            };
            assert_eq!(table.safe_entries(&mut { u32::MAX }).ok(), leaders.reduce(shared), "{table}");
        }
    }
}
