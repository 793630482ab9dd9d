//! The progress and result of a search.

use super::frame;
use crate::check::{Coverage, Goal, Invariant, Limit, Outcome, Progress};
use serde::{Deserialize, Serialize};

/// A progress or final report of a search.
#[derive(Clone, Debug, PartialEq)]
pub struct Report<'a> {
    /// The status of the search.
    pub state: SearchState,
    /// The search's statistics so far.
    pub progress: Progress,
    /// The elapsed time, in milliseconds.
    pub ms: u32,
    /// The packed run that reaches the goal; empty if none was found.
    pub run: &'a str,
}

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

#[derive(Serialize, Deserialize)]
enum WireState {
    Searching,
    Complete,
    Stopped(Limit),
    Found(String),
}

/// Crate-internal additions to a [`Report`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Details {
    pub coverage: Option<Coverage>,
    /// The random part of a standard check, once it has begun.
    pub sample: Option<Sample>,
    /// Whether the run that was found breaks the protocol's assumptions about timeouts.
    pub is_inaccurate: bool,
}

/// The state of the random part of a standard check.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Sample {
    pub runs: u64,
    /// Whether the reported run comes from this part. It then starts from the initial state of its own cluster.
    pub has_found: bool,
    /// The invariant that the run breaks, if it violates no property. The report names the property that relies on it.
    pub invariant: Option<Invariant>,
    /// Whether the exhaustive part explored all its states.
    pub is_exhausted: bool,
}

type Header = (WireState, Progress, u32, Details);

/// Encodes a report.
pub fn write_report(report: &Report<'_>) -> String {
    write_detailed(report, Details::default())
}

pub(super) fn write_detailed(report: &Report<'_>, details: Details) -> String {
    let state = match &report.state {
        SearchState::Searching => WireState::Searching,
        SearchState::Complete => WireState::Complete,
        SearchState::Stopped(limit) => WireState::Stopped(*limit),
        SearchState::Found(goal) => WireState::Found(goal.write()),
    };
    frame::write(&(state, report.progress, report.ms, details), &[report.run])
}

/// Decodes a report.
pub fn parse_report(text: &str) -> Option<Report<'_>> {
    let ((state, progress, ms, _), texts) = frame::parse::<Header>(text)?;
    let state = match state {
        WireState::Searching => SearchState::Searching,
        WireState::Complete => SearchState::Complete,
        WireState::Stopped(limit) => SearchState::Stopped(limit),
        WireState::Found(goal) => SearchState::Found(Goal::parse(&goal)?),
    };
    Some(Report { state, progress, ms, run: texts.first()? })
}

pub(crate) fn parse_details(text: &str) -> Details {
    frame::parse::<Header>(text).map(|((.., details), _)| details).unwrap_or_default()
}
