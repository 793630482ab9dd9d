//! Compares the reduced search with the full one.
#![doc(hidden)]

use super::{EncodedState, Interner, Outcome, PartialOrderSearch, Strategy as _, VisitedSet};
use crate::{Bounds, Experiment, Finder, Goal, Preset, Property, Search, Spent};
use protocol::{Setup, Value};
use sim::{Event, RandomSchedule, Schedule, World};
use std::collections::BTreeMap;

/// The distance to each combination of ledger and visible node states. Safety goals depend on nothing else.
type Distances = BTreeMap<u64, u32>;

const FAULTS: [&str; 4] = [
    "",
    "timers=2 proposals=2",
    "crashes=1 restarts=1 timers=1",
    "drops=1 duplicates=1 partitions=1 crashes=1",
];

fn unreachable_goal() -> Vec<Goal> {
    vec![Goal::Chosen(Some(Value::new("never proposed")))]
}

fn visible(interner: &Interner, code: &EncodedState) -> u64 {
    let nodes = code.nodes.iter().map(|&state| interner.states[state as usize].visible);
    nodes.fold(interner.ledgers[code.ledger as usize].fingerprint, u64::wrapping_add)
}

/// Searches whole levels until it has seen `states` states. Also returns the last depth.
fn unreduced(root: &World, bounds: Bounds, states: usize) -> (Distances, u32) {
    let (mut interner, code) = Interner::new(root, bounds, Spent::default(), unreachable_goal());
    let mut distances = Distances::from([(visible(&interner, &code), 0)]);
    let mut level = vec![code];
    let mut seen = VisitedSet::default();
    let mut depth = 0;
    let mut causes = Vec::new();
    let mut next = EncodedState::default();
    while seen.len() < states && depth < bounds.depth {
        depth += 1;
        for code in std::mem::take(&mut level) {
            interner.causes(&code, &mut causes);
            for &cause in &causes {
                if interner.take(&code, cause, &mut next).is_some() && seen.insert(next.fingerprint) {
                    distances.entry(visible(&interner, &next)).or_insert(depth);
                    level.push(next.clone());
                }
            }
        }
    }
    (distances, depth)
}

fn assert_same_distances(name: &str, root: &World, bounds: Bounds, states: usize) {
    let (expected, depth) = unreduced(root, bounds, states);
    let mut search = PartialOrderSearch::new(
        Spent::default(),
        root.clone(),
        Bounds { depth, ..bounds },
        unreachable_goal(),
    );
    let mut found = Distances::new();
    while search.step().is_none() {
        found.entry(visible(&search.interner, &search.codes[0])).or_insert(search.progress.depth);
    }
    assert!(
        found == expected,
        "{name} after {} steps, {}: {} of {}",
        root.steps(),
        bounds.write(),
        found.len(),
        expected.len()
    );
}

fn preset(key: &str) -> (Preset, World) {
    let preset = Preset::of(&Setup::usual(key).expect("the protocol exists"));
    let root = World::clone(preset.start().expect("the opening is valid").world());
    (preset, root)
}

#[test]
fn reduction_preserves_distances_for_every_preset_in_ci() {
    for key in Setup::KEYS {
        let (preset, root) = preset(key);
        assert_same_distances(key, &root, preset.bounds, 100_000);
    }
}

#[test]
fn reduction_preserves_distances_with_faults_and_mid_run_in_ci() {
    for (key, seed) in Setup::KEYS.into_iter().zip(0..) {
        let mut root = preset(key).1;
        let schedule = Schedule::Random(RandomSchedule::calm(seed));
        for _ in 0..2 {
            for faults in FAULTS {
                assert_same_distances(
                    key,
                    &root,
                    Bounds::parse(faults).expect("the bounds are valid"),
                    2_000,
                );
            }
            for _ in 0..7 {
                let Some(event) = schedule.next(&root) else { break };
                root.apply(&event).expect("the event is enabled");
            }
        }
    }
}

#[test]
fn reduction_preserves_distances_with_changed_rules_in_ci() {
    for experiment in Experiment::all() {
        let root = World::clone(experiment.start().expect("the cluster is valid").world());
        assert_same_distances(experiment.key, &root, experiment.bounds(), 50_000);
    }
    let (preset, _) = preset("multi-paxos");
    for (name, setup) in variants(&preset.setup) {
        let start = Preset { setup, ..preset.clone() }.start().expect("the opening is valid");
        assert_same_distances(&name, start.world(), preset.bounds, 30_000);
    }
}

/// Returns the valid clusters that differ in one option.
fn variants(setup: &Setup) -> Vec<(String, Setup)> {
    let mut variants = Vec::new();
    for (key, current) in setup.cluster().settings() {
        for option in setup.cluster().options(key).iter().filter(|option| **option != current) {
            let mut changed = setup.clone();
            changed.cluster_mut().set(key, option).expect("the option is valid");
            variants
                .extend(changed.cluster().validate().is_ok().then(|| (format!("{key}={option}"), changed)));
        }
    }
    variants
}

/// One acceptor keeps the runs short enough to reach decisions and second ballots.
#[test]
fn reduction_preserves_distances_for_every_pmmc_option() {
    let mut small = preset("pmmc").0.setup;
    small.cluster_mut().set("acceptors", "1").expect("the setting is valid");
    for (name, setup) in variants(&small) {
        assert_same_distances(&name, &World::new(setup.into()), Bounds::default(), 50_000);
    }
    small.cluster_mut().set("replicas", "1").expect("the setting is valid");
    for faults in ["proposals=2", "timers=1", "duplicates=1", "partitions=1", "crashes=1 drops=1"] {
        assert_same_distances(
            faults,
            &World::new(small.clone().into()),
            Bounds::parse(faults).expect("the bounds are valid"),
            200_000,
        );
    }
}

/// Some variants need their protocol's abstraction to fit in memory, so this searches for the last 12 steps.
#[test]
fn unsafe_experiments_yield_shortest_counterexamples_in_ci() {
    let play = |root: World, events: &[Event]| {
        events.iter().fold(root, |world, event| world.step(event).expect("the event is enabled").0)
    };
    for experiment in Experiment::all() {
        let Some(damage) = experiment.breaks else { continue };
        let root = World::clone(experiment.start().expect("the cluster is valid").world());
        let prepared = root.steps();
        let goal = Goal::Breaks(damage.property);
        let run = |finder: Finder| match finder.run().0 {
            Outcome::Found(_, events) => events,
            other => panic!("{}: {other:?}", experiment.key),
        };
        let mut opening = run(Finder::new(root.clone(), experiment.bounds(), vec![goal.clone()]));
        opening.truncate(opening.len().saturating_sub(12));
        let start = play(root, &opening);
        let rest = run(Finder::without_abstraction(
            Spent::by(&opening),
            start.clone(),
            experiment.bounds(),
            vec![goal.clone()],
        ));
        let end = play(start, &rest);
        assert_eq!(
            (goal.is_reached(&end), end.steps() - prepared),
            (true, damage.steps),
            "{}",
            experiment.key
        );
    }
}

#[test]
fn reduced_search_finds_shortest_one_leader_violation() {
    for key in ["election", "multi-paxos", "pmmc"] {
        let (preset, root) = preset(key);
        let goals = vec![Goal::Breaks(Property::OneLeader)];
        let (reduced, _) = Finder::new(root.clone(), preset.bounds, goals.clone()).run();
        let (full, _) = Search::new(root, preset.bounds, goals).run();
        assert!(
            matches!((reduced, full), (Outcome::Found(_, a), Outcome::Found(_, b)) if a.len() == b.len()),
            "{key}"
        );
    }
}
