//! The routes of links and messages between placed cards.

use super::arrange::Medium;
use super::node::Face;
use super::place::{Point, Rect};
use super::route::Curve;
use super::style::PHONE_WIDTH;
use super::tray::{TrayPlace, Trays};
use super::{Column, Size, Wire};
use crate::View;
use crate::drawing::distance;
use crate::typesetting::{Placer, count};
use protocol::{Link, NodeId, NodeSet, Role};

/// The positions of the cards.
pub(crate) struct Frame {
    pub size: Size,
    pub medium: Medium,
    pub unit: f32,
    pub trays: Trays,
    pub is_narrow: bool,
    pub is_flat: bool,
    pub columns: Vec<Column>,
    pub rects: Vec<Rect>,
    pub topology: Topology,
    /// The nodes whose cards are rows.
    pub rows: NodeSet,
    /// The buttons that are always visible, which arrowheads and loops avoid.
    pub buttons: Vec<Rect>,
    /// The lower edge of the columns' titles.
    pub top: f32,
}

/// The way in which the cards are arranged.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Topology {
    /// Each role has a column.
    Columns,
    Ring,
    /// All nodes but clients are rows. Their messages take arcs through a gutter of this width on the left.
    Stack {
        gutter: f32,
    },
}

/// The distances by which a detour may leave the straight line, at unit 1, in order of preference.
const DETOURS: [f32; 8] = [40.0, -40.0, 80.0, -80.0, 130.0, -130.0, 180.0, -180.0];
/// The size of a typical token, at unit 1.
const TOKEN: Size = Size { width: 66.0, height: 24.0 };
/// The distance of a loop's control points from its card, at unit 1.
const LOOP_REACH: f32 = 20.0;

impl Frame {
    /// Returns a placer in which only the cards are occupied. A button or tag may overlap a card's padding.
    pub(super) fn placer(&self) -> Placer {
        let mut placer = Placer::new(self.size);
        placer.occupy(self.rects.iter().map(|card| card_interior(*card, self.unit)));
        placer
    }

    /// Occupies the cards' paddings too. A message may only touch a card's border.
    pub(super) fn occupy_paddings(&self, placer: &mut Placer) {
        for card in &self.rects {
            let whole = card.inset(1.0);
            let interior = card_interior(*card, self.unit);
            let above = Rect { height: interior.y - whole.y, ..whole };
            let below = Rect { y: interior.bottom(), height: whole.bottom() - interior.bottom(), ..whole };
            placer.occupy([above, below]);
        }
    }

    pub(super) fn is_phone(&self) -> bool {
        self.size.width < PHONE_WIDTH
    }

    /// The height of the room for buttons below a card.
    pub(super) fn tray_height(&self, face: Face, role: Role) -> f32 {
        self.trays.height(role, self.unit, TrayPlace::of(face, role, self.size))
    }

    /// Returns the width of the gutter, if the messages between two nodes pass through one.
    fn gutter(&self, one: NodeId, other: NodeId) -> Option<f32> {
        let Topology::Stack { gutter } = self.topology else { return None };
        (self.rows.contains(one) && self.rows.contains(other)).then_some(gutter)
    }

    /// Returns the route of a message. The two directions between a pair of cards lie slightly apart.
    pub(crate) fn route(&self, from: NodeId, to: NodeId) -> Curve {
        if let Some(gutter) = self.gutter(from, to) {
            return self.arc(from, to, gutter);
        }
        if from == to {
            return self.loop_route(from);
        }
        let a = self.rects[from.index()];
        let b = self.rects[to.index()];
        let direct = if self.topology == Topology::Ring || is_column(a, b) {
            self.chord(a, b)
        } else {
            self.across(a, b)
        };
        if matches!(self.topology, Topology::Stack { .. }) {
            return direct;
        }
        let stage = Rect { x: 0.0, y: 0.0, width: self.size.width, height: self.size.height };
        let is_clear = |route: &Curve| {
            let mut others = self.rects.iter().filter(|rect| ![a, b].contains(rect));
            !others.any(|rect| route.crosses(rect)) && stage.contains(route.at(0.5))
        };
        let detours = || DETOURS.iter().map(|offset| detour(a, b, offset * self.unit)).filter(is_clear);
        if !is_clear(&direct) {
            return detours().next().unwrap_or(direct);
        }
        // A line that is too short for a token bends into the free space beside it.
        let has_room =
            |route: &Curve| [0.5, 0.35, 0.65].iter().any(|&share| self.has_room(route.at(share), TOKEN));
        if has_room(&direct) { direct } else { detours().take(4).find(has_room).unwrap_or(direct) }
    }

    /// Whether a box of this size at unit 1 fits at a point, on the stage and clear of the cards.
    fn has_room(&self, at: Point, size: Size) -> bool {
        let token = Rect::around(at, size.width * self.unit, size.height * self.unit);
        let mut placer = Placer::new(self.size);
        placer.occupy(self.rects.iter().copied());
        token.y >= self.top && placer.is_free(token)
    }

    /// Routes a message between two rows. A longer way swings out further, and one upwards lies inside one downwards.
    fn arc(&self, sender: NodeId, receiver: NodeId, gutter: f32) -> Curve {
        /// A Bézier curve reaches three quarters of the way to its control points.
        const OVERSHOOT: f32 = 4.0 / 3.0;
        let a = self.rects[sender.index()];
        let b = self.rects[receiver.index()];
        let apart = 0.2 * a.height;
        let is_upwards = b.y < a.y;
        let side = if is_upwards { -apart } else { apart };
        let (start, end) = if sender == receiver { (-apart, apart) } else { (side, -side) };
        let from = Point { x: a.x, y: a.centre().y + start };
        let to = Point { x: b.x, y: b.centre().y + end };
        let tops = || self.rows.iter().map(|node| self.rects[node.index()].y);
        let extent = tops().fold(0.0, f32::max) - tops().fold(f32::INFINITY, f32::min);
        let way = (a.y - b.y).abs() / extent.max(1.0);
        let share = match (sender == receiver, is_upwards) {
            (true, _) => 0.16,
            (false, true) => 0.25 + 0.45 * way,
            (false, false) => 0.35 + 0.45 * way,
        };
        let x = a.x - OVERSHOOT * share * gutter;
        Curve { from, via: Some([Point { x, ..from }, Point { x, ..to }]), to }
    }

    /// Routes a message between the facing edges of cards in different columns. The ends fan out towards the other card, so
    /// that arrowheads do not pile up.
    fn across(&self, a: Rect, b: Rect) -> Curve {
        let rightwards = a.centre().x < b.centre().x;
        let apart = if rightwards { -4.0 } else { 4.0 } * self.unit;
        let edge = |rect: Rect, other: Rect, is_right: bool| {
            let reach = 0.3 * rect.height;
            let fan = (0.1 * (other.centre().y - rect.centre().y) + apart).clamp(-reach, reach);
            Point { x: if is_right { rect.x + rect.width } else { rect.x }, y: rect.centre().y + fan }
        };
        Curve::straight(edge(a, b, rightwards), edge(b, a, !rightwards))
    }

    /// Routes a message straight from card to card, offset slightly to the left of its direction.
    fn chord(&self, a: Rect, b: Rect) -> Curve {
        let from = a.centre();
        let to = b.centre();
        let shifted = |point| beside(point, from, to, 8.0 * self.unit);
        let from = shifted(from);
        let to = shifted(to);
        Curve::straight(edge_towards(a, from, to), edge_towards(b, to, from))
    }

    /// Routes a node's message to itself as a loop on the side of its card that has the most room, preferring the top.
    fn loop_route(&self, node: NodeId) -> Curve {
        let rect = self.rects[node.index()];
        let reach = LOOP_REACH * self.unit;
        let Point { x, y } = rect.centre();
        let across = 0.18 * rect.width;
        let down = 0.25 * rect.height;
        let arc = |from: Point, to: Point, reach: f32| {
            let out = |point| beside(point, from, to, reach);
            Curve { from, via: Some([out(from), out(to)]), to }
        };
        let left = rect.x;
        let right = rect.x + rect.width;
        let bottom = rect.bottom();
        let sides = [
            arc(Point { x: x - across, y: rect.y }, Point { x: x + across, y: rect.y }, reach),
            arc(Point { x: right, y: y - down }, Point { x: right, y: y + down }, 1.8 * reach),
            arc(Point { x: left, y: y + down }, Point { x: left, y: y - down }, 1.8 * reach),
            arc(Point { x: x + across, y: bottom }, Point { x: x - across, y: bottom }, reach),
        ];
        let middle = self.rects.iter().map(|rect| rect.centre().x).sum::<f32>() / count(self.rects.len());
        let is_low = self.rects.iter().any(|other| other.bottom() < rect.y);
        // Above a card in the lower part of a ring lie the routes to the other cards.
        let order = match (is_low, x < middle) {
            (false, _) => [0, 1, 2, 3],
            (true, true) => [2, 0, 3, 1],
            (true, false) => [1, 0, 3, 2],
        };
        let is_free = |route: &Curve| self.has_room(route.at(0.5), Size { width: 78.0, height: 18.0 });
        let buttons = &self.buttons;
        let is_visible =
            |route: &Curve| !buttons.iter().any(|button| button.contains(route.to) || route.crosses(button));
        let mut loops = order.map(|side| sides[side]).into_iter().filter(is_visible);
        let on_stage = |route: &Curve| (0.0..self.size.width).contains(&route.at(0.5).x);
        let fallback = || sides.into_iter().filter(is_visible).find(on_stage).unwrap_or(sides[0]);
        loops.find(is_free).unwrap_or_else(fallback)
    }

    pub(crate) fn wire(&self, view: &View<'_>, link: Link) -> Wire {
        let low = self.rects[link.low.index()];
        let high = self.rects[link.high.index()];
        let route = match self.topology {
            _ if let Some(gutter) = self.gutter(link.low, link.high) => self.arc(link.low, link.high, gutter),
            Topology::Columns | Topology::Stack { .. } if !is_column(low, high) => {
                let there = self.across(low, high);
                let back = self.across(high, low);
                Curve::straight(there.from.towards(back.to, 0.5), there.to.towards(back.from, 0.5))
            }
            _ => Curve::straight(
                edge_towards(low, low.centre(), high.centre()),
                edge_towards(high, high.centre(), low.centre()),
            ),
        };
        Wire { link, route, is_cut: view.world.cuts().contains(&link) }
    }
}

/// Returns the part of a card that holds its text.
pub(super) fn card_interior(card: Rect, unit: f32) -> Rect {
    Rect { y: card.y + 3.0 * unit, height: card.height - 8.0 * unit, ..card.inset(1.0) }
}

/// Whether two cards are in the same column.
fn is_column(a: Rect, b: Rect) -> bool {
    (a.x - b.x).abs() < 1.0
}

/// Returns a curve between two cards that bends to the left of its direction, or to the right for a negative offset.
fn detour(a: Rect, b: Rect, offset: f32) -> Curve {
    let from = a.centre();
    let to = b.centre();
    let via = [0.3, 0.7].map(|share| beside(from.towards(to, share), from, to, offset));
    Curve { from: edge_towards(a, from, via[0]), via: Some(via), to: edge_towards(b, to, via[1]) }
}

/// Moves a point to the left of the direction from `from` to `to`.
fn beside(point: Point, from: Point, to: Point, offset: f32) -> Point {
    let scale = offset / distance(from, to).max(1.0);
    Point { x: point.x + (to.y - from.y) * scale, y: point.y - (to.x - from.x) * scale }
}

/// Returns the point where the ray from `from`, inside a card, through `to` leaves the card.
#[expect(clippy::float_cmp, reason = "only an exactly vertical or horizontal line would divide by zero")]
fn edge_towards(rect: Rect, from: Point, to: Point) -> Point {
    let share = |from: f32, to: f32, begin: f32, length: f32| {
        let edge = if to < from { begin } else { begin + length };
        if to == from { f32::INFINITY } else { (edge - from) / (to - from) }
    };
    let share = share(from.x, to.x, rect.x, rect.width).min(share(from.y, to.y, rect.y, rect.height));
    if share.is_finite() { from.towards(to, share) } else { from }
}
