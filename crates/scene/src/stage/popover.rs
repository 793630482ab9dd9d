//! Places a popover, such as a menu or a tour hint. It always lies next to its subject, on the side where it hides the least.

use super::place::{Point, Rect, bounded};
use crate::Size;

/// The gap between a popover and its subject, and the least one to the window's edge, in CSS pixels.
const GAP: f32 = 8.0;
const MARGIN: f32 = 4.0;
/// The positions along a side of the subject, from flush with its start (0) to flush with its end (1).
const ALIGNMENTS: [f32; 5] = [0.5, 0.0, 1.0, 0.25, 0.75];
/// A popover may also slide along a side until only this much of it is left beside the subject, in pixels.
const CONTACT: f32 = 12.0;

/// Something that a popover should not hide.
#[derive(Clone, Copy)]
pub struct Obstacle {
    rect: Rect,
    /// The cost of hiding all of it.
    cost: f32,
}

impl Obstacle {
    fn subject(rect: Rect) -> Self {
        Obstacle { rect, cost: 1000.0 }
    }

    /// A message or a card.
    pub fn major(rect: Rect) -> Self {
        Obstacle { rect, cost: 20.0 }
    }

    pub fn minor(rect: Rect) -> Self {
        Obstacle { rect, cost: 2.0 }
    }

    fn cost_of(&self, popover: Rect) -> f32 {
        self.cost * popover.overlap(&self.rect) / self.rect.area().max(1.0)
    }
}

/// The sides to try first.
#[derive(Clone, Copy, PartialEq)]
pub enum Axis {
    /// Below, then above.
    Vertical,
    /// To the right, then to the left.
    Horizontal,
}

/// Returns the top left corner for a popover. It tries positions below, above, right and left of the target, and picks
/// the first that avoids the target and covers the least of the obstacles.
pub fn beside(target: Rect, popover: Size, obstacles: &[Rect], window: Size) -> Point {
    let obstacles: Vec<Obstacle> = obstacles.iter().copied().map(Obstacle::minor).collect();
    let Rect { x, y, .. } = next_to(target, popover, Axis::Vertical, &obstacles, window);
    Point { x, y }
}

pub fn next_to(subject: Rect, popover: Size, axis: Axis, obstacles: &[Obstacle], window: Size) -> Rect {
    let Size { width, height } = popover;
    let in_window = |corner: Point| Rect {
        x: bounded(corner.x, MARGIN, window.width - width - MARGIN),
        y: bounded(corner.y, MARGIN, window.height - height - MARGIN),
        width,
        height,
    };
    let cost = |place: &Rect| -> f32 {
        obstacles.iter().chain([&Obstacle::subject(subject)]).map(|obstacle| obstacle.cost_of(*place)).sum()
    };
    let places = corners(subject, popover, axis).into_iter().map(in_window);
    places.min_by(|a, b| cost(a).total_cmp(&cost(b))).expect("a subject has four sides")
}

/// Returns the top left corners to try, in order of preference. They may lie outside the window.
fn corners(subject: Rect, Size { width, height }: Size, axis: Axis) -> Vec<Point> {
    type Starts = fn(start: f32, length: f32, own: f32) -> Vec<f32>;
    let aligned: Starts =
        |start, length, own| ALIGNMENTS.map(|share| start + (length - own) * share).to_vec();
    let slid: Starts = |start, length, own| vec![start + length - CONTACT, start - own + CONTACT];
    let around = |starts: Starts| -> Vec<Point> {
        let row = |y| starts(subject.x, subject.width, width).into_iter().map(move |x| Point { x, y });
        let column = |x| starts(subject.y, subject.height, height).into_iter().map(move |y| Point { x, y });
        let vertical = [subject.bottom() + GAP, subject.y - height - GAP].into_iter().flat_map(row);
        let horizontal = [subject.right() + GAP, subject.x - width - GAP].into_iter().flat_map(column);
        match axis {
            Axis::Vertical => vertical.chain(horizontal).collect(),
            Axis::Horizontal => horizontal.chain(vertical).collect(),
        }
    };
    [around(aligned), around(slid)].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    const WINDOW: Size = Size { width: 800.0, height: 600.0 };
    const POPOVER: Size = Size { width: 200.0, height: 50.0 };

    fn target_at(x: f32, y: f32) -> Rect {
        Rect { x, y, width: 80.0, height: 20.0 }
    }

    #[test]
    fn popover_prefers_to_open_below() {
        assert_eq!(beside(target_at(300.0, 100.0), POPOVER, &[], WINDOW), Point { x: 240.0, y: 128.0 });
    }

    #[test]
    fn popover_stays_at_its_target_although_there_is_room_far_away() {
        let crowd = Rect { x: 0.0, y: 0.0, width: 800.0, height: 400.0 };
        assert_eq!(beside(target_at(300.0, 100.0), POPOVER, &[crowd], WINDOW), Point { x: 240.0, y: 128.0 });
    }

    #[test]
    fn popover_opens_above_at_the_bottom_edge() {
        assert_eq!(beside(target_at(300.0, 570.0), POPOVER, &[], WINDOW), Point { x: 240.0, y: 512.0 });
    }

    #[test]
    fn popover_stays_in_the_window_and_off_its_target() {
        for x in [0.0, 10.0, 300.0, 700.0, 720.0] {
            for y in [0.0, 30.0, 300.0, 560.0, 580.0] {
                let target = target_at(x, y);
                let at = beside(target, POPOVER, &[], WINDOW);
                let place = Rect { x: at.x, y: at.y, width: POPOVER.width, height: POPOVER.height };
                assert!(place.overlap(&target) <= 0.0, "{target:?} {place:?}");
                assert!(at.x >= 0.0 && at.x + POPOVER.width <= WINDOW.width, "{place:?}");
                assert!(at.y >= 0.0 && at.y + POPOVER.height <= WINDOW.height, "{place:?}");
            }
        }
    }

    #[test]
    fn popover_avoids_an_obstacle_below() {
        let below = Rect { x: 0.0, y: 125.0, width: 800.0, height: 300.0 };
        let at = beside(target_at(300.0, 100.0), POPOVER, &[below], WINDOW);
        assert_eq!(at, Point { x: 240.0, y: 42.0 });
    }
}
