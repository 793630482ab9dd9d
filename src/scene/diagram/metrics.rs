//! A diagram's scale and the coordinates of its steps and lanes.

use crate::scene::Size;

/// How large steps and lanes are drawn, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Metrics {
    /// The width of a step.
    pub column: f32,
    /// The distance of lanes.
    pub pitch: f32,
    /// The room on the left of step 0, in which pictures write the names of lanes.
    pub left: f32,
    /// The room above the first lane.
    pub top: f32,
    /// How large words are; 1 is 10.5 px.
    pub unit: f32,
}

impl Metrics {
    /// The room below the last lane.
    pub const BOTTOM: f32 = 16.0;
    /// The room behind the last step, in which messages that are still on their way end.
    pub const RIGHT: f32 = 90.0;

    /// Metrics for a region of this size, with steps of this width.
    pub fn fitting(column: f32, size: Size, lanes: usize) -> Self {
        #[expect(clippy::cast_precision_loss, reason = "at most 17 lanes")]
        let count = lanes.max(1) as f32;
        // With spare height, as beside the stage in a presentation, labels may take more of the width.
        let width = size.width.max((2.4 * size.height).min(2.1 * size.width));
        let unit = (width / 820.0).min(size.height / 220.0).clamp(1.0, 2.4);
        // Large values must not reach up to the scale.
        let top = 34.0 + 10.0 * unit;
        let pitch = ((size.height - top - Self::BOTTOM) / count).clamp(22.0, 56.0 * unit);
        Metrics { column, pitch, left: 14.0, top, unit }
    }

    /// Where a step is.
    pub fn x(&self, step: usize) -> f32 {
        #[expect(clippy::cast_precision_loss, reason = "fewer than 2^24 steps")]
        let step = step as f32;
        self.left + step * self.column
    }

    /// Where a lane is.
    pub fn y(&self, lane: usize) -> f32 {
        #[expect(clippy::cast_precision_loss, reason = "at most 17 lanes")]
        let lane = lane as f32;
        self.top + (lane + 0.5) * self.pitch
    }

    /// The step nearest to a place.
    pub fn step_at(&self, x: f32) -> usize {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "not negative")]
        let step = ((x - self.left) / self.column).round().max(0.0) as usize;
        step
    }

    /// How far a diagram is scrolled to the left if this step is the first in sight, in whole pixels.
    pub fn scrolled_to(&self, step: usize) -> i32 {
        #[expect(clippy::cast_possible_truncation, reason = "a place on the screen")]
        let left = (self.x(step) - self.left) as i32;
        left
    }

    /// The first step in sight of a diagram that is scrolled so far: the nearest one.
    pub fn first_at(&self, scrolled: i32) -> usize {
        #[expect(clippy::cast_precision_loss, reason = "a place on the screen")]
        let x = scrolled as f32 + self.left;
        self.step_at(x)
    }

    /// How much room the words of a message take.
    pub fn width_of(&self, words: &str) -> f32 {
        #[expect(clippy::cast_precision_loss, reason = "labels are short")]
        let count = words.chars().count() as f32;
        count * 6.3 * self.unit
    }

    /// How much room a diagram of this many steps and lanes takes.
    pub fn size(&self, steps: usize, lanes: usize) -> Size {
        let height = self.y(lanes.max(1) - 1) + self.pitch / 2.0 + Self::BOTTOM;
        Size { width: self.x(steps) + Self::RIGHT, height }
    }
}
