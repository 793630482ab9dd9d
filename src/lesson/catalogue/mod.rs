//! The lessons of a site: the built-in ones, and those of a lecturer's course.

pub(super) mod decks;
pub(super) mod index;
pub(super) mod installed;
pub(super) mod library;
mod listing;
pub(super) mod site;
pub(super) mod syllabus;
