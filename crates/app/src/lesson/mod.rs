//! Opening, following and editing lessons.

pub(crate) mod cache;
pub(crate) mod caret;
pub(crate) mod played;
mod detour;
pub(crate) mod editor;
pub(crate) mod focus;
mod heading;
pub(crate) mod navigation;
pub(crate) mod page;
pub(crate) mod task;
pub(crate) mod tour;
