//! A state is stuck if work is outstanding and no continuation without faults completes any of it.

use crate::common::cases::setup;
use crate::common::lessons::played;
use paxoscope::check::{Bounds, Goal, Limit, Outcome, Search};
use paxoscope::sim::World;
use std::rc::Rc;

fn shortest(query: &str, bounds: &str) -> Option<usize> {
    let root = World::new(Rc::new(setup(query)));
    match Search::new(root, Bounds::parse(bounds).expect("bounds"), vec![Goal::Stuck]).run().0 {
        Outcome::Found(_, events) => Some(events.len()),
        Outcome::Complete => None,
        stopped @ Outcome::Stopped(_) => panic!("{query} {bounds}: {stopped:?}"),
    }
}

#[test]
fn timeouts_prevent_stuck_states_regardless_of_bounds() {
    for (query, bounds) in [
        ("paxos", "timers=0"),
        ("retrans-accept", "timers=0 drops=1"),
        ("retransmit", "timers=0 drops=1"),
        ("multi-paxos&clients=1", "timers=0 crashes=1"),
        ("three-phase-commit", "timers=0 crashes=1"),
        ("bank", ""),
    ] {
        assert_eq!(shortest(query, bounds), None, "{query} {bounds}");
    }
}

#[test]
fn lost_accept_blocks_rungs_without_retransmission() {
    for query in ["buffer", "discard"] {
        assert!(shortest(query, "drops=1").is_some(), "{query}");
    }
}

#[test]
fn takeover_needs_a_majority() {
    let is_stuck =
        |script: &str| Goal::Stuck.is_reached(played("protocol: multi-paxos\nclients: 0", script).world());
    assert!(!is_stuck("S1 wants m1; S2 wants m2; crash S1"));
    assert!(is_stuck("S1 wants m1; S2 wants m2; crash S1; crash S3"));
    assert!(!is_stuck("crash S1; crash S3"), "no work is outstanding");
}

#[test]
fn two_phase_commit_blocks_when_the_coordinator_crashes() {
    assert!(shortest("two-phase-commit", "crashes=1").is_some());
}

#[test]
fn continuation_that_hits_a_limit_is_inconclusive() {
    let history = played(
        "protocol: pmmc\nclients: 0\nleaders: 3\nacceptors: 5",
        "R1 wants A; R2 wants B; crash a1; crash a2; crash a3",
    );
    let bounds = Bounds::parse("memory=1").expect("bounds");
    let (outcome, progress) = Search::new(World::clone(history.world()), bounds, vec![Goal::Stuck]).run();
    assert_eq!((outcome, progress.depth), (Outcome::Stopped(Limit::Memory), 0));
}

#[test]
fn rules_that_weaken_phase_1_need_only_a_quorum_of_votes() {
    let cluster = "proposers: P wants x\nacceptors: A1 A2 A3\nquorums: 3 1";
    let prepared = "P prepares; deliver prepare P -> A3; drop every prepare";
    let copies = "duplicate promise A3 -> P; duplicate promise A3 -> P";
    for (rule, script) in [
        ("waits: no", "crash A3".to_owned()),
        ("counting: stale", format!("{prepared}; crash A3")),
        ("counting: messages", format!("{prepared}; crash A1; crash A2; crash A3; restart A3; {copies}")),
    ] {
        assert!(!Goal::Stuck.is_reached(played(&format!("{cluster}\n{rule}"), &script).world()), "{rule}");
        assert!(Goal::Stuck.is_reached(played(cluster, &script).world()), "{rule}");
    }
}

#[test]
fn replicas_that_all_wait_at_a_gap_are_stuck() {
    let script = "R1 wants Deposit $50; drop every learn; R1 wants Withdraw $20; deliver every learn";
    for (order, is_stuck) in [("log", true), ("arrival", false)] {
        let history = played(&format!("protocol: bank\norder: {order}"), script);
        assert_eq!(Goal::Stuck.is_reached(history.world()), is_stuck, "{order}");
    }
}
