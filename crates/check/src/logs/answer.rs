//! The two answers of the search over logs.

use super::search::PlannedBallot;
use crate::Obstacle;
use sim::History;

/// A run that reaches a target, with the ballots that it plays.
pub struct Witness {
    pub run: History,
    pub plan: Vec<PlannedBallot>,
}

/// The reason why no run leads to some logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LogObstacle {
    /// The slot with this index is impossible on its own.
    Slot(usize, Obstacle),
    /// No single phase 1 allows all the votes of this ballot.
    Ballot(u32),
}
