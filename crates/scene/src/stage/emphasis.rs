//! Decides which messages in flight stand out, and which stay in the background.

use super::{Medium, Recent};
use crate::View;
use protocol::{Ballot, MessageKind, NodeId, Role};
use sim::Packet;

/// The maximum number of exchanges in the foreground, besides those that the last or next step concerns.
const FOREGROUND_MAX: usize = 3;
/// The number of messages in flight, newest first, that are searched for exchanges.
const SEARCHED_MAX: usize = 64;

/// How much attention a message draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Prominence {
    Usual,
    /// An older round. It has one label and thin arrows.
    Background,
    /// A heartbeat, the answer to one, or a node's message to itself. Even its label is faint.
    Quiet,
}

/// Whether a message is a heartbeat, or confirms one.
pub(super) fn is_routine(recent: &Recent<'_>, packet: &Packet) -> bool {
    let answers_heartbeat = || recent.cause_of(packet).is_some_and(|cause| cause.message.is_heartbeat());
    packet.message.is_heartbeat() || packet.message.kind() == MessageKind::Accepted && answers_heartbeat()
}

/// A broadcast together with its replies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Exchange {
    /// The node that sent the request.
    pub origin: NodeId,
    /// The kind of the request, as far as a reply reveals it.
    request: MessageKind,
    ballot: Option<Ballot>,
    slot: Option<u32>,
}

impl Exchange {
    pub(super) fn of(packet: &Packet) -> Self {
        let kind = packet.message.kind();
        let ballot = packet.message.ballot();
        let request = match kind {
            MessageKind::Promise => MessageKind::Prepare,
            MessageKind::Accepted => MessageKind::Accept,
            MessageKind::Found => MessageKind::Check,
            MessageKind::Ack if packet.message.read_round().is_some() => MessageKind::Check,
            MessageKind::State => MessageKind::Inquire,
            other => other,
        };
        let origin = match request {
            MessageKind::Prepare | MessageKind::Accept if let Some(ballot) = ballot => ballot.proposer,
            _ if is_reply(kind) => packet.to,
            _ => packet.from,
        };
        Exchange { origin, request, ballot, slot: packet.message.slot() }
    }
}

/// Whether messages of this kind answer a request, and are therefore drawn outlined.
pub fn is_reply(kind: MessageKind) -> bool {
    kind.is_answer() || kind == MessageKind::Reply
}

/// Returns the exchanges in the foreground, most important first: those of the last steps and of the next one, and
/// then the newest ones that neither a higher ballot nor their sender's next request has overtaken. A projector gets
/// the newest only if no step concerns a message in flight.
pub(super) fn foreground(view: &View<'_>, recent: &Recent<'_>, medium: Medium) -> Vec<Exchange> {
    let mut exchanges = of_recent_steps(view, recent);
    let newest_packets = view.world.in_flight().iter().rev().take(SEARCHED_MAX);
    let mut in_flight = Vec::new();
    push_new(&mut in_flight, newest_packets.map(|packet| Exchange::of(packet)));

    let shows_label = in_flight.iter().any(|exchange| exchanges.contains(exchange));
    let limit = if medium.is_projected() { usize::from(!shows_label) } else { FOREGROUND_MAX };
    push_new(&mut exchanges, not_overtaken(view, &in_flight).take(limit));
    if medium == Medium::Projector {
        // A duel by hand shows both sides.
        let has_label = |node: NodeId| {
            exchanges.iter().any(|exchange| exchange.origin == node && in_flight.contains(exchange))
        };
        let is_rival = |node: NodeId| view.setup().role(node) == Role::Proposer && !has_label(node);
        let rival = in_flight.iter().find(|exchange| is_rival(exchange.origin)).copied();
        exchanges.extend(rival);
    }
    exchanges
}

/// Returns the exchanges of the last steps, newest first, and then that of the next step.
fn of_recent_steps(view: &View<'_>, recent: &Recent<'_>) -> Vec<Exchange> {
    let mut exchanges = Vec::new();
    for step in recent.last_wave().iter().rev() {
        let handled = step.event.message().and_then(|id| view.world.packet(id)).or(step.consumed.as_ref());
        push_new(&mut exchanges, step.sent.iter().chain(handled).map(|packet| Exchange::of(packet)));
    }
    let next = recent.next_message().and_then(|id| view.world.packet(id));
    push_new(&mut exchanges, next.map(|packet| Exchange::of(packet)));
    exchanges
}

/// Returns the exchanges that neither a higher ballot nor their sender's next request has overtaken.
fn not_overtaken(view: &View<'_>, newest_first: &[Exchange]) -> impl Iterator<Item = Exchange> {
    let promised = view.setup().nodes().filter_map(|node| view.world.node(node).promised());
    let sent = newest_first.iter().filter_map(|exchange| exchange.ballot);
    let ballots: Vec<Ballot> = promised.chain(sent).collect();
    newest_first.iter().enumerate().filter_map(move |(index, &exchange)| {
        let is_outbid =
            |own| ballots.iter().any(|&other| view.setup().numbering().compare(own, other).is_lt());
        let is_next_request = |newer: &Exchange| {
            newer.origin == exchange.origin
                && newer.request != exchange.request
                && newer.ballot == exchange.ballot
        };
        let is_overtaken =
            exchange.ballot.is_some_and(is_outbid) || newest_first[..index].iter().any(is_next_request);
        (!is_overtaken).then_some(exchange)
    })
}

fn push_new(list: &mut Vec<Exchange>, candidates: impl IntoIterator<Item = Exchange>) {
    for exchange in candidates {
        if !list.contains(&exchange) {
            list.push(exchange);
        }
    }
}
