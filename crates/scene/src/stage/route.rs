//! The path of a message, from the edge of its sender's card to the edge of its receiver's.

use super::place::{Point, Rect};
use crate::drawing::distance;

/// A straight line, or a cubic Bézier curve for a loop or a detour around another card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Curve {
    /// The start, on the sender's card.
    pub from: Point,
    /// The control points of a curve.
    pub via: Option<[Point; 2]>,
    /// The end, on the receiver's card.
    pub to: Point,
}

impl Curve {
    pub(crate) fn straight(from: Point, to: Point) -> Self {
        Curve { from, via: None, to }
    }

    /// Returns the point at a fraction of the way.
    pub fn at(&self, share: f32) -> Point {
        let Some([first, second]) = self.via else { return self.from.towards(self.to, share) };
        let between = |a: Point, b: Point| a.towards(b, share);
        let middle = between(first, second);
        between(between(between(self.from, first), middle), between(middle, between(second, self.to)))
    }

    /// Returns the part of the route up to a fraction of the way.
    #[must_use]
    pub fn until(&self, share: f32) -> Curve {
        let via = self.via.map(|[first, second]| {
            let near = self.from.towards(first, share);
            [near, near.towards(first.towards(second, share), share)]
        });
        Curve { from: self.from, via, to: self.at(share) }
    }

    /// Shortens the route until no obstacle covers its arrowhead, if that is possible.
    pub(super) fn with_head_clear_of(self, obstacles: &[Rect], head_length: f32) -> Curve {
        let is_covered =
            |corner: &Point| obstacles.iter().any(|rect| rect.inset(-head_length / 3.0).contains(*corner));
        let is_clear = |route: &Curve| !route.head(head_length).iter().any(is_covered);
        let shorter = (10..50_u8).rev().map(|part| self.until(f32::from(part) / 50.0));
        std::iter::once(self).chain(shorter).find(is_clear).unwrap_or(self)
    }

    /// Returns points that approximate the route, including both ends.
    pub fn points(&self) -> Vec<Point> {
        let segments: u8 = if self.via.is_some() { 12 } else { 1 };
        (0..=segments).map(|index| self.at(f32::from(index) / f32::from(segments))).collect()
    }

    /// Returns the corners of an arrowhead with its tip at the route's end.
    pub fn head(&self, length: f32) -> [Point; 3] {
        let behind = self.at(0.88);
        let base = self.to.towards(behind, length / distance(behind, self.to).max(0.1));
        let (x, y) = (0.45 * (self.to.y - base.y), -0.45 * (self.to.x - base.x));
        [self.to, Point { x: base.x + x, y: base.y + y }, Point { x: base.x - x, y: base.y - y }]
    }

    pub(super) fn is_horizontal(&self) -> bool {
        (self.to.x - self.from.x).abs() >= (self.to.y - self.from.y).abs()
    }

    /// Whether a move goes back towards the sender, along the route or along its main axis.
    pub(super) fn is_backwards(&self, from: Point, to: Point) -> bool {
        const ROUNDING: f32 = 1.0;
        let across = (to.x - from.x) * (self.to.x - self.from.x);
        let down = (to.y - from.y) * (self.to.y - self.from.y);
        let main = if self.is_horizontal() { across } else { down };
        main.min(across + down) < -ROUNDING
    }

    /// Returns fractions of the way in small steps, from the sender to the receiver.
    pub(super) fn shares() -> impl DoubleEndedIterator<Item = f32> {
        (0..=50_u8).map(|step| f32::from(step) / 50.0)
    }

    /// Whether the route passes through a rectangle.
    pub(crate) fn crosses(&self, rect: &Rect) -> bool {
        (1..16_u8).any(|index| rect.contains(self.at(f32::from(index) / 16.0)))
    }
}
