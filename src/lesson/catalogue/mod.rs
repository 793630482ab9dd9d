//! The built-in lessons and their index.

pub(super) mod index;
pub(super) mod library;
