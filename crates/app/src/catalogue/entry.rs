//! The entries of the catalogue's lists.

use crate::storage::progress::Reached;
use crate::{Progress, Route};
use lesson::Entry;
use text::{current_language, say};

/// The slug of the lesson that explains the page's controls.
pub const FIRST_LESSON: &str = "first-minute";

/// A group of related lessons.
#[derive(Clone, Debug, PartialEq)]
pub struct Chapter {
    /// The chapter's title, or an empty string for lessons outside any chapter.
    pub title: &'static str,
    pub lessons: Vec<ListEntry>,
}

/// A link with a title and a line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct ListEntry {
    pub title: String,
    /// A summary, or in search results the passage that matches.
    pub summary: String,
    pub route: Route,
    /// The progress, if the entry has any to show.
    pub reading: Option<Reading>,
    /// The properties that are violated at the end of its run.
    pub fails: Vec<String>,
    /// The language tags of the title and summary, and of the body text.
    pub languages: [&'static str; 2],
}

/// The user's progress through a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    New,
    Begun,
    Done,
}

impl ListEntry {
    pub(super) fn new(title: impl Into<String>, summary: impl Into<String>, route: Route) -> Self {
        ListEntry {
            title: title.into(),
            summary: summary.into(),
            route,
            reading: None,
            fails: Vec::new(),
            languages: [current_language(); 2],
        }
    }

    /// Lists a lesson or scenario.
    pub(super) fn of(entry: Entry) -> Self {
        // The property's name is the text before the colon.
        let name = |key: &str| {
            let text = say(&format!("property-{key}"), &[]);
            text.split(':').next().unwrap_or_default().to_owned()
        };
        ListEntry {
            fails: entry.fails().map(name).collect(),
            languages: [entry.language, entry.text_language],
            ..ListEntry::new(entry.title, entry.summary, Route::of_entry(entry, 0))
        }
    }

    pub fn with_progress(entry: Entry, progress: &Progress) -> Self {
        let reached = progress.lessons.get(entry.slug).copied().unwrap_or_default();
        ListEntry { reading: Some(reading(reached)), ..ListEntry::of(entry) }
    }
}

pub(crate) fn reading(reached: Reached) -> Reading {
    match reached {
        Reached { is_done: true, .. } => Reading::Done,
        Reached { stop: 0, .. } => Reading::New,
        Reached { .. } => Reading::Begun,
    }
}
