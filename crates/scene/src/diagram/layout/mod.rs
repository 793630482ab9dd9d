//! Chooses the part of the run that the diagram shows, and gives each stop its coordinates.
//!
//! Lengths are pixels at unit 1, where text is 13 px high.

mod by_round;
mod in_time;
mod planned;

use super::columns::{Measured, Measurer};
use super::ends::Ends;
use super::fit::{DESIGN_WIDTH, Fitter, Frame, UNIT_MIN, least_planned_unit, usual_unit};
use super::focus::{Focus, stretches};
use super::heartbeats::Fold;
use super::lanes::{Rows, idle_lanes};
use super::operations::{Operation, operations};
use super::plot::{Plot, Stop, Topic};
use super::ruler::{Arrangement, Detail, Extent, Room, Ruler, SHORT_RUN, USUAL_RUN};
use super::time_axis::{TimeAxis, time_at};
use super::wording::Wording;
use super::{Form, Story, Window};
use crate::causes::Causes;
use crate::typesetting::count;
use crate::{Size, Stretch};
use protocol::Map;
use sim::Time;
use std::collections::BTreeMap;

/// No window has room for more steps than these.
pub(super) const STEPS_MAX: usize = 256;
const FIGURE_UNIT: f32 = 15.0 / 13.0;
/// The room for each step in the picture of a timed run.
const TIMED_STEP_WIDTH: f32 = 18.0;
const AXIS_HEIGHT: f32 = 18.0;
/// The room after a time axis, for the last boxes.
const AXIS_TAIL: f32 = 36.0;

pub(super) struct Layout<'a> {
    pub story: &'a Story<'a>,
    pub plot: Plot<'a>,
    pub operations: Vec<Operation>,
    pub wording: Wording<'a>,
    pub rows: Rows,
    pub ends: Ends,
    pub has_states: bool,
    /// A picture outside the page answers no questions.
    pub is_figure: bool,
    pub ruler: Ruler,
    pub axis: Option<TimeAxis>,
    /// The latest steps in the plot. Before them, it has only causes.
    pub steps: Stretch,
    pub unit: f32,
    /// The causes that come first where marks compete for room.
    pub causes: Causes,
    /// The columns that are shown, by their index in the plot.
    pub columns: BTreeMap<usize, (Measured, Extent)>,
    /// The middle of each mark for steps that are left out.
    pub ellipses: Vec<f32>,
    /// The first step after which everything is shown, or 0 if nothing is folded.
    pub first_step: usize,
}

impl<'a> Layout<'a> {
    /// Lays out all of some steps, in whatever room they need.
    pub fn figure(story: &'a Story<'a>, steps: Stretch) -> Self {
        let axis = TimeAxis::covering(story.history, steps);
        let timed_width =
            (count(steps.to - steps.from) * TIMED_STEP_WIDTH).clamp(DESIGN_WIDTH, 2.0 * DESIGN_WIDTH);
        let width = if axis.is_some() { timed_width } else { f32::INFINITY };
        let plot = Plot::new(story, &[steps]);
        let rows = Rows::new(story, Form::Full);
        let mut layout = Layout {
            axis,
            is_figure: true,
            ..Layout::empty(story, plot, rows, steps, width, Wording::new(story, steps.to, Causes::default()))
        };
        let measured = layout.measurer().earliest(0, usize::MAX);
        if axis.is_some() {
            return layout.showing(measured, Arrangement::default());
        }
        let arrangement = layout.ruler.arrange(&rooms(&measured), &vec![Detail::Full; measured.len()]);
        layout.ruler.right = arrangement.lanes_end.max(layout.ruler.left + USUAL_RUN);
        layout.ruler.width = arrangement.labels_end.max(layout.ruler.right + layout.ends.states_width);
        layout.showing(measured, arrangement)
    }

    /// Lays out the latest rounds and what is in focus, or else the rounds from the step `first`.
    pub fn window(story: &'a Story<'a>, window: Window, first: Option<usize>, focus: &Focus) -> Self {
        if let Some(layout) = story.plan.and_then(|plan| Layout::planned(story, window, plan)) {
            return layout;
        }
        let axis = TimeAxis::window(story.history, first, window.zoom).filter(|_| window.form != Form::Strip);
        axis.and_then(|axis| Layout::in_time(story, window, axis, focus)).unwrap_or_else(|| match first {
            Some(first) => Layout::from_step(story, window, first),
            None => Layout::by_round(story, window, focus),
        })
    }

    /// Plots some steps and the causes before them, and divides the window in the usual way.
    fn in_window(
        story: &'a Story<'a>,
        window: Window,
        steps: Stretch,
        axis: Option<TimeAxis>,
        causes: Causes,
    ) -> Self {
        let foot = axis.map_or(0.0, |_| AXIS_HEIGHT);
        let plot = Plot::new(story, &stretches(&causes, steps));
        let mut rows = Rows::new(story, window.form);
        let lanes_may_give_way = window.form == Form::Full && !causes.steps.is_empty();
        for node in idle_lanes(story, &causes).filter(|_| lanes_may_give_way) {
            if window.size.height < (rows.tightest_height() + foot) * UNIT_MIN {
                rows.nodes.retain(|&other| other != node);
            }
        }
        let unit = match story.plan {
            Some(_) => least_planned_unit(window.size, rows.tightest_height()),
            None => usual_unit(window.size, rows.least_height() + foot),
        };
        rows.spread(window.size.height / unit - foot);
        // The lanes end in the present, even if the reader has scrolled back.
        let wording = Wording::new(story, story.history.position(), causes.clone());
        Layout {
            axis,
            unit,
            causes,
            ..Layout::empty(story, plot, rows, steps, window.size.width / unit, wording)
        }
    }

    fn empty(
        story: &'a Story<'a>,
        plot: Plot<'a>,
        rows: Rows,
        steps: Stretch,
        width: f32,
        wording: Wording<'a>,
    ) -> Self {
        let ends = Ends::new(&wording, &rows, width);
        let right = width - ends.states_width - ends.buttons_width;
        Layout {
            story,
            operations: operations(story, &plot),
            plot,
            wording,
            ruler: Ruler {
                left: ends.names_width,
                right,
                width,
                run: USUAL_RUN,
                form: rows.form,
                has_gaps: rows.has_room_for_labels(),
            },
            rows,
            ends,
            has_states: true,
            is_figure: false,
            axis: None,
            steps,
            unit: FIGURE_UNIT,
            causes: Causes::default(),
            columns: BTreeMap::new(),
            ellipses: Vec::new(),
            first_step: 0,
        }
    }

    fn measurer(&self) -> Measurer<'_> {
        Measurer { plot: &self.plot, wording: &self.wording, rows: &self.rows, operations: &self.operations }
    }

    fn fitter(&self, Window { size, form, zoom, .. }: Window) -> Fitter<'_> {
        Fitter {
            size,
            form,
            zoom,
            is_planned: self.story.plan.is_some(),
            ends: &self.ends,
            unit: self.unit,
            unit_min: self.story.plan.map_or(UNIT_MIN, |_| self.unit),
            unit_max: size.height / self.rows.roomy_height(),
            unit_for_gaps: size.height / self.rows.height_for_labels(),
        }
    }

    fn use_frame(&mut self, window: Window, frame: Frame) {
        self.ruler = self.fitter(window).ruler(frame);
        self.unit = frame.unit;
        self.has_states = frame.has_states;
        self.rows.spread(window.size.height / frame.unit - self.axis.map_or(0.0, |_| AXIS_HEIGHT));
    }

    /// Shows the arranged columns, and those on the time axis.
    fn showing(mut self, measured: Vec<Measured>, arrangement: Arrangement) -> Self {
        let extents: Map<usize, Extent> = arrangement.extents.into_iter().collect();
        for column in measured {
            let index = column.room.index;
            let in_time = self.x_of_step(self.plot.columns[index].step).map(Extent::in_time);
            if let Some(extent) = in_time.or(extents.get(&index).copied()) {
                self.columns.insert(index, (column, extent));
            }
        }
        Layout { ellipses: arrangement.ellipses, ..self }
    }

    /// The steps that open the first and the last of the latest columns with nothing left out in or between them.
    pub fn page(&self) -> Stretch {
        let extents = self.columns.values().map(|(_, extent)| extent);
        let without_arrows =
            extents.filter(|extent| extent.detail == Detail::Boxes).map(|extent| extent.start);
        let start = without_arrows.chain(self.ellipses.iter().copied()).fold(0.0, f32::max);
        let latest = || self.columns.iter().filter(|(_, (_, extent))| extent.start > start);
        let steps = || latest().map(|(&index, _)| self.plot.columns[index].step);
        Stretch { from: steps().min().unwrap_or(self.steps.to), to: steps().max().unwrap_or(self.steps.to) }
    }

    /// The step that opens the first column shown.
    pub fn opening_step(&self) -> usize {
        self.columns.keys().next().map_or(self.steps.to, |&index| self.plot.columns[index].step)
    }

    pub fn size(&self) -> Size {
        Size { width: self.ruler.width, height: self.rows.height + self.axis.map_or(0.0, |_| AXIS_HEIGHT) }
    }

    pub fn x_of_time(&self, time: Time) -> Option<f32> {
        let start = self.ruler.left + SHORT_RUN;
        Some(start + self.axis?.share(time) * (self.ruler.right - AXIS_TAIL - start))
    }

    /// Returns `None` unless the step is on a time axis.
    pub fn x_of_step(&self, step: usize) -> Option<f32> {
        self.x_of_time(time_at(self.story.history, step)).filter(|_| step >= self.steps.from)
    }

    /// Returns a column's extent if its stops are shown.
    pub fn extent(&self, column: usize) -> Option<Extent> {
        self.columns
            .get(&column)
            .filter(|(measured, _)| measured.fold == Fold::Open)
            .map(|(_, extent)| *extent)
    }

    pub fn shows_heading(&self, column: usize) -> bool {
        self.columns.get(&column).is_some_and(|(measured, extent)| measured.room.shows_heading(extent.detail))
    }

    /// Whether a column is one that an earlier slide has shown in full. It now keeps nothing but its boxes.
    pub fn is_reminder(&self, column: usize) -> bool {
        let is_round = matches!(self.plot.columns[column].topic, Topic::Round(_));
        is_round
            && self.story.plan.is_some()
            && self.extent(column).is_some_and(|extent| !extent.has_arrows())
    }

    /// Where a column begins. One that is not shown counts as the end of the one before it.
    pub fn x_of_column(&self, column: usize) -> f32 {
        match self.columns.range(..=column).next_back() {
            Some((&index, (_, extent))) if index == column => extent.start,
            Some(_) if self.is_beyond_edge(column) => self.ruler.right,
            Some((_, (_, extent))) => extent.end,
            None => self.ruler.left,
        }
    }

    /// Whether a column comes after all that are shown.
    pub fn is_beyond_edge(&self, column: usize) -> bool {
        self.columns.keys().next_back().is_none_or(|&last| last < column)
    }

    /// Returns the x coordinates at which arrows reach and leave a stop, if it is shown.
    pub fn edges(&self, stop: &Stop) -> Option<(f32, f32)> {
        let extent = self.extent(stop.place.column)?;
        Some(self.x_of_step(stop.step).map_or(extent.edges(stop.place.leg), |x| (x, x)))
    }
}

fn rooms(columns: &[Measured]) -> Vec<Room> {
    columns.iter().map(|column| column.room).collect()
}
