//! The hand-in file. docs/reference/grading.md describes the format, which every later version must read.

use super::Student;
use super::responses::Responses;
use crate::{Backup, LabRecord, Scores};
use foldhash::quality::FixedState;
use lesson::Catalogue;
use protocol::script::LabStage;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::hash::BuildHasher;

const VERSION: u32 = 1;
const VERSION_KEY: &str = "\"paxoscope-hand-in\"";
/// Each test takes some milliseconds to generate.
const TESTS_MAX: usize = 500;
/// Matching compares a lesson's responses with one another.
const RESPONSES_MAX: usize = 5_000;

/// A student's work.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandIn {
    #[serde(rename = "paxoscope-hand-in")]
    version: u32,
    /// Who did the work.
    pub student: Student,
    /// The title of the site's course, if it has one.
    pub course: Option<String>,
    /// When the file was written, by the student's clock: an ISO 8601 time in UTC.
    pub created: String,
    pub(super) lessons: Responses,
    /// The selected answers, by the test's seed and the problem's index.
    pub(super) tests: BTreeMap<u32, BTreeMap<usize, usize>>,
    /// The code, by the key of its stage.
    lab: BTreeMap<String, LabCode>,
}

/// A student's code for one stage of the lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct LabCode {
    /// The source.
    pub code: String,
    /// Whether the student saw the solution before the stage had passed.
    #[serde(default)]
    pub solution_shown: bool,
}

/// Why a text is not a usable hand-in file.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum HandInError {
    /// The text is blank.
    #[error("the file is empty")]
    Empty,
    /// The text is something else.
    #[error("not a hand-in file")]
    Foreign,
    /// The text is a backup.
    #[error("a backup, not a hand-in file; the student should use Hand in on the course page")]
    Backup,
    /// The text has this later format version.
    #[error("written by a newer Paxoscope (format {0})")]
    Newer(u32),
    /// The text is damaged in this way.
    #[error("damaged: {0}")]
    Damaged(String),
}

impl HandIn {
    pub(super) fn new(catalogue: Catalogue, scores: &Scores, lab: &LabRecord, created: String) -> Self {
        let code = |stage: LabStage| {
            let code = lab.written(stage)?.to_owned();
            Some((stage.key().to_owned(), LabCode { code, solution_shown: lab.has_shown_solution(stage) }))
        };
        let test_attempts = scores
            .test_attempts()
            .filter(|(_, test_attempt)| !test_attempt.answers.is_empty())
            .take(TESTS_MAX);
        HandIn {
            version: VERSION,
            student: scores.student().clone(),
            course: catalogue.syllabus().map(|course| course.title.clone()),
            created,
            lessons: scores.responses().clone(),
            tests: test_attempts.map(|(seed, test_attempt)| (seed, test_attempt.answers.clone())).collect(),
            lab: LabStage::all().filter_map(code).collect(),
        }
    }

    /// Whether a text is meant to be a hand-in file, although it may be cut off.
    pub(crate) fn is_meant(text: &str) -> bool {
        text.trim_start_matches(['{', ' ', '\t', '\r', '\n']).starts_with(VERSION_KEY)
    }

    /// Parses a hand-in file.
    pub fn parse(text: &str) -> Result<Self, HandInError> {
        #[derive(Deserialize)]
        struct Head {
            #[serde(rename = "paxoscope-hand-in")]
            version: u32,
        }
        let text = text.trim();
        let damaged = |error: serde_json::Error| HandInError::Damaged(error.to_string());
        match serde_json::from_str::<Head>(text) {
            Ok(Head { version }) if version > VERSION => return Err(HandInError::Newer(version)),
            Ok(_) if text.starts_with('{') => {}
            Err(error) if Self::is_meant(text) => return Err(damaged(error)),
            _ if text.is_empty() => return Err(HandInError::Empty),
            _ if Backup::is_meant(text) => return Err(HandInError::Backup),
            _ => return Err(HandInError::Foreign),
        }
        let mut file: HandIn = serde_json::from_str(text).map_err(damaged)?;
        file.student = Student::new(&file.student.name, &file.student.number);
        if !file.student.is_complete() {
            return Err(HandInError::Damaged("the name or the number is missing".to_owned()));
        }
        if file.tests.len() > TESTS_MAX {
            return Err(HandInError::Damaged(format!("it has more than {TESTS_MAX} tests")));
        }
        if file.lessons.iter().count() > RESPONSES_MAX {
            return Err(HandInError::Damaged(format!("it has more than {RESPONSES_MAX} answers")));
        }
        Ok(file)
    }

    /// The code for a stage, if the student has written any.
    pub fn code(&self, stage: LabStage) -> Option<&LabCode> {
        self.lab.get(stage.key())
    }

    /// A hash of everything but the student. It is the same for copies of one download.
    pub fn hash_without_student(&self) -> u64 {
        let work = (&self.created, &self.lessons, &self.tests, &self.lab);
        FixedState::default().hash_one(serde_json::to_string(&work).expect("a hand-in file is serializable"))
    }

    pub(super) fn to_json(&self) -> String {
        serde_json::to_string_pretty(self).expect("a hand-in file is serializable") + "\n"
    }

    pub(super) fn file_name(&self) -> String {
        format!("paxoscope-{}.json", self.student.id())
    }
}
