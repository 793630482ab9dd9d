//! Shrinks a failing run until no single step can be removed.
//!
//! Removing a step renumbers the later messages and may change their ballots, so the remaining steps are matched by
//! content instead of by id. Steps that have become impossible are removed as well.
//!
//! A removal is kept only if the remaining steps still fail on the simulator, so a poor match cannot invent a
//! failure. The result is a local minimum: a different run may be shorter.

use super::properties::invariants::Monitor;
use super::{Violation, checks};
use protocol::{Act, Value};
use sim::{Event, Packet, World};
use std::mem::discriminant;
use std::rc::Rc;

/// The numbers of consecutive steps to remove at once. Long blocks come first, because they save replays.
const BLOCK_LENGTHS: [usize; 5] = [16, 8, 4, 2, 1];

/// An event, with the message or command that identifies it in another run.
#[derive(Clone)]
struct Move {
    event: Event,
    packet: Option<Rc<Packet>>,
    command: Option<Value>,
}

/// The rule for matching a replayed step to the original.
#[derive(Clone, Copy)]
enum Matching {
    Exact,
    /// Also matches a message of the same kind on the same link, or a local step of the same kind.
    Similar,
    /// Like `Exact`, but a prepare keeps its ballot instead of taking the proposer's next one.
    SameBallots,
}

/// Returns the length of a run's shortest prefix that fails, if there is one.
type Oracle<'a> = &'a dyn Fn(&[Event]) -> Option<usize>;

/// Shrinks a run that reaches a goal or breaks an invariant.
pub(super) fn shrink(root: &World, events: &[Event], violation: &Violation) -> Vec<Event> {
    shrink_while(root, events, &|events| {
        let mut world = root.clone();
        let mut monitor = Monitor::new(root);
        let is_violated = |event: &Event| match (world.apply(event), violation) {
            (Ok(_), Violation::Goal(goal)) => goal.is_reached(&world),
            (Ok(step), Violation::Invariant(invariant)) => monitor.check(&world, &step) == Some(*invariant),
            _ => false,
        };
        events.iter().position(is_violated).map(|last| last + 1)
    })
}

/// Shrinks a run as long as it fails.
pub(super) fn shrink_while(root: &World, events: &[Event], oracle: Oracle<'_>) -> Vec<Event> {
    let mut world = root.clone();
    let record = |event: &Event| {
        let recorded = Move::of(&world, event.clone());
        world.apply(event).expect("the search has taken this step");
        recorded
    };
    let moves: Vec<Move> = events.iter().map(record).collect();
    let mut moves = replay(root, moves.iter(), Matching::Exact, oracle).unwrap_or(moves);
    // One removal can make another possible, so repeat until a whole pass removes nothing.
    loop {
        let length_before = moves.len();
        for block_length in BLOCK_LENGTHS {
            moves = remove_blocks(root, moves, block_length, oracle);
        }
        if let Some(shorter) = without_one_outage(root, &moves, oracle) {
            moves = shorter;
        }
        if moves.len() == length_before {
            return moves.into_iter().map(|step| step.event).collect();
        }
    }
}

/// Removes each block of consecutive moves that the failure does not need. It goes backwards, so that a removal
/// does not shift the blocks that are still to be tried.
fn remove_blocks(root: &World, mut moves: Vec<Move>, block_length: usize, oracle: Oracle<'_>) -> Vec<Move> {
    for start in (0..moves.len()).rev().step_by(block_length) {
        // A replay ends at the failure, which may now come before this block.
        if start >= moves.len() {
            continue;
        }
        let block = start..start + block_length;
        if let Some(shorter) = without(root, &moves, |index| block.contains(&index), oracle) {
            moves = shorter;
        }
    }
    moves
}

/// Returns a failing run without one crash and its restart, which may be too far apart to share a block.
fn without_one_outage(root: &World, moves: &[Move], oracle: Oracle<'_>) -> Option<Vec<Move>> {
    moves.iter().enumerate().find_map(|(restart, step)| {
        let Event::Restart(node) = step.event else { return None };
        let crash = moves[..restart].iter().rposition(|earlier| earlier.event == Event::Crash(node))?;
        without(root, moves, |index| index == crash || index == restart, oracle)
    })
}

/// Returns the run without some moves, if it still fails under one of the matching rules.
fn without(
    root: &World,
    moves: &[Move],
    is_removed: impl Fn(usize) -> bool,
    oracle: Oracle<'_>,
) -> Option<Vec<Move>> {
    [Matching::Exact, Matching::Similar, Matching::SameBallots].into_iter().find_map(|matching| {
        let kept = moves.iter().enumerate().filter(|(index, _)| !is_removed(*index));
        replay(root, kept.map(|(_, step)| step), matching, oracle)
    })
}

/// Replays the moves that are still possible and returns them up to the failure, or `None` if there is no failure.
fn replay<'a>(
    root: &World,
    moves: impl Iterator<Item = &'a Move>,
    matching: Matching,
    oracle: Oracle<'_>,
) -> Option<Vec<Move>> {
    let workload = checks(root.setup()).workload;
    let mut world = root.clone();
    let mut taken = Vec::new();
    for original in moves {
        let event = match (matching, &original.event) {
            (Matching::SameBallots, event @ Event::Act(_, Act::Prepare { .. })) => Some(event.clone()),
            _ => original.event_in(&world, matching).filter(|event| workload.admits(&world, event)),
        };
        let Some(event) = event else { continue };
        let recorded = Move::of(&world, event);
        if world.apply(&recorded.event).is_ok() {
            taken.push(recorded);
        }
    }
    let events: Vec<Event> = taken.iter().map(|step| step.event.clone()).collect();
    let failing_length = oracle(&events)?;
    taken.truncate(failing_length);
    Some(taken)
}

impl Move {
    fn of(world: &World, event: Event) -> Self {
        let packet = event.message().and_then(|id| world.packet(id)).cloned();
        let command = match event {
            Event::Act(node, act) => world.node(node).act_value(world.setup(), node, act),
            _ => None,
        };
        Move { event, packet, command }
    }

    /// Returns the equivalent event in this state.
    fn event_in(&self, world: &World, matching: Matching) -> Option<Event> {
        fn choose<T: Copy>(similar: &[T], is_same: impl Fn(&T) -> bool, matching: Matching) -> Option<T> {
            let fallback = similar.last().filter(|_| matches!(matching, Matching::Similar));
            similar.iter().find(|candidate| is_same(candidate)).or(fallback).copied()
        }
        if let Some(original) = &self.packet {
            let route = |packet: &Packet| (packet.from, packet.to, packet.message.kind());
            let similar: Vec<_> =
                world.in_flight().iter().filter(|packet| route(packet) == route(original)).collect();
            let packet = choose(&similar, |packet| packet.message == original.message, matching)?;
            return Some(self.event.with_message(packet.id));
        }
        if let Event::Request(node, command) = &self.event
            && command.request_id().is_some()
        {
            return Some(world.new_request(*node, command.as_str()));
        }
        let Event::Act(node, act) = self.event else { return Some(self.event.clone()) };
        let similar: Vec<Act> =
            world.acts(node).into_iter().filter(|other| discriminant(other) == discriminant(&act)).collect();
        let is_same = |other: &Act| world.node(node).act_value(world.setup(), node, *other) == self.command;
        choose(&similar, is_same, matching).map(|act| Event::Act(node, act))
    }
}
