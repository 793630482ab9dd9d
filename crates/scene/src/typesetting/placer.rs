//! Keeps the labels of a picture inside its frame and off each other.
//!
//! Labels are placed in order of priority. Each offers its candidates from the fullest form in the best spot to the
//! shortest form in the worst, and gets the first one that is free.

use crate::{Point, Rect, Size};
use std::ops::RangeInclusive;

/// A smaller overlap is a rounding error, in square pixels.
const TOLERANCE: f32 = 0.1;

/// The width of the strips into which a picture is divided. The diagram of a long run has thousands.
const STRIP_WIDTH: f32 = 128.0;

#[derive(Clone)]
pub(crate) struct Placer {
    frame: Rect,
    strips: Vec<Strip>,
}

/// Everything that reaches into one vertical strip.
#[derive(Clone, Default)]
struct Strip {
    occupied: Vec<Rect>,
    lines: Vec<(Point, Point)>,
}

impl Placer {
    pub fn new(Size { width, height }: Size) -> Self {
        Placer {
            frame: Rect { x: 0.0, y: 0.0, width, height },
            strips: vec![Strip::default(); strip_at(width) + 1],
        }
    }

    /// The strips between two x coordinates. What lies outside the frame belongs to the outer ones.
    fn between(&self, one: f32, other: f32) -> RangeInclusive<usize> {
        let strip = |x: f32| strip_at(x).min(self.strips.len() - 1);
        strip(one.min(other))..=strip(one.max(other))
    }

    fn strips_of(&self, rect: Rect) -> &[Strip] {
        &self.strips[self.between(rect.x, rect.right())]
    }

    /// Keeps later labels off a line.
    pub fn draw_line(&mut self, from: Point, to: Point) {
        for strip in self.between(from.x, to.x) {
            self.strips[strip].lines.push((from, to));
        }
    }

    /// Whether a line crosses nothing. It may end on an edge.
    pub fn lets_through(&self, from: Point, to: Point) -> bool {
        let mut occupied = self.strips[self.between(from.x, to.x)].iter().flat_map(|strip| &strip.occupied);
        !occupied.any(|rect| rect.inset(0.5).is_crossed_by(from, to))
    }

    pub fn occupy(&mut self, rects: impl IntoIterator<Item = Rect>) {
        for rect in rects {
            for strip in self.between(rect.x, rect.right()) {
                self.strips[strip].occupied.push(rect);
            }
        }
    }

    /// The areas in which a rectangle lies outside the frame, and on each occupied one.
    fn overlaps(&self, rect: Rect) -> impl Iterator<Item = f32> {
        let in_strip = move |strip: usize| {
            // An overlap counts in the strip in which it begins.
            let begins_here =
                move |other: &&Rect| *self.between(rect.x.max(other.x), f32::MAX).start() == strip;
            self.strips[strip].occupied.iter().filter(begins_here).map(move |other| rect.overlap(other))
        };
        let outside = rect.area() - rect.overlap(&self.frame);
        [outside].into_iter().chain(self.between(rect.x, rect.right()).flat_map(in_strip))
    }

    /// Returns the area of a rectangle that is occupied or outside the frame.
    pub fn conflict(&self, rect: Rect) -> f32 {
        let area = self.overlaps(rect).sum();
        if area < TOLERANCE { 0.0 } else { area }
    }

    fn is_vacant(&self, rect: Rect) -> bool {
        self.overlaps(rect).all(|area| area < TOLERANCE)
    }

    fn lines_through(&self, rect: Rect) -> impl Iterator<Item = &(Point, Point)> {
        let lines = self.strips_of(rect).iter().flat_map(|strip| &strip.lines);
        lines.filter(move |&&(from, to)| rect.is_crossed_by(from, to))
    }

    pub fn is_free(&self, rect: Rect) -> bool {
        self.is_vacant(rect) && self.lines_through(rect).next().is_none()
    }

    /// Moves a rectangle into the frame.
    pub fn framed(&self, rect: Rect) -> Rect {
        let x = rect.x.min(self.frame.width - rect.width).max(0.0);
        let y = rect.y.min(self.frame.height - rect.height).max(0.0);
        Rect { x, y, ..rect }
    }

    /// Occupies and returns the first free candidate. A label that has none is left out.
    pub fn place<Form>(
        &mut self,
        candidates: impl IntoIterator<Item = (Form, Rect)>,
    ) -> Option<(Form, Rect)> {
        let (form, rect) = candidates.into_iter().find(|&(_, rect)| self.is_free(rect))?;
        self.occupy([rect]);
        Some((form, rect))
    }

    /// Like [`Placer::place_among`], but takes the first spot that only lines cross if none is free.
    pub fn place_over_lines(&mut self, spots: &[Rect]) -> Option<Rect> {
        let vacant = spots.iter().copied().filter(|&spot| self.is_vacant(spot));
        let spot = vacant.min_by_key(|&spot| self.lines_through(spot).next().is_some())?;
        self.occupy([spot]);
        Some(spot)
    }

    /// Like [`Placer::place`], for a label with one form.
    pub fn place_among(&mut self, spots: impl IntoIterator<Item = Rect>) -> Option<Rect> {
        self.place(spots.into_iter().map(|rect| ((), rect))).map(|((), rect)| rect)
    }
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the cast rounds down, and saturates"
)]
fn strip_at(x: f32) -> usize {
    (x / STRIP_WIDTH) as usize
}
