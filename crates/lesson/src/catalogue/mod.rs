//! The lessons of a site: the built-in ones, and those of a lecturer's course.
//!
//! Lessons are held as text. The front matter is parsed when a lesson is listed, and the rest when it is
//! searched or opened.
//!
//! The command writes a course's `Syllabus` into `index.html` as JSON. The page makes a `Catalogue` of it,
//! and passes that to the state, the views and the parser.

pub(super) mod decks;
pub(super) mod index;
pub(super) mod library;
mod listing;
pub(super) mod site;
pub(super) mod syllabus;
pub(crate) mod path;
