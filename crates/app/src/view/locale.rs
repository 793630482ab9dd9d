//! Language selection. The translations are in the message catalogue (`text/language.rs`).
//!
//! A language chosen by the user or requested by a link appears in the URL (`?lang=de`); the browser's preference does
//! not. Switching language regenerates any text stored in the state and replaces the lesson's text, but keeps the run.

use crate::lesson::cache::Library;
use crate::{Page, PlayedLesson, Sandbox};
use lesson::share::with_language;
use std::rc::Rc;
use text::{ENGLISH, current_language};

/// The preferred language and the source of that preference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Locale {
    /// The language tag.
    pub wanted: &'static str,
    /// The source of the preference.
    pub by: LocaleSource,
}

/// The source of a language preference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LocaleSource {
    /// The browser's setting. Links omit it, so that each recipient's own setting applies.
    Browser,
    /// A link opened during this visit.
    Link,
    /// The user's choice, in this visit or an earlier one.
    Person,
}

impl Default for Locale {
    fn default() -> Self {
        Locale { wanted: ENGLISH, by: LocaleSource::Browser }
    }
}

impl Locale {
    pub(crate) fn added_to(self, address: String) -> String {
        match self.by {
            LocaleSource::Browser => address,
            LocaleSource::Link | LocaleSource::Person => with_language(&address, self.wanted),
        }
    }
}

impl Page {
    /// Swaps the open lesson for its translation into the current language. The run is the same in every language.
    pub(crate) fn translate(&mut self, library: &mut Library<'_>) {
        if let Some(played) =
            lesson_of(self).filter(|played| !["", current_language()].contains(&played.language))
            && let Some(translation) = library.load(&played.lesson.slug)
        {
            *played = translation;
        }
    }
}

/// The lesson or scenario that a page shows or was opened from.
fn lesson_of(page: &mut Page) -> Option<&mut Rc<PlayedLesson>> {
    match page {
        Page::Lesson(page) => Some(&mut page.played),
        Page::Sandbox(Sandbox { origin: Some(lesson), .. }) => Some(&mut Rc::make_mut(lesson).played),
        Page::Sandbox(Sandbox { start: Some(start), .. }) => Some(start),
        _ => None,
    }
}
