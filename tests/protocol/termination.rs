//! Three-phase commit with accurate timeouts, searched exhaustively.

use crate::common::Run;
use paxoscope::check::{Property, judge};
use paxoscope::protocol::{NodeId, Outcome};
use paxoscope::sim::{Event, Schedule, World};
use std::collections::BTreeSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

fn cluster(termination: &str, participants: &str) -> World {
    Run::with("three-phase-commit", &[("termination", termination), ("participants", participants)]).world
}

/// Returns the enabled events under accurate timeouts, which fire only if nothing else can happen. A crash may cut a
/// broadcast short, and a restart takes longer than any message.
fn accurate_events(world: &World, may_crash: bool) -> Vec<Event> {
    let mut events = world.enabled();
    let is_quiet = !events.iter().any(|event| matches!(event, Event::Deliver(_) | Event::Act(..)));
    events.retain(|event| match event {
        Event::Deliver(_) | Event::Act(..) => true,
        Event::Fire(..) | Event::Restart(_) => is_quiet,
        Event::Crash(_) => may_crash,
        Event::Drop(id) => world.packet(*id).is_some_and(|packet| world.is_down(packet.from)),
        _ => false,
    });
    events
}

fn fingerprint(world: &World) -> u64 {
    let hasher = BuildHasherDefault::<DefaultHasher>::default();
    let nodes: Vec<_> = world.setup().nodes().map(|id| (world.node(id), world.timers_of(id))).collect();
    let mut messages: Vec<_> =
        world.in_flight().iter().map(|it| hasher.hash_one((it.from, it.to, &it.message))).collect();
    messages.sort_unstable();
    hasher.hash_one((nodes, messages, world.down()))
}

/// Whether `holds` is true of every state that is reachable with at most `crashes` crashes.
fn always(start: World, crashes: u8, holds: impl Fn(&World) -> bool) -> bool {
    let (mut stack, mut seen) = (vec![(start, crashes)], BTreeSet::new());
    while let Some((world, crashes)) = stack.pop() {
        if !holds(&world) {
            return false;
        }
        for event in accurate_events(&world, crashes > 0) {
            let (next, _) = world.step(&event).expect("enabled");
            let crashes = crashes - u8::from(matches!(event, Event::Crash(_)));
            if seen.insert((fingerprint(&next), crashes)) {
                stack.push((next, crashes));
            }
        }
    }
    true
}

fn is_safe(world: &World) -> bool {
    judge(Property::SameDecision, world).holds() && judge(Property::UnanimousCommit, world).holds()
}

/// Whether every node that is up decides if no further fault occurs.
fn terminates(world: &World) -> bool {
    let mut world = world.clone();
    for _ in 0..300 {
        let Some(event) = Schedule::InOrder.next(&world) else { break };
        world.apply(&event).expect("enabled");
    }
    let decided: Vec<NodeId> =
        world.ledger().deciders(Outcome::Commit).chain(world.ledger().deciders(Outcome::Abort)).collect();
    world.setup().nodes().all(|node| world.is_down(node) || decided.contains(&node))
}

#[test]
fn one_crash_causes_disagreement_without_termination() {
    assert!(always(cluster("no", "P1; P2"), 0, is_safe));
    assert!(!always(cluster("no", "P1; P2"), 1, is_safe));
}

#[test]
fn termination_is_safe_under_crashes_and_restarts() {
    assert!(always(cluster("yes", "P1; P2"), 4, is_safe));
    assert!(always(cluster("yes", "P1; P2; P3"), 2, is_safe));
}

#[test]
fn survivors_decide() {
    assert!(always(cluster("yes", "P1; P2"), 2, terminates));
}

#[test]
fn all_nodes_decide_after_a_total_failure() {
    assert!(always(cluster("yes", "P1; P2"), 3, |world| !world.down().is_empty() || terminates(world)));
}
