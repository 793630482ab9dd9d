//! The searches on textbook Multi-Paxos. Each finds the deliberate bugs, and nothing in the correct protocol.

use crate::common::cases::{case, setup};
use crate::common::seeds;
use paxoscope::check::{Bounds, Finder, Goal, Outcome, Preset, Property, RandomSearch, Search, Violation};
use paxoscope::lesson::{parse, run};
use paxoscope::protocol::{NodeId, Value};
use paxoscope::sim::{Event, RandomSchedule, World};
use std::rc::Rc;

fn cluster(settings: &str) -> paxoscope::protocol::Setup {
    setup(&format!("textbook-multi-paxos&{settings}"))
}

#[test]
fn standard_check_finds_each_bug_exhaustively() {
    for (setting, goal) in [
        ("commit=any-ballot", Goal::Breaks(Property::ExecutedIsChosen)),
        ("duplicates=executed", Goal::Breaks(Property::ExecutedOnce)),
        ("reads=local", Goal::Breaks(Property::Linearizable)),
        ("no-ops=no", Goal::Stuck),
        ("no-ops=no&servers=5&promise-quorum=3", Goal::Stuck),
        ("retire=early", Goal::Stuck),
    ] {
        let mut check = Preset::of(&cluster(setting)).check().expect("an opening");
        while !check.advance(1_000) {}
        assert!(
            matches!(check.exhaustive().outcome(), Some(Outcome::Found(found, _)) if *found == goal),
            "{setting}"
        );
    }
}

const READ_BUGS: [(&str, &str); 6] = [
    ("confirmed", "read-recovery=skipped"),
    ("confirmed", "read-replies=any"),
    ("lease", "read-recovery=skipped"),
    ("lease", "read-replies=any"),
    ("lease", "grants=ignored"),
    ("lease", "lease-start=replies"),
];

/// The same opening and bounds are searched with the correct rules too, so that the finding is due to the bug.
#[test]
fn standard_check_finds_each_bug_of_reads_and_passes_the_correct_rules_in_ci() {
    let mut passed = Vec::new();
    for (reads, bug) in READ_BUGS {
        let preset = Preset::of(&cluster(&format!("reads={reads}&{bug}")));
        let search = |preset: &Preset| {
            Finder::new(World::clone(preset.start().unwrap().world()), preset.bounds, preset.goals()).run().0
        };
        let Outcome::Found(Goal::Breaks(Property::Linearizable), events) = search(&preset) else {
            panic!("{reads} {bug}")
        };
        let mut world = World::clone(preset.start().unwrap().world());
        for event in &events {
            assert!(world.keeps_lease_order(event), "{reads} {bug}");
            world.apply(event).unwrap();
        }
        let mut correct = preset.clone();
        let key = bug.split_once('=').unwrap().0;
        correct.setup.cluster_mut().set(key, preset.setup.cluster().options(key)[0]).unwrap();
        if !passed.contains(&(correct.setup.clone(), correct.opening.clone())) {
            assert_eq!(search(&correct), Outcome::Complete, "{reads} without {bug}");
            passed.push((correct.setup, correct.opening));
        }
    }
}

/// Only the exhaustive search reliably finds an old reply or a broken grant. Both must last through a whole takeover.
#[test]
fn random_search_finds_the_bugs_of_reads_in_ci() {
    let search = |settings: &str| {
        let roots = RandomSearch::roots(&Preset::of(&cluster(settings)).sampled);
        RandomSearch::new(roots, &[], 1, 50_000).with_progress_checks().run().0.map(|found| found.violation)
    };
    for (reads, bug) in
        READ_BUGS.into_iter().filter(|(_, bug)| !["read-replies=any", "grants=ignored"].contains(bug))
    {
        let stale_read = Violation::Goal(Goal::Breaks(Property::Linearizable));
        assert_eq!(search(&format!("reads={reads}&{bug}")), Some(stale_read), "{reads} {bug}");
    }
    for settings in ["reads=confirmed", "reads=lease", "reads=lease&promise-quorum=1&accept-quorum=3"] {
        assert_eq!(search(settings), None, "{settings}");
    }
}

/// The unreduced search finds a run of the same length, so the reduction respects the order of the lease timers.
#[test]
fn reduction_finds_the_shortest_stale_read_under_a_lease_in_ci() {
    let preset = Preset::of(&cluster("reads=lease&lease-start=replies"));
    let root = World::clone(preset.start().unwrap().world());
    let goals = vec![Goal::Breaks(Property::Linearizable)];
    let bounds = Bounds { timers: 1, ..preset.bounds };
    let length = |outcome| if let Outcome::Found(_, events) = outcome { Some(events.len()) } else { None };
    let reduced = length(Finder::new(root.clone(), bounds, goals.clone()).run().0);
    assert!(reduced.is_some());
    assert_eq!(length(Search::new(root, bounds, goals).run().0), reduced);
}

#[test]
fn leader_without_a_quorum_is_stuck_with_its_read() {
    for reads in ["confirmed", "lease"] {
        let mut world = World::new(Rc::new(cluster(&format!("reads={reads}&clients=1&operations=Get k"))));
        world.apply(&Event::Act(NodeId(3), paxoscope::protocol::Act::Ask)).unwrap();
        world.apply(&Event::Crash(NodeId(1))).unwrap();
        assert!(!Goal::Stuck.is_reached(&world), "{reads}");
        world.apply(&Event::Crash(NodeId(2))).unwrap();
        assert!(Goal::Stuck.is_reached(&world), "{reads}");
    }
}

#[test]
fn random_search_finds_the_bugs_on_five_servers_in_ci() {
    let search = |settings: &str, seed| {
        let roots = RandomSearch::roots(&[cluster(&format!("servers=5&{settings}"))]);
        RandomSearch::new(roots, &[], seed, 10_000).run().0.map(|found| found.violation)
    };
    for seed in seeds::of(1..4) {
        for members in ["new-servers=0", "new-servers=2"] {
            for bug in ["commit=any-ballot", "duplicates=executed", "reports=none", "adoption=own"] {
                assert!(
                    matches!(search(&format!("{members}&{bug}"), seed), Some(Violation::Goal(_))),
                    "{members} {bug} {seed}"
                );
            }
            assert_eq!(search(members, seed), None, "{members} {seed}");
        }
    }
}

/// Returns whether a random run with faults ends in a stuck state, once every server is up again.
fn ends_stuck(settings: &str, seed: u64) -> bool {
    let mut world = World::new(Rc::new(cluster(&format!("servers=5&{settings}"))));
    world.apply(&Event::Request(NodeId(0), Value::new("reconfig"))).unwrap();
    let schedule = RandomSchedule { loss: 300, ..RandomSchedule::stormy(seed) };
    for _ in 0..20 + seed * 5 {
        let event = schedule.next(&world).expect("a timer is always set");
        world.apply(&event).unwrap();
    }
    for node in world.down().iter() {
        world.apply(&Event::Restart(node)).unwrap();
    }
    let bounds = Bounds { depth: 0, memory: 32, ..Bounds::default() };
    match Search::new(world, bounds, vec![Goal::Stuck]).run().0 {
        Outcome::Found(..) => true,
        Outcome::Stopped(paxoscope::check::Limit::Memory) => panic!("{settings}, seed {seed}: undecided"),
        _ => false,
    }
}

#[test]
fn five_servers_are_never_stuck_unless_they_retire_early() {
    for settings in ["new-servers=0", "new-servers=2", "new-servers=2&window=1&clients=0"] {
        assert_eq!(seeds::of(0..40).find(|&seed| ends_stuck(settings, seed)), None, "{settings}");
    }
    assert!((0..40).any(|seed| ends_stuck("new-servers=2&window=1&clients=0&retire=early", seed)));
}

#[test]
fn gap_that_the_released_rung_leaves_is_stuck() {
    let lesson = parse("gap", &case("verdicts/gap-never-filled.md")).unwrap();
    let mut world = World::new(Rc::clone(&lesson.setup));
    for event in run(&lesson).unwrap().events {
        world.apply(&event).unwrap();
    }
    assert!(Goal::Stuck.is_reached(&world));
    world.apply(&Event::Request(NodeId(2), Value::new("z"))).unwrap();
    assert!(!Goal::Stuck.is_reached(&world), "a new command can fill the gap");
}

#[test]
fn livelock_is_a_duel_between_members() {
    let root = World::new(Rc::new(cluster("servers=4&new-servers=1&clients=1")));
    let bounds = Bounds { memory: 32, ..Bounds::default() };
    let Outcome::Found(Goal::Livelock(Some(begin)), events) =
        Search::new(root, bounds, vec![Goal::Livelock(None)]).run().0
    else {
        panic!("no livelock")
    };
    let mut timeouts = events[begin as usize..].iter().filter(|event| matches!(event, Event::Fire(..)));
    assert!(timeouts.all(|event| event.node() != Some(NodeId(3))), "{events:?}");
}
