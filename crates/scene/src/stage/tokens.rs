//! The messages on the stage: which ones are drawn, in what state, and where their movement starts.

use super::emphasis::{Exchange, Prominence, foreground, is_reply, is_routine};
use super::frame::Frame;
use super::label::{Label, Labels, labels};
use super::labeller::Labeller;
use super::node::Face;
use super::piece::{Cue, PieceKind};
use super::place::{Point, Rect};
use super::refusals::{Severity, refusal};
use super::route::Curve;
use super::spots::{Draft, Stop, dot_size};
use super::tray::FINGER_TARGET;
use super::{NodeLayout, Recent, Size, rounds};
use crate::typesetting::Placer;
use crate::{View, node_slot, owner_slot};
use protocol::{MessageKind, NodeId, Setup};
use sim::{Event, MsgId, Notice, Packet};

/// The maximum number of messages in flight to draw. More would be illegible, so the rest are only listed.
const TOKENS_MAX: usize = 60;
/// The maximum number of copies of one message to draw.
const COPIES_MAX: usize = 2;
/// How far an arriving label slides over its receiver, as a fraction of the way that is left when they touch.
const ARRIVAL_DEPTH: f32 = 0.25;
/// The lengths of arrowheads at unit 1.
const HEAD_LENGTH: f32 = 10.0;
const FAINT_HEAD_LENGTH: f32 = 6.0;

/// A message on the stage.
#[derive(Clone, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub struct Token {
    /// The message's ID.
    pub id: MsgId,
    /// The message's kind.
    pub kind: MessageKind,
    /// The message's sender.
    pub from: NodeId,
    /// The message's receiver.
    pub to: NodeId,
    /// The text on the token. A dot shows it on hover and focus.
    pub label: Label,
    /// A full description for screen readers: kind, content, sender, receiver and state.
    pub description: String,
    /// The path from the sender to the receiver. A lost message's path ends at its token.
    pub route: Curve,
    /// The token's centre.
    pub at: Point,
    /// The start of the token's movement, if the current step moves it.
    pub start: Option<Point>,
    /// Where an arriving message ends its way: on the piece that it changes, or against the bar that refuses it.
    pub landing: Option<Point>,
    /// The message's delivery state.
    pub state: TokenState,
    /// The palette index of the ballot's owner or, without a ballot, of the proposer whose exchange this is.
    pub owner: Option<usize>,
    /// Whether the token has shrunk to a dot, because another has its label or its own does not fit.
    pub is_dot: bool,
    /// Whether the message is a duplicate.
    pub is_copy: bool,
    /// Whether the token is a dot only because an equal message carries its label.
    pub(crate) shares_label: bool,
    pub prominence: Prominence,
    /// Whether there is room around the token for a finger's target.
    pub fits_finger: bool,
    /// The messages that an action on the token applies to: its own, and those that share its label.
    pub stands_for: Vec<MsgId>,
}

/// The delivery state of a message on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum TokenState {
    /// In flight.
    Flying,
    /// Held.
    Held,
    /// Delivered by the current step. The token is visible only while the step is animated.
    Arrived,
    /// Delivered and refused by the current step. The token bounces back, and stays until the next step.
    Refused,
    /// Lost in the current step. The token stays, crossed out, until the next step.
    Lost,
}

impl TokenState {
    /// The name used in style sheets.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// Whether the message can still be delivered.
    pub fn is_in_flight(self) -> bool {
        matches!(self, TokenState::Flying | TokenState::Held)
    }
}

impl Token {
    /// Whether the message answers a request. Requests are filled, and replies outlined.
    pub fn is_reply(&self) -> bool {
        is_reply(self.kind)
    }

    /// Whether the message is in the background, with a thin arrow.
    pub fn is_faint(&self) -> bool {
        self.prominence != Prominence::Usual || self.is_dot && !self.shares_label
    }

    /// The length of the arrowhead on the page.
    pub fn head_length(&self, unit: f32) -> f32 {
        unit * if self.is_faint() { FAINT_HEAD_LENGTH } else { HEAD_LENGTH }
    }

    /// Returns the token's bounds.
    pub fn rect(&self, unit: f32) -> Rect {
        let Size { width, height } = if self.is_dot { dot_size(unit) } else { self.label.size(unit) };
        Rect::around(self.at, width, height)
    }
}

/// Returns the tokens in the order of their messages' IDs.
pub(super) fn tokens(view: &View<'_>, recent: &Recent<'_>, frame: &Frame, placer: &Placer) -> Vec<Token> {
    let exchanges = foreground(view, recent, frame.medium);
    let is_timed = view.world.time().is_some();
    let draft = |(packet, state, stop): (_, TokenState, _)| {
        let packet: &Packet = packet;
        let route = frame.route(packet.from, packet.to);
        let is_routine = is_routine(recent, packet);
        let labels = if is_routine { Labels::routine(view, &packet.message) } else { labels(view, packet) };
        let prominence = if is_routine || packet.from == packet.to {
            Prominence::Quiet
        } else if is_timed || !state.is_in_flight() || exchanges.contains(&Exchange::of(packet)) {
            Prominence::Usual
        } else {
            Prominence::Background
        };
        let earlier = recent.earlier.iter().find(|token| token.id == packet.id);
        Draft { packet, state, stop, route, labels, prominence, earlier }
    };
    let (arrived, lost): (Vec<_>, Vec<_>) =
        finished(view, recent).map(draft).partition(|ended| ended.state == TokenState::Arrived);
    let state = |packet: &Packet| if packet.is_held { TokenState::Held } else { TokenState::Flying };
    let waiting: Vec<Draft<'_>> = in_flight(view, &exchanges)
        .into_iter()
        .map(|packet| draft((packet, state(packet), Stop::Midway)))
        .collect();

    let mut labeller = Labeller::new(view, frame, placer.clone());
    if let Some(timetable) = view.world.timetable() {
        let mut tokens = labeller.place_finished(&lost);
        tokens.extend(super::timed_tokens::place(labeller, placer, &waiting, timetable, recent.flow));
        tokens.sort_by_cached_key(|token| token.id);
        return tokens;
    }
    let buttons = &frame.buttons;
    let head = HEAD_LENGTH * frame.unit;
    labeller.arrowheads =
        waiting.iter().flat_map(|draft| draft.route.with_head_clear_of(buttons, head).head(head)).collect();
    labeller.arrows = waiting.iter().map(|draft| draft.route).collect();
    // An arrived token disappears before the others matter, so it takes no room from them.
    let mut tokens = labeller.clone().place_finished(&arrived);
    for token in &mut tokens {
        // A label that fills the gap between two cards must still be seen to arrive.
        let inside = token.at.towards(token.route.to, ARRIVAL_DEPTH);
        if !token.route.is_backwards(token.at, inside) {
            token.at = inside;
        }
    }
    tokens.extend(labeller.place_finished(&lost));
    tokens.extend(rounds::place(&labeller, &waiting, &exchanges));
    for token in tokens.iter_mut().filter(|token| token.state != TokenState::Lost) {
        token.route = token.route.with_head_clear_of(buttons, token.head_length(frame.unit));
    }
    tokens.sort_by_cached_key(|token| token.id);
    if !view.is_back {
        mark_departures(&mut tokens, recent);
    }
    if frame.is_phone() {
        enlarge_targets(&mut tokens, placer, frame.unit);
    }
    tokens
}

/// Returns the point at which a message that has reached its receiver ends its way. `column` is the middle of its slot in
/// a row, at unit 1.
pub(super) fn landing(token: &Token, receiver: &NodeLayout, column: Option<f32>, unit: f32) -> Option<Point> {
    let piece = |kind| receiver.pieces.iter().find(|piece| piece.kind == kind).map(|piece| piece.rect);
    let seat = |kind| {
        let key = super::ballots::seat_key(kind, token.from);
        receiver.pieces.iter().find(|piece| piece.key == key).map(|piece| piece.rect)
    };
    if token.state == TokenState::Refused {
        let reach = token.rect(unit).width / 2.0;
        let at_bar = piece(PieceKind::Bar).map(|bar| Point { x: bar.x - reach, y: bar.centre().y });
        return Some(at_bar.unwrap_or_else(|| token.at.towards(token.route.to, 0.6)));
    }
    let target = match token.kind {
        _ if token.state != TokenState::Arrived || receiver.refusal.is_some() => None,
        _ if receiver.face == Face::Log => {
            let row = receiver.rect;
            let changed =
                receiver.pieces.iter().find(|piece| piece.cue == Cue::Appear).map(|piece| piece.rect);
            let slot = column.map(|middle| Rect { x: row.x + middle * unit, width: 0.0, ..row });
            // A promise's votes travel by themselves.
            changed.or(slot).filter(|_| !matches!(token.kind, MessageKind::Prepare | MessageKind::Promise))
        }
        MessageKind::Prepare => piece(PieceKind::Promise),
        MessageKind::Promise => seat(PieceKind::PromiseSeat),
        MessageKind::Accept => piece(PieceKind::Vote),
        MessageKind::Accepted => seat(PieceKind::VoteSeat),
        MessageKind::Success => piece(PieceKind::Learned),
        _ => None,
    };
    target.map(|rect| rect.centre())
}

/// Gives each token a finger's target, unless that would reach over something else.
fn enlarge_targets(tokens: &mut [Token], cards: &Placer, unit: f32) {
    let mut targets: Vec<Rect> = tokens.iter().map(|token| token.rect(unit)).collect();
    for index in 0..tokens.len() {
        let own = targets[index];
        let large = Rect::around(own.centre(), own.width.max(FINGER_TARGET), own.height.max(FINGER_TARGET));
        let mut others =
            (0..tokens.len()).filter(|&other| other != index && tokens[other].state.is_in_flight());
        if cards.is_free(large) && others.all(|other| targets[other].overlap(&large) <= 0.0) {
            tokens[index].fits_finger = true;
            targets[index] = large;
        }
    }
}

/// Selects the messages in flight to draw: those in the foreground first, and then the oldest.
fn in_flight<'a>(view: &View<'a>, exchanges: &[Exchange]) -> Vec<&'a Packet> {
    let visible = view.world.in_flight().iter().filter(|packet| view.shows(packet.from, packet.to));
    let (current, old): (Vec<_>, Vec<_>) =
        visible.partition(|packet| exchanges.contains(&Exchange::of(packet)));
    // In a timed run, each copy has its own place on the route.
    let copies_max = if view.world.time().is_some() { TOKENS_MAX } else { COPIES_MAX };
    let mut shown: Vec<&Packet> = Vec::new();
    for packet in current.into_iter().chain(old) {
        let is_same = |other: &&&Packet| {
            (other.from, other.to, &other.message) == (packet.from, packet.to, &packet.message)
        };
        if shown.len() < TOKENS_MAX && shown.iter().filter(is_same).count() < copies_max {
            shown.push(packet);
        }
    }
    shown
}

/// Returns the messages that the last wave delivered, and those that any recent step lost.
fn finished<'a>(
    view: &View<'a>,
    recent: &Recent<'a>,
) -> impl Iterator<Item = (&'a Packet, TokenState, Stop)> {
    let delivered = recent.last_wave().iter().filter(|step| step.notice.is_none());
    let notation = view.notation();
    let arrived = delivered.filter_map(move |step| {
        let packet = step.consumed.as_deref()?;
        Some(match refusal(&notation, step) {
            Some(tag) if tag.severity == Severity::Refused => (packet, TokenState::Refused, Stop::Bounced),
            _ => (packet, TokenState::Arrived, Stop::AtReceiver),
        })
    });
    let lost = recent.steps.iter().flat_map(|step| {
        let stop = match (&step.event, step.notice) {
            _ if step.is_unsent() => None,
            (Event::Drop(_), _) => Some(Stop::Short),
            (_, Some(Notice::LostAtCrashedNode)) => Some(Stop::AtReceiver),
            _ => None,
        };
        step.consumed
            .as_deref()
            .zip(stop)
            .into_iter()
            .chain(step.lost.iter().map(|lost| (&**lost, Stop::Short)))
    });
    let all = arrived.chain(lost.map(|(packet, stop)| (packet, TokenState::Lost, stop)));
    all.filter(|(packet, ..)| view.shows(packet.from, packet.to)).take(TOKENS_MAX)
}

/// Makes the last wave's messages start at their senders, and a duplicate at its original.
fn mark_departures(tokens: &mut [Token], recent: &Recent<'_>) {
    for step in recent.last_wave() {
        let original =
            tokens.iter().find(|token| step.event == Event::Duplicate(token.id)).map(|token| token.at);
        for packet in step.sent.iter().chain(&step.lost) {
            if let Some(token) = tokens.iter_mut().find(|token| token.id == packet.id) {
                token.start = Some(
                    original
                        .filter(|&at| !token.route.is_backwards(at, token.at))
                        .unwrap_or(token.route.from),
                );
            }
        }
    }
}

/// Returns the palette index of a message's ballot's owner or, without a ballot, of the proposer whose exchange it is.
pub fn hue(setup: &Setup, packet: &Packet) -> Option<usize> {
    packet.message.ballot().map(owner_slot).or_else(|| node_slot(setup, Exchange::of(packet).origin))
}
