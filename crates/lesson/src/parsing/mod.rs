//! Parses a lesson file: its front matter, prose, questions and tasks.

pub(super) mod ask;
pub(super) mod comments;
mod link_comment;
mod draft;
pub(super) mod file;
pub(super) mod front;
mod html;
mod lint;
pub(super) mod markdown;
pub(super) mod mask;
pub(super) mod outline;
pub(super) mod structure;
mod task;
pub(super) mod yaml;
mod yaml_tree;
mod timing;
