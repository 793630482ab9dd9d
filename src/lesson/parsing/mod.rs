//! Parses a lesson file: its front matter, prose and questions.

pub(super) mod ask;
pub(super) mod dollars;
pub(super) mod file;
pub(super) mod front;
pub(super) mod markdown;
pub(super) mod yaml;
