//! An explicit-state model checker for `static/spec/Paxos.tla`. `tests/external/tlc.rs` compares it with TLC.

mod model;
mod search;
mod shape;
mod steps;

pub use model::TlcFile;
pub use search::{SpecOptions, SpecReport, explore_spec, explore_spec_with_progress};
pub use shape::{Constants, ConstantsError};
pub use steps::{Action, Broken, Steps};

/// The text of the specification.
pub const SPECIFICATION: &str = include_str!("../../../../static/spec/Paxos.tla");
