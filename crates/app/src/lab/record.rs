//! The student's saved work in the lab.

use lesson::Catalogue;
use protocol::script::LabStage;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The saved work, by the key of its stage. Stages that this version does not know are kept.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LabRecord(BTreeMap<String, Work>);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Work {
    /// `None` until the student changes the starting code.
    pub code: Option<String>,
    /// The versions that a reset, the solution or somebody else's code has replaced, newest first.
    pub earlier: Vec<String>,
    /// Whether the current code has passed.
    pub passed: bool,
    /// The last other version that has passed. Returning to it brings the pass back.
    #[serde(skip_serializing_if = "Option::is_none")]
    passed_code: Option<String>,
    /// Whether the solution was shown before any version had passed. The stage then earns no point.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub solution_shown: bool,
    /// The number of hints shown.
    pub hints: usize,
}

impl Work {
    fn has_ever_passed(&self) -> bool {
        self.passed || self.passed_code.is_some()
    }

    /// Replaces the code. A pass stays with the version that earned it.
    fn set_code(&mut self, code: Option<String>) {
        if code == self.code {
            return;
        }
        let replaced = std::mem::replace(&mut self.code, code);
        let had_passed = self.passed;
        self.passed = self.code.is_some() && self.code == self.passed_code;
        if had_passed || self.passed {
            self.passed_code = replaced.filter(|_| had_passed);
        }
    }

    /// Removes repeated versions.
    fn tidy(&mut self) {
        let mut seen: BTreeSet<String> = self.code.iter().cloned().collect();
        self.earlier.retain(|version| seen.insert(version.clone()));
    }
}

impl LabRecord {
    /// Reads stored work. Damaged text gives an empty record.
    pub fn from_json(json: &str) -> Self {
        serde_json::from_str(json).unwrap_or_default()
    }

    /// Writes the work for storage.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a record is serializable")
    }

    /// Whether the student has written any code.
    pub fn has_code(&self) -> bool {
        self.0.values().any(|work| work.code.is_some())
    }

    /// Whether the student's code for a stage has passed, as it is now.
    pub fn has_passed(&self, stage: LabStage) -> bool {
        self.work(stage).is_some_and(|work| work.passed)
    }

    /// Whether showing a stage's solution now would cost its point.
    pub(crate) fn is_point_at_stake(&self, stage: LabStage) -> bool {
        self.work(stage).is_none_or(|work| !work.solution_shown && !work.has_ever_passed())
    }

    /// Whether the student saw a stage's solution before passing it.
    pub fn has_shown_solution(&self, stage: LabStage) -> bool {
        self.work(stage).is_some_and(|work| work.solution_shown)
    }

    /// The student's code for a stage, if it differs from the starting code.
    pub fn written(&self, stage: LabStage) -> Option<&str> {
        self.work(stage)?.code.as_deref()
    }

    /// The student's code for a stage.
    pub fn code(&self, catalogue: Catalogue, stage: LabStage) -> &str {
        self.written(stage).unwrap_or(catalogue.starting_code(stage))
    }

    /// The first stage that has not passed, or else the last.
    pub(super) fn next_stage(&self) -> LabStage {
        LabStage::all().find(|&stage| !self.has_passed(stage)).unwrap_or_default()
    }

    pub(super) fn work(&self, stage: LabStage) -> Option<&Work> {
        self.0.get(stage.key())
    }

    pub(super) fn work_mut(&mut self, stage: LabStage) -> &mut Work {
        self.0.entry(stage.key().to_owned()).or_default()
    }

    pub(super) fn set_code(&mut self, catalogue: Catalogue, stage: LabStage, code: &str) {
        self.work_mut(stage).set_code((code != catalogue.starting_code(stage)).then(|| code.to_owned()));
    }

    /// Returns the student's code for a stage, unless the page could produce it again.
    fn written_code(&self, stage: LabStage) -> Option<String> {
        let work = self.work(stage)?;
        work.code.clone().filter(|code| *code != stage.solution() || work.earlier.is_empty())
    }

    /// Like [`Self::set_code`], but remembers the student's own code.
    pub(super) fn replace_code(&mut self, catalogue: Catalogue, stage: LabStage, code: &str) {
        let replaced = self.written_code(stage);
        self.set_code(catalogue, stage, code);
        let work = self.work_mut(stage);
        work.earlier.splice(..0, replaced);
        work.tidy();
    }

    /// Brings back the newest earlier version. The current code goes last, so repeating this shows every version.
    pub(super) fn restore_code(&mut self, stage: LabStage) {
        let replaced = self.written_code(stage);
        let work = self.work_mut(stage);
        if !work.earlier.is_empty() {
            let restored = work.earlier.remove(0);
            work.set_code(Some(restored));
            work.earlier.extend(replaced);
            work.tidy();
        }
    }

    /// Adds the work in a backup. Where both have code, the backup's becomes an earlier version.
    pub(crate) fn add(&mut self, other: &LabRecord) {
        for (key, theirs) in &other.0 {
            let own = self.0.entry(key.clone()).or_default();
            own.code = own.code.take().or_else(|| theirs.code.clone());
            own.earlier.extend(theirs.code.iter().chain(&theirs.earlier).cloned());
            own.passed |= theirs.passed && own.code == theirs.code;
            let passed = theirs.code.clone().filter(|_| theirs.passed && !own.passed);
            own.passed_code = own.passed_code.take().or(passed).or_else(|| theirs.passed_code.clone());
            own.solution_shown |= theirs.solution_shown;
            own.hints = own.hints.max(theirs.hints);
            own.tidy();
        }
    }
}
