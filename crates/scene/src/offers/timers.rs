//! Names a timer's button after what firing the timer would do.

use crate::View;
use protocol::ladder::Server;
use protocol::{FieldKey, FieldValue, Grant, MessageKind, NodeId, NodeState, Outcome, Timer};
use sim::{Event, World};
use text::{Vocabulary, say};

/// Returns the label of a timer's button, such as "Take over". It reveals nothing while a question is open.
pub(crate) fn timer_label(view: &View<'_>, node: NodeId, timer: Timer) -> String {
    if view.is_secret {
        return say("fire-time-out", &[]);
    }
    if timer == Timer::Retransmit {
        return say("fire-resend", &[]);
    }
    // The same timer does different things in different states, so fire it on a copy and see.
    let Ok((after, step)) = view.world.step(&Event::Fire(node, timer)) else {
        return say("fire-time-out", &[]);
    };
    let sent = |kind| step.sent.iter().chain(&step.lost).find(|packet| packet.message.kind() == kind);
    let prepared = sent(MessageKind::Prepare).and_then(|packet| packet.message.ballot());
    let is_candidate = view.world.node(node).server().is_some_and(Server::is_candidate);
    let is_retry = timer == Timer::Retry || (timer == Timer::Detector && is_candidate);
    if is_retry && let Some(ballot) = prepared {
        return view.terms.say("offer-prepare", &[("n", view.notation().ballot(ballot).into())]);
    }
    let decides = |outcome| has_decided(&after, node, outcome) && !has_decided(view.world, node, outcome);
    let becomes_leader = || after.node(node).leads() && !view.world.node(node).leads();
    let key = match timer {
        Timer::Retry | Timer::Retransmit => "fire-resend",
        Timer::Renewal if after.node(node).leads() => "fire-renew-lease",
        Timer::Lease | Timer::Renewal => lease_key(view.world, node),
        Timer::Detector if view.world.node(node).grant().is_some() => "fire-time-out",
        Timer::Detector if is_alone(&after, node) => "fire-go-alone",
        Timer::Detector if sent(MessageKind::Inquire).is_some() => "fire-inquire",
        Timer::Detector => "fire-take-over",
        Timer::Heartbeat if prepared.is_some() || becomes_leader() => "fire-take-over",
        Timer::Heartbeat => "fire-heartbeat",
        Timer::Timeout if decides(Outcome::Abort) => "fire-abort",
        Timer::Timeout if decides(Outcome::Commit) => "fire-commit",
        Timer::Timeout if sent(MessageKind::Inquire).is_some() => "fire-inquire",
        Timer::Timeout if !step.sent.is_empty() => "fire-resend",
        Timer::Timeout => "fire-time-out",
    };
    view.setup().say(key, &[])
}

fn lease_key(world: &World, node: NodeId) -> &'static str {
    if world.node(node).grant() == Some(Grant::To(node)) {
        "fire-end-lease"
    } else if world.outlasting_leader(node).is_some() {
        "fire-end-grant-early"
    } else {
        "fire-end-grant"
    }
}

fn has_decided(world: &World, node: NodeId, outcome: Outcome) -> bool {
    world.ledger().deciders(outcome).any(|decider| decider == node)
}

fn is_alone(world: &World, node: NodeId) -> bool {
    let alone = FieldValue::State(NodeState::Alone);
    world.fields(node).iter().any(|field| field.key == FieldKey::State && field.value == alone)
}
