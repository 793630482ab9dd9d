//! The stage: node cards grouped by role, the links between them and the messages in flight.
//!
//! Layout uses CSS pixels at the stage's actual size, so text stays readable on a phone and grows on a projector.
//!
//! The scene gives each message's position and origin, including the final position of one that the last step delivered
//! or lost. CSS transitions animate the movement, so a step costs one render and can be interrupted at any time.

pub(crate) mod arrange;
pub(crate) mod captions;
pub(crate) mod card;
pub(crate) mod card_size;
pub(crate) mod fit;
pub(crate) mod frame;
pub(crate) mod measure;
pub(crate) mod partitions;
pub(crate) mod place;
pub(crate) mod popover;
pub(crate) mod refusals;
pub(crate) mod sketch;

use super::narration::message_spoken;
use super::{Target, View, message_slot};
use crate::protocol::{Link, MessageKind, Role};
use crate::scene::protocols::depiction;
use crate::sim::{Event, MsgId, Notice, Packet};
use card::{Card, card};
use fit::fitted;
use frame::Frame;
use place::{LabelRequest, OR_BESIDE, Point, Rect, place};
use std::rc::Rc;

/// The size of the stage in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Size {
    /// The width.
    pub width: f32,
    /// The height.
    pub height: f32,
}

/// The layout of the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Stage {
    /// The stage's size.
    pub size: Size,
    /// The text scale, where 1 is 13 px for a card's text.
    pub unit: f32,
    /// Whether space is so tight that labels are shortened and cards show only the essentials.
    pub is_narrow: bool,
    /// Whether acceptors' cards are flattened, with their lines side by side.
    pub is_flat: bool,
    /// The column headings.
    pub columns: Vec<Column>,
    /// The cards of the visible nodes.
    pub cards: Vec<PlacedCard>,
    /// The links between visible nodes.
    pub wires: Vec<Wire>,
    /// The arrows of the messages in flight.
    pub arrows: Vec<Arrow>,
    /// The message tokens.
    pub pills: Vec<Pill>,
    /// The number of in-flight messages that are omitted for lack of space.
    pub hidden: usize,
}

/// A column of nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Column {
    /// The column's title.
    pub title: String,
    /// The x coordinate of the column's centre.
    pub x: f32,
}

/// A card and its position.
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedCard {
    /// The card's content.
    pub card: Card,
    /// The card's bounds.
    pub rect: Rect,
}

/// A link between two cards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Wire {
    /// The link that the wire represents.
    pub link: Link,
    /// The end at the lower-numbered node.
    pub from: Point,
    /// The end at the higher-numbered node.
    pub to: Point,
    /// Whether the link is cut.
    pub is_cut: bool,
}

/// The line along which a message travels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arrow {
    /// The message's ID.
    pub id: MsgId,
    /// The message's kind.
    pub kind: MessageKind,
    /// The start of the line, at the sender.
    pub from: Point,
    /// The tip of the arrow, at the receiver.
    pub to: Point,
}

/// A message's token.
#[derive(Clone, Debug, PartialEq)]
pub struct Pill {
    /// The message's ID.
    pub id: MsgId,
    /// The message's kind.
    pub kind: MessageKind,
    /// The message's label.
    pub label: String,
    /// A shorter label for tight spaces.
    pub short: String,
    /// A full description for screen readers: kind, content, sender, receiver and state.
    pub spoken: String,
    /// The token's position.
    pub at: Point,
    /// The start of the token's animation, if the last step sent the message and the user has not stepped back.
    pub start: Option<Point>,
    /// The message's delivery state.
    pub state: PillState,
    /// Whether the message is a duplicate.
    pub is_copy: bool,
    /// The palette index of the ballot's owner.
    pub owner: usize,
}

/// The delivery state of a message on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PillState {
    /// In flight.
    Flying,
    /// Held.
    Held,
    /// Delivered by the last step.
    Arrived,
    /// Lost in the last step.
    Lost,
}

impl Stage {
    /// Returns the position of a target's menu: below the target, or above it if there is no room.
    pub fn menu_place(&self, target: Target) -> Option<Point> {
        let (x, top, bottom) = match target {
            Target::Message(id) => {
                let pill = self.pills.iter().find(|pill| pill.id == id)?;
                let half = TOKEN / 2.0 * self.unit;
                (pill.at.x, pill.at.y - half, pill.at.y + half)
            }
            Target::Node(node) => {
                let rect = self.cards.iter().find(|placed| placed.card.node == node)?.rect;
                (rect.centre().x, rect.y, rect.y + rect.height)
            }
            Target::Link(link) => {
                let wire = self.wires.iter().find(|wire| wire.link == link)?;
                let middle = wire.from.towards(wire.to, 0.5);
                (middle.x, middle.y - 10.0, middle.y + 10.0)
            }
        };
        let y = if bottom + 52.0 < self.size.height { bottom + 8.0 } else { (top - 48.0).max(4.0) };
        Some(Point { x, y })
    }
}

/// The width and height of a message's token at unit 1.
pub(super) const TOKEN: f32 = 24.0;

/// The maximum number of tokens to draw. More would be illegible, so the rest are only listed.
const PILLS_MAX: usize = 60;
/// The maximum number of copies of one message to draw. More would only hide each other.
const COPIES_MAX: usize = 2;

/// The longest kind name that a short label includes. The label's colour also shows the kind.
const SHORT_KIND_MAX: usize = 4;

/// Lays out the stage for a view at the given size.
pub fn stage(view: &View<'_>, size: Size) -> Stage {
    let frame = Frame::new(view, size);
    let cards: Vec<PlacedCard> = view
        .shown()
        .map(|node| PlacedCard { card: fitted(card(view, node), &frame), rect: frame.rects[node.index()] })
        .collect();
    let links = view.setup().links().into_iter().filter(|link| view.shows(link.low, link.high));
    let wires = links.map(|link| frame.wire(view, link)).collect();
    let mut shown = messages_to_draw(view);
    let is_wanted = |packet: &&Rc<Packet>| view.shows(packet.from, packet.to);
    let wanted = view.world.in_flight().iter().filter(is_wanted).count();
    let mut pills = in_flight_pills(view, &frame, size, &shown);
    keep_legible(&mut pills, &frame);
    shown.retain(|packet| pills.iter().any(|pill| pill.id == packet.id));
    pills.extend(finished_pills(view, &frame));
    if view.is_back {
        for pill in &mut pills {
            pill.start = None;
        }
    }
    Stage {
        size,
        unit: frame.unit,
        is_narrow: frame.is_narrow,
        is_flat: frame.is_flat,
        columns: titled_columns(view, &frame, &cards),
        cards,
        wires,
        arrows: shown.iter().map(|packet| frame.arrow(packet)).collect(),
        pills,
        hidden: wanted - shown.len(),
    }
}

/// Returns the columns. If cards are too narrow for field names, the acceptors' title lists those names instead.
fn titled_columns(view: &View<'_>, frame: &Frame, cards: &[PlacedCard]) -> Vec<Column> {
    let mut columns = frame.columns.clone();
    if (frame.is_narrow || frame.is_flat) && depiction(view.setup()).style().has_acceptor_legend {
        for column in &mut columns {
            let is_below = |placed: &&PlacedCard| (placed.rect.centre().x - column.x).abs() < 1.0;
            if cards.iter().find(is_below).is_some_and(|placed| placed.card.role == Role::Acceptor) {
                let [promised, accepted] =
                    ["card-promised", "card-accepted"].map(|key| view.terms.say(key, &[]));
                column.title = [&promised, ", ", &accepted].concat();
            }
        }
    }
    columns
}

/// Removes the tokens of which older tokens cover more than a sixth. Their messages are still listed, and reappear once
/// the others have arrived.
fn keep_legible(pills: &mut Vec<Pill>, frame: &Frame) {
    let mut kept: Vec<Rect> = Vec::new();
    pills.retain(|pill| {
        let label = Rect::around(pill.at, TOKEN * frame.unit, TOKEN * frame.unit);
        let covered: f32 = kept.iter().map(|other| label.overlap(other)).sum();
        let is_legible = covered <= 0.17 * label.width * label.height;
        if is_legible {
            kept.push(label);
        }
        is_legible
    });
}

/// Selects the messages to draw, up to `PILLS_MAX` in total and `COPIES_MAX` per message.
fn messages_to_draw<'a>(view: &View<'a>) -> Vec<&'a Rc<Packet>> {
    let mut shown: Vec<&Rc<Packet>> = Vec::new();
    for packet in view.world.in_flight().iter().filter(|packet| view.shows(packet.from, packet.to)) {
        let is_same = |other: &&&Rc<Packet>| {
            (other.from, other.to, &other.message) == (packet.from, packet.to, &packet.message)
        };
        if shown.len() < PILLS_MAX && shown.iter().filter(is_same).count() < COPIES_MAX {
            shown.push(packet);
        }
    }
    shown
}

fn in_flight_pills(view: &View<'_>, frame: &Frame, size: Size, shown: &[&Rc<Packet>]) -> Vec<Pill> {
    let request = |packet: &&Rc<Packet>| {
        let (from, to) = frame.ends(packet.from, packet.to);
        LabelRequest { from, to, width: TOKEN * frame.unit, height: TOKEN * frame.unit }
    };
    let requests: Vec<LabelRequest> = shown.iter().map(request).collect();
    let obstacles: Vec<Rect> = view.shown().map(|node| frame.with_button(node)).chain(edges(size)).collect();
    let places = place(&requests, &obstacles, OR_BESIDE);
    let sent = view.step.map(|step| &step.sent[..]).unwrap_or_default();
    let mut pills: Vec<Pill> = shown.iter().map(|packet| unplaced_pill(view, frame, packet)).collect();
    for (index, at) in places.iter().enumerate() {
        let packet = shown[index];
        pills[index].at = *at;
        if sent.iter().any(|fresh| fresh.id == packet.id) {
            let original = packet.copy_of.and_then(|id| shown.iter().position(|other| other.id == id));
            pills[index].start = Some(original.map_or(requests[index].from, |original| places[original]));
        }
    }
    pills
}

/// Returns the areas that labels must avoid: the header and everything outside the stage.
pub(super) fn edges(size: Size) -> [Rect; 4] {
    const FAR: f32 = 1000.0;
    let Size { width, height } = size;
    let rect = |x, y, width, height| Rect { x, y, width, height };
    [
        rect(-FAR, -FAR, width + 2.0 * FAR, FAR + 36.0),
        rect(-FAR, height, width + 2.0 * FAR, FAR),
        rect(-FAR, 0.0, FAR, height),
        rect(width, 0.0, FAR, height),
    ]
}

/// Returns tokens for the messages that the last step delivered or lost, at their final positions.
fn finished_pills(view: &View<'_>, frame: &Frame) -> Vec<Pill> {
    let Some(step) = view.step else { return Vec::new() };
    let mut pills = Vec::new();
    if let Some(packet) = step.consumed.as_ref().filter(|packet| view.shows(packet.from, packet.to)) {
        let (from, to) = frame.ends(packet.from, packet.to);
        let (state, share) = match (&step.event, step.notice) {
            (Event::Drop(_), _) => (PillState::Lost, 0.62),
            (_, Some(Notice::LostAtCrashedNode)) => (PillState::Lost, 1.0),
            _ => (PillState::Arrived, 1.0),
        };
        pills.push(Pill { at: from.towards(to, share), state, ..unplaced_pill(view, frame, packet) });
    }
    for packet in step.lost.iter().filter(|packet| view.shows(packet.from, packet.to)) {
        let (from, to) = frame.ends(packet.from, packet.to);
        pills.push(Pill {
            at: from.towards(to, 0.4),
            start: Some(from),
            state: PillState::Lost,
            ..unplaced_pill(view, frame, packet)
        });
    }
    pills
}

fn unplaced_pill(view: &View<'_>, frame: &Frame, packet: &Packet) -> Pill {
    let notation = view.notation();
    let label = notation.message(&packet.message);
    let (mut short, kind) = (notation.short_content(&packet.message), view.terms.kind(packet.message.kind()));
    if !frame.is_narrow && kind.len() <= SHORT_KIND_MAX && short != kind {
        short = [&kind, " ", &short].concat();
    }
    Pill {
        id: packet.id,
        kind: packet.message.kind(),
        short,
        spoken: message_spoken(&notation, packet),
        label,
        at: Point { x: 0.0, y: 0.0 },
        start: None,
        state: if packet.is_held { PillState::Held } else { PillState::Flying },
        is_copy: packet.copy_of.is_some(),
        owner: message_slot(packet),
    }
}
