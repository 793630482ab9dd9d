//! The progress and result of a search.

use super::frame;
use crate::check::{Coverage, Goal, Limit, Outcome, Progress};
use serde::{Deserialize, Serialize};

/// What a search reports.
#[derive(Clone, Debug, PartialEq)]
pub struct Report<'a> {
    /// How it stands.
    pub state: SearchState,
    /// How far it has come.
    pub progress: Progress,
    /// How long it has taken so far, in milliseconds.
    pub ms: u32,
    /// The packed run that leads to what was found.
    pub run: &'a str,
}

/// How a search stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchState {
    /// It goes on.
    Searching,
    /// Nothing is found, and there is nothing more to look at.
    Complete,
    /// A limit stopped it.
    Stopped(Limit),
    /// This is found.
    Found(Goal),
}

impl SearchState {
    /// How a search stands that has this outcome, if it has one.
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

type Header = (WireState, Progress, u32, Option<Coverage>);

/// Encodes a report.
pub fn write_report(report: &Report<'_>) -> String {
    write_covered(report, None)
}

pub(super) fn write_covered(report: &Report<'_>, coverage: Option<Coverage>) -> String {
    let state = match &report.state {
        SearchState::Searching => WireState::Searching,
        SearchState::Complete => WireState::Complete,
        SearchState::Stopped(limit) => WireState::Stopped(*limit),
        SearchState::Found(goal) => WireState::Found(goal.write()),
    };
    frame::write(&(state, report.progress, report.ms, coverage), &[report.run])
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

pub(crate) fn parse_coverage(text: &str) -> Option<Coverage> {
    let ((.., coverage), _) = frame::parse::<Header>(text)?;
    coverage
}
