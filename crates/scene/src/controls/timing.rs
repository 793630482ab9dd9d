//! The sliders of a timing.

use protocol::Setup;
use sim::{RetryPolicy, Time, TimeRange, Timing};
use text::{milliseconds, say, time_number};

/// The stops of a slider for a time, in tenths of a millisecond. They are roughly logarithmic.
const TIMES: [u64; 29] = [
    2, 5, 10, 20, 50, 100, 150, 200, 250, 300, 400, 500, 600, 800, 1000, 1200, 1500, 2000, 2500, 3000, 4000,
    5000, 6000, 8000, 10_000, 15_000, 20_000, 30_000, 50_000,
];
/// The stops of the loss rate, in thousandths.
const LOSSES: [u64; 9] = [0, 10, 20, 50, 100, 150, 200, 300, 500];

/// A setting that has a slider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slider {
    /// The longest default delay. The other delays scale with it.
    Delay,
    /// The shortest default timeout.
    Timeout,
    /// The width of the timeouts' range.
    Spread,
    Backoff,
    Heartbeat,
    Loss,
}

impl Slider {
    /// The sliders that have an effect on this cluster.
    pub fn all(setup: &Setup, timing: &Timing) -> Vec<Slider> {
        let has_leader = setup.first_slot().is_some();
        let mut sliders = vec![Slider::Delay, Slider::Timeout];
        if has_leader {
            sliders.extend([Slider::Spread, Slider::Heartbeat]);
        }
        if !has_leader || timing.retry != RetryPolicy::Fixed {
            sliders.push(Slider::Backoff);
        }
        sliders.push(Slider::Loss);
        sliders
    }

    pub fn label(self, setup: &Setup, timing: &Timing) -> String {
        let key = match self {
            Slider::Delay if timing.default_delay().min < timing.default_delay().max => "slider-delay-range",
            Slider::Delay => "slider-delay",
            Slider::Timeout if setup.first_slot().is_some() => "slider-timeout",
            Slider::Timeout => "slider-retry",
            Slider::Spread => "slider-spread",
            Slider::Backoff => "slider-backoff",
            Slider::Heartbeat => "slider-heartbeat",
            Slider::Loss => "slider-loss",
        };
        say(key, &[])
    }

    pub fn stops(self) -> Vec<u64> {
        match self {
            Slider::Loss => LOSSES.to_vec(),
            Slider::Spread | Slider::Backoff => [0].into_iter().chain(TIMES).collect(),
            _ => TIMES.to_vec(),
        }
    }

    pub fn value(self, timing: &Timing) -> u64 {
        match self {
            Slider::Delay => timing.default_delay().max.0,
            Slider::Timeout => timing.default_timeout().min.0,
            Slider::Spread => (timing.default_timeout().max - timing.default_timeout().min).0,
            Slider::Backoff => timing.backoff_after(1).max.0,
            Slider::Heartbeat => timing.heartbeat().0,
            Slider::Loss => timing.loss.into(),
        }
    }

    pub fn format(self, value: u64) -> String {
        if self == Slider::Loss {
            say("percent", &[("number", time_number(value).into())])
        } else {
            milliseconds(value)
        }
    }

    /// Returns the timing with the slider moved to a value.
    pub fn moved(self, timing: &Timing, value: u64) -> Timing {
        let time = Time(value);
        let timeout = timing.default_timeout();
        let mut moved = timing.clone();
        match self {
            Slider::Delay => {
                let scale =
                    |delay: Time| Time(delay.0 * value / self.value(timing)).clamp(Time(1), Time::MAX);
                for range in moved.delays.default.iter_mut().chain(moved.delays.exceptions.values_mut()) {
                    *range = TimeRange { min: scale(range.min), max: scale(range.max) };
                }
            }
            Slider::Timeout => {
                moved.timeouts.default =
                    Some(TimeRange { min: time, max: time + (timeout.max - timeout.min) });
            }
            Slider::Spread => moved.timeouts.default = Some(TimeRange { max: timeout.min + time, ..timeout }),
            Slider::Backoff if time == Time::ZERO => moved.retry = RetryPolicy::Fixed,
            Slider::Backoff => {
                moved.backoff = Some(time);
                moved.retry = moved.retry.max(RetryPolicy::Random);
            }
            Slider::Heartbeat => moved.heartbeat = Some(time),
            Slider::Loss => moved.loss = u32::try_from(value).unwrap_or_default(),
        }
        moved
    }
}
