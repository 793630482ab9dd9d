//! The progress and result of a search.

use super::frame;
use check::{Coverage, Goal, Invariant, Limit, Outcome, SearchProgress};
use serde::{Deserialize, Serialize};

/// The status of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchState {
    /// The search is still running.
    Searching,
    /// Every state within the bounds was explored, and no goal was reached.
    Complete,
    /// The search stopped at this limit.
    Stopped(Limit),
    /// The search reached this goal.
    Found(Goal),
}

impl SearchState {
    /// Converts an outcome to a status. `None` means that the search is still running.
    pub fn of(outcome: Option<&Outcome>) -> Self {
        match outcome {
            None => SearchState::Searching,
            Some(Outcome::Complete) => SearchState::Complete,
            Some(Outcome::Stopped(limit)) => SearchState::Stopped(*limit),
            Some(Outcome::Found(goal, _)) => SearchState::Found(goal.clone()),
        }
    }
}

/// A progress or final report of a search.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SearchReport {
    #[serde(with = "state")]
    pub state: SearchState,
    pub progress: SearchProgress,
    /// The elapsed time, in milliseconds.
    pub ms: u32,
    pub coverage: Option<Coverage>,
    /// The later parts of a standard check, once they have begun.
    pub sample: Option<Sample>,
    /// Whether the run that was found breaks the protocol's assumptions about timeouts.
    pub is_inaccurate: bool,
}

/// The state of the ballot search and the random part of a standard check.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Sample {
    pub runs: u64,
    pub ballot_states: u64,
    /// Whether the ballot search found the reported run.
    pub is_by_ballot: bool,
    /// Whether the reported run comes from these parts. It then starts from the initial state of its own cluster.
    pub has_found: bool,
    /// The invariant that the run breaks, if it violates no property. The report names the property that relies on it.
    pub invariant: Option<Invariant>,
    /// Whether the exhaustive part explored all its states.
    pub is_exhausted: bool,
}

impl SearchReport {
    /// Encodes the report with the packed run that reaches the goal, which is empty if none was found.
    pub fn write(&self, run: &str) -> String {
        frame::write(self, &[run])
    }

    /// Decodes the output of [`SearchReport::write`].
    pub fn parse(text: &str) -> Option<(Self, &str)> {
        let (report, texts) = frame::parse(text)?;
        Some((report, texts.first()?))
    }
}

/// Serializes a [`SearchState`] with its goal as text.
mod state {
    use super::{Deserialize, Goal, Limit, SearchState, Serialize};
    use serde::{Deserializer, Serializer, de};

    #[derive(Serialize, Deserialize)]
    enum Wire {
        Searching,
        Complete,
        Stopped(Limit),
        Found(String),
    }

    pub fn serialize<S: Serializer>(state: &SearchState, serializer: S) -> Result<S::Ok, S::Error> {
        let wire = match state {
            SearchState::Searching => Wire::Searching,
            SearchState::Complete => Wire::Complete,
            SearchState::Stopped(limit) => Wire::Stopped(*limit),
            SearchState::Found(goal) => Wire::Found(goal.write()),
        };
        wire.serialize(serializer)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SearchState, D::Error> {
        Ok(match Wire::deserialize(deserializer)? {
            Wire::Searching => SearchState::Searching,
            Wire::Complete => SearchState::Complete,
            Wire::Stopped(limit) => SearchState::Stopped(limit),
            Wire::Found(goal) => {
                SearchState::Found(Goal::parse(&goal).ok_or_else(|| de::Error::custom("unknown goal"))?)
            }
        })
    }
}
