//! Features of the sandbox: the cluster form, predictions and moving between rungs.

pub(crate) mod draft;
pub(crate) mod ladder;
pub(crate) mod prediction;
