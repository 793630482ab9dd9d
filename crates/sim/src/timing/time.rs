//! Simulated time, and its notation.

use super::{Mistake, TimingError};
use crate::SeededRng;
use std::fmt;
use std::ops::{Add, Sub};

/// A moment or a duration, in tenths of a millisecond.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize,
)]
pub struct Time(pub u64);

impl Time {
    pub const ZERO: Time = Time(0);
    /// The longest delay, timeout or wait: one hour.
    pub const MAX: Time = Time::ms(3_600_000);

    pub const fn ms(milliseconds: u64) -> Time {
        Time(10 * milliseconds)
    }

    /// Parses `300`, `7.5 ms` or `2 s`.
    pub fn parse(text: &str) -> Result<Time, TimingError> {
        let (number, decimals) = split_unit(text.trim());
        if decimals == 1 && may_group_thousands(number) {
            return Err(Mistake::Thousands.in_text(text));
        }
        let time = fixed_point(number, decimals).map_err(|mistake| mistake.in_text(text))?;
        if Time(time) > Time::MAX { Err(Mistake::Huge.in_text(text)) } else { Ok(Time(time)) }
    }

    /// Like [`Time::parse`], but refuses zero.
    pub fn parse_duration(text: &str) -> Result<Time, TimingError> {
        let time = Time::parse(text)?;
        if time == Time::ZERO { Err(Mistake::Zero.in_text(text)) } else { Ok(time) }
    }

    /// The time in tenths of a millisecond, for drawing.
    #[expect(clippy::cast_precision_loss, reason = "times are far below 2^53")]
    pub fn ticks(self) -> f64 {
        self.0 as f64
    }

    /// Rounds tenths of a millisecond down.
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the cast saturates")]
    pub fn from_ticks(ticks: f64) -> Time {
        Time(ticks as u64)
    }

    #[must_use]
    pub fn times(self, factor: u64) -> Time {
        Time(self.0.saturating_mul(factor))
    }

    /// The next value in the series 0.1, 0.2, 0.5, 1, 2, 5, … that is not below this one.
    #[must_use]
    pub fn rounded_up(self) -> Time {
        let mut series = (0..18).flat_map(|power| [1, 2, 5].map(|digit| Time(digit * 10_u64.pow(power))));
        series.find(|round| *round >= self).unwrap_or(self)
    }
}

/// In much of the world, `1.500` is fifteen hundred.
fn may_group_thousands(number: &str) -> bool {
    let Some((whole, fraction)) = number.split_once('.') else { return false };
    whole.parse::<u32>().is_ok_and(|whole| whole > 0)
        && fraction.len() == 3
        && fraction.parse::<u32>().is_ok()
}

/// Splits off the unit. Returns the number, and how many of its decimals a tenth of a millisecond has.
fn split_unit(text: &str) -> (&str, usize) {
    match (text.strip_suffix("ms"), text.strip_suffix('s')) {
        (Some(number), _) => (number.trim_end(), 1),
        (None, Some(number)) => (number.trim_end(), 4),
        (None, None) => (text, 1),
    }
}

/// Parses a decimal number, and multiplies it by 10 to the power of `decimals`.
pub(super) fn fixed_point(number: &str, decimals: usize) -> Result<u64, Mistake> {
    let magnitude = number.trim_start_matches(['-', '−']);
    let (whole, fraction) = magnitude.split_once('.').unwrap_or((magnitude, ""));
    let digits = [whole, fraction].concat();
    if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(Mistake::NotANumber);
    }
    if magnitude != number {
        return Err(Mistake::Negative);
    }
    let fraction = fraction.trim_end_matches('0');
    if fraction.len() > decimals {
        return Err(Mistake::TooFine);
    }
    format!("{whole}{fraction:0<decimals$}").parse().map_err(|_| Mistake::Huge)
}

/// Writes milliseconds without the unit.
impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 % 10 {
            0 => write!(f, "{}", self.0 / 10),
            tenths => write!(f, "{}.{tenths}", self.0 / 10),
        }
    }
}

impl Add for Time {
    type Output = Time;

    fn add(self, other: Time) -> Time {
        Time(self.0.saturating_add(other.0))
    }
}

/// The difference is never below zero.
impl Sub for Time {
    type Output = Time;

    fn sub(self, other: Time) -> Time {
        Time(self.0.saturating_sub(other.0))
    }
}

/// The times from which one is drawn uniformly. Both ends are included.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TimeRange {
    pub min: Time,
    pub max: Time,
}

impl TimeRange {
    pub const fn exactly(time: Time) -> Self {
        TimeRange { min: time, max: time }
    }

    /// Parses `150..300`, `150-300` or a single time.
    pub fn parse(text: &str) -> Result<Self, TimingError> {
        let separated = ["..", "–", "-"].into_iter().find_map(|dash| text.split_once(dash));
        let Some((min, max)) = separated.filter(|(min, _)| !min.trim().is_empty()) else {
            return Time::parse(text).map(TimeRange::exactly);
        };
        // The third dot of `0...30` is not a decimal point.
        if min.trim_end().ends_with('.') || max.trim_start().starts_with('.') {
            return Err(Mistake::NotANumber.in_text(text));
        }
        // In `1..2 s`, the unit applies to both ends.
        let is_in_seconds = split_unit(max.trim()).1 > 1 && !min.trim().ends_with('s');
        let min = if is_in_seconds { Time::parse(&format!("{min} s")) } else { Time::parse(min) };
        let whole_range = |error: TimingError| error.mistake.in_text(text);
        let range = TimeRange { min: min.map_err(whole_range)?, max: Time::parse(max).map_err(whole_range)? };
        if range.min > range.max { Err(Mistake::Reversed.in_text(text)) } else { Ok(range) }
    }

    pub fn draw(self, rng: &mut SeededRng) -> Time {
        let width = u32::try_from((self.max - self.min).0).unwrap_or(u32::MAX);
        self.min + Time(rng.up_to(width).into())
    }
}

impl fmt::Display for TimeRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.min == self.max { write!(f, "{}", self.min) } else { write!(f, "{}..{}", self.min, self.max) }
    }
}
