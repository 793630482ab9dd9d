//! The horizontal axis of a timed run, on which distances are milliseconds instead of steps.

use super::sketch::{Pen, point};
use super::{Diagram, Metrics, Stretch, figure};
use crate::scene::Size;
use crate::scene::drawing::Drawing;
use crate::sim::{History, Time};
use crate::text::{milliseconds, time_number};

/// The least distance between two numbers on the axis, in pixels at unit 1.
const LABEL_DISTANCE: f32 = 64.0;
/// The most steps that the page draws at once.
#[cfg(feature = "ui")]
const STEPS_MAX: usize = 1_000;

/// A span of time, laid out from left to right.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TimeAxis {
    start: Time,
    span: Time,
    left: f32,
    width: f32,
    /// The steps that are drawn.
    pub stretch: Stretch,
    /// The time of each of them, from the first step at which one of their messages was sent.
    first: usize,
    times: Vec<Time>,
}

fn time_at(history: &History, position: usize) -> Time {
    history.at(position).world.time().unwrap_or_default()
}

/// Halves a span of ticks until it is narrow enough to tell the latest steps apart.
#[cfg(feature = "ui")]
fn uncrowded(history: &History, span: f64) -> f64 {
    const LEGIBLE_STEPS: usize = 100;
    const HALVINGS_MAX: f64 = 4.0;
    // Measuring only now and then keeps the scale steady during playback.
    let end = history.position() / LEGIBLE_STEPS * LEGIBLE_STEPS;
    let start = end.checked_sub(LEGIBLE_STEPS).filter(|&start| history.at(start + 1).world.time().is_some());
    let Some(start) = start else { return span };
    let legible_span = (time_at(history, end) - time_at(history, start)).ticks().max(1.0);
    let halvings = (span / legible_span).log2().round().clamp(0.0, HALVINGS_MAX);
    span / halvings.exp2()
}

impl TimeAxis {
    /// The window of the page's diagram around the cursor, up to the step `until`. At a zoom of 1 it shows two timeouts
    /// or a few round trips. Returns `None` if time is off.
    #[cfg(feature = "ui")]
    pub fn around_cursor(history: &History, until: usize, size: Size, zoom: f32) -> Option<Self> {
        let timing = history.world().timing()?;
        let usual =
            timing.shortest_timeout().times(5).max(timing.default_delay().max.times(24)).ticks() / 2.0;
        let span = Time::from_ticks(uncrowded(history, usual) / f64::from(zoom)).max(Time::ms(1));
        // The window moves on by half its width when the cursor nears its end.
        let half = span.0 / 2;
        let now = time_at(history, history.position());
        let start = Time((now + Time(span.0 / 8)).0 / half * half) - Time(half);
        let last = until.min(history.line().len() - 1);
        let is_timed = |&at: &usize| history.at(at).world.time().is_some();
        let earlier = (0..=history.position()).rev().take(STEPS_MAX).take_while(is_timed);
        let from = earlier.take_while(|&at| time_at(history, at) >= start).last()?.saturating_sub(1);
        let later = (history.position()..=last).take(STEPS_MAX).take_while(is_timed);
        let to = later.take_while(|&at| time_at(history, at) <= start + span).last()?;
        // The lanes' names lie over the left edge.
        let left = 64.0;
        Some(Self::new(
            history,
            Stretch { from, to },
            start,
            span,
            left,
            (size.width - left - 30.0).max(100.0),
        ))
    }

    /// The axis of an exported picture. Returns `None` unless time passes in these steps, and stays on.
    pub fn of_picture(history: &History, diagram: &Diagram) -> Option<Self> {
        const WIDTH: f32 = 960.0;
        let stretch = Stretch { from: diagram.from, to: diagram.to };
        let start = time_at(history, stretch.from);
        let end = history.at(stretch.to).world.time().filter(|end| *end > start)?;
        let left = figure::names_width(diagram);
        Some(Self::new(history, stretch, start, end - start, left, WIDTH))
            .filter(|axis| axis.times.is_sorted())
    }

    fn new(history: &History, stretch: Stretch, start: Time, span: Time, left: f32, width: f32) -> Self {
        let oldest = history.at(stretch.from.saturating_sub(1)).world.in_flight().first();
        let first = oldest.map_or(stretch.from, |packet| packet.sent_at as usize).min(stretch.from);
        let times = (first..=stretch.to).map(|at| time_at(history, at)).collect();
        TimeAxis { start, span, left, width, stretch, first, times }
    }

    #[expect(clippy::cast_possible_truncation, reason = "screen coordinates are small")]
    fn x_at(&self, time: Time) -> f32 {
        let share = (time.ticks() - self.start.ticks()) / self.span.ticks();
        self.left + self.width * share.max(-1.0) as f32
    }

    /// Returns the x coordinate of a step. One outside the stretch counts as its nearest end.
    pub fn x(&self, step: usize) -> f32 {
        self.x_at(self.times[step.clamp(self.first, self.stretch.to) - self.first])
    }

    pub fn right(&self) -> f32 {
        self.left + self.width
    }

    /// Returns the last step at or shortly after an x coordinate.
    #[cfg(feature = "ui")]
    pub fn step_at(&self, x: f32) -> usize {
        const SLACK: f32 = 4.0;
        self.first + self.times.partition_point(|&time| self.x_at(time) <= x + SLACK).saturating_sub(1)
    }

    /// The labelled times with their x coordinates. The first has the unit.
    pub(super) fn labels(&self, unit: f32) -> impl Iterator<Item = (f32, String)> {
        let stride =
            Time::from_ticks(self.span.ticks() * f64::from(LABEL_DISTANCE * unit / self.width)).rounded_up();
        let first = self.start.0.next_multiple_of(stride.0);
        let times = (0..).map(move |index| Time(first) + stride.times(index));
        times.take_while(|time| *time <= self.start + self.span).map(move |time| {
            (self.x_at(time), if time.0 == first { milliseconds(time.0) } else { time_number(time.0) })
        })
    }

    /// Lays out a diagram for the page.
    #[cfg(feature = "ui")]
    pub fn sketch(&self, diagram: &Diagram, metrics: Metrics) -> Drawing {
        let mut pen = Pen::in_time(diagram, metrics, self);
        pen.draw();
        let size = Size { width: self.right(), height: metrics.size(0, diagram.lanes.len()).height };
        Drawing { size, unit: 1.0, window: None, parts: pen.parts }
    }

    /// Lays out a diagram as a standalone drawing.
    pub fn figure(&self, diagram: &Diagram) -> Drawing {
        let metrics = figure::with_column(diagram, figure::COLUMN.0);
        let mut pen = Pen::in_time(diagram, metrics, self);
        pen.draw();
        let size =
            Size { width: self.right() + Metrics::RIGHT, height: pen.bottom() + metrics.bottom_margin() };
        let left = self.left - figure::EDGE;
        let window = crate::scene::Rect { x: left, y: 0.0, width: size.width - left, height: size.height };
        for (index, lane) in diagram.lanes.iter().enumerate() {
            let at = point(left - 10.0, metrics.y(index) + 4.5);
            pen.text(at, crate::scene::Anchor::End, &lane.name, crate::scene::Ink::LaneName(lane.owner));
        }
        let drawing = Drawing { size, unit: 1.0, window: Some(window), parts: pen.parts };
        figure::with_room_for_last_labels(drawing, diagram)
    }
}
