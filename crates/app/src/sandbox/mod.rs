//! Features of the sandbox: events, the cluster form, predictions and moving between rungs.

pub(crate) mod draft;
mod events;
pub(super) mod guided_duel;
pub(crate) mod prediction;
pub(crate) mod restrictions;
pub(crate) mod reconfigure;
