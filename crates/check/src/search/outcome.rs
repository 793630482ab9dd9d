//! The results and statistics that every search reports.

use crate::Goal;
use sim::Event;

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// These events are a shortest path to the goal.
    Found(Goal, Vec<Event>),
    /// No state within the event bounds satisfies a goal.
    Complete,
    /// The search reached this limit before exploring every state.
    Stopped(Limit),
}

/// A resource limit of the search, as opposed to a bound on events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Limit {
    /// Some runs were cut off at the depth limit.
    Depth,
    /// The memory limit was reached.
    Memory,
}

/// Search statistics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct SearchProgress {
    /// The number of distinct states found.
    pub states: u64,
    /// The number of states generated, including duplicates and the root.
    pub generated: u64,
    /// The current depth.
    pub depth: u32,
    /// The number of states found but not yet expanded.
    pub frontier: u64,
    /// Approximate memory use in bytes.
    pub bytes: u64,
}
