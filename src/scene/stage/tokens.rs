//! The messages on the stage: which ones are drawn, in what state, and where their movement starts.

use super::emphasis::{Exchange, is_reply, labelled};
use super::frame::Frame;
use super::label::{Label, labels};
use super::labeller::Labeller;
use super::place::{Point, Rect};
use super::route::Route;
use super::spots::{Draft, Stop, dot_size};
use super::{Recent, Size};
use crate::protocol::{MessageKind, Setup};
use crate::scene::typesetting::Placer;
use crate::scene::{View, node_slot, owner_slot};
use crate::sim::{Event, MsgId, Notice, Packet};

/// The maximum number of messages in flight to draw. More would be illegible, so the rest are only listed.
const TOKENS_MAX: usize = 60;
/// The number of messages beyond which even the shortest labels cannot make room for all.
const TERSE_MAX: usize = 24;
/// On a narrower stage, separate labels for one exchange leave no room for the next.
const PHONE_WIDTH: f32 = 500.0;
/// The maximum number of copies of one message to draw.
const COPIES_MAX: usize = 2;
/// How far an arriving label slides over its receiver, as a fraction of the way that is left when they touch.
const ARRIVAL_DEPTH: f32 = 0.25;
/// The lengths of arrowheads at unit 1.
const HEAD_LENGTH: f32 = 10.0;
const FAINT_HEAD_LENGTH: f32 = 6.0;

/// A message on the stage.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Token {
    /// The message's ID.
    pub id: MsgId,
    /// The message's kind.
    pub kind: MessageKind,
    /// The text on the token. A dot shows it on hover and focus.
    pub label: Label,
    /// A full description for screen readers: kind, content, sender, receiver and state.
    pub spoken: String,
    /// The path from the sender to the receiver. A lost message's path ends at its token.
    pub route: Route,
    /// The token's centre.
    pub at: Point,
    /// The start of the token's movement, if the current step moves it.
    pub start: Option<Point>,
    /// The message's delivery state.
    pub state: TokenState,
    /// The palette index of the ballot's owner or, without a ballot, of the proposer whose exchange this is.
    pub owner: Option<usize>,
    /// Whether the token has shrunk to a dot, because the message is old or its label does not fit.
    pub is_dot: bool,
    /// Whether the message is a duplicate.
    pub is_copy: bool,
    /// Whether the token is a dot only because an equal message carries its label.
    pub(crate) shares_label: bool,
    /// The messages that an action on the token applies to: its own, and those that share its label.
    pub(crate) stands_for: Vec<MsgId>,
}

/// The delivery state of a message on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[non_exhaustive]
pub enum TokenState {
    /// In flight.
    Flying,
    /// Held.
    Held,
    /// Delivered by the current step. The token is visible only while the step is animated.
    Arrived,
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
    pub(crate) fn is_faint(&self) -> bool {
        self.is_dot && !self.shares_label
    }

    /// The length of the arrowhead on the page.
    pub(crate) fn head_length(&self, unit: f32) -> f32 {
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
    let draft = |(packet, state, stop)| {
        let packet: &Packet = packet;
        let route = frame.route(packet.from, packet.to);
        let labels = labels(view, &packet.message);
        let earlier = recent.earlier.iter().find(|token| token.id == packet.id);
        Draft { packet, state, stop, route, labels, earlier }
    };
    let exchanges = labelled(view, recent, frame.medium);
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
        tokens.sort_by_key(|token| token.id);
        return tokens;
    }
    let buttons = &frame.buttons;
    let head = HEAD_LENGTH * frame.unit;
    labeller.arrowheads =
        waiting.iter().flat_map(|draft| draft.route.with_head_clear_of(buttons, head).head(head)).collect();
    labeller.always_shares |= frame.size.width < PHONE_WIDTH && exchanges.len() > 1;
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
    let mut flying = place_waiting(labeller.clone(), &waiting, &exchanges, false);
    // A message that is not drawn cannot be clicked, so labels give way if that makes room for all.
    if flying.len() < waiting.len() && waiting.len() <= TERSE_MAX {
        let terse = place_waiting(labeller, &waiting, &exchanges[..exchanges.len().min(1)], true);
        flying = if terse.len() == waiting.len() { terse } else { flying };
    }
    tokens.extend(flying);
    for token in tokens.iter_mut().filter(|token| token.state != TokenState::Lost) {
        token.route = token.route.with_head_clear_of(buttons, token.head_length(frame.unit));
    }
    tokens.sort_by_key(|token| token.id);
    if !view.is_back {
        mark_departures(&mut tokens, recent);
    }
    tokens
}

/// Places the messages of these exchanges with labels, and all others as dots.
fn place_waiting(
    mut labeller: Labeller<'_>,
    drafts: &[Draft<'_>],
    exchanges: &[Exchange],
    is_terse: bool,
) -> Vec<Token> {
    let mut tokens = Vec::new();
    for exchange in exchanges {
        let members: Vec<_> = drafts.iter().filter(|draft| Exchange::of(draft.packet) == *exchange).collect();
        tokens.extend(labeller.place_labelled(&members, is_terse));
    }
    let mut rest: Vec<_> =
        drafts.iter().filter(|draft| tokens.iter().all(|token| token.id != draft.packet.id)).collect();
    rest.sort_by_key(|draft| draft.packet.id);
    tokens.extend(rest.into_iter().filter_map(|draft| labeller.place_dot(draft)));
    tokens
}

/// Selects the messages in flight to draw: those of the labelled exchanges first, and then the oldest.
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
    let arrived =
        delivered.filter_map(|step| Some((step.consumed.as_deref()?, TokenState::Arrived, Stop::AtReceiver)));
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
pub(crate) fn hue(setup: &Setup, packet: &Packet) -> Option<usize> {
    packet.message.ballot().map(owner_slot).or_else(|| node_slot(setup, Exchange::of(packet).origin))
}
