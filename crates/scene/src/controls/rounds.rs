//! The rounds in flight that the user can deliver.

use crate::protocols::depiction;
use crate::stage::emphasis::is_reply;
use crate::stage::label::{Form, labels};
use crate::stage::tokens::hue;
use crate::typesetting::Font;
use crate::{View, message_slot};
use protocol::{Message, MessageKind, NodeId, Setup};
use sim::{History, MsgId, Packet, RoundId};
use text::say;

/// The maximum number of rounds offered. Older rounds appear once newer ones have been delivered.
const ROUNDS_MAX: usize = 8;

/// A broadcast, or the replies to one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    /// The round's description, such as "prepare 1 from A".
    pub label: String,
    /// The kind of the round's first message.
    pub kind: MessageKind,
    /// The palette index of the ballot's owner.
    pub owner: usize,
    /// The palette index of the round's tokens, or `None` if they have the neutral colour.
    pub hue: Option<usize>,
    /// Whether all messages have the same receiver, and are therefore grouped by sender.
    pub is_by_sender: bool,
    /// The messages, grouped by the name of their receiver or sender.
    pub nodes: Vec<(String, Vec<MsgId>)>,
}

impl Round {
    /// Returns all messages in the round, oldest first.
    pub fn messages(&self) -> Vec<MsgId> {
        let mut messages: Vec<MsgId> =
            self.nodes.iter().flat_map(|(_, messages)| messages).copied().collect();
        messages.sort_unstable();
        messages
    }
}

/// Returns the rounds in flight, newest first, excluding held messages.
pub fn rounds(history: &History, view: &View<'_>) -> Vec<Round> {
    let mut seen = Vec::new();
    let newest = view.world.in_flight().iter().rev().filter(|packet| !packet.is_held).filter(|packet| {
        let id = history.round_of(packet);
        let is_new = !seen.contains(&id);
        seen.extend(is_new.then_some(id));
        is_new
    });
    newest.take(ROUNDS_MAX).map(|packet| round_with(history, view, packet)).collect()
}

/// Returns the round that an in-flight message belongs to.
pub fn round_with(history: &History, view: &View<'_>, member: &Packet) -> Round {
    let id = history.round_of(member);
    let notation = view.notation();
    let packets = pending_in(history, id);
    let is_by_sender = id.is_reply && packets.iter().all(|packet| packet.to == member.to);
    let of_node = |node| {
        let own = packets.iter().filter(|packet| node == if is_by_sender { packet.from } else { packet.to });
        let messages: Vec<MsgId> = own.map(|packet| packet.id).collect();
        (!messages.is_empty()).then(|| (notation.node(node), messages))
    };
    let kind = member.message.kind();
    let message = round_name(view, &packets);
    let with =
        |key, node| say(key, &[("message", message.as_str().into()), ("node", notation.node(node).into())]);
    let label = match (id.is_reply, is_by_sender) {
        (false, _) => with("round-from", member.from),
        (true, true) => with("round-to", member.to),
        (true, false) => message,
    };
    Round {
        label,
        kind,
        owner: message_slot(member),
        hue: hue(view.setup(), member),
        is_by_sender,
        nodes: view.setup().nodes().filter_map(of_node).collect(),
    }
}

/// Returns a round's messages that are in flight and not held.
pub(super) fn pending_in(history: &History, round: RoundId) -> Vec<&Packet> {
    let in_flight = history.world().in_flight().iter().map(|packet| &**packet);
    in_flight.filter(|packet| !packet.is_held && history.round_of(packet) == round).collect()
}

/// Names what the messages of a round have in common, such as "accept (1, foo)".
pub fn round_name(view: &View<'_>, packets: &[&Packet]) -> String {
    let Some(Packet { message, .. }) = packets.first() else { return String::new() };
    if packets.iter().all(|packet| packet.message == *message) {
        return labels(view, packets[0]).get(Form::Full).text();
    }
    kind_and_ballot(view, message, packets)
}

/// Like [`round_name`], in at most this many em.
pub(super) fn short_round_name(view: &View<'_>, packets: &[&Packet], room: f32) -> String {
    let Some(Packet { message, .. }) = packets.first() else { return String::new() };
    let labels = labels(view, packets[0]);
    let short = labels.get(Form::Short).text();
    let is_broadcast = packets.iter().all(|packet| packet.message == *message);
    let with_slot = message.slot().map(|slot| format!("{short}, {}", view.notation().slot(slot)));
    let exact = with_slot.into_iter().chain([labels.get(Form::Full).text(), short]).filter(|_| is_broadcast);
    let forms = exact.chain([kind_and_ballot(view, message, packets)]);
    Font::EM_BOLD.fitting(forms, room).unwrap_or_else(|| labels.get(Form::Kind).text())
}

fn kind_and_ballot(view: &View<'_>, message: &Message, packets: &[&Packet]) -> String {
    if packets.iter().any(|packet| packet.message.kind() != message.kind()) {
        return say("round-replies", &[]);
    }
    let kind = view.notation().kind(message.kind());
    let is_shared = packets.iter().all(|packet| packet.message.ballot() == message.ballot());
    match message.ballot().filter(|_| is_shared) {
        Some(ballot) => format!("{kind} {}", view.notation().ballot(ballot)),
        None => kind,
    }
}

/// Returns the messages of a round that a node's chip stands for: the replies that it sent, or else those sent to it.
pub(crate) fn messages_of_chip(packets: &[&Packet], node: NodeId) -> Vec<MsgId> {
    let is_its_reply = |packet: &Packet| packet.from == node && is_reply(packet.message.kind());
    let has_replied = packets.iter().any(|packet| is_its_reply(packet));
    // A chip for the only receiver of all replies would stand for the whole round.
    let is_collector = packets.iter().all(|packet| packet.to == node && is_reply(packet.message.kind()));
    let belongs =
        |packet: &Packet| if has_replied { is_its_reply(packet) } else { packet.to == node && !is_collector };
    packets.iter().filter(|packet| belongs(packet)).map(|packet| packet.id).collect()
}

/// Whether the protocol has routine local steps, which the user can make automatic.
pub fn has_routine_steps(setup: &Setup) -> bool {
    depiction(setup).style().has_routine_steps
}
