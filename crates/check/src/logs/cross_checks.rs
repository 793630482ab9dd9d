//! Compares the search for logs with an enumeration of all runs.
#![doc(hidden)]

use crate::logs::{LogObstacle, reach_logs};
use crate::{LogTable, VoteTable};
use std::collections::BTreeSet;

/// The ballot and value of each of three acceptors in each of two slots. 0 means none.
type Logs = [[(u8, u8); 3]; 2];

/// Returns all logs that the ballots can produce, with any quorum, values and voters.
fn all_reachable(ballots: u8) -> BTreeSet<Logs> {
    let mut all = BTreeSet::from([Logs::default()]);
    for ballot in 1..=ballots {
        for (logs, [a, b]) in
            all.clone().into_iter().flat_map(|earlier| [[0, 1], [0, 2], [1, 2]].map(|q| (earlier, q)))
        {
            let outcomes = |votes: [(u8, u8); 3]| {
                let forced = votes[a].max(votes[b]).1;
                let values = (1..=2).filter(move |&value| forced == 0 || value == forced);
                let vote = move |value, bits: u8| {
                    [0, 1, 2].map(|at| if bits >> at & 1 == 1 { (ballot, value) } else { votes[at] })
                };
                values.flat_map(move |value| (0..8).map(move |bits| vote(value, bits)))
            };
            all.extend(
                outcomes(logs[0]).flat_map(|first| outcomes(logs[1]).map(move |second| [first, second])),
            );
        }
    }
    all
}

#[test]
fn log_search_agrees_with_unpruned_enumeration_in_ci() {
    const BALLOTS: u8 = 4;
    let reachable = all_reachable(BALLOTS);
    let slots: BTreeSet<_> = reachable.iter().map(|logs| logs[0]).collect();
    let pairs = slots
        .iter()
        .filter(|assignment| assignment.is_sorted())
        .flat_map(|&first| slots.iter().map(move |&second| [first, second]));
    let mut jointly_impossible = 0;
    let mut replayed = 0;
    for (count, logs) in pairs.enumerate() {
        let cell = |(ballot, value): (u8, u8), slot| {
            if ballot == 0 { "-".to_owned() } else { format!("{ballot}:v{slot}{value}") }
        };
        let text =
            [0, 1, 2].map(|at| format!("{} {}", cell(logs[0][at], 1), cell(logs[1][at], 2))).join(" / ");
        let (table, _) = LogTable::parse(&text).unwrap();
        let verdict = table.target().plan(&mut { VoteTable::STATES_MAX }).unwrap();
        assert_eq!(verdict.is_ok(), reachable.contains(&logs), "{text}");
        jointly_impossible += usize::from(matches!(verdict, Err(LogObstacle::Ballot(_))));
        if verdict.is_ok() && count % 97 == 0 {
            replayed += usize::from(reach_logs(&table).unwrap().is_ok());
        }
    }
    assert!(jointly_impossible > 100 && replayed > 100, "{jointly_impossible} {replayed}");
}
