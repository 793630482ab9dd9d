//! The verdicts on a student's code, and what the check covered.

use crate::{BallotCoverage, Property};
use serde::{Deserialize, Serialize};
use sim::History;
use strum::{IntoStaticStr, VariantArray};

/// A requirement on a student's code.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    IntoStaticStr,
    VariantArray,
    Serialize,
    Deserialize,
    strum::VariantNames,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Requirement {
    /// The code runs without errors.
    Runs,
    /// At most one value is chosen.
    Agreement,
    /// Only a proposed value is chosen.
    Validity,
    /// `decide` names only a chosen value.
    Decision,
    /// A lone proposer decides.
    LoneProposer,
    /// A lone proposer decides while a minority of the acceptors is down.
    MinorityDown,
    /// A proposer decides in a ballot that follows others, while a majority is up.
    LaterProposer,
}

impl Requirement {
    /// The requirement's name in JSON and in the text catalogue.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// Whether the requirement is about progress.
    pub fn is_progress(self) -> bool {
        matches!(self, Requirement::LoneProposer | Requirement::MinorityDown | Requirement::LaterProposer)
    }

    pub(super) fn of(property: Property) -> Self {
        match property {
            Property::Agreement => Requirement::Agreement,
            Property::Validity => Requirement::Validity,
            Property::LearnedIsChosen => Requirement::Decision,
            _ => Requirement::Runs,
        }
    }
}

/// The verdict on one requirement. `R` holds a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status<R = History> {
    /// The check is still looking for a failure.
    Pending,
    /// The check found no failure.
    Passed,
    /// This run fails.
    Failed(R),
    /// The check ended early, after an error or because it was cancelled.
    Skipped,
}

impl<R> Status<R> {
    /// The status's name in JSON and in the text catalogue.
    pub fn key(&self) -> &'static str {
        match self {
            Status::Pending => "pending",
            Status::Passed => "passed",
            Status::Failed(_) => "failed",
            Status::Skipped => "skipped",
        }
    }
}

/// The verdict on a whole program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Grade {
    /// Every requirement passed.
    Safe,
    /// A safety property is violated.
    Unsafe,
    /// The code fails with an error, or is too slow to check.
    Error,
    /// No safety violation was found, but a proposer fails to decide.
    Stuck,
}

impl Grade {
    /// The grade's name in JSON.
    pub fn key(self) -> &'static str {
        self.into()
    }
}

/// The result of the search of all schedules of two ballots on three acceptors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Exhaustive {
    /// The search has not ended.
    Unfinished,
    /// The search reached its limit, and covers only the shorter runs.
    Abandoned,
    /// No state violates a property that has passed.
    Complete {
        /// The number of states, after partial-order reduction.
        states: u64,
    },
}

/// The state of a check. `R` holds a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LabReport<R = History> {
    /// The verdict on each requirement.
    pub verdicts: Vec<(Requirement, Status<R>)>,
    /// How far the exhaustive search got.
    pub exhaustive: Exhaustive,
    /// The length up to which the exhaustive search has covered every run.
    pub exhaustive_steps: u32,
    /// What the ballot search has covered, once it has ended.
    pub ballots: Option<BallotCoverage>,
    /// The number of random runs.
    pub runs: u64,
    /// The number of progress scenarios.
    pub scenarios: u32,
    /// Whether the code took too much work for a meaningful check.
    pub is_too_slow: bool,
    /// An estimate of how far the check is.
    pub percent: u32,
}

impl<R> LabReport<R> {
    /// Returns the report of a check that has just begun.
    pub fn pending() -> Self {
        let verdicts =
            Requirement::VARIANTS.iter().map(|&requirement| (requirement, Status::Pending)).collect();
        LabReport {
            verdicts,
            exhaustive: Exhaustive::Unfinished,
            exhaustive_steps: 0,
            ballots: None,
            runs: 0,
            scenarios: 0,
            is_too_slow: false,
            percent: 0,
        }
    }

    /// The failed requirements with their runs, the most serious first.
    pub fn failures(&self) -> impl Iterator<Item = (Requirement, &R)> {
        self.verdicts.iter().filter_map(|(requirement, status)| {
            if let Status::Failed(run) = status { Some((*requirement, run)) } else { None }
        })
    }

    /// The run that fails a requirement, if any.
    pub fn failure(&self, requirement: Requirement) -> Option<&R> {
        self.failures().find(|(other, _)| *other == requirement).map(|(_, run)| run)
    }

    /// The overall verdict, once the check has ended.
    pub fn grade(&self) -> Option<Grade> {
        let fails =
            |is_kind: fn(Requirement) -> bool| self.failures().any(|(requirement, _)| is_kind(requirement));
        Some(match () {
            () if self.verdicts.iter().any(|(_, status)| matches!(status, Status::Pending)) => return None,
            () if fails(|requirement| requirement != Requirement::Runs && !requirement.is_progress()) => {
                Grade::Unsafe
            }
            () if self.is_too_slow || fails(|requirement| requirement == Requirement::Runs) => Grade::Error,
            () if fails(Requirement::is_progress) => Grade::Stuck,
            () if self.verdicts.iter().any(|(_, status)| matches!(status, Status::Skipped)) => return None,
            () => Grade::Safe,
        })
    }

    /// Converts the runs. Returns `None` if a conversion does.
    pub fn map<S>(&self, convert: impl Fn(&R) -> Option<S>) -> Option<LabReport<S>> {
        let verdict = |(requirement, status): &(Requirement, Status<R>)| {
            let status = match status {
                Status::Pending => Status::Pending,
                Status::Passed => Status::Passed,
                Status::Failed(run) => Status::Failed(convert(run)?),
                Status::Skipped => Status::Skipped,
            };
            Some((*requirement, status))
        };
        let LabReport {
            exhaustive, exhaustive_steps, ballots, runs, scenarios, is_too_slow, percent, ..
        } = *self;
        let verdicts = self.verdicts.iter().map(verdict).collect::<Option<_>>()?;
        Some(LabReport {
            verdicts,
            exhaustive,
            exhaustive_steps,
            ballots,
            runs,
            scenarios,
            is_too_slow,
            percent,
        })
    }

    /// Ends a check that was cancelled.
    pub fn cancel(&mut self) {
        self.settle(|| Status::Skipped);
    }

    pub(super) fn fail(&mut self, requirement: Requirement, run: R) {
        let verdict = self.verdicts.iter_mut().find(|(other, _)| *other == requirement);
        verdict.expect("every requirement is listed").1 = Status::Failed(run);
    }

    pub(super) fn finish(&mut self) {
        let is_cut_short = self.is_too_slow || self.failure(Requirement::Runs).is_some();
        self.settle(|| if is_cut_short { Status::Skipped } else { Status::Passed });
        self.percent = 100;
    }

    fn settle(&mut self, verdict: impl Fn() -> Status<R>) {
        for (_, status) in &mut self.verdicts {
            if matches!(status, Status::Pending) {
                *status = verdict();
            }
        }
    }
}
