//! A standalone diagram, with lane names on the left, space for every message label, and clipped edges when it shows
//! part of a longer run.

use super::line_labels::{LabelRequest, ON_LINE, OR_NEAR, place};
use super::sketch::{Pen, point};
use super::{Diagram, Flight, Happening, Lane, Metrics};
use crate::scene::Size;
use crate::scene::drawing::{Anchor, Delivery, Drawing, Ink, Part, Shape, Sign};
use crate::scene::{Point, Rect};

/// The distance between lanes, in CSS pixels.
const PITCH: f32 = 54.0;
/// The minimum and maximum step width. Steps are as narrow as their labels allow, so text scales up on a slide.
pub(super) const COLUMN: (f32, f32) = (24.0, 60.0);
/// The maximum step width for short runs, or when labels would otherwise overlap.
const WIDE_COLUMN: f32 = 110.0;
/// The minimum total width of all steps.
const STEPS_WIDTH: f32 = 440.0;
/// The factor by which steps are repeatedly widened until every label fits.
const GROWTH: f32 = 1.12;
/// The fraction of the total label area that may be covered. Slight overlap at the edges is harmless.
const COVERED_MAX: f32 = 0.003;
/// The width and height of a label's margin, which may be covered, in CSS pixels.
const EDGES: (f32, f32) = (12.0, 7.0);
/// The space above the first lane.
const TOP: f32 = 46.0;
/// The space on either side of the steps, for the ends of arrows and markers.
pub(super) const EDGE: f32 = 18.0;
/// The font size of lane names.
const NAME_SIZE: f32 = 15.0;
/// The height of a label.
const LABEL_HEIGHT: f32 = 16.0;

/// The options for placing message labels.
#[derive(Clone, Copy)]
struct Placement {
    /// Whether the labels with the least room are placed first. Otherwise labels are placed in send order.
    is_tightest_first: bool,
    /// The allowed offsets of a label from its line.
    aside: &'static [f32],
    lanes: LaneLines,
    /// The maximum number of labels to place.
    most: usize,
}

/// How labels treat the lines of the lanes.
#[derive(Clone, Copy, PartialEq)]
enum LaneLines {
    Avoid,
    Cover,
}

/// Lays out the diagram as a standalone drawing, clipped to its range of steps.
pub fn figure(diagram: &Diagram) -> Drawing {
    let Layout { metrics, placement, .. } = best_layout(diagram);
    let mut pen = Pen::new(diagram, metrics);
    pen.draw();
    let (size, window) = extent(diagram, &pen, metrics);
    for (at, label, _) in event_labels(diagram, metrics, window) {
        pen.text(at, Anchor::Middle, label, Ink::Label);
    }
    for (flight, at) in labels(diagram, &pen, metrics, window, Placement { most: usize::MAX, ..placement }).0
    {
        pen.text(at, Anchor::Middle, &flight_label(flight), Ink::Label);
    }
    let left = window.x;
    for (index, lane) in diagram.lanes.iter().enumerate() {
        let at = point(left - 10.0, metrics.y(index) + 4.5);
        pen.text(at, Anchor::End, &lane.name, Ink::LaneName(lane.owner));
    }
    let mut parts = pen.parts;
    for part in &mut parts {
        extend_past_edges(part, diagram, metrics);
    }
    parts.retain_mut(|part| match part.ink {
        Ink::LaneName(_) => true,
        // The label already marks duplicates.
        Ink::Copy => false,
        _ => clip(&mut part.shape, window),
    });
    let drawing = Drawing { size, unit: 1.0, window: Some(window), parts };
    with_room_for_last_labels(drawing, diagram)
}

/// Widens a picture that shows the end of a run, so that no label is cut off there.
pub(super) fn with_room_for_last_labels(mut drawing: Drawing, diagram: &Diagram) -> Drawing {
    if diagram.to < diagram.length {
        return drawing;
    }
    let label_ends = drawing.parts.iter().filter_map(|part| match &part.shape {
        Shape::Text(at, Anchor::Start, text) => Some(at.x + label_width(text)),
        _ => None,
    });
    drawing.size.width = label_ends.fold(drawing.size.width, f32::max);
    drawing.window = drawing.window.map(|window| Rect { width: drawing.size.width - window.x, ..window });
    drawing
}

/// A step width, and how labels are placed at that width.
struct Layout {
    metrics: Metrics,
    placement: Placement,
    has_overlap: bool,
}

/// Lets labels cover the lanes only if that is the one way to keep them off each other.
fn best_layout(diagram: &Diagram) -> Layout {
    let between_lanes = narrowest(diagram, LaneLines::Avoid);
    if !between_lanes.has_overlap {
        return between_lanes;
    }
    let over_lanes = narrowest(diagram, LaneLines::Cover);
    if over_lanes.has_overlap { between_lanes } else { over_lanes }
}

/// Returns the layout with the narrowest steps, preferring one in which no labels overlap.
fn narrowest(diagram: &Diagram, lanes: LaneLines) -> Layout {
    let on_line = Placement { is_tightest_first: false, aside: ON_LINE, lanes, most: SAMPLE };
    let in_send_order = laid_out(diagram, on_line);
    let tightest_first = laid_out(diagram, Placement { is_tightest_first: true, ..on_line });
    let cost = |layout: &Layout| (layout.has_overlap, layout.metrics.column);
    if cost(&tightest_first) < cost(&in_send_order) { tightest_first } else { in_send_order }
}

/// Widens the steps until the labels fit.
fn laid_out(diagram: &Diagram, on_line: Placement) -> Layout {
    let mut metrics = metrics(diagram);
    while metrics.column < COLUMN.1 && crowding(diagram, metrics, on_line) > COVERED_MAX {
        metrics = widened(diagram, metrics, COLUMN.1);
    }
    // Labels that do not fit on their lines move beside them.
    let is_crowded = crowding(diagram, metrics, on_line) > COVERED_MAX;
    let placement = if is_crowded { Placement { aside: OR_NEAR, ..on_line } } else { on_line };
    let mut wider = metrics;
    while is_covered(diagram, wider, placement) {
        if wider.column >= WIDE_COLUMN {
            return Layout { metrics, placement, has_overlap: true };
        }
        wider = widened(diagram, wider, WIDE_COLUMN);
    }
    Layout { metrics: wider, placement, has_overlap: false }
}

/// Extends lanes, spans and bands past the edge where the diagram shows only part of a longer run.
fn extend_past_edges(part: &mut Part, diagram: &Diagram, metrics: Metrics) {
    let first = metrics.x(diagram.from);
    let last = metrics.x(diagram.to);
    let is_at = |x: f32, edge: f32| (x - edge).abs() < 0.5;
    let more_before = diagram.from > 0;
    let more_after = diagram.to < diagram.length;
    match (&mut part.shape, part.ink) {
        (Shape::Line(from, to), Ink::Lane | Ink::LaneDown) => {
            if more_before && is_at(from.x, first) {
                from.x -= OVERHANG;
            }
            if more_after && is_at(to.x, last) {
                to.x += OVERHANG;
            }
        }
        (Shape::Rect(rect, _), Ink::Promise(_) | Ink::Accepted(_) | Ink::Band) => {
            if more_after && is_at(rect.x + rect.width, last) {
                rect.width += OVERHANG;
            }
            if more_before && is_at(rect.x, first) {
                rect.x -= OVERHANG;
                rect.width += OVERHANG;
            }
        }
        _ => (),
    }
}

/// The distance that shapes may extend past the window. A line may start thousands of steps earlier, and TeX limits
/// lengths to 16383 points.
const OVERHANG: f32 = 60.0;

/// Clips a shape to the window. Returns `false` if it lies entirely outside.
fn clip(shape: &mut Shape, window: Rect) -> bool {
    let low = window.x - OVERHANG;
    let high = window.x + window.width + OVERHANG;
    let is_near = |point: &Point| (low..=high).contains(&point.x);
    match shape {
        Shape::Line(from, to) => {
            let begin = *from;
            let end = *to;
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
    with_column(diagram, (STEPS_WIDTH / steps).clamp(COLUMN.0, WIDE_COLUMN))
}

fn widened(diagram: &Diagram, metrics: Metrics, most: f32) -> Metrics {
    with_column(diagram, (metrics.column * GROWTH).min(most))
}

/// Whether two message labels overlap by more than their margins.
fn is_covered(diagram: &Diagram, metrics: Metrics, placement: Placement) -> bool {
    let pen = Pen::new(diagram, metrics);
    let (_, window) = extent(diagram, &pen, metrics);
    let (_, rects) = labels(diagram, &pen, metrics, window, placement);
    let core = |rect: &Rect| Rect::around(rect.centre(), rect.width - EDGES.0, rect.height - EDGES.1);
    let cores: Vec<Rect> = rects.iter().map(core).collect();
    cores.iter().enumerate().any(|(at, one)| cores[..at].iter().any(|other| one.overlap(other) > 0.0))
}

/// The space to the left of the first step.
pub(super) fn names_width(diagram: &Diagram) -> f32 {
    const PADDING: f32 = 24.0;
    (NAME_SIZE * Lane::widest_name(&diagram.lanes)).ceil() + PADDING + EDGE
}

pub(super) fn with_column(diagram: &Diagram, column: f32) -> Metrics {
    #[expect(clippy::cast_precision_loss, reason = "fewer than 2^24 steps")]
    let from = diagram.from as f32;
    let left = names_width(diagram) - from * column;
    Metrics { column, pitch: PITCH, left, top: TOP, unit: 1.0 }
}

/// Returns the picture's size and the window that contains the steps.
fn extent(diagram: &Diagram, pen: &Pen<'_>, metrics: Metrics) -> (Size, Rect) {
    let is_whole = diagram.to == diagram.length;
    let right = if is_whole { Metrics::RIGHT - EDGE } else { EDGE };
    let size = Size { width: metrics.x(diagram.to) + right, height: pen.bottom() + metrics.bottom_margin() };
    let x = metrics.x(diagram.from) - EDGE;
    (size, Rect { x, y: 0.0, width: size.width - x, height: size.height })
}

fn label_width(label: &str) -> f32 {
    crate::scene::typesetting::Font::STAGE_BOLD.width(label)
}

/// The number of messages sampled to estimate crowding. The start of a long run is taken as representative.
const SAMPLE: usize = 400;

/// Returns the fraction of the total label area that other labels cover, from 0 to 1.
fn crowding(diagram: &Diagram, metrics: Metrics, placement: Placement) -> f32 {
    let pen = Pen::new(diagram, metrics);
    let (_, window) = extent(diagram, &pen, metrics);
    let (_, rects) = labels(diagram, &pen, metrics, window, placement);
    let area: f32 = rects.iter().map(|rect| rect.width * rect.height).sum();
    let event_labels = event_label_rects(diagram, metrics, window);
    let mut covered = 0.0;
    for (at, rect) in rects.iter().enumerate() {
        covered += rects[..at].iter().chain(&event_labels).map(|other| rect.overlap(other)).sum::<f32>();
    }
    covered / area.max(1.0)
}

/// Returns the position, text and width of the labels for crashes, restarts and timers. A printed picture needs them
/// because it has no tooltips.
fn event_labels(diagram: &Diagram, metrics: Metrics, window: Rect) -> Vec<(Point, &str, f32)> {
    let is_named = |sign: &&Happening| matches!(sign.sign, Sign::Crash | Sign::Restart | Sign::Timer);
    let mut event_labels: Vec<(Point, &str, f32)> = Vec::new();
    for sign in diagram.happenings.iter().filter(is_named) {
        // Each timer is labelled only once, like identical messages.
        if sign.sign == Sign::Timer && event_labels.iter().any(|(_, text, _)| *text == sign.label) {
            continue;
        }
        let width = label_width(&sign.label);
        let x = within(metrics.x(sign.at), width, window);
        let lane = metrics.y(sign.lane);
        // Labels go below the lane, unless they would overlap the previous label or a downward message.
        let goes_down =
            |flight: &Flight| flight.sent == sign.at && flight.from == sign.lane && flight.to > flight.from;
        let covers = |y: f32| {
            let is_near = |(at, _, other): &&(Point, &str, f32)| {
                (at.y - y).abs() < 1.0 && (at.x - x).abs() < (width + other) / 2.0 + 4.0
            };
            event_labels.iter().rev().take(8).find(is_near).is_some()
        };
        let goes_down = diagram.flights.iter().any(goes_down);
        let sides = if goes_down { [lane - 12.0, lane + 20.0] } else { [lane + 20.0, lane - 12.0] };
        let y = sides.into_iter().find(|&y| !covers(y)).unwrap_or(lane + 33.0);
        event_labels.push((point(x, y), &sign.label, width));
    }
    event_labels
}

fn event_label_rects(diagram: &Diagram, metrics: Metrics, window: Rect) -> Vec<Rect> {
    let event_labels = event_labels(diagram, metrics, window).into_iter();
    event_labels.map(|(at, _, width)| Rect::around(point(at.x, at.y - 4.0), width, LABEL_HEIGHT)).collect()
}

/// Places the message labels clear of lanes and other labels where possible. Returns their positions and bounds.
fn labels<'a>(
    diagram: &'a Diagram,
    pen: &Pen<'_>,
    metrics: Metrics,
    window: Rect,
    placement: Placement,
) -> (Vec<(&'a Flight, Point)>, Vec<Rect>) {
    let mut named: Vec<(&Flight, LabelRequest)> = diagram
        .flights
        .iter()
        .filter(|flight| !flight.repeats || flight.is_copy)
        .filter_map(|flight| Some((flight, label_request(flight, pen, metrics, window)?)))
        .take(placement.most)
        .collect();
    if placement.is_tightest_first {
        named.sort_by(|(_, one), (_, other)| one.room().total_cmp(&other.room()));
    }
    let requests: Vec<LabelRequest> = named.iter().map(|(_, label_request)| *label_request).collect();
    let places =
        place(&requests, &obstacles(diagram, pen, metrics, window, placement.lanes), placement.aside);
    let mut labels = Vec::new();
    let mut rects = Vec::new();
    for ((flight, label_request), at) in named.iter().zip(places) {
        let x = within(at.x, label_request.width, window);
        labels.push((*flight, point(x, at.y + 4.0)));
        rects.push(Rect::around(point(x, at.y), label_request.width, label_request.height));
    }
    (labels, rects)
}

/// Returns the areas that labels should avoid: lanes, loss and choice markers, and event labels.
fn obstacles(
    diagram: &Diagram,
    pen: &Pen<'_>,
    metrics: Metrics,
    window: Rect,
    lanes: LaneLines,
) -> Vec<Rect> {
    let mut obstacles = event_label_rects(diagram, metrics, window);
    for flight in &diagram.flights {
        let from = point(metrics.x(flight.sent), metrics.y(flight.from));
        let (tip, course) = pen.tip(flight, from, metrics.y(flight.to));
        if course == Delivery::Lost {
            obstacles.push(Rect::around(tip, 14.0, 14.0));
        }
    }
    for choice in diagram.happenings.iter().filter(|happening| happening.is_choice) {
        obstacles.push(Rect { x: metrics.x(choice.at) - 3.0, y: 0.0, width: 6.0, height: window.height });
    }
    if lanes == LaneLines::Cover {
        return obstacles;
    }
    for lane in 0..diagram.lanes.len() {
        // Labels may touch a lane's edge. They have a halo, and overlapping another label would be worse.
        let y = metrics.y(lane) - 2.0;
        obstacles.push(Rect { x: window.x, y, width: window.width, height: 4.0 });
    }
    obstacles
}

/// Returns a message's label, with a suffix if it is a duplicate.
fn flight_label(flight: &Flight) -> String {
    if flight.is_copy { format!("{} ×2", flight.label) } else { flight.label.clone() }
}

/// Returns the visible part of a message's line and the size of its label, or `None` if the line is outside the window.
fn label_request(flight: &Flight, pen: &Pen<'_>, metrics: Metrics, window: Rect) -> Option<LabelRequest> {
    let from = point(metrics.x(flight.sent), metrics.y(flight.from));
    let (tip, _) = pen.tip(flight, from, metrics.y(flight.to));
    let left = window.x;
    let right = window.x + window.width;
    let at = |x: f32| if tip.x > from.x { from.towards(tip, (x - from.x) / (tip.x - from.x)) } else { from };
    let begin: Point = if from.x < left { at(left) } else { from };
    let end: Point = if tip.x > right { at(right) } else { tip };
    let width = label_width(&flight_label(flight));
    (begin.x < end.x).then_some(LabelRequest { from: begin, to: end, width, height: LABEL_HEIGHT })
}

/// Returns the centre closest to `x` at which a label of this width fits inside the window.
fn within(x: f32, width: f32, window: Rect) -> f32 {
    let low = window.x + width / 2.0 + 2.0;
    let high = window.x + window.width - width / 2.0 - 2.0;
    x.min(high).max(low)
}
