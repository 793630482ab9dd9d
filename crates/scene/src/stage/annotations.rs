//! Places the tags and titles around the cards. Lengths in constants are pixels at unit 1.

use super::arrange::HEADER;
use super::card::content;
use super::fit::{Brevity, Fitter, LINE_HEIGHT};
use super::frame::Frame;
use super::piece::PieceKind;
use super::{Column, NodeLayout, Point, Rect};
use crate::typesetting::{Font, Placer};
use crate::{Severity, View};
use protocol::{Role, saturating_u32};
use text::say;

const SPACING: f32 = 3.0;
const TAG_PADDING: f32 = 12.0;
const TEXT_HEIGHT: f32 = 16.0;

/// A line of text and its bounds.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    pub text: String,
    pub rect: Rect,
}

/// Places the reason for a refusal at a corner or a side of its card, or else beside the node's name.
pub(super) fn place_refusal(placer: &mut Placer, node: &mut NodeLayout, unit: f32) {
    let Some(refusal) = &node.refusal else { return };
    let card = node.rect;
    let height = LINE_HEIGHT * unit;
    let spacing = SPACING * unit;
    let word = if refusal.severity == Severity::Refused { "refusal-refused" } else { "refusal-ignored" };
    let bar = node.pieces.iter().find(|piece| piece.kind == PieceKind::Bar).map(|bar| bar.rect.centre().x);
    let whole = bar.map(|_| format!("{}: {}", say(word, &[]), refusal.text));
    for text in whole.into_iter().chain([refusal.text.clone(), say(word, &[])]) {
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
        let at_bar = bar.into_iter().flat_map(|x| [below, above].map(|y| (x - width / 2.0, y)));
        let spots: Vec<Rect> =
            at_bar.chain(corners).map(|(x, y)| placer.framed(Rect { x, y, width, height })).collect();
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
