//! Places message labels on their lines, clear of cards and of each other.

/// A point on the stage, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    /// From the left.
    pub x: f32,
    /// From the top.
    pub y: f32,
}

impl Point {
    /// The point on the way to another one; 0 is here, 1 is there.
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
    /// A rectangle around a centre.
    pub fn around(centre: Point, width: f32, height: f32) -> Self {
        Rect { x: centre.x - width / 2.0, y: centre.y - height / 2.0, width, height }
    }

    /// The point in the middle.
    pub fn centre(&self) -> Point {
        Point { x: self.x + self.width / 2.0, y: self.y + self.height / 2.0 }
    }

    /// The area that two rectangles share.
    pub fn overlap(&self, other: &Rect) -> f32 {
        let width = (self.x + self.width).min(other.x + other.width) - self.x.max(other.x);
        let height = (self.y + self.height).min(other.y + other.height) - self.y.max(other.y);
        width.max(0.0) * height.max(0.0)
    }
}

/// A label that wants a place on its line.
#[derive(Clone, Copy, Debug)]
pub struct Wish {
    /// Where its line begins.
    pub from: Point,
    /// Where its line ends.
    pub to: Point,
    /// Its width.
    pub width: f32,
    /// Its height.
    pub height: f32,
}

impl Wish {
    /// How much longer the line is than the label.
    pub fn room(&self) -> f32 {
        let (width, height) = (self.to.x - self.from.x, self.to.y - self.from.y);
        (width * width + height * height).sqrt() - self.width
    }
}

/// The shares of the way that are tried, best first: towards the middle, a little before it, a little behind.
const SHARES: [f32; 17] =
    [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.46, 0.54, 0.38, 0.62, 0.3, 0.7, 0.22, 0.78, 0.18, 0.82];

/// How far from its line a label may stand, in its own heights: not at all.
pub const ON_IT: &[f32] = &[0.0];
/// A little above or below, where every place on the line is taken. It is still seen to belong there.
pub const OR_BESIDE: &[f32] = &[0.0, 0.9, -0.9];

/// Further still, for a picture that has no other way to say what a message says.
pub const OR_NEAR: &[f32] = &[0.0, 0.9, -0.9, 1.8, -1.8];

/// Places labels oldest first, so that a new message does not displace them.
///
/// Each label takes the position on its line with the least overlap, preferring the middle in a tie. It leaves the
/// line, within the allowed offsets, only if no position is free.
pub fn place(wishes: &[Wish], obstacles: &[Rect], aside: &[f32]) -> Vec<Point> {
    let mut taken: Vec<Rect> = Vec::with_capacity(wishes.len());
    let mut places = Vec::with_capacity(wishes.len());
    for wish in wishes {
        let mut best = (f32::INFINITY, wish.from);
        // What it could meet anywhere: in a long run all else is far away.
        let (from, to) = (wish.from, wish.to);
        let (wide, high) = ((from.x - to.x).abs() + wish.width, (from.y - to.y).abs() + 5.0 * wish.height);
        let reach = Rect::around(from.towards(to, 0.5), wide + 8.0, high + 8.0);
        let near =
            |all: &[Rect]| all.iter().filter(|other| reach.overlap(other) > 0.0).copied().collect::<Vec<_>>();
        let (labels, cards) = (near(&taken), near(obstacles));
        for (aside, share) in aside.iter().flat_map(|aside| SHARES.map(|share| (aside, share))) {
            let on_line = wish.from.towards(wish.to, share);
            let centre = Point { y: on_line.y + aside * wish.height, ..on_line };
            let rect = Rect::around(centre, wish.width + 4.0, wish.height + 3.0);
            let on_labels: f32 = labels.iter().map(|other| rect.overlap(other)).sum();
            // A covered card hides more than a covered label does.
            let on_cards: f32 = cards.iter().map(|card| rect.overlap(card)).sum();
            let covered = on_labels + 4.0 * on_cards;
            if covered < best.0 {
                best = (covered, centre);
            }
            if covered <= 0.0 {
                break;
            }
        }
        taken.push(Rect::around(best.1, wish.width + 4.0, wish.height + 3.0));
        places.push(best.1);
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(y: f32) -> Wish {
        Wish { from: Point { x: 0.0, y }, to: Point { x: 400.0, y }, width: 80.0, height: 20.0 }
    }

    #[test]
    fn a_single_label_stands_in_the_middle_of_its_line() {
        assert_eq!(place(&[line(0.0)], &[], ON_IT), [Point { x: 200.0, y: 0.0 }]);
    }

    #[test]
    fn labels_of_one_line_do_not_cover_each_other() {
        let places = place(&[line(0.0), line(0.0)], &[], ON_IT);
        assert!((places[0].x - places[1].x).abs() >= 80.0, "{places:?}");
    }

    #[test]
    fn a_label_whose_line_is_full_stands_beside_it() {
        let short = Wish { to: Point { x: 100.0, y: 0.0 }, ..line(0.0) };
        let places = place(&[short, short], &[], OR_BESIDE);
        assert_eq!(places[0], Point { x: 50.0, y: 0.0 });
        assert!((14.0..22.0).contains(&places[1].y), "{places:?}");
    }

    #[test]
    fn a_newer_label_does_not_move_an_older_one() {
        let one = place(&[line(0.0), line(30.0)], &[], ON_IT);
        let two = place(&[line(0.0), line(30.0), line(4.0)], &[], ON_IT);
        assert_eq!(one[..], two[..2]);
    }
}
