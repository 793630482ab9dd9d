//! What a feature may know about the screen.

use super::{Guess, LessonPage, MeasurementPage, Page, PresentationState, Section};
use lesson::Catalogue;

/// What is on the screen.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub page: &'a Page,
    pub guess: Option<&'a Guess>,
    pub catalogue: Catalogue,
    pub presentation: PresentationState,
    /// Whether the lesson editor is open.
    pub is_writing: bool,
    pub is_in_what_if: bool,
}

impl<'a> Context<'a> {
    /// Whether a question is unanswered, in which case no view may reveal the answer.
    pub(crate) fn keeps_secret(self) -> bool {
        // A question stays on its slide during the steps that lead to the answer.
        let is_on_slide = self.slide_lesson().is_some_and(|page| page.open_question().is_some());
        is_on_slide || self.awaits_answer()
    }

    /// The open lesson, if it is presented or part of a lecture.
    pub(crate) fn slide_lesson(self) -> Option<&'a LessonPage> {
        self.page.shown_lesson().filter(|page| self.presentation.is_on || page.played.is_excerpt())
    }

    pub(crate) fn awaits_answer(self) -> bool {
        let has_prediction = self.guess.is_some_and(|guess| !guess.is_told);
        has_prediction || self.page.shown_lesson().is_some_and(LessonPage::waits_for_answer)
    }

    pub(crate) fn measurement(self) -> Option<&'a MeasurementPage> {
        if let Section::Measurement(page) = self.page.section()? { Some(page) } else { None }
    }

    /// The lab and the editor replay the run themselves after every edit.
    pub fn can_ask_what_if(self) -> bool {
        match self.page {
            Page::Section(section) => matches!(section, Section::Compare(_)),
            Page::Lesson(_) | Page::Sandbox(_) => {
                self.shows_cluster() && !self.is_writing && !self.page.is_lab()
            }
        }
    }

    /// Whether the page shows a note as an article. The editor and a presentation show it part by part.
    pub(crate) fn shows_article(self) -> bool {
        self.page.lesson().is_some_and(|page| page.played.lesson.is_note() && !page.played.is_excerpt())
            && !self.is_writing
            && !self.presentation.is_seen()
    }

    /// Whether a run is open and its cluster is shown.
    pub(crate) fn shows_cluster(self) -> bool {
        self.page.session().is_some()
            && !self.shows_article() & self.page.lesson().is_none_or(|page| page.played.lesson.has_cluster())
    }
}
