//! Language selection. The translations are in the message catalogue (`text/language.rs`).
//!
//! A language chosen by the user or requested by a link appears in the URL (`?lang=de`); the browser's preference does
//! not. Switching language regenerates any text stored in the state and replaces the lesson's text, but keeps the run.

use crate::app::PlayedLesson;
use crate::app::{AppState, Page, Problem, Sandbox};
use crate::share::with_language;
use crate::text::{ENGLISH, languages, speak, spoken};
use std::rc::Rc;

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

impl AppState {
    /// The current page's URL fragment, including any explicitly requested language.
    pub fn address(&self) -> String {
        self.in_language(self.location().to_string())
    }

    /// Adds the language to a URL fragment if it was explicitly requested.
    pub fn in_language(&self, address: String) -> String {
        match self.locale().by {
            LocaleSource::Browser => address,
            LocaleSource::Link | LocaleSource::Person => with_language(&address, self.locale().wanted),
        }
    }

    /// Switches the language. More specific tags, such as `de-AT`, are accepted.
    pub(crate) fn set_language(&mut self, tag: &str, by: LocaleSource) {
        let general = tag.split('-').next().unwrap_or_default();
        let Some(language) = languages().find(|language| language.tag.eq_ignore_ascii_case(general)) else {
            return;
        };
        *self.locale_mut() = Locale { wanted: language.tag, by };
        if language.tag != spoken() && speak(language.tag) {
            self.retranslate();
        }
    }

    /// Regenerates the text stored in the state. All other text is translated at render time.
    fn retranslate(&mut self) {
        if self.problem.as_ref().is_some_and(Problem::has_localized_text) {
            self.problem = None;
        }
        if !self.author.mistake.is_empty() {
            self.play_draft(None);
        }
        self.translate_prediction();
    }

    /// Swaps the open lesson for its translation into the current language. The run is the same in every language.
    pub(crate) fn translate_lesson(&mut self) {
        let foreign = lesson_of(&mut self.page).filter(|course| !["", spoken()].contains(&course.language));
        if let Some(slug) = foreign.map(|course| course.lesson.slug.clone())
            && let Some(translation) = self.load_lesson(&slug).cloned()
            && let Some(course) = lesson_of(&mut self.page)
        {
            *course = translation;
        }
    }
}

/// The lesson or scenario that a page shows or was opened from.
fn lesson_of(page: &mut Page) -> Option<&mut Rc<PlayedLesson>> {
    match page {
        Page::Lesson(page) => Some(&mut page.course),
        Page::Sandbox(Sandbox { origin: Some(lesson), .. }) => Some(&mut Rc::make_mut(lesson).course),
        Page::Sandbox(Sandbox { start: Some(start), .. }) => Some(start),
        _ => None,
    }
}
