//! The tray: the rows below a card that hold its buttons.
//!
//! The layout keeps a tray's room free for the whole run, so a button has one place and covers no other card.

use super::fit::{GAP, LINE_HEIGHT, PADDING_X, head_width};
use super::frame::Frame;
use super::node::Face;
use super::style::PHONE_WIDTH;
use super::{NodeLayout, Point, Rect, Size};
use crate::View;
use crate::offers::buttons::{CardButton, card_buttons};
use crate::stage::annotations::Note;
use crate::typesetting::{Font, Placer};
use protocol::Role;
use sim::Restrictions;
use text::say;

/// The height of a row, the padding of a button, and how far a long label may widen it, at unit 1.
const ROW_HEIGHT: f32 = 19.0;
const BUTTON_PADDING: f32 = 10.0;
const OVERHANG_MAX: f32 = 30.0;
/// The width of a tray beside a row, at unit 1.
pub(super) const SIDE_WIDTH: f32 = 120.0;
/// The least size of a target for a pointer and for a finger, in pixels at any unit.
const POINTER_TARGET: f32 = 24.0;
pub(super) const FINGER_TARGET: f32 = 44.0;

/// How much room the trays of a stage get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Trays {
    /// The cards have no buttons, or only one on their heading.
    None,
    /// There is room for one row. A second button lies on the card's heading.
    Short,
    Full,
    /// Each row is high enough for a finger.
    Touch,
}

/// Where the trays of a stage lie.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TrayPlace {
    Below,
    /// To the right of a stack of rows.
    Beside,
    /// Below each row of a stack, with the buttons side by side. A phone has no room beside it.
    Along,
}

impl TrayPlace {
    pub fn of(face: Face, role: Role, stage: Size) -> Self {
        let is_in_stack = face == Face::Log || face == Face::Row && role == Role::Server;
        match (is_in_stack, stage.width < PHONE_WIDTH) {
            (true, false) => TrayPlace::Beside,
            (true, true) if role != Role::Acceptor => TrayPlace::Along,
            _ => TrayPlace::Below,
        }
    }
}

impl Trays {
    fn rows(self, role: Role) -> u8 {
        let wanted: u8 = match role {
            Role::Acceptor | Role::Learner => 0,
            Role::Participant | Role::Replica => 1,
            _ => 2,
        };
        match self {
            Trays::None => 0,
            Trays::Short => wanted.saturating_sub(1),
            Trays::Full | Trays::Touch => wanted,
        }
    }

    fn row_height(self, unit: f32) -> f32 {
        (ROW_HEIGHT * unit).max(if self == Trays::Touch { FINGER_TARGET } else { POINTER_TARGET })
    }

    /// The height that a row's buttons take beside it.
    pub(super) fn height_beside(self, role: Role, unit: f32, place: TrayPlace) -> f32 {
        let has_buttons = place == TrayPlace::Beside && self != Trays::None;
        if has_buttons { f32::from(Trays::Full.rows(role)) * self.row_height(unit) } else { 0.0 }
    }

    /// The height that a tray takes below its card.
    pub(super) fn height(self, role: Role, unit: f32, place: TrayPlace) -> f32 {
        let rows = match place {
            TrayPlace::Below => self.rows(role),
            TrayPlace::Beside => 0,
            TrayPlace::Along => self.rows(role).min(1),
        };
        f32::from(rows) * self.row_height(unit)
    }
}

/// Where a button lies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Seat {
    FirstRow,
    SecondRow,
    /// Inside the card, to the right of its name.
    Heading,
    /// Next to a row.
    FirstBeside,
    SecondBeside,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PlacedButton {
    pub button: CardButton,
    pub seat: Seat,
    pub label: Note,
}

/// Places the cards' buttons. Messages keep clear of those that are always visible.
pub(super) fn place_buttons(
    view: &View<'_>,
    task: Option<&Restrictions>,
    frame: &mut Frame,
    placer: &mut Placer,
    nodes: &mut [NodeLayout],
) {
    for node in nodes {
        let rows = frame.trays.rows(node.card.role);
        let mut buttons = card_buttons(view, node.card.node);
        // Between rows without a tray, a button would cover the next one. The node's menu has its actions.
        if rows == 0 && TrayPlace::of(node.face, node.card.role, frame.size) == TrayPlace::Along {
            continue;
        }
        let is_low_row = node.face.is_row() && !has_two_seats(node);
        if rows == 0 || is_low_row {
            buttons.sort_by_cached_key(|button| !button.is_natural);
        }
        for mut button in buttons {
            let seat = [Seat::FirstRow, Seat::SecondRow][..rows.into()].get(button.turn as usize).copied();
            let seat = match node.face {
                _ if is_low_row => Seat::FirstBeside,
                Face::Row | Face::Log => [Seat::FirstBeside, Seat::SecondBeside][button.turn as usize],
                Face::Lines | Face::Desk => seat.unwrap_or(Seat::Heading),
            };
            // The node's menu has any action that finds its seat taken.
            if node.buttons.iter().any(|placed| placed.seat == seat) {
                continue;
            }
            // In a task, any move that is allowed may be the one to find.
            button.is_natural = task.map_or(button.is_natural, |task| !task.forbid(&button.offer.event));
            let Some(Note { text, rect }) = label(frame, node, seat, &button.offer.label) else { continue };
            // A tiny card must stay a target itself, and a stump of a label says nothing.
            let is_cramped = rect.height > node.rect.height / 2.0
                || node.card.role == Role::Client && text != button.offer.label;
            if seat == Seat::Heading && is_cramped {
                continue;
            }
            node.buttons.push(PlacedButton { button, seat, label: Note { text, rect: placer.framed(rect) } });
        }
        // The second row hangs from the first.
        if node.buttons.iter().any(|placed| placed.seat == Seat::SecondRow && placed.button.is_natural) {
            node.buttons.iter_mut().for_each(|placed| placed.button.is_natural = true);
        }
        for placed in node.buttons.iter().filter(|placed| placed.button.is_natural) {
            let rect = placed.label.rect;
            match placed.seat {
                Seat::Heading => {
                    let status =
                        if node.card.is_down { say("card-down", &[]) } else { node.card.headline.clone() };
                    node.is_heading_covered = heading_room(node, &status, frame.unit) < rect.width;
                    node.head_room = 0.0;
                }
                Seat::FirstBeside | Seat::SecondBeside => {
                    placer.occupy([rect]);
                    frame.buttons.push(rect);
                }
                Seat::FirstRow | Seat::SecondRow => {
                    let from_card =
                        Rect { y: node.rect.bottom(), height: rect.bottom() - node.rect.bottom(), ..rect };
                    placer.occupy([from_card]);
                    frame.buttons.push(from_card);
                }
            }
        }
    }
}

/// The width that a card's heading has left after its name and this text.
fn heading_room(node: &NodeLayout, text: &str, unit: f32) -> f32 {
    node.rect.width - (PADDING_X / 2.0 + head_width(&node.card.name, text) + GAP) * unit
}

/// Returns `None` if the button would cover a card or another button. The node's menu has its action.
fn label(frame: &Frame, node: &NodeLayout, seat: Seat, action: &str) -> Option<Note> {
    let unit = frame.unit;
    let card = node.rect;
    let fitted = |room: f32| Font::STAGE_BOLD.truncated(action, room - BUTTON_PADDING);
    if node.face.is_row() {
        return beside_row(frame, node, seat, action);
    }
    if seat == Seat::Heading {
        let text = fitted(heading_room(node, "", unit) / unit);
        let width = (Font::STAGE_BOLD.width(&text) + BUTTON_PADDING) * unit;
        let height = ((LINE_HEIGHT + GAP) * unit).max(POINTER_TARGET);
        return Some(Note { text, rect: Rect { x: card.right() - width, width, height, ..card } });
    }
    let height = frame.trays.row_height(unit);
    let top = card.bottom() + if seat == Seat::SecondRow { height } else { 0.0 };
    let with_width = |width| Rect::around(Point { x: card.centre().x, y: top + height / 2.0 }, width, height);
    let widest = with_width(card.width + OVERHANG_MAX * unit);
    let may_overhang = frame.rects.iter().all(|other| *other == card || other.overlap(&widest) <= 0.0);
    let text = fitted(if may_overhang { widest.width } else { card.width } / unit);
    let width = card.width.max((Font::STAGE_BOLD.width(&text) + BUTTON_PADDING) * unit);
    Some(Note { text, rect: with_width(width) })
}

/// Whether a row is high enough for two buttons beside it.
fn has_two_seats(row: &NodeLayout) -> bool {
    Trays::Full.rows(row.card.role) == 2
}

fn beside_row(frame: &Frame, node: &NodeLayout, seat: Seat, action: &str) -> Option<Note> {
    let unit = frame.unit;
    let row = node.rect;
    let place = TrayPlace::of(node.face, node.card.role, frame.size);
    let index = if seat == Seat::FirstBeside { 0.0 } else { 1.0 };
    let seats = if has_two_seats(node) { 2.0 } else { 1.0 };
    let height = frame.trays.row_height(unit);
    let pitch = if place == TrayPlace::Along { row.width / seats } else { SIDE_WIDTH * unit };
    let width = pitch - GAP * unit;
    let text = Font::STAGE_BOLD.truncated(action, width / unit - BUTTON_PADDING);
    let x = row.right() + GAP * unit;
    let rect = match place {
        TrayPlace::Beside => Rect { x, y: row.centre().y + (index - seats / 2.0) * height, width, height },
        TrayPlace::Along => Rect { x: row.x + index * pitch, y: row.bottom(), width, height },
        // An acceptor's only button is its restart, which takes no room until then.
        TrayPlace::Below => {
            let width = (Font::STAGE_BOLD.width(&text) + BUTTON_PADDING) * unit;
            let height = (ROW_HEIGHT * unit).max(POINTER_TARGET);
            let at = |x| Rect { x, y: row.bottom() - height, width, height };
            let is_free = |spot: &Rect| {
                spot.x >= 0.0
                    && spot.right() <= frame.size.width
                    && frame.rects.iter().chain(&frame.buttons).all(|taken| taken.overlap(spot) <= 0.0)
            };
            [at(x), at(row.x - GAP * unit - width)].into_iter().find(is_free)?
        }
    };
    Some(Note { text, rect })
}
