//! Measures the random search: its speed on correct protocols, and its time to find each known bug.
#![expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]

use paxoscope::check::{Goal, RandomProgress, RandomSearch};
use paxoscope::share::parse_cluster;
use std::time::Instant;

const SEEDS: u64 = 10;
const CORRECT: [&str; 5] = ["multi-paxos", "pmmc", "synod", "three-phase-commit&termination=yes", "raft"];

/// Clusters with a bug, and the goal. Without a goal, all properties and invariants are checked.
const BUGS: [(&str, &str); 16] = [
    ("multi-paxos&executed=overwritten", ""),
    ("multi-paxos&executed=overwritten", "slot-agreement"),
    ("multi-paxos&executed=overwritten", "servers-agree"),
    ("await-commit&executed=overwritten", ""),
    ("await-commit&executed=overwritten", "servers-agree"),
    ("three-phase-commit&termination=stale-reports", ""),
    ("three-phase-commit&termination=stale-reports", "same-decision"),
    ("pmmc&commands=merged", ""),
    ("attempt-4-continued&numbers=plain&repeats=promised&server-ballots=shared", ""),
    ("attempt-4-continued&learns=first-vote", ""),
    ("raft&commit=any-term", ""),
    ("raft&votes=any-log", ""),
    ("raft&votes=longest-log", ""),
    ("raft&keep-vote=no", ""),
    ("raft&truncate=always", ""),
    ("raft&replies=any-term", ""),
];

fn main() -> anyhow::Result<()> {
    for query in CORRECT {
        let (is_found, progress, seconds) = search(query, "", RandomSearch::SEED)?;
        anyhow::ensure!(!is_found, "{query} is not correct");
        let [runs, steps] = [progress.runs, progress.steps].map(|count| per_second(count, seconds));
        println!("{query}: {runs:.0} runs and {steps:.0} steps per second, {seconds:.1} s in all");
    }
    for (query, goal) in BUGS {
        let mut times = Vec::new();
        for seed in 1..=SEEDS {
            let (is_found, _, seconds) = search(query, goal, seed)?;
            times.extend(is_found.then_some(seconds));
        }
        times.sort_by(f64::total_cmp);
        let [median, slowest] =
            [times.get(times.len() / 2), times.last()].map(|time| time.copied().unwrap_or(f64::NAN));
        println!(
            "{query} {goal}: {} of {SEEDS} seeds, median {median:.2} s, slowest {slowest:.2} s",
            times.len()
        );
    }
    Ok(())
}

/// Searches as `paxoscope explore --random` does. The time includes shrinking.
fn search(query: &str, goal: &str, seed: u64) -> anyhow::Result<(bool, RandomProgress, f64)> {
    let roots = RandomSearch::roots(&RandomSearch::clusters(&parse_cluster(&format!("protocol={query}"))?));
    let start = Instant::now();
    let (found, progress) =
        RandomSearch::new(roots, Goal::parse(goal).as_slice(), seed, RandomSearch::RUNS).run();
    Ok((found.is_some(), progress, start.elapsed().as_secs_f64()))
}

#[expect(clippy::cast_precision_loss, reason = "printed without decimals")]
fn per_second(count: u64, seconds: f64) -> f64 {
    count as f64 / seconds
}
