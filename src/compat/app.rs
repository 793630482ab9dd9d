//! Deprecated API for loading parts of the page on demand. The page is one module, so nothing is ever missing.

use super::text::Chapter;
use crate::app::{AppState, LessonCache};
use crate::lesson::Entry;
use crate::share::Route;
use crate::text::Language;

/// A part of the program.
#[deprecated(note = "nothing is loaded on demand")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Later {
    /// Protocols other than single-decree Paxos.
    Others,
    /// Everything beyond stepping through a run.
    Extras,
}

/// The missing parts of the program. Always empty.
#[deprecated(note = "nothing is loaded on demand")]
#[derive(Clone, Debug, Default)]
pub struct Rest(());

impl Rest {
    /// Equivalent to [`Default::default`].
    pub fn away() -> Self {
        Rest(())
    }

    /// Always returns `false`.
    pub fn lacks(&self, _part: Later) -> bool {
        false
    }

    /// Always returns `false`.
    pub fn is_awaited(&self) -> bool {
        false
    }
}

/// The loaded chapters. Every chapter is always loaded.
#[deprecated(note = "nothing is loaded on demand")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RulesTexts(());

impl RulesTexts {
    /// Always returns `true`.
    pub fn has(&self, _chapter: Chapter) -> bool {
        true
    }
}

impl AppState {
    /// Does nothing.
    #[deprecated(note = "nothing is loaded on demand")]
    pub fn lack_rest(&mut self) {}

    /// Always returns `None`.
    #[deprecated(note = "nothing is loaded on demand")]
    pub fn wanted_part(&self) -> Option<Later> {
        None
    }

    /// Always returns `false`.
    #[deprecated(note = "nothing is loaded on demand")]
    pub fn lacks_rules(&self) -> bool {
        false
    }

    /// Always returns `None`.
    #[deprecated(note = "nothing is loaded on demand")]
    pub fn wanted_rules(&self) -> Option<Chapter> {
        None
    }

    /// Always returns `None`.
    #[deprecated(note = "nothing is loaded on demand")]
    pub fn missing_language(&self) -> Option<Language> {
        None
    }

    /// Always returns `None`.
    #[deprecated(note = "nothing is loaded on demand")]
    pub fn missing_text(&self) -> Option<Entry> {
        None
    }

    /// Always returns `false`.
    #[deprecated(note = "nothing is loaded on demand")]
    pub fn wants_contents(&self) -> bool {
        false
    }
}

impl LessonCache {
    /// Always returns `None`.
    #[deprecated(note = "nothing is loaded on demand")]
    pub fn awaited(&self) -> Option<&Route> {
        None
    }

    /// Always returns `None`.
    #[deprecated(note = "nothing is loaded on demand")]
    pub fn missing(&self) -> Option<Entry> {
        None
    }

    /// A relative path for a packed lesson.
    #[deprecated(note = "nothing is loaded on demand")]
    pub fn address(entry: &Entry) -> String {
        format!("lessons/{}.txt", entry.path())
    }
}

/// A relative path for the contents of the lessons.
#[deprecated(note = "nothing is loaded on demand")]
pub fn address_of_contents() -> String {
    "text/contents.txt".to_owned()
}

impl crate::app::Author {
    /// The line of the error, from 1.
    #[deprecated(note = "use `AppState::draft_error_line`")]
    pub fn error_line(&self) -> Option<usize> {
        self.mistake.split(':').next()?.parse().ok()
    }
}
