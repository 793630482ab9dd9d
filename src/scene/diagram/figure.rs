//! A standalone diagram, with lane names on the left, space for every message label, and clipped edges when it shows
//! part of a longer run.

use super::sketch::{Pen, point};
use super::{Diagram, Flight, Happening, Metrics};
use crate::scene::Size;
use crate::scene::drawing::{Anchor, Course, Drawing, Ink, Part, Shape, Sign};
use crate::scene::stage::place::{ON_IT, OR_NEAR, Point, Rect, Wish, place};

/// The distance of lanes, in CSS pixels.
const PITCH: f32 = 54.0;
/// The minimum and maximum step width. Steps are as narrow as their labels allow, so text scales up on a slide.
const COLUMN: (f32, f32) = (24.0, 60.0);
/// The widest where there are only a few.
const FEW: f32 = 110.0;
/// How wide the steps of a run are together, at least.
const STEPS_WIDTH: f32 = 440.0;
/// How much wider steps become at a time until every message's words have room.
const WIDER: f32 = 1.12;
/// How much of all words may be covered: a little at the edges does not hurt.
const COVERED_MAX: f32 = 0.003;
/// How much of the width and the height of words may be covered without hurting, in CSS pixels.
const EDGES: (f32, f32) = (12.0, 7.0);
/// The room above the first lane.
const TOP: f32 = 46.0;
/// The room on either side of the steps, in which arrows and marks end.
const EDGE: f32 = 18.0;
/// The character widths of labels and names.
const LETTER: (f32, f32) = (7.3, 9.2);
/// The height of a label.
const LABEL_HEIGHT: f32 = 16.0;

/// How the words beside messages find their places.
#[derive(Clone, Copy)]
struct Placing {
    /// Whether those choose first that have the least choice, and not those that were sent first.
    is_tightest_first: bool,
    /// How far from their lines they may stand.
    aside: &'static [f32],
    /// How many messages have words.
    most: usize,
}

/// The diagram as a drawing that stands on its own. What lies outside its stretch is outside its window.
pub fn figure(diagram: &Diagram) -> Drawing {
    let (_, metrics, placing) = narrowest(diagram);
    let mut pen = Pen::new(diagram, metrics);
    pen.draw();
    let (size, window) = extent(diagram, &pen, metrics);
    for (at, words, _) in signs(diagram, metrics, window) {
        pen.text(at, Anchor::Middle, words, Ink::Label);
    }
    for (flight, at) in labels(diagram, &pen, metrics, window, Placing { most: usize::MAX, ..placing }).0 {
        pen.text(at, Anchor::Middle, &words(flight), Ink::Label);
    }
    let left = window.x;
    for (index, lane) in diagram.lanes.iter().enumerate() {
        let at = point(left - 10.0, metrics.y(index) + 4.5);
        pen.text(at, Anchor::End, &lane.name, Ink::LaneName(lane.owner));
    }
    let mut parts = pen.parts;
    for part in &mut parts {
        go_on(part, diagram, metrics);
    }
    parts.retain_mut(|part| match part.ink {
        Ink::LaneName(_) => true,
        // The words say it.
        Ink::Copy => false,
        _ => cut(&mut part.shape, window),
    });
    Drawing { size, unit: 1.0, window: Some(window), parts }
}

/// The way to place words that leaves none covered and needs the narrowest steps.
fn narrowest(diagram: &Diagram) -> (bool, Metrics, Placing) {
    let [one, other] = [false, true].map(|is_tightest_first| laid_out(diagram, is_tightest_first));
    if (other.0, other.1.column) < (one.0, one.1.column) { other } else { one }
}

/// Steps as wide as the words need, how these are placed then, and whether some are covered all the same.
fn laid_out(diagram: &Diagram, is_tightest_first: bool) -> (bool, Metrics, Placing) {
    let mut metrics = metrics(diagram);
    let on_it = Placing { is_tightest_first, aside: ON_IT, most: SAMPLE };
    while metrics.column < COLUMN.1 && crowding(diagram, metrics, on_it) > COVERED_MAX {
        metrics = widened(diagram, metrics, COLUMN.1);
    }
    // Words that find no free place on their lines stand beside them.
    let is_crowded = crowding(diagram, metrics, on_it) > COVERED_MAX;
    let placing = if is_crowded { Placing { aside: OR_NEAR, ..on_it } } else { on_it };
    let mut wider = metrics;
    while is_covered(diagram, wider, placing) {
        if wider.column >= FEW {
            return (true, metrics, placing);
        }
        wider = widened(diagram, wider, FEW);
    }
    (false, wider, placing)
}

/// Where a longer run was cut, lanes and what held of nodes go on beyond the edge.
fn go_on(part: &mut Part, diagram: &Diagram, metrics: Metrics) {
    let (first, last) = (metrics.x(diagram.from), metrics.x(diagram.to));
    let is_at = |x: f32, edge: f32| (x - edge).abs() < 0.5;
    let (more_before, more_behind) = (diagram.from > 0, diagram.to < diagram.length);
    match (&mut part.shape, part.ink) {
        (Shape::Line(from, to), Ink::Lane | Ink::LaneDown) => {
            if more_before && is_at(from.x, first) {
                from.x -= BEYOND;
            }
            if more_behind && is_at(to.x, last) {
                to.x += BEYOND;
            }
        }
        (Shape::Rect(rect, _), Ink::Promise(_) | Ink::Accepted(_) | Ink::Band) => {
            if more_behind && is_at(rect.x + rect.width, last) {
                rect.width += BEYOND;
            }
            if more_before && is_at(rect.x, first) {
                rect.x -= BEYOND;
                rect.width += BEYOND;
            }
        }
        _ => (),
    }
}

/// How far beyond the window a line is drawn: it may begin thousands of steps before, and TeX counts to 16383.
const BEYOND: f32 = 60.0;

/// Clips a shape to the window. Returns `false` if it lies entirely outside.
fn cut(shape: &mut Shape, window: Rect) -> bool {
    let (low, high) = (window.x - BEYOND, window.x + window.width + BEYOND);
    let is_near = |point: &Point| (low..=high).contains(&point.x);
    match shape {
        Shape::Line(from, to) => {
            let (begin, end) = (*from, *to);
            if begin.x.max(end.x) < low || begin.x.min(end.x) > high {
                return false;
            }
            let at = |x: f32| begin.towards(end, (x - begin.x) / (end.x - begin.x));
            let kept = |point: Point| {
                let x = point.x.max(low).min(high);
                if is_near(&point) { point } else { at(x) }
            };
            (*from, *to) = (kept(begin), kept(end));
            true
        }
        Shape::Polygon(points) => points.iter().any(is_near),
        Shape::Bend(points) => points.iter().any(is_near),
        Shape::Rect(rect, _) => rect.x <= high && rect.x + rect.width >= low,
        Shape::Circle(at, _) | Shape::Text(at, _, _) => is_near(at),
    }
}

fn metrics(diagram: &Diagram) -> Metrics {
    #[expect(clippy::cast_precision_loss, reason = "fewer than 2^24 steps")]
    let steps = (diagram.to - diagram.from).max(1) as f32;
    with_column(diagram, (STEPS_WIDTH / steps).clamp(COLUMN.0, FEW))
}

fn widened(diagram: &Diagram, metrics: Metrics, most: f32) -> Metrics {
    with_column(diagram, (metrics.column * WIDER).min(most))
}

/// Whether words of two messages lie on each other, and not just with their edges.
fn is_covered(diagram: &Diagram, metrics: Metrics, placing: Placing) -> bool {
    let pen = Pen::new(diagram, metrics);
    let (_, window) = extent(diagram, &pen, metrics);
    let (_, rects) = labels(diagram, &pen, metrics, window, placing);
    let core = |rect: &Rect| Rect::around(rect.centre(), rect.width - EDGES.0, rect.height - EDGES.1);
    let cores: Vec<Rect> = rects.iter().map(core).collect();
    cores.iter().enumerate().any(|(at, one)| cores[..at].iter().any(|other| one.overlap(other) > 0.0))
}

fn with_column(diagram: &Diagram, column: f32) -> Metrics {
    let longest = diagram.lanes.iter().map(|lane| lane.name.chars().count()).max().unwrap_or(0);
    #[expect(clippy::cast_precision_loss, reason = "fewer than 2^24 steps")]
    let from = diagram.from as f32;
    let left = letters(longest, LETTER.1) + 24.0 + EDGE - from * column;
    Metrics { column, pitch: PITCH, left, top: TOP, unit: 1.0 }
}

/// How large the picture is, and where in it the steps are.
fn extent(diagram: &Diagram, pen: &Pen<'_>, metrics: Metrics) -> (Size, Rect) {
    let is_whole = diagram.to == diagram.length;
    let right = if is_whole { Metrics::RIGHT - EDGE } else { EDGE };
    let size = Size { width: metrics.x(diagram.to) + right, height: pen.floor() + Metrics::BOTTOM };
    let x = metrics.x(diagram.from) - EDGE;
    (size, Rect { x, y: 0.0, width: size.width - x, height: size.height })
}

/// The width of `count` characters.
fn letters(count: usize, each: f32) -> f32 {
    #[expect(clippy::cast_precision_loss, reason = "labels are short")]
    let count = count as f32;
    count * each
}

/// How many messages tell how crowded a picture is: a long run is as crowded as its beginning.
const SAMPLE: usize = 400;

/// How much of all words would be covered by others, from 0 to 1.
fn crowding(diagram: &Diagram, metrics: Metrics, placing: Placing) -> f32 {
    let pen = Pen::new(diagram, metrics);
    let (_, window) = extent(diagram, &pen, metrics);
    let (_, rects) = labels(diagram, &pen, metrics, window, placing);
    let area: f32 = rects.iter().map(|rect| rect.width * rect.height).sum();
    let signs = rects_of_signs(diagram, metrics, window);
    let mut covered = 0.0;
    for (at, rect) in rects.iter().enumerate() {
        covered += rects[..at].iter().chain(&signs).map(|other| rect.overlap(other)).sum::<f32>();
    }
    covered / area.max(1.0)
}

/// Crashes, restarts and timers in words, each with its place and width: a printed picture has no tooltips.
fn signs(diagram: &Diagram, metrics: Metrics, window: Rect) -> Vec<(Point, &str, f32)> {
    let is_named = |sign: &&Happening| matches!(sign.sign, Sign::Crash | Sign::Restart | Sign::Timer);
    let mut signs: Vec<(Point, &str, f32)> = Vec::new();
    for sign in diagram.happenings.iter().filter(is_named) {
        // A timer is named once, as messages are that say the same.
        if sign.sign == Sign::Timer && signs.iter().any(|(_, words, _)| *words == sign.label) {
            continue;
        }
        let width = letters(sign.label.chars().count(), LETTER.0);
        let (x, lane) = (within(metrics.x(sign.at), width, window), metrics.y(sign.lane));
        // Labels go below the lane, unless they would overlap the previous label or a downward message.
        let goes_down =
            |flight: &Flight| flight.sent == sign.at && flight.from == sign.lane && flight.to > flight.from;
        let covers = |y: f32| {
            let is_near = |(at, _, other): &&(Point, &str, f32)| {
                (at.y - y).abs() < 1.0 && (at.x - x).abs() < (width + other) / 2.0 + 4.0
            };
            signs.iter().rev().take(8).find(is_near).is_some()
        };
        let goes_down = diagram.flights.iter().any(goes_down);
        let sides = if goes_down { [lane - 12.0, lane + 20.0] } else { [lane + 20.0, lane - 12.0] };
        let y = if covers(sides[0]) { sides[1] } else { sides[0] };
        signs.push((point(x, y), &sign.label, width));
    }
    signs
}

fn rects_of_signs(diagram: &Diagram, metrics: Metrics, window: Rect) -> Vec<Rect> {
    let signs = signs(diagram, metrics, window).into_iter();
    signs.map(|(at, _, width)| Rect::around(point(at.x, at.y - 4.0), width, LABEL_HEIGHT)).collect()
}

/// What messages say, clear of other words and of the lanes where that is possible; and the ground that the words take.
fn labels<'a>(
    diagram: &'a Diagram,
    pen: &Pen<'_>,
    metrics: Metrics,
    window: Rect,
    placing: Placing,
) -> (Vec<(&'a Flight, Point)>, Vec<Rect>) {
    let mut named: Vec<(&Flight, Wish)> = diagram
        .flights
        .iter()
        .filter(|flight| !flight.repeats || flight.is_copy)
        .filter_map(|flight| Some((flight, wish(flight, pen, metrics, window)?)))
        .take(placing.most)
        .collect();
    if placing.is_tightest_first {
        named.sort_by(|(_, one), (_, other)| one.room().total_cmp(&other.room()));
    }
    let wishes: Vec<Wish> = named.iter().map(|(_, wish)| *wish).collect();
    let places = place(&wishes, &obstacles(diagram, pen, metrics, window), placing.aside);
    let mut labels = Vec::new();
    let mut rects = Vec::new();
    for ((flight, wish), at) in named.iter().zip(places) {
        let x = within(at.x, wish.width, window);
        labels.push((*flight, point(x, at.y + 4.0)));
        rects.push(Rect::around(point(x, at.y), wish.width, wish.height));
    }
    (labels, rects)
}

/// What words should leave free: the lanes, the marks of what was lost and chosen, and other words.
fn obstacles(diagram: &Diagram, pen: &Pen<'_>, metrics: Metrics, window: Rect) -> Vec<Rect> {
    let mut obstacles = rects_of_signs(diagram, metrics, window);
    for flight in &diagram.flights {
        let from = point(metrics.x(flight.sent), metrics.y(flight.from));
        let (tip, course) = pen.tip(flight, from, metrics.y(flight.to));
        if course == Course::Lost {
            obstacles.push(Rect::around(tip, 14.0, 14.0));
        }
    }
    for choice in diagram.happenings.iter().filter(|happening| happening.is_choice) {
        obstacles.push(Rect { x: metrics.x(choice.at) - 3.0, y: 0.0, width: 6.0, height: window.height });
    }
    for lane in 0..diagram.lanes.len() {
        // Words may stand on its edge: they have a rim, and are worse off on other words.
        let y = metrics.y(lane) - 2.0;
        obstacles.push(Rect { x: window.x, y, width: window.width, height: 4.0 });
    }
    obstacles
}

/// What a message says, with the mark of a duplicate.
fn words(flight: &Flight) -> String {
    if flight.is_copy { format!("{} ×2", flight.label) } else { flight.label.clone() }
}

/// The part of a message's line that is inside the window, and how large its words are; nothing if none is.
fn wish(flight: &Flight, pen: &Pen<'_>, metrics: Metrics, window: Rect) -> Option<Wish> {
    let from = point(metrics.x(flight.sent), metrics.y(flight.from));
    let (tip, _) = pen.tip(flight, from, metrics.y(flight.to));
    let (left, right) = (window.x, window.x + window.width);
    let at = |x: f32| if tip.x > from.x { from.towards(tip, (x - from.x) / (tip.x - from.x)) } else { from };
    let begin: Point = if from.x < left { at(left) } else { from };
    let end: Point = if tip.x > right { at(right) } else { tip };
    let width = letters(words(flight).chars().count(), LETTER.0);
    (begin.x < end.x).then_some(Wish { from: begin, to: end, width, height: LABEL_HEIGHT })
}

/// The middle nearest to `x` at which something of this width is inside the window.
fn within(x: f32, width: f32, window: Rect) -> f32 {
    let (low, high) = (window.x + width / 2.0 + 2.0, window.x + window.width - width / 2.0 - 2.0);
    x.min(high).max(low)
}
