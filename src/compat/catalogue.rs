//! The released views of the catalogue, which take none as an argument. They show the one that is installed in the thread.

use crate::app::{
    DeckView, Home, HomeEntry, LabRecord, PathLesson, PlayedLesson, Progress, StartGroup, SyllabusView,
};
use crate::lesson::{Catalogue, Deck};
use crate::protocol::script::Stage;

/// Builds the home page for the given progress and search query. An empty query matches everything.
pub fn home(progress: &Progress, query: &str) -> Home {
    Catalogue::installed().home(progress, query)
}

/// Lists the course of a site that has one.
pub fn syllabus_view(progress: &Progress) -> Option<SyllabusView> {
    Catalogue::installed().syllabus_view(progress)
}

/// Lists the built-in lessons of a deck, or with `None` those that follow no deck.
pub fn deck_lessons(deck: Option<&'static Deck>, progress: &Progress) -> DeckView {
    Catalogue::installed().deck_lessons(deck, progress)
}

/// Returns the number of finished lessons and the total number of lessons in [`deck_lessons`].
pub fn deck_progress(deck: Option<&Deck>, progress: &Progress) -> (u32, u32) {
    Catalogue::installed().deck_progress(deck, progress)
}

/// Lists the sandbox scenarios, by group.
pub fn scenario_groups() -> Vec<StartGroup> {
    Catalogue::installed().scenario_groups()
}

/// Returns the lessons of Learn Paxos, in order.
pub fn learning_path(progress: &Progress) -> Vec<PathLesson> {
    Catalogue::installed().learning_path(progress)
}

impl Home {
    /// Returns the entries, with the best matches first.
    pub fn ranked(&self, query: &str) -> Vec<&HomeEntry> {
        self.ranked_in(Catalogue::installed(), query)
    }
}

impl PlayedLesson {
    /// The title in the current language, even if the text is untranslated.
    pub fn title(&self) -> &str {
        self.title_in(Catalogue::installed())
    }
}

impl LabRecord {
    /// The student's code for a stage.
    pub fn code(&self, stage: Stage) -> &str {
        self.code_in(Catalogue::installed(), stage)
    }
}
