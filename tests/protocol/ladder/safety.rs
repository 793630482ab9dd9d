//! Random runs on the ladder. Each rung that the deck calls safe gets up to 100,000 runs with the faults that it claims
//! to tolerate. Each unsafe rung must yield a violation.

use crate::common::fault_profile::{FaultProfile, play};
use crate::common::rungs::{cluster, lengths, with_requests};
use crate::common::seeds;
use paxoscope::check::{Property, judge};
use paxoscope::sim::World;
use std::ops::Range;

/// Describes a violation in the state, if any: clients that disagree, an unsafe proposal (P2c), an invalid or premature
/// execution, or two servers, up or down, with different k-th requests. Executions and contradictions are permanent, so
/// checking the final state is enough.
fn violation(world: &World) -> Option<&'static str> {
    if world.ledger().contradiction.is_some() {
        return Some("clients saw two states, and neither is a prefix of the other");
    }
    // These properties hold trivially on rungs without voting.
    if ![Property::OneValue, Property::SafeProposals].iter().all(|property| judge(*property, world).holds()) {
        return Some("a proposal is unsafe at its ballot, or two values share a ballot");
    }
    if ![Property::Validity, Property::ExecutedIsChosen]
        .iter()
        .all(|property| judge(*property, world).holds())
    {
        return Some("a request was executed before it was chosen, or accepted without being requested");
    }
    let executed: Vec<_> = world.setup().nodes().filter_map(|node| world.node(node).executed()).collect();
    let fit = executed.iter().enumerate().all(|(at, a)| executed[..at].iter().all(|b| a.fits(b)));
    (!fit).then_some("two servers executed different requests as their k-th")
}

/// The totals over a set of random runs.
#[derive(Debug, Default)]
struct Tally {
    runs: u64,
    /// The number of runs in which a server executed two requests, so that servers could disagree on the order.
    ordered: u64,
    /// The number of runs in which a client received a reply.
    replied: u64,
}

/// Plays one run per seed, and panics on a violation.
#[track_caller]
fn random_runs(start: &World, fault_profile: &FaultProfile, seeds: Range<u64>, steps: u32) -> Tally {
    let mut tally = Tally::default();
    for seed in seeds {
        let mut world = start.clone();
        play(&mut world, fault_profile, seed, steps, None);
        if let Some(reason) = violation(&world) {
            let (mut replay, mut events) = (start.clone(), Vec::new());
            play(&mut replay, fault_profile, seed, steps, Some(&mut events));
            panic!("{} {seed}: {reason}: {events:?}", start.setup().cluster().key());
        }
        tally.runs += 1;
        tally.ordered += u64::from(lengths(&world).into_iter().max() >= Some(2));
        tally.replied += u64::from(world.ledger().seen.is_some());
    }
    tally
}

/// Asserts that up to 100,000 runs have no violation, and that enough of them make progress.
#[track_caller]
fn assert_safe(start: &World, fault_profile: &FaultProfile, steps: u32) {
    assert_safe_for(start, fault_profile, 0..100_000, steps);
}

#[track_caller]
fn assert_safe_for(start: &World, fault_profile: &FaultProfile, seeds: Range<u64>, steps: u32) {
    let tally = random_runs(start, fault_profile, seeds::of(seeds), steps);
    let enough = tally.runs / 20;
    assert!(tally.replied > enough && tally.ordered > enough, "{tally:?}");
}

/// Returns the first seed whose run makes clients disagree.
fn first_violation(start: &World, fault_profile: &FaultProfile, steps: u32) -> Option<u64> {
    (0..100_000).find(|&seed| {
        let mut world = start.clone();
        play(&mut world, fault_profile, seed, steps, None);
        world.ledger().contradiction.is_some()
    })
}

/// Message loss and duplication only. Every profile reorders messages.
const LOSSY: FaultProfile = FaultProfile { lost: 100, duplicated: 60, retry: 40, ..FaultProfile::CALM };

/// A lossy network with one permanent crash and accurate failure detectors.
const ACCURATE: FaultProfile =
    FaultProfile { crash: 40, crashes_max: 1, down_max: 1, detect: 150, is_accurate: true, ..LOSSY };

/// A lossy network with one permanent crash and inaccurate failure detectors.
const CRASH_STOP: FaultProfile = FaultProfile { crash: 20, crashes_max: 1, down_max: 1, detect: 60, ..LOSSY };

/// Every kind of fault, including restarts and partitions.
const ALL_FAULTS: FaultProfile =
    FaultProfile { crash: 25, crashes_max: 4, restart: 50, cut: 25, lost: 50, duplicated: 40, ..CRASH_STOP };

#[test]
fn one_server_never_contradicts_itself() {
    assert_safe(&cluster("single-server", ""), &LOSSY, 18);
}

#[test]
fn enforced_sequence_numbers_keep_two_servers_consistent() {
    assert_safe(&with_requests("discard", ""), &LOSSY, 16);
    assert_safe(&with_requests("buffer", ""), &LOSSY, 16);
}

#[test]
fn retransmission_is_safe() {
    assert_safe(&with_requests("retransmit", ""), &LOSSY, 20);
    assert_safe(&with_requests("retrans-accept", ""), &LOSSY, 24);
}

#[test]
fn waiting_leader_tolerates_a_crash_with_accurate_detectors() {
    assert_safe(&with_requests("wait-for-learn", ""), &ACCURATE, 24);
}

#[test]
fn three_servers_survive_false_detections_if_the_first_accept_wins() {
    assert_safe(&with_requests("wait-for-learn-3", ""), &CRASH_STOP, 28);
}

#[test]
fn promises_with_reports_make_leader_changes_safe() {
    let partitions = FaultProfile { cut: 25, ..CRASH_STOP };
    assert_safe(&with_requests("leader-change", ""), &partitions, 36);
}

#[test]
fn five_servers_survive_two_crashes_if_they_learn_from_each_other() {
    let two = FaultProfile { crashes_max: 2, down_max: 2, cut: 10, ..CRASH_STOP };
    assert_safe(&with_requests("all-to-all-learn", ""), &two, 60);
}

#[test]
fn five_servers_survive_two_crashes_if_they_await_the_commit() {
    let two = FaultProfile { crashes_max: 2, down_max: 2, cut: 10, ..CRASH_STOP };
    assert_safe(&with_requests("await-commit", ""), &two, 50);
}

#[test]
fn multi_paxos_is_safe_under_all_faults_with_three_servers() {
    assert_safe(&with_requests("multi-paxos", ""), &ALL_FAULTS, 40);
    assert_safe_for(&cluster("multi-paxos", "clients=3 requests=4"), &ALL_FAULTS, 0..10_000, 250);
}

#[test]
fn multi_paxos_is_safe_under_all_faults_with_five_servers() {
    let five = FaultProfile { crashes_max: 6, down_max: 2, ..ALL_FAULTS };
    assert_safe(&with_requests("multi-paxos", "servers=5"), &five, 60);
    assert_safe_for(&cluster("multi-paxos", "servers=5 clients=3 requests=4"), &five, 0..10_000, 250);
}

/// A single instance has no order, so this checks only that the servers execute the same request.
#[test]
fn paxos_is_safe_under_all_faults_in_ci() {
    let detects = FaultProfile { detect: 120, ..ALL_FAULTS };
    let tally = random_runs(&with_requests("paxos", ""), &detects, 0..100_000, 40);
    assert!(tally.replied > tally.runs / 20 && tally.ordered == 0, "{tally:?}");
}

#[test]
fn random_runs_find_a_violation_on_each_unsafe_rung() {
    let calm = FaultProfile::CALM;
    let partition = FaultProfile { cut: 25, ..CRASH_STOP };
    // Start before the requests are sent, so that they can arrive in either order.
    assert!(first_violation(&cluster("two-servers", ""), &calm, 24).is_some());
    for (rung, settings, fault_profile, steps) in [
        ("send-accept", "", &calm, 16),
        ("sequence-numbers", "", &calm, 16),
        ("single-server-rule", "", &ACCURATE, 20),
        ("wait-for-learn", "", &partition, 30),
        ("wait-for-learn-3", "conflict=last", &CRASH_STOP, 40),
        ("leader-names", "", &partition, 40),
        ("round-numbers", "", &partition, 40),
        ("five-servers", "", &CRASH_STOP, 60),
        // Higher rungs, each with one rule reverted.
        ("multi-paxos", "promises=empty", &ALL_FAULTS, 60),
        ("all-to-all-learn", "execute=accept", &CRASH_STOP, 60),
    ] {
        assert!(
            first_violation(&with_requests(rung, settings), fault_profile, steps).is_some(),
            "{rung} {settings}"
        );
    }
}
