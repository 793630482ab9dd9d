//! The findings of the random search and the ballot search.

use super::goal::Goal;
use super::invariant::Invariant;
use sim::{Event, World};

/// A failing run from which no single step can be removed. A shorter one may exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The state in which the search of this cluster started.
    pub root: World,
    /// The events from `root` to the violation.
    pub events: Vec<Event>,
    /// The violation at the end of the run.
    pub violation: Violation,
}

/// The kind of failure that a random search or the ballot search found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// A goal is reached.
    Goal(Goal),
    /// An internal invariant is violated, but no resulting property violation was found.
    Invariant(Invariant),
    /// The run ends with a ballot above all others that does not decide, although a quorum is up and no message is lost.
    Stall,
    /// After the run, a request stays unanswered or a server stays behind, although a quorum is connected, no more faults
    /// occur and the schedule is fair.
    NoProgress,
}
