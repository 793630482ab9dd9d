//! Lays out a window with a column for each round.

use super::planned::simplify;
use super::{Layout, STEPS_MAX, rooms};
use crate::Stretch;
use crate::causes::{Causes, Record};
use crate::diagram::activities::Activity;
use crate::diagram::columns::Measured;
use crate::diagram::fit::Fit;
use crate::diagram::focus::{Focus, causes_of_round};
use crate::diagram::folding::Priorities;
use crate::diagram::plot::{Plot, Stop};
use crate::diagram::ruler::Detail;
use crate::diagram::{Form, Story, Window};
use protocol::MessageKind;

/// No window has room for more columns than these.
const COLUMNS_MAX: usize = 32;
/// The first step advances in strides, so that the count of folded heartbeats does not flicker.
const STRIDE: usize = 64;
/// The room that a diagram keeps for a late arrival, while it is driven by hand and an older message is in flight.
const LATE_ROOM: f32 = 120.0;

impl<'a> Layout<'a> {
    /// Shows the rounds from a step on, for a reader who has scrolled back.
    pub(super) fn from_step(story: &'a Story<'a>, window: Window, first: usize) -> Self {
        let steps = Stretch {
            from: first.saturating_sub(STRIDE),
            to: story.history.position().min(first + STEPS_MAX),
        };
        let mut layout = Layout::in_window(story, window, steps, None, Causes::default());
        let measured = layout.measurer().earliest(first, COLUMNS_MAX);
        let frame = layout.fitter(window).usual();
        layout.use_frame(window, frame);
        let rooms = rooms(&measured);
        let arrangement = layout.ruler.arrange(&rooms, &layout.ruler.earliest(&rooms));
        layout.showing(measured, arrangement)
    }

    pub(super) fn by_round(story: &'a Story<'a>, window: Window, focus: &Focus) -> Self {
        let now = story.history.position();
        let steps = Stretch { from: now.saturating_sub(STEPS_MAX).next_multiple_of(STRIDE), to: now };
        let round = round_start(story).map_or_default(|start| causes_of_round(story, start));
        let mut causes = focus.all();
        causes.extend(&round);
        causes.extend(&round.of_background(story.history));
        let mut layout = Layout::in_window(story, window, steps, None, causes);
        let mut kept = layout.plot.columns_of(&layout.causes);
        kept.extend(layout.plot.columns_of(&focus.required));
        if let Some(centre) =
            focus.centre.and_then(|step| layout.plot.columns.iter().position(|column| column.step >= step))
        {
            kept.extend(
                (centre..centre + COLUMNS_MAX / 2).filter(|&column| !layout.plot.is_heartbeat(column)),
            );
        }
        let mut measured = layout.measurer().latest(COLUMNS_MAX, |column| kept.contains(&column));
        if story.plan.is_some() {
            simplify(&mut measured);
        }
        if let Some(first) = measured.first_mut() {
            first.room.follows_omission |= layout.plot.start > 0;
        }
        let Fit { frame, details } = layout.fit(window, &measured, focus, &round);
        layout.use_frame(window, frame);
        let folded =
            (0..measured.len()).rfind(|&at| details[at] < Detail::Full || measured[at].room.follows_omission);
        layout.first_step = folded.map_or(0, |at| {
            let next = measured.get(if details[at] < Detail::Full { at + 1 } else { at });
            next.map_or(now, |next| layout.plot.columns[next.room.index].step.saturating_sub(1)).max(1)
        });
        let arrangement = layout.ruler.arrange(&rooms(&measured), &details);
        layout.showing(measured, arrangement)
    }

    /// Keeps the plan that was made when the latest round began, as long as it shows what is in focus. So whatever the
    /// user can click stays in place while that round's messages arrive.
    fn fit(&self, window: Window, measured: &[Measured], focus: &Focus, round: &Causes) -> Fit {
        let fitter = self.fitter(window);
        let rooms = rooms(measured);
        let mut priorities = priorities(&self.plot, measured, &focus.required, focus);
        // A phone gives up the first required columns, and a remark may be all that tells a repair from its problem.
        priorities.required.extend(self.columns_with_new_notes(measured));
        if let Some(fit) = self.fit_open_rounds(window, measured, focus, &priorities) {
            return fit;
        }
        let still_holds = |fit: &Fit| {
            let shows_focus = priorities.required.iter().all(|&column| fit.details[column] >= Detail::Arrows);
            shows_focus && fitter.ruler(fit.frame).holds(&rooms, &fit.details)
        };
        let may_be_driven = self.story.changes.is_empty() && self.story.plan.is_none();
        let steady = may_be_driven.then(|| self.steady_fit(window, measured, focus, round));
        if let Some(fit) = steady.flatten().filter(still_holds) {
            return fit;
        }
        priorities.wanted.push(columns_among(&self.plot, measured, round));
        let is_complete = rooms.iter().all(|room| !room.follows_omission);
        let whole = fitter.whole(&rooms, 0.0).filter(|_| is_complete);
        whole
            .or_else(|| fitter.folded(&rooms, &priorities, 0.0))
            .or_else(|| fitter.shrunk(&rooms, &priorities))
            .unwrap_or_else(|| fitter.partial(&rooms, &priorities))
    }

    /// The indices of the measured columns that have a remark after one of the slide's own steps.
    fn columns_with_new_notes(&self, measured: &[Measured]) -> Vec<usize> {
        let Some(plan) = self.story.plan else { return Vec::new() };
        let is_new_note =
            |stop: &Stop| matches!(stop.activity, Some(Activity::Note(_))) && stop.step > plan.start;
        (0..measured.len())
            .filter(|&at| self.plot.stops_in(measured[at].room.index).any(is_new_note))
            .collect()
    }

    /// A leader has a round open for each slot. On a diagram that is driven by hand, these matter more than any cause,
    /// because only their arrows deliver their messages. Returns `None` unless the diagram must choose between the two.
    fn fit_open_rounds(
        &self,
        window: Window,
        measured: &[Measured],
        focus: &Focus,
        usual: &Priorities,
    ) -> Option<Fit> {
        let has_other_focus = focus.centre.is_some() || !focus.violation.steps.is_empty();
        let is_log = self.wording.view.setup().first_slot().is_some();
        if window.form != Form::WithButtons || !is_log || has_other_focus {
            return None;
        }
        let fitter = self.fitter(window);
        let rooms = rooms(measured);
        let open = columns_among(&self.plot, measured, &open_rounds(self.story)?);
        let is_complete = rooms.iter().all(|room| !room.follows_omission);
        if open.len() < 2 || is_complete && fitter.whole(&rooms, 0.0).is_some() {
            return None;
        }
        let latest = Causes::only(self.story.history, self.story.history.position());
        let required = [open, columns_among(&self.plot, measured, &latest)].concat();
        let wanted = [usual.required.clone()].into_iter().chain(usual.wanted.iter().cloned()).collect();
        fitter.folded(&rooms, &Priorities { required, wanted, ..usual.clone() }, 0.0)
    }

    /// Plans for the columns up to the latest round, in a way that no delivery changes. Later ones get the rest.
    fn steady_fit(
        &self,
        window: Window,
        measured: &[Measured],
        focus: &Focus,
        round: &Causes,
    ) -> Option<Fit> {
        let fitter = self.fitter(window);
        let latest = measured.iter().rposition(|column| column.room.is_round)?;
        let start = self.plot.columns[measured[latest].room.index].step;
        let planned = &measured[..=latest];
        let mut rooms = rooms(planned);
        rooms[latest] =
            measured[latest].final_room(&self.plot, self.wording.view.setup().first_slot().is_some());
        let has_older_message =
            self.story.at(start).world.in_flight().iter().any(|packet| (packet.sent_at as usize) < start);
        let spare = if window.form == Form::WithButtons && has_older_message { LATE_ROOM } else { 0.0 };
        let mut priorities = Priorities { centre: None, ..priorities(&self.plot, planned, round, focus) };
        priorities.required.push(latest);
        priorities
            .wanted
            .insert(0, columns_among(&self.plot, planned, &round.of_background(self.story.history)));
        let is_complete = rooms.iter().all(|room| !room.follows_omission);
        let whole = fitter.whole(&rooms, spare).filter(|_| is_complete);
        let mut fit = whole.or_else(|| fitter.folded(&rooms, &priorities, spare))?;
        fit.details.resize(measured.len(), Detail::Full);
        (fit.details[latest] == Detail::Full).then_some(fit)
    }
}

/// The step that sent the latest broadcast.
fn round_start(story: &Story<'_>) -> Option<usize> {
    let record = Record::new(story.history);
    let now = story.history.position();
    let starts_round = |&step: &usize| record.sent(step).any(Plot::starts_round);
    (now.saturating_sub(STEPS_MAX)..=now).rfind(starts_round)
}

/// The messages of the latest round's ballot that were in flight when that round began. They stay the same while they
/// arrive, and so does the diagram.
fn open_rounds(story: &Story<'_>) -> Option<Causes> {
    let start = round_start(story)?;
    let ballot = Record::new(story.history).sent(start).find_map(|packet| packet.message.ballot())?;
    let in_flight = story.at(start).world.in_flight().iter();
    let open = in_flight.filter(|packet| {
        packet.message.ballot() == Some(ballot) && packet.message.kind() != MessageKind::Heartbeat
    });
    Some(Causes { messages: open.map(|packet| packet.id).collect(), ..Causes::default() })
}

pub(super) fn priorities(
    plot: &Plot<'_>,
    measured: &[Measured],
    required: &Causes,
    focus: &Focus,
) -> Priorities {
    let is_from = |step| measured.iter().position(|column| plot.columns[column.room.index].step >= step);
    Priorities {
        required: columns_among(plot, measured, required),
        wanted: focus.wanted.iter().map(|causes| columns_among(plot, measured, causes)).collect(),
        violation: columns_among(plot, measured, &focus.violation),
        centre: focus.centre.and_then(is_from),
    }
}

/// The indices of the measured columns that show some causes.
fn columns_among(plot: &Plot<'_>, measured: &[Measured], causes: &Causes) -> Vec<usize> {
    let columns = plot.columns_of(causes);
    (0..measured.len()).filter(|&at| columns.contains(&measured[at].room.index)).collect()
}
