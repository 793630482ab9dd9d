//! Disabled rules of single-decree Paxos. Each unsafe change has a scripted counterexample, and seeded random runs find
//! no violation for the harmless ones.

use crate::common::Run;
use crate::common::fault_profile::Rng;
use crate::common::search::synod_experiments;
use paxoscope::check::{Experiment, Property, Trouble, Verdict, judge};
use paxoscope::protocol::{Act, NodeId};
use paxoscope::sim::{Event, World};
use paxoscope::text::has;
use std::rc::Rc;

/// A counterexample for each unsafe experiment, within its bounds. Unnecessary deliveries are omitted.
const RUNS: &[(&str, &str)] = &[
    (
        "without-promises",
        "P A 1 A1 A2; P B 2 A2 A3; B accepts?; B>A2 accept; B>A3 accept; A accepts?; A>A1 accept; A>A2 accept",
    ),
    (
        "accept-below-promise",
        "P A 1 A1 A2; P B 2 A2 A3; B accepts?; B>A2 accept; B>A3 accept; A accepts?; A>A1 accept; A>A2 accept",
    ),
    (
        "without-adopting",
        "P A 1 A1 A2; A accepts?; A>A1 accept; A>A2 accept; P B 2 A2 A3; B accepts?; B>A2 accept; B>A3 accept",
    ),
    ("adopt-first", TWO_REPORTS),
    ("adopt-most-frequent", TWO_REPORTS),
    ("minority-quorums", "P A 1 A1; A accepts?; A>A1 accept; P B 2 A2; B accepts?; B>A2 accept"),
    ("quorums-apart", "P A 1 A1 A2; A accepts?; A>A1 accept; P B 2 A2 A3; B accepts?; B>A2 accept"),
    (
        "shared-numbers",
        "P A 1 A1 A2; P B 1 A1 A2; A accepts?; B accepts?; A>A1 accept; A>A2 accept; B>A1 accept; B>A2 accept",
    ),
    (
        "forgotten-number",
        "P A 1 A1 A2; A accepts?; A>A1 accept; B prepares 2; B>A1 prepare; B>A2 prepare; B>A3 prepare; twice A2>B promise; \
         A2>B promise; A3>B promise; B accepts?; B>A2 accept; B>A3 accept; crash B; restart B; B prepares 2; A1>B promise; \
         A2>B promise; B accepts?; drop B>A1 accept; B>A1 accept; drop B>A2 prepare; B>A2 accept",
    ),
    (
        "forgotten-promise",
        "P A 1 A1 A2; P B 2 A2 A3; A accepts?; crash A2; restart A2; A>A1 accept; A>A2 accept; B accepts?; B>A2 accept; B>A3 accept",
    ),
    (
        "forgotten-acceptance",
        "P A 1 A1 A2; A accepts?; A>A1 accept; A>A2 accept; crash A2; restart A2; P B 2 A2 A3; B accepts?; B>A2 accept; B>A3 accept",
    ),
    (
        "equal-values",
        "P A 1 A1 A2; A accepts?; A>A1 accept; P B 2 A1 A3; B accepts?; B>A2 accept; A1>L accepted; A2>L accepted",
    ),
    (
        "without-waiting",
        "P A 1 A1 A2; A accepts?; A>A1 accept; A>A2 accept; B prepares 2; B accepts?; B>A2 accept; B>A3 accept",
    ),
    (
        "report-the-last",
        "P A 1 A1 A3; A accepts?; P B 2 A2 A3; B accepts?; B>A1 accept; B>A2 accept; A>A1 accept 1; P A 3 A1 A3; A accepts?; \
         A>A1 accept 3; A>A3 accept 3",
    ),
];

/// One proposal is accepted once, a second is chosen, and a proposer then receives reports of both.
const TWO_REPORTS: &str = "P A 1 A1 A3; A accepts?; A>A3 accept; P B 2 A1 A2; B accepts?; B>A1 accept; B>A2 accept; P A 3 A3 A1; \
                     A accepts?; A>A3 accept 3; A>A1 accept 3";

fn experiment(key: &str) -> &'static Experiment {
    Experiment::named(key).expect("an experiment")
}

fn start(experiment: &Experiment) -> World {
    let setup = experiment.setup().expect("valid settings");
    setup.cluster().validate().expect("a valid cluster");
    World::new(Rc::new(setup))
}

fn is_violated(property: Property, world: &World) -> bool {
    judge(property, world) != Verdict::Holds
}

/// Plays a script. `P A 1 A1 A2` runs phase 1 for proposer A in round 1 with acceptors A1 and A2.
fn play(run: &mut Run, script: &str) {
    for command in script.split("; ").map(str::trim) {
        if let Some(phase) = command.strip_prefix("P ") {
            let mut parts = phase.splitn(3, ' ');
            let mut next = || parts.next().expect("proposer, round, acceptors");
            let (proposer, round) = (next(), next().parse().expect("a number"));
            run.phase1(proposer, round, next());
        } else {
            run.play(&[command]);
        }
    }
}

fn run(key: &str, script: &str) -> Run {
    let mut run = Run::of(experiment(key).setup().expect("valid settings"));
    play(&mut run, script);
    run
}

/// Leaves out the bugs in counting and learning, whose runs come from `tests/check/experiments.rs`.
fn switch_experiments() -> impl Iterator<Item = &'static Experiment> {
    synod_experiments().filter(|it| it.settings.iter().all(|(key, _)| !["counting", "learns"].contains(key)))
}

#[test]
fn every_unsafe_switch_has_a_counterexample_within_bounds() {
    for (key, script) in RUNS {
        let experiment = experiment(key);
        let run = run(key, script);
        let property = experiment.breaks.expect("an unsafe experiment").property;
        assert!(is_violated(property, &run.world), "{key}: {property:?} holds");
        let count = |is_match: fn(&Event) -> bool| {
            u32::try_from(run.events.iter().filter(|event| is_match(event)).count()).expect("the value fits")
        };
        let needs = Trouble {
            proposals: count(|event| matches!(event, Event::Act(_, Act::Prepare { .. }))),
            crashes: count(|event| matches!(event, Event::Crash(_))),
            duplicates: count(|event| matches!(event, Event::Duplicate(_))),
        };
        assert_eq!(needs, experiment.trouble, "{key}");
    }
    let shown = RUNS.iter().map(|(key, _)| *key);
    let unsafe_ones = switch_experiments().filter(|experiment| experiment.breaks.is_some());
    assert!(
        shown.eq(unsafe_ones.map(|experiment| experiment.key)),
        "one run per unsafe experiment, in order"
    );
}

/// Picks a random enabled event within the remaining budget, and deducts its cost.
fn next(world: &World, left: &mut Trouble, rng: &mut Rng) -> Option<Event> {
    let may = |event: &Event| match event {
        Event::Act(_, Act::Prepare { .. }) => left.proposals > 0,
        Event::Act(..) | Event::Deliver(_) | Event::Restart(_) => true,
        Event::Crash(_) => left.crashes > 0,
        Event::Duplicate(_) => left.duplicates > 0,
        _ => false,
    };
    let events: Vec<Event> = world.enabled().into_iter().filter(may).collect();
    if events.is_empty() {
        return None;
    }
    let index = rng.below(events.len() as u64);
    let event = events[usize::try_from(index).expect("the value fits")].clone();
    match event {
        Event::Act(_, Act::Prepare { .. }) => left.proposals -= 1,
        Event::Crash(_) => left.crashes -= 1,
        Event::Duplicate(_) => left.duplicates -= 1,
        _ => {}
    }
    Some(event)
}

/// Counts the random runs that violate `property`.
fn count(experiment: &Experiment, property: Property, seeds: u64) -> u32 {
    let violates = |seed: &u64| {
        let (mut world, mut left, mut rng) = (start(experiment), experiment.trouble, Rng::new(*seed));
        while let Some(event) = next(&world, &mut left, &mut rng) {
            world.apply(&event).expect("the event is enabled");
            if is_violated(property, &world) {
                return true;
            }
        }
        false
    };
    u32::try_from((0..seeds).filter(violates).count()).expect("the value fits")
}

#[test]
fn random_runs_find_shallow_bugs_and_pass_harmless_switches() {
    for experiment in switch_experiments() {
        // Random runs rarely find bugs that need three proposals or a well-timed crash. `experiments.rs` searches for
        // those.
        let is_rare = experiment.trouble.proposals > 2 || experiment.trouble.crashes > 0;
        match experiment.breaks {
            Some(damage) if !is_rare => {
                assert!(count(experiment, damage.property, 300) > 0, "{}: nothing was found", experiment.key);
            }
            Some(_) => {}
            None => assert_eq!(count(experiment, Property::Agreement, 300), 0, "{}", experiment.key),
        }
    }
}

#[test]
fn random_runs_find_no_violation_with_all_rules() {
    for (key, trouble) in [("promise-again", Trouble { proposals: 3, crashes: 2, duplicates: 2 })] {
        let paxos = Experiment { settings: &[], trouble, ..*experiment(key) };
        for property in [Property::Agreement, Property::Validity, Property::PromisesKept] {
            assert_eq!(count(&paxos, property, 300), 0, "{property:?}");
        }
    }
}

#[test]
fn every_experiment_is_explained_and_changes_its_cluster() {
    for experiment in synod_experiments() {
        for key in [experiment.name_key(), experiment.why_key(), experiment.source_key()] {
            assert!(has(&key), "{key}");
        }
        let setup = experiment.setup().expect("valid settings");
        let usual = Experiment { settings: &[], shares_numbers: false, ..*experiment }.setup();
        assert_ne!(Ok(setup), usual, "{}", experiment.key);
    }
}

#[test]
fn crash_erases_only_volatile_state() {
    let mut run = run("forgotten-promise", "P A 1 A1 A2; A accepts?; A>A1 accept; crash A1");
    let acceptor = NodeId(2);
    assert_eq!(run.world.node(acceptor).promised(), None);
    assert!(run.world.node(acceptor).accepted().is_some());
    play(&mut run, "restart A1; crash A");
    assert!(run.world.node(NodeId(0)).last_ballot(NodeId(0)).is_some());
}
