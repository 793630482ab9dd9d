//! Helwer's attempts: each rule's effect, the shortest failing runs, and random runs that find the failures. Attempt #4
//! with adoption is Paxos, and never fails.

use crate::common::search::{first_seed, shortest};
use paxoscope::check::{Property, judge, properties};
use paxoscope::lesson::{library, run};
use paxoscope::protocol::{Act, Member, MessageKind, NodeId, Setup, Value};
use paxoscope::sim::{Event, RandomSchedule, World};
use std::rc::Rc;

/// Builds a cluster of servers, each with an optional value to propose.
fn servers(protocol: &str, values: &[Option<&str>]) -> World {
    let mut setup = Setup::usual(protocol).expect("a known protocol");
    let members = Member::write_list(&Member::numbered('S', values.len(), values));
    setup.cluster_mut().set("servers", &members).expect("members");
    setup.cluster().validate().expect("a valid cluster");
    World::new(Rc::new(setup))
}

const TWO: [Option<&str>; 3] = [Some("red"), None, Some("blue")];
const THREE: [Option<&str>; 3] = [Some("red"), Some("green"), Some("blue")];

/// Returns the moves: each proposer starts once and continues when it can. Only deliveries to acceptors count as steps.
fn moves(world: &World) -> Vec<(Event, bool)> {
    let mut moves = Vec::new();
    for node in world.setup().nodes() {
        let is_idle = world.node(node).phase() == paxoscope::protocol::Phase::Idle;
        let opening = world.acts(node).first().copied().filter(|_| is_idle);
        let next = opening.or_else(|| world.node(node).eager_act(world.setup(), node));
        moves.extend(next.map(|act| (Event::Act(node, act), false)));
    }
    for packet in world.in_flight() {
        let kind = packet.message.kind();
        let reaches_acceptor =
            matches!(kind, MessageKind::Check | MessageKind::Prepare | MessageKind::Accept);
        // Delivering an acceptance to a proposer has no effect on the properties.
        if kind != MessageKind::Accepted {
            moves.push((Event::Deliver(packet.id), reaches_acceptor));
        }
    }
    moves
}

fn is_violated(property: Property) -> impl Fn(&World) -> bool {
    move |world| !judge(property, world).holds()
}

/// The expected lengths are those in lessons/README, part (b).
#[test]
fn shortest_failing_runs_have_the_documented_lengths_in_ci() {
    for (protocol, length) in [("attempt-2", 4), ("attempt-3", 8), ("attempt-4", 8)] {
        for property in [Property::Consistency, Property::Immutability] {
            let found = shortest(servers(protocol, &TWO), moves, is_violated(property));
            assert_eq!(found.run.map(|(cost, _)| cost), Some(length), "{protocol}, {property:?}");
        }
    }
}

#[test]
fn attempt_one_is_stuck_after_three_votes_or_two_and_a_crash() {
    let stuck = is_violated(Property::Durability);
    let found = shortest(servers("attempt-1", &THREE), moves, &stuck);
    assert_eq!(found.run.map(|(cost, _)| cost), Some(3));
    assert_eq!(
        shortest(servers("attempt-1", &TWO), moves, &stuck).run,
        None,
        "two values, three votes, no crash"
    );
    let with_a_crash = |world: &World| {
        let mut moves = moves(world);
        if world.down().is_empty() {
            moves.extend(world.setup().nodes().map(|node| (Event::Crash(node), false)));
        }
        moves
    };
    let found = shortest(servers("attempt-1", &TWO), with_a_crash, &stuck);
    assert_eq!(found.run.map(|(cost, _)| cost), Some(2));
}

/// Covers every run of two proposers with one proposal each.
#[test]
fn attempt_one_and_paxos_are_consistent_in_ci() {
    for protocol in ["attempt-1", "attempt-4-continued"] {
        let found = shortest(servers(protocol, &TWO), moves, is_violated(Property::Consistency));
        assert_eq!(found.run, None, "{protocol}");
        assert!(found.states > 100, "{protocol}: {} states", found.states);
    }
}

/// Each “shortest” lesson delivers as many messages to acceptors as the shortest run that the search finds.
#[test]
fn shortest_lessons_have_the_minimum_length() {
    for (slug, length) in [
        ("attempt-1-shortest", 2),
        ("attempt-2-shortest", 4),
        ("attempt-3-shortest", 8),
        ("attempt-4-shortest", 8),
    ] {
        let lesson = library().iter().find(|lesson| lesson.slug == slug).cloned().expect("a lesson");
        let run = run(&lesson).expect("the lesson passes");
        let mut world = World::new(Rc::clone(&lesson.setup));
        let mut count = 0;
        for event in &run.events {
            if properties(&lesson.setup).iter().any(|&property| !judge(property, &world).holds()) {
                break;
            }
            let (next, step) = world.step(event).expect("the event is enabled");
            let kind = step.consumed.map(|packet| packet.message.kind());
            let requests = [MessageKind::Check, MessageKind::Prepare, MessageKind::Accept];
            count += usize::from(kind.is_some_and(|kind| requests.contains(&kind)));
            world = next;
        }
        assert_eq!(count, length, "{slug}");
    }
}

/// The lesson of a failing attempt ends with a violated property, and that of a safe attempt with none.
#[test]
fn lessons_end_with_the_expected_violations() {
    let violated = |slug: &str| {
        let lesson = library().iter().find(|lesson| lesson.slug == slug).cloned().expect("a lesson");
        let mut world = World::new(Rc::clone(&lesson.setup));
        for event in &run(&lesson).expect("the lesson passes").events {
            world.apply(event).expect("the event is enabled");
        }
        let all = properties(&lesson.setup).iter().copied();
        all.filter(|&property| !judge(property, &world).holds()).collect::<Vec<_>>()
    };
    let both = vec![Property::Consistency, Property::Immutability];
    for (slug, expected) in [
        ("attempt-1", vec![Property::Durability]),
        ("attempt-1-shortest", vec![Property::Durability]),
        ("attempt-2", both.clone()),
        ("attempt-2-shortest", both.clone()),
        ("attempt-3", both.clone()),
        ("attempt-3-shortest", both.clone()),
        ("attempt-4-shortest", both),
        ("attempt-4", Vec::new()),
        ("converge", Vec::new()),
        ("no-progress", Vec::new()),
    ] {
        assert_eq!(violated(slug), expected, "{slug}");
    }
}

#[test]
fn random_runs_find_each_violation() {
    for (protocol, values, property) in [
        ("attempt-1", &THREE, Property::Durability),
        ("attempt-2", &TWO, Property::Consistency),
        ("attempt-3", &TWO, Property::Immutability),
        ("attempt-4", &TWO, Property::Consistency),
    ] {
        let start = servers(protocol, values);
        let seed = first_seed(&start, 0..2000, 120, RandomSchedule::stormy, is_violated(property));
        assert!(seed.is_some(), "{protocol}");
    }
}

/// Plays 100,000 runs of each protocol, with crashes, restarts, loss, duplicates and cut links.
#[test]
fn random_runs_find_no_violation_in_safe_attempts_in_ci() {
    let start = servers("attempt-1", &THREE);
    let violated = |world: &World| {
        !judge(Property::Consistency, world).holds() || !judge(Property::Immutability, world).holds()
    };
    assert_eq!(first_seed(&start, 0..100_000, 30, RandomSchedule::stormy, violated), None);
    let start = servers("attempt-4-continued", &TWO);
    let violated =
        |world: &World| properties(world.setup()).iter().any(|&property| !judge(property, world).holds());
    assert_eq!(first_seed(&start, 0..100_000, 45, RandomSchedule::stormy, violated), None);
}

#[test]
fn restarted_server_keeps_only_its_accepted_value() {
    let mut world = servers("attempt-2", &TWO);
    let (first, second) = (NodeId(0), NodeId(1));
    world.apply(&Event::Request(second, Value::new("green"))).expect("a server takes requests");
    world.apply(&Event::Act(second, Act::SendAccept)).expect("the server has a value");
    let to_first = world.in_flight().iter().find(|packet| packet.to == first).expect("a copy for each").id;
    world.apply(&Event::Deliver(to_first)).expect("the message is in flight");
    for node in [first, second] {
        world.apply(&Event::Crash(node)).expect("the node is up");
        world.apply(&Event::Restart(node)).expect("the node is down");
    }
    assert_eq!(world.node(first).accepted().map(|proposal| proposal.value.as_str()), Some("green"));
    assert!(world.acts(second).is_empty(), "the requested value is lost");
    assert_eq!(world.acts(first), [Act::SendAccept], "the configured value remains");
}

#[test]
fn server_prepares_above_its_promised_ballot() {
    let mut world = servers("attempt-4-continued", &TWO);
    world.apply(&Event::Act(NodeId(0), Act::Prepare { round: 7 })).expect("any round is allowed");
    let to_third =
        world.in_flight().iter().find(|packet| packet.to == NodeId(2)).expect("a copy for each").id;
    assert_eq!(world.acts(NodeId(2)), [Act::Prepare { round: 1 }]);
    world.apply(&Event::Deliver(to_third)).expect("the message is in flight");
    assert_eq!(world.acts(NodeId(2)), [Act::Prepare { round: 8 }]);
    world.apply(&Event::Crash(NodeId(2))).expect("the node is up");
    world.apply(&Event::Restart(NodeId(2))).expect("the node is down");
    assert_eq!(world.acts(NodeId(2)), [Act::Prepare { round: 8 }], "the promise is on stable storage");
}
