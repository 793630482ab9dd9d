//! Places a popover, such as a tour hint, near its target, inside the window and clear of other important content.

use super::place::{Point, Rect, bounded};
use crate::scene::Size;

/// How far a note keeps from what it is about, and from the window's edge, in CSS pixels.
const GAP: f32 = 12.0;

/// The upper left corner of a note of this size. It stands below what it is about, above, to the right or to the left, where it
/// covers least of the obstacles and nothing of the thing itself; of equal places the first wins.
pub fn beside(about: Rect, note: Size, obstacles: &[Rect], window: Size) -> Point {
    let (width, height) = (note.width, note.height);
    let middle = Point { x: about.centre().x - width / 2.0, y: about.centre().y - height / 2.0 };
    let (left, right) = (about.x - width - GAP, about.x + about.width + GAP);
    let (above, below) = (about.y - height - GAP, about.y + about.height + GAP);
    // Beside the thing, a note may also be shifted so far that it only just stands at its corner.
    let along = |from: f32, length: f32, own: f32| {
        [0.5, 0.0, 1.0, -0.6, 1.6].map(|share| from + (length - own) * share)
    };
    let xs = along(about.x, about.width, width);
    let ys = along(about.y, about.height, height);
    // A little farther off is better than on top of something.
    let vertical = [below, above, below + height, above - height].into_iter();
    let vertical = vertical.flat_map(|y| xs.map(|x| Point { x, y }));
    let horizontal = [right, left].into_iter().flat_map(|x| ys.map(|y| Point { x, y }));
    let mut best = (f32::INFINITY, middle);
    for wish in vertical.chain(horizontal) {
        let at = Point {
            x: bounded(wish.x, GAP, window.width - width - GAP),
            y: bounded(wish.y, GAP, window.height - height - GAP),
        };
        let place = Rect { x: at.x, y: at.y, width, height };
        let on_others: f32 = obstacles.iter().map(|other| place.overlap(other)).sum();
        let covered = on_others + 100.0 * place.overlap(&about);
        if covered < best.0 {
            best = (covered, at);
        }
    }
    best.1
}

#[cfg(test)]
mod tests {
    use super::*;

    const WINDOW: Size = Size { width: 800.0, height: 600.0 };
    const NOTE: Size = Size { width: 200.0, height: 50.0 };

    fn thing(x: f32, y: f32) -> Rect {
        Rect { x, y, width: 80.0, height: 20.0 }
    }

    #[test]
    fn a_note_stands_below_where_nothing_is_in_its_way() {
        assert_eq!(beside(thing(300.0, 100.0), NOTE, &[], WINDOW), Point { x: 240.0, y: 132.0 });
    }

    #[test]
    fn at_the_lower_edge_it_stands_above() {
        assert_eq!(beside(thing(300.0, 570.0), NOTE, &[], WINDOW), Point { x: 240.0, y: 508.0 });
    }

    #[test]
    fn it_is_in_the_window_and_off_the_thing_wherever_that_is() {
        for x in [0.0, 10.0, 300.0, 700.0, 720.0] {
            for y in [0.0, 30.0, 300.0, 560.0, 580.0] {
                let about = thing(x, y);
                let at = beside(about, NOTE, &[], WINDOW);
                let place = Rect { x: at.x, y: at.y, width: NOTE.width, height: NOTE.height };
                assert!(place.overlap(&about) <= 0.0, "{about:?} {place:?}");
                assert!(at.x >= 0.0 && at.x + NOTE.width <= WINDOW.width, "{place:?}");
                assert!(at.y >= 0.0 && at.y + NOTE.height <= WINDOW.height, "{place:?}");
            }
        }
    }

    #[test]
    fn it_keeps_clear_of_what_is_below() {
        let below = Rect { x: 0.0, y: 125.0, width: 800.0, height: 300.0 };
        let at = beside(thing(300.0, 100.0), NOTE, &[below], WINDOW);
        assert_eq!(at, Point { x: 240.0, y: 38.0 });
    }
}
