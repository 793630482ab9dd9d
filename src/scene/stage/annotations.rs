//! Places the buttons, tags and titles around the cards. Lengths in constants are pixels at unit 1.

use super::arrange::HEADER;
use super::card::content;
use super::fit::{Brevity, Fitter, LINE_HEIGHT};
use super::frame::Frame;
use super::{Column, NodeLayout, Point, Rect, Size};
use crate::protocol::{Role, saturating_u32};
use crate::scene::offers::buttons::{CardButton, Edge, card_buttons};
use crate::scene::typesetting::{Font, Placer};
use crate::scene::{Severity, View};
use crate::sim::Restrictions;
use crate::text::say;

/// The size of a button without its text.
const BUTTON: Size = Size { width: 18.0, height: 22.0 };
const BUTTON_TEXT_MAX: f32 = 180.0;
/// The least height of a button, in pixels at any unit.
const TOUCH_TARGET: f32 = 24.0;
const SPACING: f32 = 3.0;
const TAG_PADDING: f32 = 12.0;
const TEXT_HEIGHT: f32 = 16.0;

/// A line of text and its bounds.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Note {
    pub text: String,
    pub rect: Rect,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PlacedButton {
    pub button: CardButton,
    pub label: Note,
}

/// Places the cards' buttons. One that finds no room appears on demand, like those that are not the natural next move.
pub(super) fn place_buttons(
    view: &View<'_>,
    task: Option<&Restrictions>,
    frame: &mut Frame,
    placer: &mut Placer,
    nodes: &mut [NodeLayout],
) {
    let unit = frame.unit;
    let height = (BUTTON.height * unit).max(TOUCH_TARGET);
    let spacing = SPACING * unit;
    for node in nodes {
        let card = node.rect;
        for mut button in card_buttons(view, node.card.node) {
            let text = Font::STAGE_BOLD.truncated(&button.offer.label, BUTTON_TEXT_MAX);
            let width = (Font::STAGE_BOLD.width(&text) + BUTTON.width) * unit;
            let (apart, touching, level) = match button.edge {
                Edge::Top => (card.y - height - spacing, card.y - height + spacing, card.y),
                Edge::Bottom => {
                    (card.bottom() + spacing, card.bottom() - 1.6 * spacing, card.bottom() - height)
                }
            };
            let at = |x, y| placer.framed(Rect { x, y, width, height });
            // The pointer must get from the card to a button on demand without leaving both.
            let attached = at(card.x, touching);
            let spots = [at(card.x, apart), attached, at(card.right(), level), at(card.x - width, level)];
            // In a task, any move that is allowed may be the one to find.
            let is_wanted = task.map_or(button.is_natural, |task| !task.forbid(&button.offer.event));
            let reserved = is_wanted.then(|| placer.place_among(spots)).flatten();
            button.is_natural = reserved.is_some();
            frame.buttons.extend(reserved);
            node.buttons
                .push(PlacedButton { button, label: Note { text, rect: reserved.unwrap_or(attached) } });
        }
    }
}

/// Places the reason for a refusal at a corner or a side of its card, or else beside the node's name.
pub(super) fn place_refusal(placer: &mut Placer, node: &mut NodeLayout, unit: f32) {
    let Some(refusal) = &node.refusal else { return };
    let card = node.rect;
    let height = LINE_HEIGHT * unit;
    let spacing = SPACING * unit;
    let word = if refusal.severity == Severity::Refused { "refusal-refused" } else { "refusal-ignored" };
    for text in [refusal.text.clone(), say(word, &[])] {
        let width = (Font::STAGE_BOLD.width(&text) + TAG_PADDING) * unit;
        let above = card.y - height + spacing;
        let below = card.bottom() - spacing;
        let flush_right = card.right() - width;
        let corners = [
            (flush_right, above),
            (card.right(), card.y),
            (card.x - width, card.y),
            (flush_right, below),
            (card.x, above),
            (card.x, below),
        ];
        let spots = corners.map(|(x, y)| placer.framed(Rect { x, y, width, height }));
        let fits_head = width <= node.head_room * unit;
        let rect = if fits_head && !placer.is_free(spots[0]) {
            node.head_room = 0.0;
            Some(Rect { x: flush_right - spacing, y: card.y + spacing, width, height })
        } else {
            placer.place_among(spots)
        };
        if let Some(rect) = rect {
            node.tag = Some(Note { text, rect });
            return;
        }
    }
}

pub(super) fn title_rect(column: &Column, unit: f32) -> Rect {
    let centre = Point { x: column.x, y: HEADER + TEXT_HEIGHT / 2.0 * unit };
    Rect::around(centre, (Font::STAGE.width(&column.title) + SPACING) * unit, TEXT_HEIGHT * unit)
}

pub(super) fn place_title(placer: &mut Placer, column: Column, unit: f32) -> Option<Column> {
    let rect = placer.place_among([placer.framed(title_rect(&column, unit))])?;
    Some(Column { x: rect.centre().x, ..column })
}

/// Returns the title that labels the values of acceptors whose cards have become rows of a table.
pub(super) fn legend(view: &View<'_>, frame: &Frame, nodes: &[NodeLayout]) -> Option<Column> {
    let is_row = |node: &&NodeLayout| frame.is_flat && frame.is_narrow && node.card.role == Role::Acceptor;
    let first = nodes.iter().find(is_row)?;
    let fitter = Fitter::new(view, true);
    let (_, lines) = content(view, first.card.node);
    let labels: Vec<String> = lines.iter().map(|line| fitter.line(line, Brevity::Names).label).collect();
    let title = Font::STAGE
        .truncated(&labels.join(", ").replace("disk.", ""), frame.size.width / frame.unit - SPACING);
    Some(Column { title, x: first.rect.centre().x })
}

/// Places the number of messages that the stage has no room for, along its lower or upper edge.
pub(super) fn place_overflow(placer: &mut Placer, frame: &Frame, hidden: usize) -> Option<Note> {
    let keys = ["stage-hidden", "stage-hidden-short"].into_iter().filter(|_| hidden > 0);
    let candidates = keys.flat_map(|key| {
        let text = say(key, &[("count", saturating_u32(hidden).into())]);
        let width = (Font::STAGE.width(&text) + TAG_PADDING) * frame.unit;
        let height = LINE_HEIGHT * frame.unit;
        let spot = move |across: f32, down: f32| Rect {
            x: across * (frame.size.width - width),
            y: down * (frame.size.height - height),
            width,
            height,
        };
        let spots =
            [1.0, 0.0, 0.9, 0.1].map(|down| [1.0, 0.0, 0.5, 0.75, 0.25].map(|across| spot(across, down)));
        spots.into_iter().flatten().map(move |rect| (text.clone(), rect))
    });
    placer.place(candidates).map(|(text, rect)| Note { text, rect })
}
