//! Compares the search for votes with an enumeration of all runs.
#![doc(hidden)]

use super::LastVote;
use super::search::{Target, plan};
use crate::witness;
use protocol::synod::Config;
use protocol::{Ballot, NodeId, Numbering, Value};
use std::collections::BTreeSet;

/// An acceptor's last ballot, its value and its promise. 0 means none.
type Cell = (u8, u8, u8);

/// Returns every sorted table that the ballots can produce, with any promisers, quorum and voters.
fn all_reachable(
    [count, size]: [usize; 2],
    ballots: u8,
    values: u8,
    has_promises: bool,
) -> BTreeSet<Vec<Cell>> {
    let subsets: Vec<Vec<usize>> =
        (0..1 << count).map(|bits| (0..count).filter(|member| bits >> member & 1 == 1).collect()).collect();
    let mut tables = BTreeSet::from([vec![(0, 0, 0); count]]);
    for ballot in 1..=ballots {
        for table in tables.clone() {
            let mut moves = BTreeSet::new();
            for promisers in if has_promises { &subsets[..] } else { &subsets[subsets.len() - 1..] } {
                moves.insert((promisers, 0));
                for quorum in subsets
                    .iter()
                    .filter(|subset| subset.len() >= size && subset.iter().all(|a| promisers.contains(a)))
                {
                    let forced = quorum.iter().map(|&member| table[member]).max().unwrap().1;
                    moves.extend(
                        (1..=values)
                            .filter(|&value| forced == 0 || value == forced)
                            .map(|value| (promisers, value)),
                    );
                }
            }
            for (promisers, value) in moves {
                for voters in subsets.iter().filter(|voters| value > 0 || voters.is_empty()) {
                    let mut next = table.clone();
                    let promise = ballot * u8::from(has_promises);
                    for &promiser in promisers {
                        next[promiser].2 = promise;
                    }
                    for &voter in voters {
                        next[voter] = (ballot, value, promise);
                    }
                    next.sort_unstable();
                    tables.insert(next);
                }
            }
        }
    }
    tables
}

#[test]
fn vote_search_agrees_with_unpruned_enumeration_in_ci() {
    let majorities = [
        ([3, 2], 7, 3, false),
        ([4, 3], 5, 3, false),
        ([5, 3], 6, 3, false),
        ([3, 2], 5, 2, true),
        ([4, 3], 4, 2, true),
    ];
    let flexible = [([4, 2], 5, 3, false), ([5, 4], 5, 2, false), ([3, 3], 4, 2, true), ([4, 2], 3, 2, true)];
    for ([count, size], ballots, values, has_promises) in majorities.into_iter().chain(flexible) {
        let reachable = all_reachable([count, size], ballots, values, has_promises);
        let votes = [(0, 0)]
            .into_iter()
            .chain((1..=ballots).flat_map(|ballot| (1..=values).map(move |value| (ballot, value))));
        let cells: Vec<Cell> = votes
            .flat_map(|(b, v)| {
                (0..=ballots * u8::from(has_promises))
                    .filter(move |promised| !has_promises || promised + 1 >= b)
                    .map(move |promised| (b, v, promised))
            })
            .collect();
        let longer = |table: &Vec<Cell>| {
            cells
                .iter()
                .filter(|&cell| table.last() <= Some(cell))
                .map(|&cell| [&table[..], &[cell]].concat())
                .collect::<Vec<_>>()
        };
        let config = Config {
            numbering: Numbering::Plain,
            promise_quorum: size.try_into().ok(),
            ..Config::apart(1, count, 0)
        };
        for table in (0..count).fold(vec![Vec::new()], |tables, _| tables.iter().flat_map(longer).collect()) {
            let vote = |cell: &Cell| {
                (cell.0 > 0)
                    .then(|| LastVote { ballot: cell.0.into(), value: Value::new(&cell.1.to_string()) })
            };
            let target = Target {
                votes: table.iter().map(vote).collect(),
                promises: table.iter().map(|cell| has_promises.then_some(cell.2.into())).collect(),
                promise_quorum: size,
                accept_quorum: count / 2 + 1,
            };
            let found = plan(&target).unwrap();
            assert_eq!(found.is_ok(), reachable.contains(&table), "{table:?}");
            if let Ok(plan) = found {
                assert!(
                    witness(&config, &target, &plan, |round| Ballot { round, proposer: NodeId(0) }).is_some(),
                    "{table:?}"
                );
            }
        }
    }
}
