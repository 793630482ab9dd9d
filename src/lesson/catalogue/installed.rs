//! The public functions that take no [`Catalogue`]. They use the one that [`Syllabus::install`] set for the thread.
//!
//! The page never installs one: it passes its catalogue in.

use super::site::Catalogue;
use crate::lesson::{Entry, Lesson, LessonError, Syllabus};
use std::cell::Cell;

thread_local! {
    static INSTALLED: Cell<Catalogue> = Cell::default();
}

impl Syllabus {
    /// Adds the course to this thread's catalogue, in place of any earlier one. Its memory is never freed.
    pub fn install(self) {
        INSTALLED.set(Catalogue::new(self));
    }
}

impl Catalogue {
    /// This thread's catalogue.
    pub fn installed() -> Self {
        INSTALLED.get()
    }
}

/// Returns the lessons in teaching order. With a [`Syllabus`], these are its own lessons and then the built-in ones that
/// it includes.
pub fn index() -> impl Iterator<Item = Entry> {
    Catalogue::installed().lessons()
}

/// Returns the scenarios, ordered by group. Each has its group's key as its chapter.
pub fn starts() -> impl Iterator<Item = Entry> {
    Catalogue::installed().scenarios()
}

impl Entry {
    /// Finds a lesson or scenario by its slug, even a built-in lesson that the installed course leaves out.
    pub fn find(slug: &str) -> Option<Self> {
        Catalogue::installed().find(slug)
    }
}

/// Parses a lesson. Any input yields either a lesson or an error with its position.
///
/// A lesson that holds only under a rule that has since been corrected gets that rule as a deliberate bug, and a
/// [warning](crate::lesson::warnings).
pub fn parse(slug: &str, source: &str) -> Result<Lesson, LessonError> {
    Catalogue::installed().parse(slug, source)
}
