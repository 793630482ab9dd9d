//! The reduced search for two commands in one slot agrees with the full search for every disabled rule.

use crate::common::pmmc::cluster;
use paxoscope::check::{Bounds, Experiment, Finder, Goal, Limit, Outcome, Progress, Property, Search};
use paxoscope::protocol::MessageKind;
use paxoscope::sim::{Event, Packet, World};
use std::rc::Rc;

const GOAL: Goal = Goal::Breaks(Property::SlotAgreement);

/// After how many steps something was found, if it was, and how many worlds were looked at.
fn steps((outcome, progress): (Outcome, Progress)) -> (Option<usize>, u64) {
    match outcome {
        Outcome::Found(_, events) => (Some(events.len()), progress.states),
        Outcome::Complete | Outcome::Stopped(Limit::Depth) => (None, progress.states),
        Outcome::Stopped(Limit::Memory) => panic!("{progress:?}"),
    }
}

/// Holds both searches against each other; after how many steps they find something, if they do.
#[track_caller]
fn compare(settings: &str, within: &str) -> Option<usize> {
    let world = cluster(&format!("clients=0 application=none {settings}"));
    let bounds = Bounds::parse(within).expect("bounds");
    assert!(Finder::is_reduced(&world, &bounds, &[GOAL]));
    let (whole, of_whole) = steps(Search::new(world.clone(), bounds, vec![GOAL]).run());
    let (brief, of_brief) = steps(Finder::new(world, bounds, vec![GOAL]).run());
    assert_eq!(whole, brief, "{settings} {within}");
    assert!(of_brief * 10 < of_whole, "{settings} {within}: {of_brief} of {of_whole}");
    whole
}

#[test]
fn both_searches_come_to_the_same_end() {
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
fn so_they_do_to_the_end_and_with_settings_that_only_seem_to_matter() {
    for settings in ["", "accept=at-least", "adoption=first", "pvalues=latest", "first-slot=0"] {
        assert_eq!(compare(&format!("acceptors=1 {settings}"), ""), None, "{settings}");
    }
    assert_eq!(compare("acceptors=1 adoption=own eager=no", ""), Some(14));
    assert_eq!(compare("acceptors=2 adoption=own", ""), Some(17));
    assert_eq!(compare("waits=no", ""), Some(14));
}

#[test]
fn so_they_do_with_quorums_of_other_sizes() {
    for (quorums, steps) in [
        ("promise-quorum=1 accept-quorum=1", Some(12)),
        ("promise-quorum=1 accept-quorum=2", None),
        ("promise-quorum=2 accept-quorum=1", None),
        ("answers=command", None),
    ] {
        assert_eq!(compare(&format!("acceptors=2 {quorums}"), "depth=14"), steps, "{quorums}");
    }
}

/// Where the way is too long for the other search, it finds no shorter end of it.
#[test]
fn of_a_shortest_run_the_rest_is_shortest() {
    for key in ["first-pvalue", "most-frequent-pvalue"] {
        let experiment = Experiment::named(key).expect("it is there");
        let mut world = World::new(Rc::new(experiment.setup().expect("settings that it has")));
        let (outcome, _) = Finder::new(world.clone(), experiment.bounds(), vec![GOAL]).run();
        let Outcome::Found(_, events) = outcome else { panic!("{key}: {outcome:?}") };
        let (begin, rest) = events.split_at(events.len() - 9);
        for event in begin {
            world.apply(event).expect("it can happen");
        }
        // By then all leaders have run, and who was not told of a command need not be.
        let is_propose = |packet: &&Rc<Packet>| packet.message.kind() == MessageKind::Propose;
        while let Some(packet) = world.in_flight().iter().find(is_propose).map(|packet| packet.id) {
            world.apply(&Event::Drop(packet)).expect("it is on its way");
        }
        let bounds = Bounds { proposals: 0, ..Bounds::default() };
        let (found, _) = steps(Search::new(world, bounds, vec![GOAL]).run());
        assert_eq!(found, Some(rest.len()), "{key}");
    }
}
