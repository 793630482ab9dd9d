//! Programs for the lab, written as changes to the reference solution.

use paxoscope::check::lab::{CodeCheck, Requirement};
use paxoscope::protocol::Setup;
use paxoscope::protocol::script::{Config, LabStage};
use paxoscope::scene::lab::{FailureView, failure_view};

/// Returns the reference solution with each text replaced wherever it occurs.
pub fn edited(edits: &[(&str, &str)]) -> String {
    edits.iter().fold(LabStage::Whole.solution(), |source, (old, new)| {
        assert!(source.contains(old), "{old}");
        source.replace(old, new)
    })
}

pub fn cluster(source: &str, stage: LabStage) -> Setup {
    Setup::Script(Config::new(source, stage))
}

/// Checks a program up to its first failure.
pub fn first_failure(source: &str, stage: LabStage) -> Option<(Requirement, FailureView)> {
    let mut check = CodeCheck::new(&cluster(source, stage)).unwrap();
    while check.report().failures().next().is_none() && !check.advance(20) {}
    check.report().failures().next().map(|(requirement, run)| (requirement, failure_view(requirement, run)))
}
