//! Three-phase commit with accurate timeouts, searched exhaustively.

use crate::common::Run;
use crate::common::oracles::termination::always;
use paxoscope::check::{Property, judge};
use paxoscope::protocol::{NodeId, Outcome};
use paxoscope::sim::{Schedule, World};

fn cluster(termination: &str, participants: &str) -> World {
    Run::with("three-phase-commit", &[("termination", termination), ("participants", participants)]).world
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
fn termination_is_safe_under_crashes_and_restarts_in_ci() {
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
