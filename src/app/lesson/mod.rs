//! Opening, following and editing lessons.

pub(crate) mod cache;
pub(crate) mod course;
pub(crate) mod editor;
pub(crate) mod navigation;
pub(crate) mod page;
pub(crate) mod tour;
