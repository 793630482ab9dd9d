//! The language of `run` blocks: commands, message patterns, expectations and predicates.

pub(super) mod arguments;
pub(super) mod clock;
pub(super) mod command;
pub(super) mod expect;
pub(super) mod given;
pub(super) mod line;
pub(super) mod local_step;
pub(super) mod names;
pub(super) mod nearest;
pub(super) mod pattern;
pub(super) mod predicate;
pub(super) mod record;
pub(super) mod synonyms;
pub(super) mod syntax;
pub(super) mod earlier;
pub(super) mod timeline;
