//! The exhaustive search: exact state counts, shortest counterexamples, bounds and incremental execution.

use paxoscope::check::{
    Bounds, BoundsError, Goal, Limit, Outcome, Property, Search, SearchProgress, judge, properties,
};
use paxoscope::protocol::Setup;
use paxoscope::sim::{Event, World, world_fingerprint};
use std::rc::Rc;

fn start(key: &str, settings: &[(&str, &str)]) -> World {
    let mut setup = Setup::usual(key).expect("a known protocol");
    for (key, value) in settings {
        setup.cluster_mut().set(key, value).expect("a setting");
    }
    setup.cluster().validate().expect("a valid cluster");
    World::new(Rc::new(setup))
}

fn bounds(text: &str) -> Bounds {
    Bounds::parse(text).expect("bounds")
}

/// Searches for a violation of any property that the safety panel shows.
fn check(world: &World, limits: &str) -> (Outcome, SearchProgress) {
    let goals = properties(world.setup()).iter().copied().map(Goal::Breaks).collect();
    Search::new(world.clone(), bounds(limits), goals).run()
}

/// Asserts that the search finds a run of `steps` steps that violates `property` at its last step and no earlier.
#[track_caller]
fn assert_violation(world: &World, limits: &str, property: Property, steps: usize) {
    let (outcome, _) = check(world, limits);
    let Outcome::Found(goal, events) = outcome else { panic!("{outcome:?}") };
    assert_eq!((goal, events.len()), (Goal::Breaks(property), steps), "{events:?}");
    let mut end = world.clone();
    for event in &events {
        assert!(judge(property, &end).holds(), "violated before the last step");
        end.apply(event).expect("the event is enabled");
    }
    assert!(!judge(property, &end).holds());
}

#[track_caller]
fn assert_complete(world: &World, limits: &str, states: u64, generated: u64, depth: u32) {
    let (outcome, progress) = check(world, limits);
    assert_eq!(outcome, Outcome::Complete);
    assert_eq!((progress.states, progress.generated, progress.depth), (states, generated, depth));
}

#[test]
fn counterexamples_have_the_minimum_length() {
    assert_violation(&start("attempt-2", &[]), "proposals=1", Property::Consistency, 6);
    assert_violation(&start("two-servers", &[]), "proposals=2", Property::ServersAgree, 6);
    assert_violation(&start("send-accept", &[]), "proposals=2", Property::ServersAgree, 9);
    assert_violation(&start("three-phase-commit", &[]), "crashes=1 timers=3", Property::SameDecision, 7);
    assert_violation(&start("election", &[]), "timers=6", Property::OneLeader, 4);
}

/// A participant that is cut off after voting cannot decide. Without partitions or crashes, every node can.
#[test]
fn partitions_are_explored_if_the_bounds_allow_them() {
    let world = start("two-phase-commit", &[]);
    assert_violation(&world, "partitions=1 timers=1", Property::NonBlocking, 4);
    assert_complete(&world, "timers=3", 103_151, 434_645, 23);
    let goal = vec![Goal::Stuck];
    let (outcome, _) = Search::new(world, bounds("partitions=1"), goal).run();
    let Outcome::Found(_, events) = outcome else { panic!("{outcome:?}") };
    assert!(events.iter().any(|event| matches!(event, Event::Partition(_))), "{events:?}");
}

#[test]
fn safe_protocols_are_searched_to_completion() {
    assert_complete(&start("two-phase-commit", &[]), "crashes=1", 60, 100, 9);
    assert_complete(&start("paxos", &[]), "proposals=1", 142, 343, 8);
}

/// An independent search visits the same number of states, so each is visited exactly once.
#[test]
fn state_count_matches_an_independent_search() {
    let world = start("synod", &[]);
    let limits = bounds("proposals=1 depth=7");
    let (outcome, progress) = Search::new(world.clone(), limits, Vec::new()).run();
    assert_eq!(outcome, Outcome::Stopped(Limit::Depth));
    let mut level = vec![world];
    let mut seen: Vec<Vec<u8>> = vec![serialize(&level[0])];
    for _ in 0..7 {
        let mut next = Vec::new();
        for world in &level {
            for event in world.progress() {
                let exceeds_bound =
                    matches!(event, Event::Act(_, paxoscope::protocol::Act::Prepare { round }) if round > 2);
                if exceeds_bound || matches!(event, Event::Fire(..)) {
                    continue;
                }
                let (after, _) = world.step(&event).expect("the event is enabled");
                let text = serialize(&after);
                if let Err(place) = seen.binary_search(&text) {
                    seen.insert(place, text);
                    next.push(after);
                }
            }
        }
        level = next;
    }
    assert_eq!(progress.states, seen.len() as u64);
}

/// Serializes everything that distinguishes states, as an independent check on fingerprints.
fn serialize(world: &World) -> Vec<u8> {
    let mut packets: Vec<String> = world
        .in_flight()
        .iter()
        .map(|packet| format!("{:?} {:?} {:?}", packet.from, packet.to, packet.message))
        .collect();
    packets.sort();
    let nodes: Vec<String> = world.setup().nodes().map(|node| format!("{:?}", world.node(node))).collect();
    let mut timers: Vec<String> =
        world.timers().iter().map(|timer| format!("{:?} {:?}", timer.node, timer.timer)).collect();
    timers.sort();
    let ledger = world.ledger();
    format!("{nodes:?} {packets:?} {timers:?} {:?} {:?}", ledger.acceptances, world.down()).into_bytes()
}

#[test]
fn search_reports_a_limit_instead_of_completing() {
    let world = start("synod", &[]);
    let (outcome, progress) = check(&world, "proposals=2 memory=4");
    assert_eq!(outcome, Outcome::Stopped(Limit::Memory));
    assert!(progress.bytes < 2 << 20, "the frontier is freed: {progress:?}");
    assert_eq!(check(&world, "depth=3").0, Outcome::Stopped(Limit::Depth));
    // A depth limit equal to the depth of the state space still allows completion.
    assert_eq!(check(&start("paxos", &[]), "depth=8").0, Outcome::Complete);
}

#[test]
fn incremental_search_matches_a_single_run() {
    let world = start("two-phase-commit", &[]);
    let whole = Search::new(world.clone(), bounds("crashes=1"), Vec::new()).run();
    let mut search = Search::new(world, bounds("crashes=1"), Vec::new());
    let mut slices = 0;
    while search.advance(1).is_none() {
        slices += 1;
    }
    assert!(slices > 3);
    assert_eq!(whole, (search.outcome().cloned().expect("the search has ended"), search.progress()));
}

#[test]
fn search_can_start_from_any_state() {
    let mut world = start("attempt-2", &[]);
    let (outcome, _) = check(&world, "proposals=1");
    let Outcome::Found(_, events) = outcome else { panic!("{outcome:?}") };
    for (done, event) in events.iter().enumerate() {
        let (rest, _) = check(&world, "proposals=1");
        assert!(matches!(rest, Outcome::Found(_, rest) if rest.len() == events.len() - done));
        world.apply(event).expect("the event is enabled");
    }
    assert!(matches!(check(&world, "").0, Outcome::Found(_, rest) if rest.is_empty()));
}

#[test]
fn search_finds_goals_other_than_violations() {
    let world = start("paxos", &[]);
    for goal in ["chosen", "stuck", "agreement", "chosen foo bar"] {
        assert_eq!(Goal::parse(goal).map(|goal| goal.write()).as_deref(), Some(goal));
    }
    assert_eq!(Goal::parse("happiness"), None);
    let synod = start("synod", &[]);
    let to = |text: &str| {
        let goal = vec![Goal::parse(text).expect("a goal")];
        Search::new(synod.clone(), bounds("memory=64"), goal).run().0
    };
    // One prepare, two round trips for promises, one accept and two acceptances.
    for text in ["chosen", "chosen foo", "chosen bar"] {
        assert!(matches!(to(text), Outcome::Found(_, events) if events.len() == 8), "{text}");
    }
    assert!(!matches!(check(&world, ""), (Outcome::Found(..), _)));
}

#[test]
fn bounds_are_parsed_and_validated() {
    let text =
        "proposals=2 crashes=1 restarts=0 drops=0 duplicates=3 timers=0 partitions=1 depth=40 memory=512";
    assert_eq!(bounds(text).write(), text);
    // Bounds without a `partitions` key allow no partitions.
    let old = bounds("proposals=2 crashes=1 restarts=0 drops=0 duplicates=3 timers=0 depth=40 memory=512");
    assert_eq!(old, Bounds { partitions: 0, ..bounds(text) });
    assert_eq!(Bounds::parse(""), Ok(Bounds::default()));
    let bad = |text: &str| Bounds::parse(text).expect_err("invalid bounds");
    assert_eq!(bad("proposals=10"), BoundsError::Bad("proposals", "10".into(), 9));
    assert_eq!(bad("depth=-1"), BoundsError::Bad("depth", "-1".into(), 1_000));
    assert_eq!(bad("memory"), BoundsError::Bad("memory", String::new(), 2_048));
    assert_eq!(bad("luck=3"), BoundsError::Unknown("luck".into()));
}

/// States that differ only in message IDs and timestamps have the same continuations, so they share a fingerprint.
#[test]
fn fingerprints_ignore_message_ids_and_times() {
    let start = start("synod", &[]);
    let after = |events: &[usize]| {
        let mut world = start.clone();
        for &place in events {
            let event = world.progress()[place].clone();
            world.apply(&event).expect("the event is enabled");
        }
        world
    };
    // Both proposers prepare, in either order, so their messages get different IDs.
    let (one, other) = (after(&[0, 1]), after(&[1, 0]));
    assert_ne!(one, other);
    assert_eq!(world_fingerprint(&one), world_fingerprint(&other));
    assert_ne!(world_fingerprint(&one), world_fingerprint(&start));
    let arrived = |world: &World| {
        let packet =
            world.in_flight().iter().min_by_key(|packet| (packet.from, packet.to)).expect("a message");
        world.step(&Event::Deliver(packet.id)).expect("the message is in flight").0
    };
    assert_eq!(world_fingerprint(&arrived(&one)), world_fingerprint(&arrived(&other)));
}
