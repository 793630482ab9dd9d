//! Searches across protocols: every protocol can be searched, stuck states are detected, and partitions have a size
//! limit.

use paxoscope::check::{Bounds, Finder, Goal, Outcome, Search, properties};
use paxoscope::protocol::Setup;
use paxoscope::protocol::synod::Config;
use paxoscope::sim::{Event, World};
use std::rc::Rc;

fn start(key: &str, settings: &[(&str, &str)]) -> World {
    let mut setup = Setup::usual(key).expect("a known protocol");
    for (key, value) in settings {
        setup.cluster_mut().set(key, value).expect("a setting");
    }
    World::new(Rc::new(setup))
}

fn explore(world: World, bounds_text: &str, goal: &str) -> Outcome {
    let bounds = Bounds::parse(bounds_text).expect("bounds");
    Search::new(world, bounds, vec![Goal::parse(goal).expect("a goal")]).run().0
}

#[test]
fn every_protocol_can_be_searched() {
    for key in Setup::KEYS {
        let world = start(key, &[]);
        let goals: Vec<Goal> = properties(world.setup()).iter().copied().map(Goal::Breaks).collect();
        assert!(!goals.is_empty(), "{key}");
        let bounds = Bounds::parse("proposals=1 crashes=1 timers=1 depth=3").expect("bounds");
        let (full, progress) = Search::new(world.clone(), bounds, goals.clone()).run();
        let (found, _) = Finder::new(world, bounds, goals).run();
        assert!(progress.states > 2, "{key}: {progress:?}");
        // The reduced search may complete where the full one reaches the depth limit.
        let steps = |outcome| if let Outcome::Found(_, events) = outcome { Some(events.len()) } else { None };
        assert_eq!(steps(full), steps(found), "{key}");
    }
}

/// A lost request is not a deadlock, because the client's timer repeats it.
#[test]
fn state_is_stuck_only_if_a_client_cannot_be_served() {
    let one = || start("single-server", &[("clients", "1"), ("requests", "1")]);
    assert_eq!(explore(one(), "proposals=1", "stuck"), Outcome::Complete);
    assert_eq!(explore(one(), "proposals=1 drops=1", "stuck"), Outcome::Complete);
    let Outcome::Found(_, events) = explore(one(), "proposals=1 crashes=1", "stuck") else {
        panic!("not stuck")
    };
    assert!(matches!(events[..], [Event::Act(..), Event::Crash(_)]), "{events:?}");
}

/// No number of retries helps a proposer if too few nodes are up or connected, or if the votes are split.
#[test]
fn proposers_without_a_quorum_are_stuck() {
    let three = [("servers", "S1 wants a; S2 wants b; S3 wants c")];
    for (key, settings, bounds_text, steps) in [
        ("synod", &[][..], "crashes=2", Some(2)),
        ("synod", &[], "crashes=1 depth=3", None),
        ("synod", &[], "partitions=1", Some(1)),
        ("attempt-2", &three, "crashes=2", Some(2)),
        ("attempt-1", &three, "", Some(6)),
    ] {
        let found = match explore(start(key, settings), bounds_text, "stuck") {
            Outcome::Found(_, events) => Some(events.len()),
            _ => None,
        };
        assert_eq!(found, steps, "{key} {bounds_text}");
    }
}

#[test]
fn clusters_above_sixteen_nodes_are_not_partitioned() {
    let of = |learners| Setup::Synod(Config::apart(5, 9, learners));
    assert_eq!([of(2), of(3)].map(|setup| Bounds::can_split(&setup)), [true, false]);
}
