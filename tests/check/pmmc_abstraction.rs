//! The reduced search for two commands in one slot agrees with the full search for every disabled rule.

use crate::common::pmmc::cluster;
use paxoscope::check::{Bounds, Experiment, Finder, Goal, Limit, Outcome, Property, Search, SearchProgress};
use paxoscope::protocol::MessageKind;
use paxoscope::sim::{Event, Packet, World};
use std::rc::Rc;

const GOAL: Goal = Goal::Breaks(Property::SlotAgreement);

/// Returns the length of the run found, if any, and the number of states visited.
fn steps((outcome, progress): (Outcome, SearchProgress)) -> (Option<usize>, u64) {
    match outcome {
        Outcome::Found(_, events) => (Some(events.len()), progress.states),
        Outcome::Complete | Outcome::Stopped(Limit::Depth) => (None, progress.states),
        Outcome::Stopped(Limit::Memory) => panic!("{progress:?}"),
    }
}

/// Asserts that the full and reduced searches agree. Returns the length of the run found, if any.
#[track_caller]
fn compare(settings: &str, bounds_text: &str) -> Option<usize> {
    let world = cluster(&format!("clients=0 application=none {settings}"));
    let bounds = Bounds::parse(bounds_text).expect("bounds");
    assert!(Finder::is_reduced(&world, &bounds, &[GOAL]));
    let (full, full_states) = steps(Search::new(world.clone(), bounds, vec![GOAL]).run());
    let (reduced, reduced_states) = steps(Finder::new(world, bounds, vec![GOAL]).run());
    assert_eq!(full, reduced, "{settings} {bounds_text}");
    assert!(reduced_states * 10 < full_states, "{settings} {bounds_text}: {reduced_states} of {full_states}");
    full
}

#[test]
fn reduced_search_matches_full_search() {
    let mut found = Vec::new();
    for acceptors in ["acceptors=1", "acceptors=2 quorum=one-less"] {
        for accept in ["equal", "at-least", "any"] {
            for adoption in ["highest", "own", "first", "most-frequent"] {
                let rules = format!("{acceptors} accept={accept} adoption={adoption}");
                found.extend(compare(&rules, "depth=14"));
            }
        }
    }
    assert_eq!(found, [12; 18]);
}

#[test]
fn searches_agree_at_full_depth_and_with_harmless_settings() {
    for settings in ["", "accept=at-least", "adoption=first", "pvalues=latest", "first-slot=0"] {
        assert_eq!(compare(&format!("acceptors=1 {settings}"), ""), None, "{settings}");
    }
    assert_eq!(compare("acceptors=1 adoption=own eager=no", ""), Some(14));
    assert_eq!(compare("acceptors=2 adoption=own", ""), Some(17));
    assert_eq!(compare("waits=no", ""), Some(14));
}

#[test]
fn searches_agree_with_flexible_quorums() {
    for (quorums, steps) in [
        ("promise-quorum=1 accept-quorum=1", Some(12)),
        ("promise-quorum=1 accept-quorum=2", None),
        ("promise-quorum=2 accept-quorum=1", None),
        ("answers=command", None),
    ] {
        assert_eq!(compare(&format!("acceptors=2 {quorums}"), "depth=14"), steps, "{quorums}");
    }
}

/// These runs are too long for the full search, so it checks only that their last nine steps cannot be shortened.
#[test]
fn suffix_of_a_shortest_run_is_shortest() {
    for key in ["first-pvalue", "most-frequent-pvalue"] {
        let experiment = Experiment::named(key).expect("a known experiment");
        let mut world = World::new(Rc::new(experiment.setup().expect("valid settings")));
        let (outcome, _) = Finder::new(world.clone(), experiment.bounds(), vec![GOAL]).run();
        let Outcome::Found(_, events) = outcome else { panic!("{key}: {outcome:?}") };
        let (begin, rest) = events.split_at(events.len() - 9);
        for event in begin {
            world.apply(event).expect("the event is enabled");
        }
        // All leaders have prepared by now, and the undelivered proposals are not needed.
        let is_propose = |packet: &&Rc<Packet>| packet.message.kind() == MessageKind::Propose;
        while let Some(packet) = world.in_flight().iter().find(is_propose).map(|packet| packet.id) {
            world.apply(&Event::Drop(packet)).expect("the message is in flight");
        }
        let bounds = Bounds { proposals: 0, ..Bounds::default() };
        let (found, _) = steps(Search::new(world, bounds, vec![GOAL]).run());
        assert_eq!(found, Some(rest.len()), "{key}");
    }
}
