//! The line that shows a partition: straight if the sides allow it, and otherwise a curve between their cards or a
//! loop around one side.

use super::arrange::sin_cos;
use super::outline::{corners_of, encloses, outline};
use super::partitions::Region;
use super::{NodeLayout, Point, Rect, StageLayout, Wire};
use crate::drawing::distance;

/// The number of directions to try for a straight line.
const DIRECTIONS: u8 = 36;
/// A level or upright line is preferred to a slanted one with up to this many times its clearance.
const UPRIGHT_BONUS: f32 = 3.0;
/// The least gap that a straight line passes through, and how far it runs on beyond the cards, at unit 1.
const CLEARANCE_MIN: f32 = 4.0;
const OVERSHOOT: f32 = 36.0;
const LOOP_MARGIN: f32 = 6.0;
/// How often the corners of a crooked border are cut.
const SMOOTHING_PASSES: usize = 3;

type Shape = fn(&NodeLayout) -> Rect;
/// A line keeps clear of the trays if it can, and otherwise only of the cards.
const SHAPES: [Shape; 2] = [|node| node.footprint, |node| node.rect];

impl StageLayout {
    /// Returns the lines between the sides of the partition, each as a series of points.
    pub fn dividers(&self, regions: &[Region]) -> Vec<Vec<Point>> {
        if let [one, other] = regions {
            let straight =
                |shape| self.straight_divider(&self.corners(one, shape), &self.corners(other, shape));
            if let Some(line) = SHAPES.into_iter().find_map(straight) {
                return vec![line];
            }
        }
        let borders = regions.iter().flat_map(|region| region.borders.iter().copied()).collect();
        let smooth = |line: Vec<Point>| {
            let curve = (0..SMOOTHING_PASSES).fold(line.clone(), |line, _| with_corners_cut(&line));
            if self.crosses_card(&curve) && !self.crosses_card(&line) { line } else { curve }
        };
        let curves: Vec<Vec<Point>> = joined(borders).into_iter().map(smooth).collect();
        // Two curves would suggest three sides.
        let crosses_card = curves.iter().any(|curve| self.crosses_card(curve));
        let is_ambiguous = regions.len() == 2 && (curves.len() > 1 || crosses_card);
        let mut sides: Vec<&Region> = regions.iter().filter(|_| is_ambiguous).collect();
        sides.sort_by_cached_key(|side| side.nodes.len());
        let mut loops =
            sides.into_iter().flat_map(|side| SHAPES.map(|shape| self.loop_around(side, shape))).flatten();
        loops.next().map_or(curves, |line| vec![line])
    }

    /// Returns a closed line around a side's cards, unless it would cross a card or enclose another side's.
    fn loop_around(&self, region: &Region, shape: Shape) -> Option<Vec<Point>> {
        let (own, others): (Vec<_>, Vec<_>) =
            self.nodes.iter().partition(|node| region.nodes.contains(&node.card.node));
        let own: Vec<Rect> = own.into_iter().map(shape).collect();
        let line = outline(&own, LOOP_MARGIN * self.unit);
        let has_stranger = others.iter().any(|node| encloses(&line, node.rect.centre()));
        (!has_stranger && !self.crosses_card(&line)).then_some(line)
    }

    fn crosses_card(&self, line: &[Point]) -> bool {
        self.nodes.iter().any(|node| line.windows(2).any(|ends| node.rect.is_crossed_by(ends[0], ends[1])))
    }

    fn corners(&self, region: &Region, shape: Shape) -> Vec<Point> {
        let rects = self.nodes.iter().filter(|node| region.nodes.contains(&node.card.node)).map(shape);
        rects.flat_map(corners_of).collect()
    }

    fn straight_divider(&self, one: &[Point], other: &[Point]) -> Option<Vec<Point>> {
        let gaps = (0..2 * DIRECTIONS).filter_map(|step| {
            let (y, x) = sin_cos(f64::from(step) / f64::from(2 * DIRECTIONS));
            let normal = Point { x, y };
            let (near, far) = (extent(one, normal).1, extent(other, normal).0);
            let bonus = if step % (DIRECTIONS / 2) == 0 { UPRIGHT_BONUS } else { 1.0 };
            (far - near >= CLEARANCE_MIN * self.unit).then_some((
                bonus * (far - near),
                normal,
                near.midpoint(far),
            ))
        });
        let (_, normal, offset) = gaps.max_by(|a, b| a.0.total_cmp(&b.0))?;
        let along = Point { x: -normal.y, y: normal.x };
        let (start, end) = extent(&[one, other].concat(), along);
        let overshoot = OVERSHOOT * self.unit;
        let at =
            |way: f32| Point { x: offset * normal.x + way * along.x, y: offset * normal.y + way * along.y };
        let stage = Rect { x: 0.0, y: 0.0, width: self.size.width, height: self.size.height };
        let points = (0..=100_u8)
            .map(|step| at(start - overshoot).towards(at(end + overshoot), f32::from(step) / 100.0));
        let mut visible = points.filter(|&point| stage.contains(point));
        Some(vec![visible.next()?, visible.next_back()?])
    }
}

impl Wire {
    /// Whether the link is cut because its ends are on different sides, so that it needs no mark of its own.
    pub fn crosses_partition(&self, regions: &[Region]) -> bool {
        let side = |node| regions.iter().position(|region| region.nodes.contains(&node));
        matches!((side(self.link.low), side(self.link.high)), (Some(one), Some(other)) if one != other)
    }
}

/// Returns how far points reach against a direction and along it.
fn extent(points: &[Point], direction: Point) -> (f32, f32) {
    let distances = points.iter().map(|point| point.x * direction.x + point.y * direction.y);
    distances.fold((f32::MAX, f32::MIN), |(least, most), way| (least.min(way), most.max(way)))
}

/// Joins segments that share an end into lines.
fn joined(mut segments: Vec<(Point, Point)>) -> Vec<Vec<Point>> {
    let touches = |a: Point, b: Point| distance(a, b) < 1.0;
    segments.retain(|&(from, to)| !touches(from, to));
    let mut lines = Vec::new();
    while let Some((from, to)) = segments.pop() {
        let mut line = vec![from, to];
        // Each pass extends one end.
        for _ in 0..2 {
            while let Some(&end) = line.last()
                && let Some(index) = segments.iter().position(|&(a, b)| touches(a, end) || touches(b, end))
            {
                let (a, b) = segments.swap_remove(index);
                line.push(if touches(a, end) { b } else { a });
            }
            line.reverse();
        }
        lines.push(line);
    }
    lines
}

/// One pass of Chaikin's algorithm, which turns a polyline into a curve.
fn with_corners_cut(line: &[Point]) -> Vec<Point> {
    let inner = line.windows(2).flat_map(|ends| [0.25, 0.75].map(|share| ends[0].towards(ends[1], share)));
    line.first().copied().into_iter().chain(inner).chain(line.last().copied()).collect()
}
