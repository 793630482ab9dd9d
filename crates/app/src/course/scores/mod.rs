//! The student's results in lessons, practice and tests. They are stored beside [`Progress`](crate::Progress).

mod merging;

use super::exam::ExamProblem;
use crate::homework::responses::{Answer, Response, Responses};
use crate::homework::{ItemMark, Student};
use lesson::PracticeRole;
use protocol::saturating_u32;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The student's results.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Scores {
    /// For each lesson, the result of each question or task, by its position among them. A pass is final.
    lessons: BTreeMap<String, BTreeMap<u32, Mark>>,
    /// The first result of each of them that has changed since.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    first_attempts: BTreeMap<String, BTreeMap<u32, Mark>>,
    /// For each role, the result of each exercise, by seed.
    practice: BTreeMap<String, BTreeMap<u32, Mark>>,
    /// The tests, by seed.
    tests: BTreeMap<u32, TestAttempt>,
    /// The answers behind the results in `lessons`. Results from earlier releases have none.
    #[serde(skip_serializing_if = "Responses::is_empty")]
    responses: Responses,
    #[serde(skip_serializing_if = "Student::is_empty")]
    student: Student,
    /// For each task, the number of its solution's events that the student has made by hand.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    own_moves: BTreeMap<String, BTreeMap<u32, u32>>,
    /// For each of a course's own lessons, the checksum of the course that its positions refer to.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    editions: BTreeMap<String, u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Mark {
    Passed,
    /// Answered wrongly, or skipped.
    Missed,
}

impl Mark {
    fn of(is_right: bool) -> Self {
        if is_right { Mark::Passed } else { Mark::Missed }
    }
}

/// A number of correct answers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Score {
    /// The number of questions and tasks that were passed.
    pub passed: u32,
    /// The number that were answered wrongly or skipped.
    pub missed: u32,
    /// The number that there are.
    pub total: u32,
}

impl Score {
    fn of(marks: impl Iterator<Item = Mark>, total: usize) -> Self {
        let total = saturating_u32(total);
        marks.fold(Score { total, ..Score::default() }, |score, mark| match mark {
            Mark::Passed => Score { passed: score.passed + 1, ..score },
            Mark::Missed => Score { missed: score.missed + 1, ..score },
        })
    }

    /// Whether everything was passed.
    pub fn is_complete(self) -> bool {
        self.passed == self.total
    }
}

impl std::iter::Sum for Score {
    fn sum<I: Iterator<Item = Score>>(scores: I) -> Self {
        scores.fold(Score::default(), |a, b| Score {
            passed: a.passed + b.passed,
            missed: a.missed + b.missed,
            total: a.total + b.total,
        })
    }
}

/// The answers to one test.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct TestAttempt {
    /// The selected answers, by problem.
    pub answers: BTreeMap<usize, usize>,
    /// The result, once the test has been finished.
    pub score: Option<Score>,
}

impl Scores {
    /// Reads the stored JSON. Invalid text gives empty scores.
    pub fn from_json(json: &str) -> Self {
        serde_json::from_str(json).unwrap_or_default()
    }

    /// Serializes for browser storage.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("scores are serializable")
    }

    /// The score in a lesson that has this many questions and tasks.
    pub fn in_lesson(&self, slug: &str, total: usize) -> Score {
        let marks = self.lessons.get(slug).into_iter().flatten();
        Score::of(marks.filter(|(index, _)| (**index as usize) < total).map(|(_, mark)| *mark), total)
    }

    /// Like [`Self::in_lesson`], but counts only the first attempt at each question and task.
    pub(in crate::course) fn first_in_lesson(&self, slug: &str, total: u32) -> Score {
        Score::of((0..total).filter_map(|index| self.first_attempt(slug, index)), total as usize)
    }

    /// The number of a lesson's passes that an earlier release stored without their answers.
    pub fn passes_without_answer(&self, slug: &str) -> usize {
        // The results in an edition come from answers, which may have had other positions.
        let marks = self.lessons.get(slug).filter(|_| self.edition(slug).is_none()).into_iter().flatten();
        marks
            .filter(|(index, mark)| **mark == Mark::Passed && !self.responses.has_position(slug, **index))
            .count()
    }

    pub(crate) fn responses(&self) -> &Responses {
        &self.responses
    }

    pub fn student(&self) -> &Student {
        &self.student
    }

    pub(in crate::course) fn set_student(&mut self, student: Student) {
        self.student = student;
    }

    pub(in crate::course) fn has_result(&self, slug: &str, index: u32) -> bool {
        self.mark(slug, index).is_some()
    }

    fn mark(&self, slug: &str, index: u32) -> Option<Mark> {
        self.lessons.get(slug)?.get(&index).copied()
    }

    fn first_attempt(&self, slug: &str, index: u32) -> Option<Mark> {
        self.first_attempts.get(slug).and_then(|marks| marks.get(&index)).copied().or(self.mark(slug, index))
    }

    pub(in crate::course) fn has_passed(&self, slug: &str, index: usize) -> bool {
        u32::try_from(index).is_ok_and(|index| self.mark(slug, index) == Some(Mark::Passed))
    }

    /// Stores an answer. A wrong one does not take away a point: the student may only be curious about its consequence.
    pub(in crate::course) fn record(&mut self, slug: &str, mut response: Response, is_right: bool) {
        let index = response.item.position;
        if !is_right && self.mark(slug, index) == Some(Mark::Passed) {
            return;
        }
        // An earlier release may have stored a miss without its answer.
        if self.first_attempt(slug, index) == Some(Mark::Missed) && !self.responses.has_position(slug, index)
        {
            response.first = Answer::Skipped;
        }
        self.responses.update(slug, &response);
        let mark = Mark::of(is_right);
        self.set_marks(slug, index, self.first_attempt(slug, index).unwrap_or(mark), mark);
    }

    fn set_marks(&mut self, slug: &str, index: u32, first: Mark, latest: Mark) {
        self.lessons.entry(slug.to_owned()).or_default().insert(index, latest);
        if first != latest {
            self.first_attempts.entry(slug.to_owned()).or_default().insert(index, first);
        } else if let Some(firsts) = self.first_attempts.get_mut(slug) {
            firsts.remove(&index);
        }
    }

    pub(in crate::course) fn edition(&self, slug: &str) -> Option<u32> {
        self.editions.get(slug).copied()
    }

    /// Replaces a lesson's results by those in an edition of the course.
    pub(in crate::course) fn replace_marks(&mut self, slug: &str, edition: u32, marks: &[Option<ItemMark>]) {
        self.forget_marks(slug);
        self.editions.insert(slug.to_owned(), edition);
        for (index, mark) in (0..).zip(marks) {
            if let Some(mark) = mark {
                self.set_marks(slug, index, Mark::of(mark.first), Mark::of(mark.latest));
            }
        }
    }

    fn forget_marks(&mut self, slug: &str) {
        self.lessons.remove(slug);
        self.first_attempts.remove(slug);
    }

    pub(in crate::course) fn own_moves(&self, slug: &str, index: u32) -> u32 {
        self.own_moves.get(slug).and_then(|tasks| tasks.get(&index)).copied().unwrap_or(0)
    }

    pub(in crate::course) fn set_own_moves(&mut self, slug: &str, index: u32, count: u32) {
        self.own_moves.entry(slug.to_owned()).or_default().insert(index, count);
    }

    /// The lessons that have results, all of them passes.
    pub(in crate::course) fn lessons_without_miss(&self) -> impl Iterator<Item = &str> {
        let slugs = self.lessons.keys().map(String::as_str);
        slugs.filter(|slug| self.has_results_in(slug) && self.missed_in(slug).next().is_none())
    }

    pub fn has_results_in(&self, slug: &str) -> bool {
        self.lessons.get(slug).is_some_and(|marks| !marks.is_empty())
    }

    /// The positions of a lesson's missed questions and tasks.
    pub(in crate::course) fn missed_in(&self, slug: &str) -> impl Iterator<Item = usize> {
        let marks = self.lessons.get(slug).into_iter().flatten();
        marks.filter(|(_, mark)| **mark == Mark::Missed).map(|(index, _)| *index as usize)
    }

    /// The score in "Play a role".
    pub fn in_practice(&self, role: PracticeRole) -> Score {
        let marks = self.practice.get(role.key());
        Score::of(marks.into_iter().flat_map(BTreeMap::values).copied(), marks.map_or(0, BTreeMap::len))
    }

    /// The lowest seed above `after` that has not been practised in this role.
    pub fn next_exercise(&self, role: PracticeRole, after: u32) -> u32 {
        let is_new =
            |seed: &u32| self.practice.get(role.key()).is_none_or(|results| !results.contains_key(seed));
        (after.saturating_add(1)..u32::MAX).find(is_new).unwrap_or(0)
    }

    /// The answers to the test with this seed, if it has been started.
    pub fn test_attempt(&self, seed: u32) -> Option<&TestAttempt> {
        self.tests.get(&seed)
    }

    pub(crate) fn test_attempts(&self) -> impl Iterator<Item = (u32, &TestAttempt)> {
        self.tests.iter().map(|(seed, test_attempt)| (*seed, test_attempt))
    }

    /// The best result of any test.
    pub fn best_test(&self) -> Option<Score> {
        self.tests.values().filter_map(|test_attempt| test_attempt.score).max_by_key(|score| score.passed)
    }

    /// The seed of the first test that has not been finished.
    pub fn next_test(&self) -> u32 {
        (1..u32::MAX)
            .find(|&seed| self.test_attempt(seed).is_none_or(|test_attempt| test_attempt.score.is_none()))
            .unwrap_or(0)
    }

    pub(in crate::course) fn practise(&mut self, role: PracticeRole, seed: u32, is_right: bool) {
        self.practice.entry(role.key().to_owned()).or_default().entry(seed).or_insert(Mark::of(is_right));
    }

    pub(in crate::course) fn select(&mut self, seed: u32, problem: usize, answer: usize) {
        let test_attempt = self.tests.entry(seed).or_default();
        if test_attempt.score.is_none() {
            test_attempt.answers.insert(problem, answer);
        }
    }

    pub(in crate::course) fn hand_in(&mut self, seed: u32, problems: &[ExamProblem]) {
        let test_attempt = self.tests.entry(seed).or_default();
        let marks = problems
            .iter()
            .enumerate()
            .map(|(at, question)| Mark::of(test_attempt.answers.get(&at) == Some(&question.correct)));
        test_attempt.score = Some(Score::of(marks, problems.len()));
    }
}
