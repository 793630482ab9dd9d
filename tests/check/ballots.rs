//! The ballot search passes the correct protocols, and finds bugs that need several ballots.

use crate::common::cases::setup;
use paxoscope::check::{
    BallotSearch, Bounds, Counterexample, Finder, Goal, Preset, Property, StandardCheck, Violation,
};
use paxoscope::sim::World;

/// Runs only the ballot search of a protocol's standard check. Returns its finding and its number of states.
fn search(query: &str, goals: &[Goal]) -> (Option<Counterexample>, u64) {
    let setup = setup(query);
    let ballots = BallotSearch::new(&Preset::of(&setup).by_ballot, goals);
    let nothing = Finder::new(World::new(setup.into()), Bounds::parse("depth=1").unwrap(), Vec::new());
    let mut check = StandardCheck::exhaustive_only(nothing).with_ballot_search(ballots);
    while !check.advance(1_000) {}
    (check.counterexample().cloned(), check.ballot_coverage().states)
}

#[test]
fn correct_protocols_pass_in_ci() {
    for query in
        ["synod", "attempt-4-continued", "multi-paxos", "await-commit", "pmmc", "pmmc&office=at-once"]
    {
        let (found, states) = search(query, &[]);
        assert!(found.is_none() && states > 200, "{query}: {states} states, {:?}", found.map(|it| it.events));
    }
}

/// Two is a majority of three nodes, but not of the larger clusters that a standard check usually adds.
#[test]
fn fixed_quorum_sizes_keep_their_cluster() {
    for query in [
        "textbook-multi-paxos&promise-quorum=2",
        "textbook-multi-paxos&accept-quorum=2",
        "textbook-multi-paxos&promise-quorum=2&accept-quorum=2",
        "pmmc&promise-quorum=2",
        "pmmc&accept-quorum=2",
        "synod&quorums=2,2",
    ] {
        let preset = Preset::of(&setup(query));
        assert!(!preset.by_ballot.is_empty(), "{query}");
        for cluster in preset.by_ballot.iter().chain(&preset.sampled).chain([&preset.setup]) {
            assert_eq!(cluster.quorums().unwrap().voters.len(), 3, "{query}");
        }
    }
}

/// A proposal starts an election at every leader that receives it, so a rival could preempt the fresh ballot.
#[test]
fn election_for_every_slot_does_not_stall() {
    for office in ["at-once", "ping", "by-hand"] {
        let (found, states) = search(&format!("pmmc&phase-1=every-slot&office={office}"), &[]);
        assert!(
            found.is_none() && states > 200,
            "{office}: {states} states, {:?}",
            found.map(|it| it.events)
        );
    }
}

#[test]
fn findings_replay_on_the_simulator() {
    for (query, property) in [
        ("synod&adoption=first", Property::Agreement),
        ("synod&adoption=most-frequent", Property::Agreement),
        ("synod&keep-acceptance=no", Property::Agreement),
        ("multi-paxos&promises=empty", Property::SlotAgreement),
        ("pmmc&adoption=most-frequent", Property::SlotAgreement),
        ("pmmc&keep-accepted=no", Property::SlotAgreement),
        ("pmmc&keep-accepted=no&phase-1=every-slot", Property::SlotAgreement),
    ] {
        let goal = Goal::Breaks(property);
        let found = search(query, std::slice::from_ref(&goal)).0.unwrap_or_else(|| panic!("{query} passes"));
        let mut world = found.root;
        for event in &found.events {
            world.apply(event).unwrap();
        }
        assert!(goal.is_reached(&world) && found.violation == Violation::Goal(goal), "{query}");
    }
}
