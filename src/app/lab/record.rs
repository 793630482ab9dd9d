//! The student's saved work in the lab.

use crate::lesson::syllabus;
use crate::protocol::script::Stage;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The saved work, by the key of its stage. Stages that this version does not know are kept.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LabRecord(BTreeMap<String, Work>);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Work {
    /// `None` until the student changes the starting code.
    pub code: Option<String>,
    /// The code that a reset, the solution or somebody else's code has replaced.
    pub earlier: Option<String>,
    pub passed: bool,
    /// The number of hints shown.
    pub hints: usize,
}

/// The code that a stage starts with on this site.
pub(super) fn starting_code(stage: Stage) -> &'static str {
    syllabus().and_then(|it| it.lab.get(&stage)).map_or(stage.starting_code(), String::as_str)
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

    /// Whether the student's code for a stage has ever passed.
    pub fn has_passed(&self, stage: Stage) -> bool {
        self.work(stage).is_some_and(|work| work.passed)
    }

    /// The student's code for a stage.
    pub fn code(&self, stage: Stage) -> &str {
        self.work(stage).and_then(|work| work.code.as_deref()).unwrap_or(starting_code(stage))
    }

    /// The first stage that has not passed, or else the last.
    pub(super) fn next_stage(&self) -> Stage {
        Stage::all().find(|&stage| !self.has_passed(stage)).unwrap_or_default()
    }

    pub(super) fn work(&self, stage: Stage) -> Option<&Work> {
        self.0.get(stage.key())
    }

    pub(super) fn work_mut(&mut self, stage: Stage) -> &mut Work {
        self.0.entry(stage.key().to_owned()).or_default()
    }

    pub(super) fn set_code(&mut self, stage: Stage, code: &str) {
        self.work_mut(stage).code = (code != starting_code(stage)).then(|| code.to_owned());
    }

    /// Like [`Self::set_code`], but remembers the student's own code.
    pub(super) fn replace_code(&mut self, stage: Stage, code: &str) {
        let work = self.work_mut(stage);
        if let Some(own) =
            work.code.take().filter(|own| own != code && (work.earlier.is_none() || *own != stage.solution()))
        {
            work.earlier = Some(own);
        }
        work.earlier.take_if(|earlier| earlier == code);
        self.set_code(stage, code);
    }

    /// Adds the work in a backup. Where both have code, the backup's becomes the earlier code unless there is one.
    pub(crate) fn add(&mut self, other: &LabRecord) {
        for (key, theirs) in &other.0 {
            let own = self.0.entry(key.clone()).or_default();
            own.code = own.code.take().or_else(|| theirs.code.clone());
            let different = theirs.code.clone().filter(|_| theirs.code != own.code);
            own.earlier = own.earlier.take().or(different).or_else(|| theirs.earlier.clone());
            own.passed |= theirs.passed;
            own.hints = own.hints.max(theirs.hints);
        }
    }
}
