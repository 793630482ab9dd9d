//! Exhaustive searches that share no code with the model checker, so that tests can compare its answers with theirs.

pub mod choosable;
pub mod refinement;
pub mod termination;
