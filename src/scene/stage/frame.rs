//! The routes of links and messages between placed cards.

use super::arrange::BUTTON;
use super::place::{Point, Rect};
use super::{Arrow, Column, Wire};
use crate::protocol::{Link, NodeId, NodeSet};
use crate::scene::View;
use crate::sim::Packet;

/// The positions of the cards.
pub(crate) struct Frame {
    pub unit: f32,
    pub is_narrow: bool,
    pub is_flat: bool,
    pub columns: Vec<Column>,
    pub rects: Vec<Rect>,
    pub is_ring: bool,
    /// The nodes that have a button below their card.
    pub buttons: NodeSet,
}

impl Frame {
    /// Returns the bounds of a card and its button.
    pub(crate) fn with_button(&self, node: NodeId) -> Rect {
        let rect = self.rects[node.index()];
        Rect {
            height: rect.height + if self.buttons.contains(node) { 0.85 * BUTTON * self.unit } else { 0.0 },
            ..rect
        }
    }

    /// Returns the end points of a message between two nodes. They lie on the facing edges of the cards, with the two
    /// directions slightly apart.
    pub(crate) fn ends(&self, from: NodeId, to: NodeId) -> (Point, Point) {
        if from == to {
            return self.loop_ends(from);
        }
        let (a, b) = (self.rects[from.index()], self.rects[to.index()]);
        if self.is_ring {
            return self.chord(a, self.with_button(to));
        }
        if is_column(a, b) {
            return self.within_column(a, b);
        }
        let rightwards = a.centre().x < b.centre().x;
        let apart = if from < to { -7.0 } else { 7.0 } * self.unit;
        let edge = |rect: Rect, is_right: bool| Point {
            x: if is_right { rect.x + rect.width } else { rect.x },
            y: rect.centre().y + apart,
        };
        (edge(a, rightwards), edge(b, !rightwards))
    }

    /// Routes a message within a column: edge to edge between adjacent cards, and otherwise around the cards in
    /// between.
    fn within_column(&self, a: Rect, b: Rect) -> (Point, Point) {
        let down = if a.y < b.y { 1.0 } else { -1.0 };
        let is_between = |rect: &&Rect| is_column(**rect, a) && (rect.y - a.y) * (rect.y - b.y) < 0.0;
        let (shift, reach) = if self.rects.iter().any(|rect| is_between(&rect)) {
            (0.5 * a.width + 5.0 * self.unit, 0.0)
        } else {
            (0.26 * a.width, 0.5)
        };
        let x = a.centre().x - down * shift;
        let y = |rect: Rect, towards: f32| rect.centre().y + towards * reach * rect.height;
        (Point { x, y: y(a, down) }, Point { x, y: y(b, -down) })
    }

    /// Routes a message straight from card to card, offset slightly to the left of its direction.
    fn chord(&self, a: Rect, b: Rect) -> (Point, Point) {
        let (from, to) = (a.centre(), b.centre());
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let length = (dx * dx + dy * dy).sqrt().max(1.0);
        let (x, y) = (dy / length * 8.0 * self.unit, -dx / length * 8.0 * self.unit);
        let shifted = |point: Point| Point { x: point.x + x, y: point.y + y };
        let (from, to) = (shifted(from), shifted(to));
        (edge_towards(a, from, to), edge_towards(b, to, from))
    }

    /// Routes a node's message to itself around the outside of the ring.
    fn loop_ends(&self, node: NodeId) -> (Point, Point) {
        let rect = self.rects[node.index()];
        #[expect(clippy::cast_precision_loss, reason = "at most 9 servers")]
        let middle = self.rects.iter().map(|rect| rect.centre().y).sum::<f32>() / self.rects.len() as f32;
        let away = 16.0 * self.unit;
        let y = if rect.centre().y <= middle + 1.0 {
            rect.y - away
        } else {
            rect.y + rect.height + if self.buttons.contains(node) { 1.6 * away } else { away }
        };
        let reach = 0.4 * rect.width;
        (Point { x: rect.centre().x - reach, y }, Point { x: rect.centre().x + reach, y })
    }

    pub(crate) fn wire(&self, view: &View<'_>, link: Link) -> Wire {
        let (low, high) = (self.rects[link.low.index()], self.rects[link.high.index()]);
        let (from, to) = if self.is_ring || is_column(low, high) {
            (edge_towards(low, low.centre(), high.centre()), edge_towards(high, high.centre(), low.centre()))
        } else {
            let (mut from, mut to) = self.ends(link.low, link.high);
            (from.y, to.y) = (low.centre().y, high.centre().y);
            (from, to)
        };
        Wire { link, from, to, is_cut: view.world.cuts().contains(&link) }
    }

    pub(crate) fn arrow(&self, packet: &Packet) -> Arrow {
        let (from, to) = self.ends(packet.from, packet.to);
        Arrow { id: packet.id, kind: packet.message.kind(), from, to }
    }
}

/// Whether two cards are in the same column.
fn is_column(a: Rect, b: Rect) -> bool {
    (a.x - b.x).abs() < 1.0
}

/// Returns the point where the line from `from`, inside a card, to `to` leaves the card.
#[expect(clippy::float_cmp, reason = "only an exactly vertical or horizontal line would divide by zero")]
fn edge_towards(rect: Rect, from: Point, to: Point) -> Point {
    let share = |from: f32, to: f32, begin: f32, length: f32| {
        let edge = if to < from { begin } else { begin + length };
        if to == from { f32::INFINITY } else { (edge - from) / (to - from) }
    };
    let across = share(from.x, to.x, rect.x, rect.width);
    let along = share(from.y, to.y, rect.y, rect.height);
    from.towards(to, across.min(along).min(1.0))
}
