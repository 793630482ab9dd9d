//! Names a timer's button after what firing the timer would do.

use crate::protocol::ladder::Server;
use crate::protocol::{FieldKey, FieldValue, MessageKind, NodeId, NodeState, Outcome, Timer};
use crate::scene::View;
use crate::sim::Event;
use crate::text::say;

/// Returns the label of a timer's button, such as "Take over". It reveals nothing while a question is open.
pub(crate) fn timer_label(view: &View<'_>, node: NodeId, timer: Timer) -> String {
    if timer == Timer::Retransmit && !view.is_secret {
        return say("fire-resend", &[]);
    }
    let Some((after, step)) = view.world.step(&Event::Fire(node, timer)).ok().filter(|_| !view.is_secret)
    else {
        return say("fire-time-out", &[]);
    };
    let sent = |kind| step.sent.iter().chain(&step.lost).find(|packet| packet.message.kind() == kind);
    let prepared = sent(MessageKind::Prepare).and_then(|packet| packet.message.ballot());
    let decides = |outcome| {
        let [before, after] =
            [view.world, &after].map(|it| it.ledger().deciders(outcome).any(|it| it == node));
        after && !before
    };
    let is_alone = || {
        after
            .fields(node)
            .iter()
            .any(|it| it.key == FieldKey::State && it.value == FieldValue::State(NodeState::Alone))
    };
    let is_candidate = view.world.node(node).server().is_some_and(Server::is_candidate);
    let key = match timer {
        Timer::Retry | Timer::Detector
            if let Some(ballot) = prepared.filter(|_| timer == Timer::Retry || is_candidate) =>
        {
            return say("fire-retry", &[("n", view.notation().ballot(ballot).into())]);
        }
        Timer::Retry | Timer::Retransmit => "fire-resend",
        Timer::Detector if is_alone() => "fire-go-alone",
        Timer::Detector if sent(MessageKind::Inquire).is_some() => "fire-inquire",
        Timer::Detector => "fire-take-over",
        Timer::Heartbeat
            if prepared.is_some() || after.node(node).leads() && !view.world.node(node).leads() =>
        {
            "fire-take-over"
        }
        Timer::Heartbeat => "fire-heartbeat",
        Timer::Timeout if decides(Outcome::Abort) => "fire-abort",
        Timer::Timeout if decides(Outcome::Commit) => "fire-commit",
        Timer::Timeout if sent(MessageKind::Inquire).is_some() => "fire-inquire",
        Timer::Timeout if !step.sent.is_empty() => "fire-resend",
        Timer::Timeout => "fire-time-out",
    };
    view.setup().say(key, &[])
}
