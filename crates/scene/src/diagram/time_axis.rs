//! The horizontal axis of a timed run, on which distances are milliseconds.

use crate::Stretch;
use sim::{History, Time};
use text::{milliseconds, time_number};

/// The least distance between two numbers on the axis.
const LABEL_DISTANCE: f32 = 80.0;
/// The most steps that the page draws at once.
const STEPS_MAX: usize = 1_000;

/// A span of time, and the steps in it.
#[derive(Clone, Copy)]
pub(super) struct TimeAxis {
    start: Time,
    span: Time,
    /// The time before which the axis has given way to older causes.
    visible_start: Time,
    pub steps: Stretch,
}

pub(super) fn time_at(history: &History, position: usize) -> Time {
    history.at(position).world.time().unwrap_or_default()
}

/// Halves a span of ticks until it is narrow enough to tell the latest steps apart.
fn uncrowded(history: &History, span: f64) -> f64 {
    const LEGIBLE_STEPS: usize = 50;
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
    /// The page's window, which starts at the step `first` or else contains the cursor. At a zoom of 1 it shows two
    /// timeouts or a few round trips. Returns `None` if time is off there.
    pub fn window(history: &History, first: Option<usize>, zoom: f32) -> Option<Self> {
        let anchor = first.unwrap_or(history.position());
        let timing = history.at(anchor).world.timing()?;
        let mut period = timing.shortest_timeout();
        if history.world().setup().cluster().has_leases() {
            // A lease is usually shorter than a timeout, and its band must not become a sliver.
            period = period.min(timing.shortest_lease(history.world().setup()));
        }
        let usual = period.times(5).max(timing.default_delay().max.times(24)).ticks() / 2.0;
        let span = Time::from_ticks(uncrowded(history, usual) / f64::from(zoom)).max(Time::ms(1));
        // The window moves on by a quarter of its width when the cursor reaches its end.
        let stride = span.0 / 4;
        let now = time_at(history, anchor);
        let start = if first.is_some() { now } else { Time(now.0.next_multiple_of(stride)) - span };
        let is_inside = |&at: &usize| {
            history.at(at).world.time().is_some_and(|time| (start..=start + span).contains(&time))
        };
        let from = (0..=anchor).rev().take(STEPS_MAX).take_while(is_inside).last()?;
        let to = (anchor..=history.position()).take(STEPS_MAX).take_while(is_inside).last()?;
        Some(TimeAxis { start, span, visible_start: start, steps: Stretch { from, to } })
    }

    /// The axis of an exported picture. Returns `None` unless time passes in these steps, and stays on.
    pub fn covering(history: &History, steps: Stretch) -> Option<Self> {
        let start = time_at(history, steps.from);
        let end = history.at(steps.to).world.time().filter(|end| *end > start)?;
        let is_one_clock = (steps.from..=steps.to).map(|at| time_at(history, at)).is_sorted();
        is_one_clock.then_some(TimeAxis { start, span: end - start, visible_start: start, steps })
    }

    /// Returns the axis without a first share of it, or `None` if no step would be left.
    pub fn without_start(self, history: &History, share: f32) -> Option<Self> {
        let visible_start = self.start + Time::from_ticks(self.span.ticks() * f64::from(share));
        let from = (self.steps.from..=self.steps.to).find(|&at| time_at(history, at) >= visible_start)?;
        Some(TimeAxis { visible_start, steps: Stretch { from, ..self.steps }, ..self })
    }

    pub fn visible_start(self) -> Time {
        self.visible_start
    }

    /// How far along the axis a time is, from 0 to 1.
    #[expect(clippy::cast_possible_truncation, reason = "a fraction")]
    pub fn share(self, time: Time) -> f32 {
        ((time - self.start).ticks() / self.span.ticks()).min(1.0) as f32
    }

    /// The part of a message's flight that lies before the axis, from 0 to 1.
    pub fn hidden_share(self, sent: Time, arrived: Time) -> f32 {
        TimeAxis { start: sent, span: (arrived - sent).max(Time(1)), ..self }.share(self.visible_start)
    }

    /// The times to label on an axis of this width. The first has the unit.
    pub fn labels(self, width: f32) -> impl Iterator<Item = (Time, String)> {
        let stride =
            Time::from_ticks(self.span.ticks() * f64::from(LABEL_DISTANCE / width.max(LABEL_DISTANCE)))
                .rounded_up();
        let first = self.visible_start.0.next_multiple_of(stride.0);
        let times = (0..).map(move |index| Time(first) + stride.times(index));
        let label =
            move |time: Time| if time.0 == first { milliseconds(time.0) } else { time_number(time.0) };
        times.take_while(move |time| *time <= self.start + self.span).map(move |time| (time, label(time)))
    }
}
