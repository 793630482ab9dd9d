//! What the speaker's window and the printer learn about a lecture.

use super::Direction;
use super::address::Bookmark;
use crate::app::presentation::slides::Slides;
use crate::app::{AppState, Layout, Playback, PresentationState, PresenterReport};
use crate::text::say;

/// The minutes at which an item is planned to start and end, and at which the lecture ends.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Plan {
    pub start: u32,
    pub end: u32,
    pub total: u32,
}

impl AppState {
    /// Turns the report on an item into one on its lecture.
    pub(in crate::app) fn report_on_lecture(&self, mut report: PresenterReport) -> PresenterReport {
        let Some(player) = self.shown_lecture() else { return report };
        let lecture = &player.lecture;
        report.trail = vec![lecture.title().to_owned(), player.item().title.clone()];
        report.trail.extend(self.page.shown_lesson().map(|page| page.part().title.clone()));
        report.trail.dedup();
        report.at = lecture.slide_number(player.place) - 1;
        report.last = lecture.slides().len() - 1;
        let of_lesson = report.notes.iter().map(|note| without_time(note));
        let notes = lecture.written(player.place.item).map_or("", |item| &item.notes);
        report.notes =
            notes.lines().filter(|line| !line.is_empty()).chain(of_lesson).map(str::to_owned).collect();
        if self.session().is_none() && self.is_at_edge(Direction::Forward) {
            report.next.clear();
        }
        if let Some(page) = self.page.shown_lesson()
            && let [_, next_part] = &mut report.next[..]
            && page.course.is_own_question(page.at().part + 1)
        {
            *next_part = say("lecture-kind-question", &[]);
        }
        report.next.extend(lecture.items.get(player.place.item + 1).map(|item| item.title.clone()));
        report.next.dedup();
        report
    }

    /// Describes the next step, if it leads to the lecturer's question or leaves the item.
    pub(in crate::app) fn describe_next_item(&self) -> Option<String> {
        if let Some(page) = self
            .page
            .shown_lesson()
            .filter(|page| page.course.is_excerpt() && page.is_on_path() && !page.waits_for_answer())
            && let Some(stop) =
                page.course.run.stops.get(page.stop + 1).filter(|stop| stop.part != page.at().part)
            && page.course.is_own_question(stop.part)
        {
            return Some(say("lecture-kind-question", &[]));
        }
        let player = self.player().filter(|_| self.is_at_edge(Direction::Forward))?;
        let next = player.lecture.items.get(player.place.item + 1);
        Some(next.map_or_else(|| say("lecture-end", &[]), |item| item.title.clone()))
    }

    pub(crate) fn lecture_plan(&self) -> Option<Plan> {
        let player = self.player()?;
        Some(Plan {
            start: player.lecture.minutes_before(player.place.item),
            end: player.lecture.minutes_before(player.place.item + 1),
            total: player.lecture.minutes_before(player.lecture.items.len()),
        })
    }

    /// Presents a fresh copy of the open lecture on a 16:9 screen, and visits the state before each press.
    pub(crate) fn rehearse(&self, visit: &mut dyn FnMut(&AppState)) {
        let Some(lecture) = self.open_lecture().cloned() else { return };
        let mut state = self.clone();
        *state.presentation_mut() = PresentationState { is_on: true, ..PresentationState::default() };
        let extension = state.extension_mut();
        extension.class = None;
        extension.what_if = None;
        extension.slides = Slides::default();
        extension.layout = Layout { preferences: extension.layout.preferences, ..Layout::default() };
        state.leave_lecture();
        state.start_lecture(lecture, Bookmark::default());
        let mut last = None;
        while let Some(place) = state.player().map(|player| player.place).filter(|place| last != Some(*place))
        {
            visit(&state);
            last = Some(place);
            state.handle(Playback::Step);
        }
    }
}

/// A lesson's note may start with "7 minutes.", which would contradict the lecture's plan.
fn without_time(note: &str) -> &str {
    let rest = note.trim_start_matches(|c: char| c.is_ascii_digit());
    [" minutes. ", " Minuten. "].iter().find_map(|unit| rest.strip_prefix(unit)).unwrap_or(note)
}
