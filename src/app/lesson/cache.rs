//! A cache of lessons. A built-in lesson is parsed and played when it is first opened.

use crate::app::{AppState, Course, LessonPage, Problem};
use crate::lesson::{Entry, index, starts};
use crate::share::Route;
use crate::text::in_english;
use std::rc::Rc;

/// The lessons that have been opened.
#[derive(Clone, Debug, Default)]
pub struct LessonCache {
    courses: Vec<Rc<Course>>,
}

impl LessonCache {
    /// A cache that already holds every built-in lesson and scenario, in English.
    pub fn full() -> Self {
        let mut shelf = LessonCache::default();
        in_english(|| {
            for entry in index().chain(starts()) {
                shelf.load(entry.slug);
            }
        });
        shelf
    }

    /// Loads the built-in lesson that a route needs, if any.
    pub(crate) fn load_for(&mut self, route: &Route) {
        if let Some(slug) = route.text() {
            self.load(slug);
        }
    }

    /// Loads a built-in lesson in the current language.
    pub(crate) fn load(&mut self, slug: &str) -> Option<&Rc<Course>> {
        let entry = Entry::find(slug)?;
        if self.course(slug).is_none_or(|course| course.language != entry.text_language) {
            let (course, _) = Course::play(slug, entry.source()?).expect("the built-in lessons are tested");
            self.put(Rc::new(Course { language: entry.text_language, ..course }));
        }
        self.course(slug)
    }

    /// The lesson with this name in addresses, if it is here.
    pub fn course(&self, slug: &str) -> Option<&Rc<Course>> {
        self.courses.iter().find(|course| course.lesson.slug == slug)
    }

    /// Puts a lesson on the shelf, instead of that of the same name.
    pub(crate) fn put(&mut self, course: Rc<Course>) {
        self.courses.retain(|known| known.lesson.slug != course.lesson.slug);
        self.courses.push(course);
    }
}

impl AppState {
    /// A start, played to its end, where the cursor is.
    pub(crate) fn open_start(&self, slug: &str) -> Result<Course, Problem> {
        let course = self.course_of(slug, true).ok_or_else(|| Problem::NoSuchStart(slug.to_owned()))?;
        let mut course = Course::clone(course);
        course.history.travel(course.moment(course.last_stop()));
        Ok(course)
    }

    /// The lesson or start with this name; nothing if it is not here.
    fn course_of(&self, slug: &str, is_start: bool) -> Option<&Rc<Course>> {
        // A start is no lesson: it has nothing to step through.
        let is_other = Entry::find(slug).is_some_and(|entry| entry.is_start != is_start);
        self.shelf.course(slug).filter(|_| !is_other)
    }

    /// A lesson at one of its stops.
    pub(crate) fn open_lesson(&self, slug: &str, stop: usize) -> Result<LessonPage, Problem> {
        let course = self.course_of(slug, false).ok_or_else(|| Problem::NoSuchLesson(slug.to_owned()))?;
        let last = course.last_stop();
        // The lesson may have become shorter since it was left there.
        let was_left_there =
            self.progress.latest.as_ref().is_some_and(|left| left.0 == slug && left.1 == stop);
        if stop > last && !was_left_there {
            return Err(Problem::NoSuchStop { stop, last });
        }
        Ok(LessonPage::new(Rc::clone(course), stop))
    }
}
