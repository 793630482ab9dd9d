//! The properties of atomic commitment (Bernstein, Hadzilacos and Goodman, *Concurrency Control and Recovery in
//! Database Systems*, chapter 7).
//!
//! The ledger records votes and decisions. Each node's `Standing` indicates whether it can decide alone, which
//! determines the nodes that it waits for.

use crate::Verdict;
use protocol::{Link, NodeId, NodeSet, Outcome, Role, Standing};
use sim::{Ledger, World};

/// Checks that all decisions have the same outcome and that none is reversed.
pub(crate) fn same_decision(ledger: &Ledger) -> Verdict {
    let Some(first) = ledger.decisions.first() else {
        return Verdict::Holds;
    };
    let other = ledger.decisions.iter().find(|decision| decision.outcome != first.outcome);
    other.map_or(Verdict::Holds, |other| Verdict::Split(*first, *other))
}

/// Checks that no node commits before every participant has voted yes.
pub(crate) fn unanimous_commit(world: &World) -> Verdict {
    let ledger = world.ledger();
    for decision in ledger.decisions.iter().filter(|decision| decision.outcome == Outcome::Commit) {
        let has_agreed = |node: NodeId| {
            ledger.votes.iter().any(|vote| vote.node == node && vote.is_yes && vote.step <= decision.step)
        };
        let missing = world.setup().with_role(Role::Participant).find(|&node| !has_agreed(node));
        if let Some(missing) = missing {
            return Verdict::CommitWithoutYes(*decision, missing);
        }
    }
    Verdict::Holds
}

/// Checks that no running node is blocked. A node is blocked if it has queried every reachable node without result,
/// neither it nor any connected node can decide alone, and no message to them carries a decision.
pub(crate) fn non_blocking(world: &World) -> Verdict {
    let mut seen = NodeSet::default();
    for node in world.setup().nodes().filter(|&node| !world.is_down(node)) {
        if seen.contains(node) {
            continue;
        }
        let connected = connected(world, node);
        seen = seen.union(connected);
        let waiting = waiting(world, connected);
        let unreachable: NodeSet =
            world.setup().nodes().filter(|&other| !connected.contains(other)).collect();
        if !waiting.is_empty() {
            let are_down = unreachable.iter().all(|other| world.is_down(other));
            return if are_down {
                Verdict::WaitForDown(waiting, unreachable)
            } else {
                Verdict::WaitForCutOff(waiting, unreachable)
            };
        }
    }
    Verdict::Holds
}

/// Returns the nodes of a connected group that have asked all others without result. Empty if any member can still
/// decide.
fn waiting(world: &World, group: NodeSet) -> NodeSet {
    let standing = |node: NodeId| world.node(node).standing(world.setup(), node);
    let is_in_doubt = |node: NodeId| matches!(standing(node), Some(Standing::MayAsk | Standing::MustHear(_)));
    let brings_decision = world
        .in_flight()
        .iter()
        .any(|packet| group.contains(packet.to) && packet.message.outcome().is_some());
    if brings_decision || !group.iter().all(is_in_doubt) {
        return NodeSet::default();
    }
    let has_asked_all = |&node: &NodeId| match standing(node) {
        Some(Standing::MustHear(undecided)) => group
            .iter()
            .all(|other| other == node || !reaches(world, node, other) || undecided.contains(other)),
        _ => false,
    };
    group.iter().filter(has_asked_all).collect()
}

/// Returns the running nodes transitively connected to this one, including itself.
fn connected(world: &World, node: NodeId) -> NodeSet {
    let mut group: NodeSet = [node].into_iter().collect();
    loop {
        let is_next = |&other: &NodeId| {
            !group.contains(other)
                && !world.is_down(other)
                && group.iter().any(|member| reaches(world, member, other))
        };
        match world.setup().nodes().find(is_next) {
            Some(next) => group.insert(next),
            None => return group,
        };
    }
}

fn reaches(world: &World, a: NodeId, b: NodeId) -> bool {
    world.setup().cluster().talk(a, b) && !world.cuts().contains(&Link::new(a, b))
}
