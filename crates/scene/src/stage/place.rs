//! Points and rectangles.

/// A point on the stage, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    /// The distance from the left edge.
    pub x: f32,
    /// The distance from the top edge.
    pub y: f32,
}

impl Point {
    /// Interpolates linearly between this point (`share` 0) and `other` (`share` 1).
    #[must_use]
    pub fn towards(self, other: Point, share: f32) -> Point {
        Point { x: self.x + (other.x - self.x) * share, y: self.y + (other.y - self.y) * share }
    }
}

/// Like [`f32::clamp`], for bounds that may cross in a small window: the upper bound wins.
pub fn bounded(value: f32, low: f32, high: f32) -> f32 {
    value.max(low).min(high)
}

/// A rectangle on the stage, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rect {
    /// The left edge.
    pub x: f32,
    /// The upper edge.
    pub y: f32,
    /// The width.
    pub width: f32,
    /// The height.
    pub height: f32,
}

impl Rect {
    /// Creates a rectangle centred on a point.
    pub fn around(centre: Point, width: f32, height: f32) -> Self {
        Rect { x: centre.x - width / 2.0, y: centre.y - height / 2.0, width, height }
    }

    /// Returns the rectangle's centre.
    pub fn centre(&self) -> Point {
        Point { x: self.x + self.width / 2.0, y: self.y + self.height / 2.0 }
    }

    pub(crate) fn area(&self) -> f32 {
        self.width * self.height
    }

    pub(crate) fn right(&self) -> f32 {
        self.x + self.width
    }

    pub fn bottom(&self) -> f32 {
        self.y + self.height
    }

    /// Whether a point lies strictly inside the rectangle.
    pub(crate) fn contains(&self, Point { x, y }: Point) -> bool {
        self.x < x && x < self.x + self.width && self.y < y && y < self.bottom()
    }

    /// Returns the rectangle with each edge moved inwards.
    #[must_use]
    pub fn inset(&self, by: f32) -> Rect {
        Rect::around(self.centre(), self.width - 2.0 * by, self.height - 2.0 * by)
    }

    /// Whether a line passes through the rectangle: their bounds overlap, and it has corners on both sides.
    pub fn is_crossed_by(&self, from: Point, to: Point) -> bool {
        let is_near = from.x.min(to.x) < self.right()
            && self.x < from.x.max(to.x)
            && from.y.min(to.y) < self.bottom()
            && self.y < from.y.max(to.y);
        let side = |(x, y): (f32, f32)| (to.x - from.x) * (y - from.y) > (to.y - from.y) * (x - from.x);
        let others = [(self.right(), self.y), (self.x, self.bottom()), (self.right(), self.bottom())];
        is_near && others.into_iter().any(|corner| side(corner) != side((self.x, self.y)))
    }

    /// Returns the area of the intersection of two rectangles.
    pub fn overlap(&self, other: &Rect) -> f32 {
        let width = (self.x + self.width).min(other.x + other.width) - self.x.max(other.x);
        let height = (self.y + self.height).min(other.y + other.height) - self.y.max(other.y);
        width.max(0.0) * height.max(0.0)
    }
}

/// The positions to try, as fractions of the line's length, best first: the middle, then alternately before and after
/// it.
pub(crate) const POSITIONS: [f32; 17] =
    [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.46, 0.54, 0.38, 0.62, 0.3, 0.7, 0.22, 0.78, 0.18, 0.82];
