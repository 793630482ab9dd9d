//! The chart of a measurement: for each timing, the share of its runs that have finished by a given time.

use super::rows;
use crate::drawing::{Anchor, Drawing, Ink, Part, Shape};
use crate::typesetting::{Font, Placer};
use crate::{Point, Rect, Size};
use sim::{Distribution, Finish, Measurement, Sample, Time};
use text::{milliseconds, say, time_number};

/// The height of a line of text, in pixels at unit 1.
const LINE: f32 = 22.0;
/// Where the legend's text begins.
const LEGEND_INDENT: f32 = 52.0;
const LEGEND_FONT: Font = Font::bold(15.0);
const AXIS_FONT: Font = Font::regular(14.0);

pub struct Chart<'a> {
    measurement: &'a Measurement,
    results: &'a [Distribution],
    size: Size,
    unit: f32,
    /// The area of the curves.
    plot: Rect,
    /// The time at the right edge, and the distance between the labelled times.
    end: Time,
    stride: Time,
}

/// A run on one of the curves.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ChartPoint {
    /// The index of the curve's timing.
    pub timing: usize,
    pub sample: Sample,
    pub at: Point,
}

impl<'a> Chart<'a> {
    pub fn new(measurement: &'a Measurement, results: &'a [Distribution], size: Size) -> Self {
        let unit = (size.width / 760.0).min(size.height / 340.0).clamp(0.9, 2.0);
        #[expect(clippy::cast_precision_loss, reason = "at most four")]
        let legend = measurement.timings.len() as f32 * LINE;
        let top = (legend + 2.0 * LINE) * unit;
        let left = 52.0 * unit;
        let plot = Rect {
            x: left,
            y: top,
            width: size.width - left - 40.0 * unit,
            height: size.height - top - 1.4 * LINE * unit,
        };
        // An unfinished run's curve goes on to the limit.
        let limits = || measurement.timings.iter().map(|timing| measurement.limit(timing));
        let slowest =
            |(runs, limit): (&Distribution, Time)| Some(runs.percentile(100)?.time.unwrap_or(limit));
        let slowest =
            results.iter().zip(limits()).filter_map(slowest).max().or(limits().max()).unwrap_or_default();
        let stride =
            Time::from_ticks(slowest.ticks() * f64::from(72.0 * unit / plot.width.max(1.0))).rounded_up();
        Chart { measurement, results, size, unit, plot, end: slowest.max(stride), stride }
    }

    #[expect(clippy::cast_possible_truncation, reason = "screen coordinates are small")]
    fn x(&self, time: Time) -> f32 {
        self.plot.x + self.plot.width * (time.ticks() / self.end.ticks()) as f32
    }

    #[expect(clippy::cast_precision_loss, reason = "used only for screen positions")]
    fn y(&self, runs: u32, of: u32) -> f32 {
        self.plot.bottom() - self.plot.height * runs as f32 / of.max(1) as f32
    }

    /// A curve with unfinished runs stops at its limit, because nothing is known beyond that.
    fn end_of(&self, timing: usize) -> Time {
        let limit = self.measurement.limit(&self.measurement.timings[timing]);
        if self.results[timing].unfinished() > 0 { limit } else { self.end }
    }

    /// An unfinished run stands at the end of its curve.
    fn position(&self, timing: usize, sample: Sample) -> Point {
        let distribution = &self.results[timing];
        let finished = distribution.measured() - distribution.unfinished();
        Point {
            x: self.x(sample.time.unwrap_or_else(|| self.end_of(timing))),
            y: self.y(sample.rank.min(finished), distribution.measured()),
        }
    }

    /// Returns the run whose part of a curve is nearest to a point.
    pub fn nearest(&self, pointer: Point) -> Option<ChartPoint> {
        let points = self.results.iter().enumerate().flat_map(|(timing, distribution)| {
            distribution.samples().map(move |sample| ChartPoint {
                timing,
                sample,
                at: self.position(timing, sample),
            })
        });
        let distance = |point: &ChartPoint| crate::drawing::distance(point.at, pointer);
        points.min_by(|a, b| distance(a).total_cmp(&distance(b)))
    }

    pub fn title(&self) -> String {
        let key = match self.measurement.common_finish() {
            Some(Finish::Decision) => "measure-axis-decision",
            Some(Finish::Election) => "measure-axis-election",
            None => "measure-axis-mixed",
        };
        say(key, &[])
    }

    pub fn drawing(&self) -> Drawing {
        let mut parts = self.axes();
        parts.extend(self.legend());
        for index in (0..self.results.len()).filter(|&index| self.results[index].measured() > 0) {
            parts.push(Part::new(Shape::Polygon(self.curve(index)), Ink::Curve(index)));
        }
        Drawing { size: self.size, unit: self.unit, parts }
    }

    fn axes(&self) -> Vec<Part> {
        let text = |x, y, anchor, text| Part::new(Shape::Text(Point { x, y }, anchor, text), Ink::AxisText);
        let mut parts =
            vec![text(self.plot.x, self.plot.y - 0.55 * LINE * self.unit, Anchor::Start, self.title())];
        for percent in [0, 50, 100] {
            let y = self.y(percent, 100);
            let line =
                Shape::Line(Point { x: self.plot.x, y }, Point { x: self.plot.x + self.plot.width, y });
            parts.push(Part::new(line, Ink::Lane));
            let label = say("percent", &[("number", percent.into())]);
            parts.push(text(self.plot.x - 8.0 * self.unit, y + 4.0 * self.unit, Anchor::End, label));
        }
        let count = self.end.0 / self.stride.0;
        let mut placer = Placer::new(self.size);
        // The last time has the unit, so it has priority.
        for time in (0..=count).rev().map(|index| self.stride.times(index)) {
            let label =
                if time == self.stride.times(count) { milliseconds(time.0) } else { time_number(time.0) };
            let at = Point { x: self.x(time), y: self.plot.bottom() + LINE * self.unit };
            let spot = Rect::around(at, AXIS_FONT.width(&label) * self.unit, AXIS_FONT.size * self.unit);
            let free = placer.place_among([placer.framed(spot)]);
            parts.extend(free.map(|rect| text(rect.centre().x, at.y, Anchor::Middle, label)));
        }
        parts
    }

    fn legend(&self) -> Vec<Part> {
        let mut parts = Vec::new();
        let mut y = 0.6 * LINE * self.unit;
        for (index, row) in rows(self.measurement, self.results).into_iter().enumerate() {
            let at = |x: f32, below: f32| Point { x: x * self.unit, y: y + below * self.unit };
            let unfinished = self.results.get(index).map_or(0, Distribution::unfinished);
            let text = legend_text(&row.label, unfinished, self.size.width / self.unit - LEGEND_INDENT);
            parts.push(Part::new(Shape::Line(at(8.0, 0.0), at(44.0, 0.0)), Ink::Curve(index)));
            parts.push(Part::new(
                Shape::Text(at(LEGEND_INDENT, 5.0), Anchor::Start, text),
                Ink::CurveText(index),
            ));
            y += LINE * self.unit;
        }
        parts
    }

    /// Returns the corners of a staircase. Steps that are narrower than a pixel are merged.
    fn curve(&self, timing: usize) -> Vec<Point> {
        let mut corners = vec![Point { x: self.plot.x, y: self.plot.bottom() }];
        let mut height = self.plot.bottom();
        for at in self.results[timing].samples().map(|sample| self.position(timing, sample)) {
            let is_new_pixel = corners.len() == 1 || corners.last().is_some_and(|last| at.x - last.x >= 1.0);
            if is_new_pixel {
                corners.push(Point { x: at.x, y: height });
            } else {
                corners.pop();
            }
            let x = corners.last().map_or(at.x, |corner| corner.x);
            corners.push(Point { x, y: at.y });
            height = at.y;
        }
        corners.push(Point { x: self.x(self.end_of(timing)), y: height });
        corners
    }
}

/// Leaves out a label's last words until the line fits. A clipped number would read as another number.
fn legend_text(label: &str, unfinished: u32, width: f32) -> String {
    let line = |setting: String| match unfinished {
        0 => setting,
        count => say("measure-never", &[("setting", setting.into()), ("count", count.into())]),
    };
    let cuts = label.rmatch_indices(", ").chain(label.rmatch_indices(' '));
    let shorter = cuts.map(|(end, _)| format!("{} …", &label[..end]));
    let lines = [label.to_owned()].into_iter().chain(shorter).map(line);
    LEGEND_FONT.fitting(lines, width).unwrap_or_else(|| line("…".to_owned()))
}

#[cfg(test)]
mod tests {
    use super::legend_text;

    #[test]
    fn long_legend_loses_whole_settings_and_keeps_its_unfinished_runs() {
        let label = "delay 10 ms, random backoff up to 1000 ms";
        assert_eq!(legend_text(label, 0, 700.0), label);
        assert_eq!(legend_text(label, 7, 350.0), "delay 10 ms …: 7 unfinished");
    }
}
