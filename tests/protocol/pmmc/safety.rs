//! Paxos Made Moderately Complex is safe under network faults with every harmless setting, and each deliberate bug is
//! caught.

use crate::common::pmmc::{cluster, holds};
use crate::common::seeds;
use paxoscope::check::{Property, judge, properties};
use paxoscope::protocol::{NodeId, Value};
use paxoscope::sim::{Event, RandomSchedule, World};

/// A schedule with every fault that the paper claims to tolerate: loss, duplicates, reordering, crashes, restarts and
/// cut links.
fn faulty_schedule(seed: u64) -> RandomSchedule {
    let severity = u32::try_from(seed % 4).expect("below 4");
    RandomSchedule {
        loss: 20 * severity,
        duplication: 60,
        crash: 10 * severity,
        restart: 80,
        crashed_max: 3,
        cut: 10,
        mend: 60,
        patience: 15,
        ..RandomSchedule::calm(seed)
    }
}

/// Plays `steps` steps per seed and checks the properties in the final state. Returns the total number of decided
/// slots.
fn play(settings: &str, seeds: u64, steps: u32) -> usize {
    let start = cluster(settings);
    let mut decided = 0;
    for seed in seeds::of(0..seeds) {
        let mut world = start.clone();
        let schedule = faulty_schedule(seed);
        for step in 0..steps {
            // Occasionally force a preempted or waiting leader to start an election. Safety must not depend on backing
            // off.
            let event = if step % 40 == 39 { force_election(&world, seed + u64::from(step)) } else { None };
            let Some(event) = event.or_else(|| schedule.next(&world)) else { break };
            world.apply(&event).expect("scheduled events are enabled");
        }
        for property in properties(world.setup()).iter().copied() {
            assert!(holds(property, &world), "{settings}, seed {seed}: {:?}", judge(property, &world));
        }
        decided += world.ledger().slots.pages().filter(|page| !page.chosen.is_empty()).count();
    }
    decided
}

/// Returns an event that makes the leader selected by `salt` start an election, if it can.
fn force_election(world: &World, salt: u64) -> Option<Event> {
    let leaders: Vec<NodeId> = world.setup().proposers().collect();
    let node = leaders[usize::try_from(salt).expect("the value fits") % leaders.len()];
    world.acts(node).first().map(|&act| Event::Act(node, act))
}

#[track_caller]
fn assert_safe(settings: &str, seeds: u64, steps: u32) {
    let decided = play(settings, seeds, steps);
    let seeds = seeds::count(seeds);
    let least = usize::try_from(seeds).expect("the value fits") / 2;
    assert!(decided >= least, "{settings}: only {decided} slots in {seeds} runs");
}

const USUAL: &str = "clients=2 requests=4";

#[test]
fn default_acceptors_are_safe() {
    assert_safe(USUAL, 15_000, 160);
}

#[test]
fn acceptors_that_accept_higher_ballots_are_safe() {
    assert_safe("clients=2 requests=4 accept=at-least leaders=3", 15_000, 160);
}

#[test]
fn leaders_that_retry_at_once_are_safe() {
    assert_safe("clients=2 requests=4 office=at-once replicas=3", 15_000, 160);
}

#[test]
fn leaders_that_ping_are_safe() {
    assert_safe("clients=2 requests=4 office=ping acceptors=5", 15_000, 160);
}

#[test]
fn election_per_slot_is_safe() {
    assert_safe("clients=2 requests=4 phase-1=every-slot", 10_000, 160);
}

#[test]
fn keeping_the_latest_pvalue_and_collecting_old_slots_is_safe() {
    assert_safe("clients=2 requests=4 pvalues=latest", 10_000, 160);
    assert_safe("clients=2 requests=4 pvalues=latest collect=yes", 10_000, 200);
}

#[test]
fn intersecting_quorums_of_any_size_are_safe() {
    assert_safe("clients=2 requests=4 promise-quorum=3 accept-quorum=1", 5_000, 160);
    assert_safe("clients=2 requests=4 promise-quorum=1 accept-quorum=3", 5_000, 160);
}

#[test]
fn optional_persistence_settings_are_safe() {
    assert_safe("clients=2 requests=4 keep-decisions=no", 5_000, 160);
    assert_safe("clients=2 requests=4 keep-requests=yes keep-leader-proposals=yes", 5_000, 160);
}

/// The second configuration takes effect at slot 4 at the earliest.
#[test]
fn reconfiguration_is_safe() {
    let settings = "clients=2 requests=4 configurations=2 window=2 leaders=1 operations=Put%k%1;Reconfigure%2;Get%k;Append%k%2";
    assert_safe(settings, 5_000, 220);
    let mut world = cluster(settings);
    let calm = RandomSchedule::calm(1);
    while let Some(event) = calm.next(&world).filter(|_| world.steps() < 3_000) {
        world.apply(&event).expect("scheduled events are enabled");
    }
    let executed = world.node(NodeId(0)).executed().expect("a replica");
    assert!(executed.contains(&Value::new("B")) && executed.len() == 8, "{executed:?}");
}

/// Counts the runs, out of 300, that violate slot or log agreement.
fn count_violations(settings: &str) -> usize {
    let start = cluster(settings);
    let is_violated = |seed: &u64| {
        let mut world = start.clone();
        // Delay old messages, so that they reach nodes that have just restarted.
        let schedule =
            RandomSchedule { crash: 40, restart: 400, duplication: 250, loss: 0, ..faulty_schedule(*seed) };
        (0..400).any(|step| {
            let event = if step % 25 == 24 { force_election(&world, seed + step) } else { None };
            if let Some(event) = event.or_else(|| schedule.next(&world)) {
                world.apply(&event).expect("scheduled events are enabled");
            }
            step % 20 == 19
                && [Property::SlotAgreement, Property::LogsAgree]
                    .iter()
                    .any(|property| !holds(*property, &world))
        })
    };
    (0..300).filter(is_violated).count()
}

#[test]
fn random_runs_catch_every_unsafe_variant() {
    for variant in [
        "accept=any",
        "quorum=one-less",
        "answers=any",
        "accept=at-least keep-ballot-num=no",
        "keep-accepted=no",
        "keep-leader-ballot=no leaders=1 office=by-hand",
    ] {
        let caught = count_violations(&format!("clients=2 requests=6 office=at-once {variant}"));
        assert!(caught > 0, "{variant} was never caught");
    }
    assert_eq!(count_violations("clients=2 requests=6 office=at-once"), 0, "the unmodified rules are safe");
}
