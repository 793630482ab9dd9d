//! The pieces of a node's log. During a takeover, a slot has the reported vote above any other of the node's own.

use super::Logs;
use super::cells::{Ground, Held};
use super::columns::{SlotColumn, TAG_GAP};
use crate::stage::fit::GAP;
use crate::stage::piece::{Cue, Piece, PieceKind, Tint};
use crate::{Effect, NodeLayout, Point, Rect};
use protocol::{Map, NodeId};

const DISC: f32 = 26.0;
const MARGIN: f32 = 2.5;

impl Logs<'_> {
    /// Returns a node's pieces in the stage's coordinates. `rows` has the bounds of each node.
    pub(super) fn row(&self, layout: &NodeLayout, rows: &Map<NodeId, Rect>) -> Vec<Piece> {
        let Rect { x, y, height, .. } = layout.rect;
        let pieces = self.columns.iter().flat_map(|column| {
            let cell = Rect {
                x: column.x,
                y: MARGIN,
                width: column.width,
                height: height / self.unit - 2.0 * MARGIN,
            };
            self.slot(layout, column, cell, rows)
        });
        pieces.map(|piece| piece.placed(Point { x, y }, self.unit)).collect()
    }

    fn slot(
        &self,
        layout: &NodeLayout,
        column: &SlotColumn,
        cell: Rect,
        rows: &Map<NodeId, Rect>,
    ) -> Vec<Piece> {
        let node = layout.card.node;
        let slot = column.slot;
        let held = self.held(self.view.world, node, slot);
        let before = self.view.before.filter(|before| layout.card.is_active || before.hides(node));
        let earlier = before.map_or_else(|| held.clone(), |before| self.held(before, node, slot));
        let incoming = self.incoming(node, slot);
        // One disc stands for both if the report only confirms what the node holds.
        let is_confirmed =
            held.as_ref().zip(incoming.as_ref()).is_some_and(|(own, report)| report.held.confirms(own));
        let held = held.filter(|_| !is_confirmed);
        let has_both = held.is_some() && incoming.is_some();
        let upper = Rect { height: if has_both { cell.height / 2.0 } else { cell.height }, ..cell };
        let own = Rect { y: cell.bottom() - upper.height, ..upper };

        let ground = match self.ground(node, slot) {
            Ground::Vacant(_) if incoming.is_some() => Ground::Plain,
            ground => ground,
        };
        let mut pieces = vec![ground.piece(slot, cell)];
        let is_displaced = |own: &Held| incoming.as_ref().is_some_and(|report| report.held.text != own.text);
        let entry = match (&held, &earlier) {
            (Some(held), _) => {
                Some((held, if earlier.as_ref() == Some(held) { Cue::Stay } else { Cue::Appear }))
            }
            (None, Some(lost)) if layout.effect == Some(Effect::Crash) || is_displaced(lost) => {
                Some((lost, Cue::Fall))
            }
            (None, _) => None,
        };
        if let Some((held, cue)) = entry {
            pieces.extend(self.disc_and_tag(&format!("entry {slot}"), held, own, cue));
        }
        if let Some(incoming) = incoming {
            let source = incoming.just_from.and_then(|reporter| rows.get(&reporter));
            let cue = source.map_or(Cue::Stay, |row| {
                Cue::Travel(Point { x: row.x + column.middle() * self.unit, y: row.centre().y })
            });
            pieces.extend(self.disc_and_tag(&format!("report {slot}"), &incoming.held, upper, cue));
        }
        pieces
    }

    fn disc_and_tag(&self, key: &str, held: &Held, cell: Rect, cue: Cue) -> Vec<Piece> {
        let tag_width = held.tag_width();
        let width = cell.width - self.density.padding() - tag_width;
        let room = Rect::around(cell.centre(), width, DISC.min(cell.height - 2.0).min(width + GAP));
        // The page animates a piece only if its key or its cue changes.
        let key = format!("{key} {}", held.text);
        let mut disc =
            Piece::new(key.clone(), held.kind, room, held.tint).with_value(&held.text, &self.short);
        disc.rect.x -= tag_width / 2.0;
        let tag = held.ballot.clone().map(|(text, tint)| {
            let rect = Rect { x: disc.rect.right() + TAG_GAP, width: tag_width - TAG_GAP, ..disc.rect };
            // The ballot keeps its place beside a disc that travels.
            let cue = match cue {
                Cue::Travel(from) => Cue::Travel(Point {
                    x: from.x + (rect.centre().x - disc.rect.centre().x) * self.unit,
                    ..from
                }),
                other => other,
            };
            Piece { text, cue, ..Piece::new(format!("{key} ballot"), PieceKind::Note, rect, tint) }
        });
        [Piece { cue, ..disc }].into_iter().chain(tag).collect()
    }
}

impl Ground {
    fn piece(self, slot: u32, cell: Rect) -> Piece {
        let inside = Rect::around(cell.centre(), cell.width - 2.0, cell.height);
        let piece = |kind, rect, tint| Piece::new(format!("slot {slot}"), kind, rect, tint);
        match self {
            Ground::Plain => piece(PieceKind::Slot, inside, Tint::Neutral),
            Ground::Executed => piece(PieceKind::Executed, cell, Tint::Chosen),
            Ground::NoMember | Ground::Stale => piece(PieceKind::Closed, inside, Tint::Neutral),
            Ground::Conflict => piece(PieceKind::Outline, inside, Tint::Fault),
            Ground::Vacant(reason) => piece(PieceKind::EmptySeat, inside, Tint::Neutral).with_text([reason]),
        }
    }
}
