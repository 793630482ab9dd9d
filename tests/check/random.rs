//! The guided random search finds planted bugs unaided, and reports them as runs that cannot be shortened by a step.

use crate::common::cases::setup;
use crate::common::seeds;
use paxoscope::check::{Counterexample, Goal, Invariant, Property, RandomSearch, Violation};
use paxoscope::sim::{Event, World};

fn search(query: &str, goals: &[Goal], seed: u64, runs: u64) -> Option<Counterexample> {
    let roots = RandomSearch::roots(&RandomSearch::clusters(&setup(query)));
    RandomSearch::new(roots, goals, seed, runs).run().0
}

fn reaches(root: &World, events: &[Event], goal: &Goal) -> bool {
    let mut world = root.clone();
    events.iter().all(|event| world.apply(event).is_ok()) && goal.is_reached(&world)
}

#[test]
fn finds_the_released_bugs_in_ci() {
    for (query, property) in [
        ("multi-paxos&executed=overwritten", Property::SlotAgreement),
        ("await-commit&executed=overwritten", Property::SlotAgreement),
        ("three-phase-commit&termination=stale-reports", Property::SameDecision),
    ] {
        let goal = Goal::Breaks(property);
        for seed in seeds::of(1..11) {
            let found = search(query, std::slice::from_ref(&goal), seed, RandomSearch::RUNS);
            let Counterexample { root, events, .. } = found.unwrap_or_else(|| panic!("{query}, seed {seed}"));
            assert!(reaches(&root, &events, &goal) && RandomSearch::admits(&root, &events), "{query}");
            for step in 0..events.len() {
                let shorter = [&events[..step], &events[step + 1..]].concat();
                let fails = reaches(&root, &shorter, &goal) && RandomSearch::admits(&root, &shorter);
                assert!(!fails, "{query}, seed {seed}: step {step} can be removed");
            }
        }
    }
}

#[test]
fn invariant_catches_a_bug_that_violates_no_property() {
    let found = search("pmmc&commands=merged", &[], 1, 20_000).expect("a counterexample");
    assert_eq!(found.violation, Violation::Invariant(Invariant::ExactlyOnce));
}

#[test]
fn seed_determines_the_result() {
    let find = |seed| search("synod&adoption=first", &[], seed, 50_000).expect("a counterexample");
    assert_eq!(find(7), find(7));
    assert!((8..12).any(|seed| find(seed) != find(7)));
}

#[test]
fn slices_do_not_change_the_result() {
    let start = || RandomSearch::new(RandomSearch::roots(&[setup("multi-paxos")]), &[], 3, 500);
    let mut sliced = start();
    while !sliced.advance(7) {}
    assert_eq!((sliced.counterexample().cloned(), sliced.progress()), start().run());
    assert_eq!(sliced.progress().runs, 500);
}
