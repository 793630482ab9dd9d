//! Measures the data for the election chart: the number of ballots that each election policy needs for a decision.

use crate::common::pmmc::cluster;
use paxoscope::scene::{ELECTION_BOUNDS, ELECTION_COUNTS};
use paxoscope::sim::{Latency, RandomSchedule, World};

const SEEDS: u64 = 1_000;
/// The step limit. A run without a decision by then is counted as "more".
const STEPS: u32 = 3_000;

/// Returns the number of ballots used before the first command is decided.
fn ballots(start: &World, seed: u64) -> u32 {
    let mut world = start.clone();
    let schedule = RandomSchedule {
        latency: Latency::Uniform,
        latency_min: 1,
        latency_max: 12,
        patience: 12,
        ..RandomSchedule::calm(seed)
    };
    // All three leaders prepare at the start.
    let mut ballots = 3;
    for _ in 0..STEPS {
        if !world.ledger().chosen.is_empty() {
            return ballots;
        }
        let event = schedule.next(&world).expect("clients and leaders are not done");
        let step = world.apply(&event).expect("scheduled events are enabled");
        let runs = step.rules.iter().filter(|(_, rule)| rule.key() == "run-for-office").count();
        ballots += u32::try_from(runs).expect("the value fits");
    }
    u32::MAX
}

fn counts(policy: &str) -> Vec<u32> {
    let start = cluster(&format!("clients=1 requests=1 leaders=3 office={policy}"));
    let mut counts = vec![0; ELECTION_BOUNDS.len() + 1];
    for seed in 0..SEEDS {
        let ballots = ballots(&start, seed);
        counts
            [ELECTION_BOUNDS.iter().position(|&bound| ballots <= bound).unwrap_or(ELECTION_BOUNDS.len())] +=
            1;
    }
    counts
}

#[test]
fn chart_matches_a_thousand_random_runs() {
    assert_eq!([counts("at-once"), counts("ping")], ELECTION_COUNTS.map(|counts| counts.to_vec()));
    let slow = |counts: [u32; 6]| counts[3..].iter().sum::<u32>();
    assert!(slow(ELECTION_COUNTS[0]) > 2 * slow(ELECTION_COUNTS[1]), "waiting helps");
}
