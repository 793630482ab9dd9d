//! Tabular views of a run.

pub(crate) mod grid;
pub(crate) mod journal;
pub(crate) mod runs;
pub(crate) mod stage;
pub mod step_names;
