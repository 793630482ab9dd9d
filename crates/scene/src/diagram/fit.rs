//! Chooses the size of the type, and what gives way when the diagram is full: first other rounds, then the nodes' states,
//! and last the size of the type.

use super::Form;
use super::ends::{EDGE, Ends, NARROW};
use super::folding::{Priorities, fold};
use super::ruler::{Detail, LONG_RUN, MODERATE_RUN, Room, Ruler, SHORT_RUN, USUAL_RUN};
use crate::{Size, bounded};
use std::iter::successors;

/// The width at unit 1. It gives a slide of 1280 px type of just over 18 px.
pub(super) const DESIGN_WIDTH: f32 = 915.0;
pub(super) const UNIT_MIN: f32 = 12.0 / 13.0;
/// The factors by which the type grows on a diagram with room to spare.
const GROWTH: [f32; 2] = [1.6, 1.3];
/// The factor by which it shrinks on a diagram that cannot hold its causes at any size.
const PARTIAL_SIZE: f32 = 0.7;

/// The least width at unit 1 for a run that is known in advance. It limits the type on a slide to about 21 px.
const PLANNED_WIDTH_MIN: f32 = 570.0;
/// The greatest, which keeps that type at 18 px. A longer run is folded instead.
const PLANNED_WIDTH_MAX: f32 = 666.0;

/// One way to divide the window.
#[derive(Clone, Copy)]
pub(super) struct Frame {
    pub unit: f32,
    pub has_states: bool,
    run: f32,
}

/// A frame, and how much of each column it shows.
pub(super) struct Fit {
    pub frame: Frame,
    pub details: Vec<Detail>,
}

/// A window, and what every frame in it has to hold.
pub(super) struct Fitter<'a> {
    pub size: Size,
    pub form: Form,
    pub zoom: f32,
    /// A construction's picture needs all the room for its run, and keeps its scale from slide to slide.
    pub is_planned: bool,
    pub ends: &'a Ends,
    /// The usual unit, the least, and the largest that the lanes' height allows.
    pub unit: f32,
    pub unit_min: f32,
    pub unit_max: f32,
    /// The largest unit that leaves room for labels between the lanes.
    pub unit_for_gaps: f32,
}

/// The type is as large as the window allows. The lanes need `height` at unit 1.
pub(super) fn usual_unit(size: Size, height: f32) -> f32 {
    // A tall window, such as half a slide, shows fewer rounds in larger type.
    let by_width = size.width.max((2.25 * size.height).min(1.9 * size.width)) / DESIGN_WIDTH;
    bounded((size.height / height).min(by_width), UNIT_MIN, f32::MAX)
}

/// The least unit for a run that is known in advance. The lanes need `height` at unit 1.
pub(super) fn least_planned_unit(size: Size, height: f32) -> f32 {
    bounded((size.height / height).min(size.width / PLANNED_WIDTH_MAX), UNIT_MIN, f32::MAX)
}

/// Ever smaller units, down to the least.
fn units_between(largest: f32, least: f32) -> impl Iterator<Item = f32> {
    const RATIO: f32 = 0.96;
    successors(Some(largest.max(least)), move |&unit| (unit > least).then(|| (unit * RATIO).max(least)))
}

impl Fitter<'_> {
    pub fn usual(&self) -> Frame {
        let run = if self.is_planned { SHORT_RUN } else { MODERATE_RUN };
        Frame { unit: self.unit, has_states: !self.is_planned, run }
    }

    pub fn ruler(&self, frame: Frame) -> Ruler {
        let width = self.size.width / frame.unit;
        let states_width = if frame.has_states { self.ends.states_width } else { EDGE };
        Ruler {
            left: self.ends.names_width,
            right: width - states_width - self.ends.buttons_width,
            width,
            run: (frame.run * self.zoom).max(SHORT_RUN / 2.0),
            form: self.form,
            has_gaps: frame.unit <= self.unit_for_gaps,
        }
    }

    /// Returns the largest frame that shows everything, with `spare` room left.
    pub fn whole(&self, rooms: &[Room], spare: f32) -> Option<Fit> {
        // A diagram that is driven by hand keeps its size, or its buttons would move.
        let may_grow =
            |&unit: &f32| self.form == Form::Full && unit <= self.unit_max && self.size.width >= NARROW;
        let grown = GROWTH.map(|factor| factor * self.unit).into_iter().filter(may_grow);
        let grown = grown.map(|unit| Frame { unit, ..self.usual() });
        let frames = [USUAL_RUN, MODERATE_RUN, SHORT_RUN].map(|run| Frame { run, ..self.usual() });
        let details = vec![Detail::Full; rooms.len()];
        let holds = |frame: &Frame| self.sparing(*frame, spare).holds(rooms, &details);
        let frame =
            if self.is_planned { Some(self.usual()).filter(holds) } else { grown.chain(frames).find(holds) }?;
        Some(Fit { frame, details })
    }

    /// The frames without states, from the largest type to the smallest. Of each size, longer arrows come first.
    pub fn descending(&self, unit_max: f32) -> impl Iterator<Item = Frame> {
        let units = units_between(unit_max.min(self.size.width / PLANNED_WIDTH_MIN), self.unit_min);
        let runs = [LONG_RUN, USUAL_RUN, MODERATE_RUN, SHORT_RUN];
        units.flat_map(move |unit| runs.map(|run| Frame { unit, has_states: false, run }))
    }

    /// Folds the columns at the usual size of the type.
    pub fn folded(&self, rooms: &[Room], priorities: &Priorities, spare: f32) -> Option<Fit> {
        let without_states = Frame { has_states: false, ..self.usual() };
        let frames = [self.usual(), without_states, Frame { run: SHORT_RUN, ..without_states }];
        let mut fits = frames.into_iter().filter_map(|frame| self.fold_in(frame, rooms, priorities, spare));
        if priorities.violation.is_empty() {
            return fits.next();
        }
        // The nodes' states also give way to a violation.
        let omissions = |fit: &Fit| {
            priorities.violation.iter().filter(|&&column| fit.details[column] == Detail::Omitted).count()
        };
        fits.min_by_key(omissions)
    }

    pub fn shrunk(&self, rooms: &[Room], priorities: &Priorities) -> Option<Fit> {
        let mut frames = units_between(self.unit, self.unit_min).map(|unit| Frame {
            unit,
            has_states: false,
            run: SHORT_RUN,
        });
        frames.find_map(|frame| self.fold_in(frame, rooms, priorities, 0.0))
    }

    /// Shows as many of the required columns as fit, the latest first. A phone cannot hold them all.
    pub fn partial(&self, rooms: &[Room], priorities: &Priorities) -> Fit {
        let frame =
            Frame { unit: self.unit_min.max(PARTIAL_SIZE * self.unit), has_states: false, run: SHORT_RUN };
        let latest = |dropped: usize| Priorities {
            required: priorities.required[dropped..].to_vec(),
            wanted: priorities.required[..dropped].iter().rev().map(|&column| vec![column]).collect(),
            ..priorities.clone()
        };
        let mut plans = (0..=priorities.required.len()).map(latest);
        let mut details = plans.find_map(|plan| fold(self.ruler(frame), rooms, &plan)).unwrap_or_default();
        if details.iter().all(|&detail| detail == Detail::Omitted)
            && let Some(last) = details.last_mut()
        {
            *last = Detail::Boxes;
        }
        Fit { frame, details }
    }

    fn fold_in(&self, frame: Frame, rooms: &[Room], priorities: &Priorities, spare: f32) -> Option<Fit> {
        Some(Fit { frame, details: fold(self.sparing(frame, spare), rooms, priorities)? })
    }

    fn sparing(&self, frame: Frame, spare: f32) -> Ruler {
        let ruler = self.ruler(frame);
        Ruler { right: ruler.right - spare, ..ruler }
    }
}
