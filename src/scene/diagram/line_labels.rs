//! Places an exported diagram's message labels on their lines.

use crate::scene::stage::place::{POSITIONS, Point, Rect};

/// A label to be placed along a line.
#[derive(Clone, Copy, Debug)]
pub struct LabelRequest {
    /// The start of the line.
    pub from: Point,
    /// The end of the line.
    pub to: Point,
    /// The label's width.
    pub width: f32,
    /// The label's height.
    pub height: f32,
}

impl LabelRequest {
    /// Returns the line's length minus the label's width.
    pub fn room(&self) -> f32 {
        let width = self.to.x - self.from.x;
        let height = self.to.y - self.from.y;
        (width * width + height * height).sqrt() - self.width
    }
}

/// Offsets, in label heights, that keep a label on its line.
pub const ON_LINE: &[f32] = &[0.0];
/// Offsets that also allow a label above or below a full line, for exported pictures, in which the label is the only way to identify a message.
pub const OR_NEAR: &[f32] = &[0.0, 0.9, -0.9, 1.8, -1.8];

/// Places labels oldest first, so that a new message does not displace them.
///
/// Each label takes the position on its line with the least overlap, preferring the middle in a tie. It leaves the
/// line, within the allowed offsets, only if no position is free.
pub fn place(requests: &[LabelRequest], obstacles: &[Rect], aside: &[f32]) -> Vec<Point> {
    let mut taken: Vec<Rect> = Vec::with_capacity(requests.len());
    let mut places = Vec::with_capacity(requests.len());
    for request in requests {
        let mut best = (f32::INFINITY, request.from);
        // Consider only nearby rectangles. In a long run, most are far away.
        let from = request.from;
        let to = request.to;
        let wide = (from.x - to.x).abs() + request.width;
        let high = (from.y - to.y).abs() + 5.0 * request.height;
        let reach = Rect::around(from.towards(to, 0.5), wide + 8.0, high + 8.0);
        let near =
            |all: &[Rect]| all.iter().filter(|other| reach.overlap(other) > 0.0).copied().collect::<Vec<_>>();
        let labels = near(&taken);
        let cards = near(obstacles);
        for (aside, share) in aside.iter().flat_map(|aside| POSITIONS.map(|share| (aside, share))) {
            let on_line = request.from.towards(request.to, share);
            let centre = Point { y: on_line.y + aside * request.height, ..on_line };
            let rect = Rect::around(centre, request.width + 4.0, request.height + 3.0);
            let on_labels: f32 = labels.iter().map(|other| rect.overlap(other)).sum();
            // Covering a card hides more information than covering a label.
            let on_cards: f32 = cards.iter().map(|card| rect.overlap(card)).sum();
            let covered = on_labels + 4.0 * on_cards;
            if covered < best.0 {
                best = (covered, centre);
            }
            if covered <= 0.0 {
                break;
            }
        }
        taken.push(Rect::around(best.1, request.width + 4.0, request.height + 3.0));
        places.push(best.1);
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(y: f32) -> LabelRequest {
        LabelRequest { from: Point { x: 0.0, y }, to: Point { x: 400.0, y }, width: 80.0, height: 20.0 }
    }

    #[test]
    fn single_label_is_centred_on_its_line() {
        assert_eq!(place(&[line(0.0)], &[], ON_LINE), [Point { x: 200.0, y: 0.0 }]);
    }

    #[test]
    fn labels_on_one_line_do_not_overlap() {
        let places = place(&[line(0.0), line(0.0)], &[], ON_LINE);
        assert!((places[0].x - places[1].x).abs() >= 80.0, "{places:?}");
    }

    #[test]
    fn label_moves_off_a_crowded_link() {
        let short = LabelRequest { to: Point { x: 100.0, y: 0.0 }, ..line(0.0) };
        let places = place(&[short, short], &[], OR_NEAR);
        assert_eq!(places[0], Point { x: 50.0, y: 0.0 });
        assert!((14.0..40.0).contains(&places[1].y), "{places:?}");
    }

    #[test]
    fn new_label_does_not_move_older_labels() {
        let one = place(&[line(0.0), line(30.0)], &[], ON_LINE);
        let two = place(&[line(0.0), line(30.0), line(4.0)], &[], ON_LINE);
        assert_eq!(one[..], two[..2]);
    }
}
