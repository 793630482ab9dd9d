//! A closed line around several cards. It narrows between them, so that it passes their neighbours.

use super::route::Curve;
use super::{Point, Rect};
use crate::drawing::distance;

/// How far the line bends from its straight way between two cards towards the line between their centres.
const WAIST: f32 = 0.9;

/// Returns the points of the line, of which the last repeats the first.
pub(super) fn outline(cards: &[Rect], margin: f32) -> Vec<Point> {
    // Two rectangles that cross give a card's outline blunt corners.
    let padded = |card: &Rect| {
        [
            Rect::around(card.centre(), card.width + 2.0 * margin, card.height),
            Rect::around(card.centre(), card.width, card.height + 2.0 * margin),
        ]
    };
    let hull = convex_hull(cards.iter().flat_map(padded).flat_map(corners_of).collect());
    let nearest_centre = |corner: Point| {
        let centres = cards.iter().map(Rect::centre);
        centres.min_by(|a, b| distance(*a, corner).total_cmp(&distance(*b, corner))).unwrap_or(corner)
    };
    let edge = |ends: &[Point]| {
        let (from, to) = (ends[0], ends[1]);
        let (first, second) = (nearest_centre(from), nearest_centre(to));
        let inwards = |share| from.towards(to, share).towards(first.towards(second, share), WAIST);
        let via = (first != second).then(|| [0.4, 0.6].map(inwards));
        Curve { from, via, to }.points()
    };
    let mut line: Vec<Point> = hull.windows(2).flat_map(edge).collect();
    line.dedup();
    line
}

/// Whether a point lies within a closed line: a ray from there crosses it an odd number of times.
pub(super) fn encloses(line: &[Point], point: Point) -> bool {
    let crosses_ray = |ends: &&[Point]| {
        let (a, b) = (ends[0], ends[1]);
        (a.y > point.y) != (b.y > point.y) && point.x < a.x + (b.x - a.x) * (point.y - a.y) / (b.y - a.y)
    };
    line.windows(2).filter(crosses_ray).count() % 2 == 1
}

pub(super) fn corners_of(rect: Rect) -> [Point; 4] {
    let (left, right, top, bottom) = (rect.x, rect.right(), rect.y, rect.bottom());
    [(left, top), (right, top), (right, bottom), (left, bottom)].map(|(x, y)| Point { x, y })
}

/// Whether the way from `a` over `b` to `c` bends clockwise on the screen.
fn turns_right(a: Point, b: Point, c: Point) -> bool {
    (b.x - a.x) * (c.y - a.y) > (b.y - a.y) * (c.x - a.x)
}

/// Returns the closed, clockwise line around some points (Andrew's monotone chain).
fn convex_hull(mut points: Vec<Point>) -> Vec<Point> {
    points.sort_by(|a, b| a.x.total_cmp(&b.x).then(a.y.total_cmp(&b.y)));
    let half = |points: &mut dyn Iterator<Item = &Point>| {
        let mut chain: Vec<Point> = Vec::new();
        for &point in points {
            while matches!(chain[..], [.., a, b] if !turns_right(a, b, point)) {
                chain.pop();
            }
            chain.push(point);
        }
        chain
    };
    let mut hull = half(&mut points.iter());
    hull.extend(half(&mut points.iter().rev()).into_iter().skip(1));
    hull
}
