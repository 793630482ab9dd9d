//! The lesson cache.
//!
//! The catalogue holds lessons as Markdown, which is played when first opened. A scenario is a one-part lesson that opens in
//! the sandbox at its final state.

use crate::{LessonPage, Page, PlayedLesson, Problem, Route, Sandbox, Session};
use lesson::Catalogue;
use std::rc::Rc;
use text::{Terms, in_english};

/// The lessons that have been opened.
#[derive(Clone, Debug, Default)]
pub struct LessonCache {
    lessons: Vec<Rc<PlayedLesson>>,
}

impl LessonCache {
    /// Returns a cache that already holds every built-in lesson and scenario, in English.
    pub fn full() -> Self {
        let mut cache = LessonCache::default();
        let catalogue = Catalogue::default();
        in_english(|| {
            for entry in catalogue.lessons().chain(catalogue.scenarios()) {
                cache.load(catalogue, entry.slug);
            }
        });
        cache
    }

    fn load(&mut self, catalogue: Catalogue, slug: &str) -> Option<&Rc<PlayedLesson>> {
        let entry = catalogue.find(slug)?;
        if self.played(slug).is_none_or(|played| played.language != entry.text_language) {
            let (played, _) = PlayedLesson::play(catalogue, slug, entry.source()).ok()?;
            self.put(Rc::new(PlayedLesson { language: entry.text_language, ..played }));
        }
        self.played(slug)
    }

    /// The cached lesson with this slug, if any.
    pub fn played(&self, slug: &str) -> Option<&Rc<PlayedLesson>> {
        self.lessons.iter().find(|played| played.lesson.slug == slug)
    }

    /// Caches a lesson, replacing any with the same slug.
    pub(crate) fn put(&mut self, played: Rc<PlayedLesson>) {
        self.lessons.retain(|known| known.lesson.slug != played.lesson.slug);
        self.lessons.push(played);
    }
}

/// Opens the site's lessons through the cache.
pub(crate) struct Library<'a> {
    pub catalogue: Catalogue,
    pub cache: &'a mut LessonCache,
    /// The slug and stop at which the user last was.
    pub latest: Option<&'a (String, usize)>,
}

impl<'a> Library<'a> {
    pub(crate) fn new(catalogue: Catalogue, cache: &'a mut LessonCache) -> Self {
        Library { catalogue, cache, latest: None }
    }
    /// Loads a lesson of the catalogue in the current language.
    pub(crate) fn load(&mut self, slug: &str) -> Option<Rc<PlayedLesson>> {
        self.cache.load(self.catalogue, slug).cloned()
    }

    /// Loads the lesson that a route needs, if any.
    pub(crate) fn load_for(&mut self, route: &Route) {
        if let Some(slug) = route.slug() {
            self.load(slug);
        }
    }

    /// Opens a scenario with the cursor at its final state.
    pub(crate) fn open_scenario(&self, slug: &str) -> Result<PlayedLesson, Problem> {
        let played = self.played_of(slug, true).ok_or_else(|| Problem::NoSuchStart(slug.to_owned()))?;
        let mut played = PlayedLesson::clone(played);
        played.history.travel(played.moment(played.last_stop()));
        Ok(played)
    }

    /// The cached lesson or scenario with this slug, if any.
    fn played_of(&self, slug: &str, is_start: bool) -> Option<&Rc<PlayedLesson>> {
        // A scenario cannot open as a lesson: it has nothing to step through.
        let is_other = self.catalogue.find(slug).is_some_and(|entry| entry.is_start != is_start);
        self.cache.played(slug).filter(|_| !is_other)
    }

    /// Opens a lesson at the given stop.
    pub(crate) fn open_lesson(&self, slug: &str, stop: usize) -> Result<LessonPage, Problem> {
        let played = self.played_of(slug, false).ok_or_else(|| Problem::NoSuchLesson(slug.to_owned()))?;
        let last = played.last_stop();
        // The lesson may have been shortened since this position was saved, or since its author shared it.
        let is_saved_position = self.latest.is_some_and(|latest| latest.0 == slug && latest.1 == stop);
        if stop > last && !is_saved_position && !self.catalogue.find(slug).is_some_and(|entry| entry.is_own())
        {
            return Err(Problem::NoSuchStop { stop, last });
        }
        Ok(LessonPage::new(Rc::clone(played), stop))
    }

    /// Builds the page for a route.
    pub(crate) fn open(&mut self, route: &Route) -> Result<Page, Problem> {
        self.load_for(route);
        match route {
            Route::Section(section) => Ok(Page::Section(section.clone())),
            // The editor, the checker, the lab and *What if…* open these themselves.
            Route::Own(_)
            | Route::Challenge(_)
            | Route::Experiment(_)
            | Route::Lab(_)
            | Route::WhatIf(..) => Ok(Page::default()),
            Route::Lesson { slug, stop } => self.open_lesson(slug, *stop).map(Page::Lesson),
            Route::Explore { slug, stop } => {
                let lesson = self.open_lesson(slug, *stop)?;
                let history = lesson.session.history.until_cursor();
                let session = Session::with_history(history, lesson.session.terms);
                Ok(Page::Sandbox(Sandbox::new(session, Some(Rc::new(lesson)))))
            }
            Route::Start { slug } => Ok(Page::Sandbox(Sandbox::from_scenario(self.open_scenario(slug)?))),
            Route::Sandbox(setup) => {
                let session = Session::new(Rc::new(setup.clone()), Terms::Standard);
                Ok(Page::Sandbox(Sandbox::new(session, None)))
            }
            Route::Run(run) => {
                let session = Session::of_run(run).map_err(Problem::of_link)?;
                Ok(Page::Sandbox(Sandbox { link: Some(run.clone()), ..Sandbox::new(session, None) }))
            }
        }
    }
}
