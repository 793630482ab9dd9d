//! Parses a lesson file: its front matter, prose, questions and tasks.

pub(super) mod ask;
pub(super) mod dollars;
mod draft;
pub(super) mod file;
pub(super) mod front;
mod lint;
pub(super) mod markdown;
pub(super) mod outline;
mod task;
pub(super) mod yaml;
