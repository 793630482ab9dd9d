//! Times *What could be true* at every node of seeded random runs, and counts how often it misses the actual run's case.
#![expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]

use paxoscope::check::possible::{Question, possible_runs};
use paxoscope::share::parse_cluster;
use paxoscope::sim::{History, LocalHistory, RandomSchedule, Schedule};
use std::rc::Rc;
use std::time::Instant;

const CLUSTERS: [&str; 5] = [
    "acceptors=3",
    "acceptors=5&proposers=x:1,y:2,z:3",
    "protocol=two-phase-commit",
    "protocol=textbook-multi-paxos",
    "protocol=textbook-multi-paxos&servers=5",
];

fn main() {
    for query in CLUSTERS {
        let setup = Rc::new(parse_cluster(query).expect("a cluster"));
        let (mut times, mut missed) = (Vec::new(), 0);
        for seed in 1_000..1_300 {
            let schedule = Schedule::Random(RandomSchedule::stormy(seed));
            let mut history = History::new(Rc::clone(&setup));
            for _ in 0..10 + seed % 150 {
                let Some(event) = schedule.next(history.world()) else { break };
                history.act(&event).expect("an enabled event");
            }
            for local in setup.nodes().map(|node| LocalHistory::of(&history, node)) {
                let Some(question) = Question::of(&local.view()) else { continue };
                let start = Instant::now();
                let found = possible_runs(&local);
                times.push(start.elapsed());
                let actual = question.case(history.world());
                missed += usize::from(
                    actual.is_some_and(|actual| found.runs.iter().all(|(case, _)| *case != actual)),
                );
            }
        }
        times.sort();
        let (median, slowest) = (times[times.len() / 2], times[times.len() - 1]);
        println!(
            "{query}: {} searches, {missed} missed, median {median:.1?}, slowest {slowest:.1?}",
            times.len()
        );
    }
}
