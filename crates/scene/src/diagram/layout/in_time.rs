//! Lays out a window with a time axis. Causes that are older than the axis take the place of its first part.

use super::by_round::priorities;
use super::{Layout, rooms};
use crate::causes::Causes;
use crate::diagram::focus::Focus;
use crate::diagram::ruler::{Arrangement, Detail, Ruler, SHORT_RUN};
use crate::diagram::time_axis::TimeAxis;
use crate::diagram::{Story, Window};

/// The parts of the axis that may give way to old causes.
const SHARES: [f32; 3] = [0.25, 0.5, 0.7];

impl<'a> Layout<'a> {
    /// Returns `None` if the causes do not fit beside the axis.
    pub(super) fn in_time(
        story: &'a Story<'a>,
        window: Window,
        axis: TimeAxis,
        focus: &Focus,
    ) -> Option<Self> {
        let has_old_causes = focus.required.steps.first().is_some_and(|&oldest| oldest < axis.steps.from);
        // During playback, the start of the axis would come and go.
        if !has_old_causes || window.is_playing {
            let recent = focus.required.steps.range(axis.steps.from..).copied().collect();
            let causes = Causes { steps: recent, ..focus.required.clone() };
            let layout = Layout::in_window(story, window, axis.steps, Some(axis), causes);
            let measured = layout.measure_with_causes();
            // The first step of a timed run only turns the clock on.
            let first_step = axis.steps.from.saturating_sub(1);
            return Some(Layout { first_step, ..layout }.showing(measured, Arrangement::default()));
        }
        let mut shortened = SHARES.into_iter().filter_map(|share| axis.without_start(story.history, share));
        shortened.find_map(|axis| Layout::after_causes(story, window, axis, focus))
    }

    fn after_causes(story: &'a Story<'a>, window: Window, axis: TimeAxis, focus: &Focus) -> Option<Self> {
        let layout = Layout::in_window(story, window, axis.steps, Some(axis), focus.required.clone());
        let measured = layout.measure_with_causes();
        let is_old = |index: usize| layout.plot.columns[index].step < axis.steps.from;
        let old = &measured[..measured.partition_point(|column| is_old(column.room.index))];
        let required = priorities(&layout.plot, old, &focus.required, focus).required;
        let detail = |at| if required.contains(&at) { Detail::Arrows } else { Detail::Omitted };
        let mut rooms = rooms(old);
        let mut details: Vec<Detail> = (0..old.len()).map(detail).collect();
        // One more column that is left out puts a mark before the axis.
        rooms.extend(rooms.last().map(|&last| super::Room { follows_omission: true, ..last }));
        details.push(Detail::Omitted);
        let right = layout.x_of_time(axis.visible_start())?;
        let ruler = Ruler { right, width: right, run: SHORT_RUN, ..layout.ruler };
        let first_step = axis.steps.from - 1;
        ruler
            .holds(&rooms, &details)
            .then(|| Layout { first_step, ..layout }.showing(measured, ruler.arrange(&rooms, &details)))
    }

    /// Measures every column. A heartbeat that is a cause is not folded.
    fn measure_with_causes(&self) -> Vec<super::Measured> {
        let kept = self.plot.columns_of(&self.causes);
        self.measurer().latest(usize::MAX, |column| kept.contains(&column))
    }
}
