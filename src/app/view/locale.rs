//! The language that the page speaks: who wants which, and what has to be said anew when it changes. The words themselves are
//! the catalogue's (`text/language.rs`).

use crate::app::{AppState, Page, Problem, Sandbox};
use crate::share::{with_language, write_route};
use crate::text::{ENGLISH, languages, speak, spoken};
use std::rc::Rc;

/// The language that somebody wants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Locale {
    /// Its tag.
    pub wanted: &'static str,
    /// Who wants it.
    pub by: LocaleSource,
}

/// Who wants a language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LocaleSource {
    /// The browser is set to it. No link says so: whoever opens one has a browser of their own.
    Browser,
    /// A link asks for it, in this visit.
    Link,
    /// Somebody has chosen it, now or earlier.
    Person,
}

impl Default for Locale {
    fn default() -> Self {
        Locale { wanted: ENGLISH, by: LocaleSource::Browser }
    }
}

impl AppState {
    /// The address of what is shown, in the language that somebody wants.
    pub fn address(&self) -> String {
        self.in_language(write_route(&self.own_place().unwrap_or_else(|| self.route())))
    }

    /// An address that says the language, too, if somebody wants one.
    pub fn in_language(&self, address: String) -> String {
        match self.speech.by {
            LocaleSource::Browser => address,
            LocaleSource::Link | LocaleSource::Person => with_language(&address, self.speech.wanted),
        }
    }

    /// Switches the language. A tag that is more precise than ours does, too: `de-AT`.
    pub(crate) fn want_language(&mut self, tag: &str, by: LocaleSource) {
        let general = tag.split('-').next().unwrap_or_default();
        let Some(language) = languages().find(|language| language.tag.eq_ignore_ascii_case(general)) else {
            return;
        };
        self.speech = Locale { wanted: language.tag, by };
        if language.tag != spoken() && speak(language.tag) {
            self.say_anew();
        }
    }

    /// Nearly everything is put into words when it is drawn. What is kept in words is put into them again here.
    fn say_anew(&mut self) {
        if self.problem.as_ref().is_some_and(Problem::is_in_words) {
            self.problem = None;
        }
        if !self.author.mistake.is_empty() {
            self.play_draft(None);
        }
        self.guess_in_other_words();
    }

    /// Swaps the open lesson for its translation into the current language. The run is the same in every language.
    pub(crate) fn translate_lesson(&mut self) {
        let course = match &mut self.page {
            Page::Lesson(page) => &mut page.course,
            Page::Sandbox(Sandbox { origin: Some(lesson), .. }) => &mut Rc::make_mut(lesson).course,
            Page::Sandbox(Sandbox { start: Some(start), .. }) => start,
            _ => return,
        };
        if !["", spoken()].contains(&course.language)
            && let Some(translation) = self.shelf.load(&course.lesson.slug)
        {
            *course = Rc::clone(translation);
        }
    }
}
