//! Each rule of Paxos Made Moderately Complex is necessary. Random runs with crashes and duplicates find a violation
//! without the rule, and none with it. `tests/check/pmmc_experiments.rs` has the shortest counterexamples, including
//! one that random runs miss: an equal command accepted with another ballot (`answers=command`).

use crate::common::fault_profile::Rng;
use crate::common::pmmc::{cluster, holds};
use paxoscope::check::Property;
use paxoscope::protocol::{NodeId, Role};
use paxoscope::sim::{Event, RandomSchedule, World};

/// The properties to check.
const PROPERTIES: [Property; 3] = [Property::SlotAgreement, Property::LogsAgree, Property::Linearizable];

/// Settings with few slots and constantly competing leaders.
const USUAL: &str = "clients=2 requests=4 office=at-once";

/// Returns an event that makes a random leader start an election, if it can.
fn force_election(world: &World, rng: &mut Rng) -> Option<Event> {
    let leaders: Vec<NodeId> = world.setup().with_role(Role::Leader).collect();
    let node = leaders[usize::try_from(rng.below(leaders.len() as u64)).expect("the value fits")];
    world.acts(node).first().map(|&act| Event::Act(node, act))
}

fn faulty_schedule(seed: u64) -> RandomSchedule {
    RandomSchedule {
        duplication: 250,
        crash: 40,
        restart: 400,
        crashed_max: 2,
        patience: 15,
        latency_max: 80,
        ..RandomSchedule::calm(seed)
    }
}

/// Returns whether each of [`PROPERTIES`] is violated at the end of this seed's run.
fn violations(start: &World, seed: u64) -> [bool; 3] {
    let (mut world, mut rng) = (start.clone(), Rng::new(seed));
    let schedule = faulty_schedule(seed);
    for _ in 0..300 {
        let event = if rng.below(1000) < 40 { force_election(&world, &mut rng) } else { None };
        let Some(event) = event.or_else(|| schedule.next(&world)) else { break };
        world.apply(&event).expect("scheduled events are enabled");
    }
    PROPERTIES.map(|property| !holds(property, &world))
}

/// Counts the runs that violate each property.
fn count(settings: &str, seeds: u64) -> [u32; 3] {
    let start = cluster(&format!("{USUAL} {settings}"));
    let mut counts = [0; 3];
    for seed in 0..seeds {
        for (count, is_violated) in counts.iter_mut().zip(violations(&start, seed)) {
            *count += u32::from(is_violated);
        }
    }
    counts
}

/// Asserts that `variant` violates slot or log agreement, and that the same cluster with `rule` violates nothing.
#[track_caller]
fn assert_needed(variant: &str, rule: &str) {
    let without = count(variant, SEEDS);
    assert!(without[0] + without[1] > 0, "{variant}: {without:?} of {SEEDS}");
    assert_eq!(count(rule, SEEDS), [0; 3], "{rule}");
}

const SEEDS: u64 = 1_500;

#[test]
fn acceptors_must_reject_lower_ballots() {
    assert_needed("accept=any", "accept=at-least");
}

#[test]
fn leaders_must_wait_for_a_majority() {
    assert_needed("quorum=one-less", "quorum=majority");
}

#[test]
fn commanders_must_check_the_ballot_of_a_reply() {
    assert_needed("answers=any", "answers=matching");
}

#[test]
fn acceptors_must_adopt_higher_ballots_only() {
    assert_needed("ballots=every", "ballots=higher");
}

#[test]
fn quorums_of_the_two_phases_must_intersect() {
    assert_needed("promise-quorum=2 accept-quorum=1", "promise-quorum=3 accept-quorum=1");
}

#[test]
fn acceptors_must_persist_promises() {
    assert_needed("accept=at-least keep-ballot-num=no", "accept=at-least");
}

#[test]
fn acceptors_must_persist_pvalues() {
    assert_needed("keep-accepted=no", "");
}

/// A single leader is enough, because it reuses its first ballot after a restart.
#[test]
fn leaders_must_never_use_a_ballot_twice() {
    assert_needed("keep-leader-ballot=no leaders=1", "leaders=1");
}

/// Counts the runs that are not linearizable. Two clients each withdraw $80 from an account with $100, through two
/// replicas and two leaders. In a typical violation, both see a balance of $20.
fn count_nonlinearizable(variant: &str) -> usize {
    let bank =
        "clients=2 requests=1 leaders=2 replicas=2 office=at-once application=bank operations=Withdraw%$80";
    let start = cluster(&format!("{bank} {variant}"));
    let is_nonlinearizable = |seed: &u64| {
        let mut world = start.clone();
        for _ in 0..150 {
            let Some(event) = faulty_schedule(*seed).next(&world) else { break };
            world.apply(&event).expect("scheduled events are enabled");
        }
        !holds(Property::Linearizable, &world)
    };
    (0..SEEDS).filter(is_nonlinearizable).count()
}

#[test]
fn missing_rules_violate_linearizability_in_random_runs() {
    for variant in ["accept=any", "quorum=one-less", "answers=any"] {
        assert!(count_nonlinearizable(variant) > 0, "{variant}");
    }
    assert_eq!(count_nonlinearizable(""), 0);
}
