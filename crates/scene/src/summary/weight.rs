//! Decides which steps of a group matter most to a reader. It compares states, so it needs no list of a protocol's rules.

use crate::StepGroup;
use crate::stage::refusals::{Severity, refusal};
use protocol::{MessageKind, Phase, Sequence};
use sim::{ClockEvent, Step, World};
use text::Notation;

/// How much a sentence adds to the picture, from least to most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Weight {
    /// Of no use in a caption, like a delivery, which the sentence about the receiver's reaction implies.
    Implied,
    /// One of several reactions of a node, and not the main one.
    Detail,
    Fault,
    /// The reason why a message changed nothing.
    Surplus,
    Reaction,
    /// A promise from an acceptor that has voted. Unlike the other promises, it can determine the proposer's value.
    Report,
    /// A node learns a value, executes a command, obtains a lease or decides a transaction.
    Outcome,
    /// A node becomes leader or steps down.
    Leadership,
    Choice,
    Violation,
}

/// Pairs each step with the weight of its main rule.
pub(super) fn weighed_steps<'a>(notation: &Notation<'_>, wave: &StepGroup<'a>) -> Vec<(&'a Step, Weight)> {
    let weigh = |(before, step, after)| match milestone(before, step, after) {
        Some(weight) => (step, weight),
        None if is_surplus_reply(notation, step) || is_idle(notation, before, step, after) => {
            (step, Weight::Surplus)
        }
        None if reports_a_vote(before, step) => (step, Weight::Report),
        None => (step, Weight::Reaction),
    };
    wave.transitions().map(weigh).collect()
}

/// Returns the indices of the last few waves with an outcome, and of the last few with a change of leader.
pub(super) fn milestone_waves(waves: &[StepGroup<'_>]) -> Vec<usize> {
    // The old leader often steps down in a different wave from the new one's election.
    const WAVES_PER_KIND: usize = 2;
    let mut indices = Vec::new();
    for kind in [Weight::Outcome, Weight::Leadership] {
        let is_of_kind = |(before, step, after)| milestone(before, step, after) == Some(kind);
        let latest_first = (0..waves.len()).rev().filter(|&index| waves[index].transitions().any(is_of_kind));
        indices.extend(latest_first.take(WAVES_PER_KIND));
    }
    indices
}

fn milestone(before: &World, step: &Step, after: &World) -> Option<Weight> {
    let (node, _) = *step.rules.first()?;
    if before.node(node).leads() != after.node(node).leads() {
        return Some(Weight::Leadership);
    }
    let executed = |world: &World| world.node(node).executed().map(Sequence::len);
    let known = |world: &World| world.ledger().learned.len() + world.ledger().decisions.len();
    let has_won = |world: &World| world.node(node).phase() == Phase::Chosen;
    let learns = known(after) > known(before) || has_won(after) && !has_won(before);
    let has_lease = |world: &World| world.node(node).holds_lease(world.setup(), node);
    let gains_lease = has_lease(after) && !has_lease(before);
    (learns || gains_lease || executed(after) > executed(before)).then_some(Weight::Outcome)
}

fn reports_a_vote(before: &World, step: &Step) -> bool {
    let mut promises = step.sent.iter().filter(|packet| packet.message.kind() == MessageKind::Promise);
    promises.any(|promise| before.node(promise.from).accepted().is_some())
}

/// Whether nothing comes of a step. A refusal matters even if it is silent, and so does a fault.
fn is_idle(notation: &Notation<'_>, before: &World, step: &Step, after: &World) -> bool {
    if step.notice.is_some() {
        return matches!(step.event.as_clock(), Some(ClockEvent::Wait(_)));
    }
    let is_silent = step.sent.is_empty() && step.lost.is_empty();
    let is_refused = refusal(notation, step).is_some_and(|tag| tag.severity == Severity::Refused);
    is_silent && !is_refused && step.place().is_none_or(|node| before.node(node) == after.node(node))
}

pub(super) fn is_surplus_reply(notation: &Notation<'_>, step: &Step) -> bool {
    step.rules.len() == 1
        && step.consumed.as_ref().is_some_and(|packet| packet.message.kind().is_answer())
        && refusal(notation, step).is_some_and(|tag| tag.severity == Severity::Harmless)
}
