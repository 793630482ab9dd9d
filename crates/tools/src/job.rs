//! The requests that take long enough to be processed in slices.

use super::breaking::BreakingJob;
use super::check::SearchJob;
use super::lab::LabJob;
use super::measure::MeasurementJob;

/// A long-running request, processed in slices.
pub struct Job(Work);

enum Work {
    Search(Box<SearchJob>),
    Lab(Box<LabJob>),
    Measurement(Box<MeasurementJob>),
    Breaking(Box<BreakingJob>),
}

impl Job {
    pub(super) fn search(job: SearchJob) -> Self {
        Job(Work::Search(job.into()))
    }

    pub(super) fn lab(job: LabJob) -> Self {
        Job(Work::Lab(job.into()))
    }

    pub(super) fn measurement(job: MeasurementJob) -> Self {
        Job(Work::Measurement(job.into()))
    }

    pub(super) fn breaking(job: BreakingJob) -> Self {
        Job(Work::Breaking(job.into()))
    }

    /// Expands about this many states. Returns whether there is more work to do.
    pub fn advance(&mut self, states: u32) -> bool {
        match &mut self.0 {
            Work::Search(job) => job.advance(states),
            Work::Lab(job) => job.advance(states),
            Work::Measurement(job) => job.advance(),
            Work::Breaking(job) => job.advance(states),
        }
    }

    /// Encodes a progress or final reply for the page. `ms` is the elapsed time in milliseconds.
    pub fn report(&mut self, ms: u32) -> String {
        match &mut self.0 {
            Work::Search(job) => job.report(ms),
            Work::Lab(job) => job.report(),
            Work::Measurement(job) => job.report(),
            Work::Breaking(job) => job.report(),
        }
    }
}
