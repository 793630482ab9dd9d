//! The student's results in lessons, practice and tests. They are stored beside [`Progress`](crate::app::Progress).

use super::exam::ExamProblem;
use crate::app::homework::Student;
use crate::app::homework::responses::{Answer, ItemId, Response, Responses};
use crate::lesson::PracticeRole;
use crate::protocol::saturating_u32;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The student's results.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Scores {
    /// For each lesson, the latest result of each question or task, by its position among them.
    lessons: BTreeMap<String, BTreeMap<u32, Mark>>,
    /// The first result of each of them that has changed since.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    first_attempts: BTreeMap<String, BTreeMap<u32, Mark>>,
    /// For each role, the result of each exercise, by seed.
    practice: BTreeMap<String, BTreeMap<u32, Mark>>,
    /// The tests, by seed.
    tests: BTreeMap<u32, Sitting>,
    /// The answers behind the results in `lessons`. Results from earlier releases have none.
    #[serde(skip_serializing_if = "Responses::is_empty")]
    responses: Responses,
    #[serde(skip_serializing_if = "Student::is_empty")]
    student: Student,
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
#[non_exhaustive]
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
#[non_exhaustive]
pub struct Sitting {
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

    /// Merges with the `stored` scores, which another tab may have changed. A result is this tab's if it differs from
    /// `base`, which this tab saved last.
    #[must_use]
    pub fn merge(&self, base: &Scores, stored: &Scores) -> Scores {
        let mut next = stored.clone();
        let tables = [
            (&self.lessons, &base.lessons, &mut next.lessons),
            (&self.first_attempts, &base.first_attempts, &mut next.first_attempts),
            (&self.practice, &base.practice, &mut next.practice),
        ];
        for (here, base, next) in tables {
            for (key, marks) in here {
                copy_changes(marks, base.get(key), next.entry(key.clone()).or_default());
            }
        }
        copy_changes(&self.tests, Some(&base.tests), &mut next.tests);
        next.tests.extend(stored.finished_since(base));
        for (slug, response) in self.responses.iter() {
            if base.responses.get(slug, response.item) != Some(response) {
                next.responses.update(slug, response);
            }
            next.responses.get_or_insert(slug, response);
        }
        if self.student != base.student || next.student.is_empty() {
            next.student = self.student.clone();
        }
        next
    }

    /// The tests that are finished here but not in `earlier`.
    fn finished_since(&self, earlier: &Scores) -> Vec<(u32, Sitting)> {
        let is_finished = |scores: &Scores, seed| scores.sitting(seed).is_some_and(|it| it.score.is_some());
        let finished =
            self.sittings().filter(|(seed, _)| is_finished(self, *seed) && !is_finished(earlier, *seed));
        finished.map(|(seed, sitting)| (seed, sitting.clone())).collect()
    }

    /// Takes over the tests that another tab has finished, so that none can be taken twice.
    pub(super) fn adopt_finished_tests(&mut self, stored: &Scores) {
        self.tests.extend(stored.finished_since(self));
    }

    /// Adds the results of a backup. Where both have one, the better counts.
    pub(crate) fn add(&mut self, other: &Scores) {
        self.add_responses(other);
        if self.student.is_empty() {
            self.student = other.student.clone();
        }
        for (slug, marks) in &other.lessons {
            for (&index, &latest) in marks {
                // If either first attempt was a miss, that one counts.
                let firsts = [self.first_attempt(slug, index), other.first_attempt(slug, index)];
                let is_passed = latest == Mark::Passed || self.mark(slug, index) == Some(Mark::Passed);
                if firsts.contains(&Some(Mark::Missed)) && is_passed {
                    self.first_attempts.entry(slug.clone()).or_default().insert(index, Mark::Missed);
                }
            }
        }
        for (table, others) in [(&mut self.lessons, &other.lessons), (&mut self.practice, &other.practice)] {
            for (key, marks) in others {
                let own = table.entry(key.clone()).or_default();
                for (&index, &mark) in marks {
                    if mark == Mark::Passed || !own.contains_key(&index) {
                        own.insert(index, mark);
                    }
                }
            }
        }
        let rank = |sitting: &Sitting| (sitting.score.map(|score| score.passed), sitting.answers.len());
        for (&seed, sitting) in &other.tests {
            if self.sitting(seed).is_none_or(|own| rank(own) < rank(sitting)) {
                self.tests.insert(seed, sitting.clone());
            }
        }
    }

    /// Adds the answers behind the results that [`Self::add`] keeps.
    fn add_responses(&mut self, other: &Scores) {
        for (slug, theirs) in other.responses.iter() {
            let index = theirs.item.position;
            let is_missed = |scores: &Scores| scores.first_attempt(slug, index) == Some(Mark::Missed);
            let is_passed = |scores: &Scores| scores.mark(slug, index) == Some(Mark::Passed);
            let (takes_first, takes_latest) =
                (is_missed(other) && !is_missed(self), is_passed(other) && !is_passed(self));
            let own = self.responses.get_or_insert(slug, theirs);
            if takes_first {
                own.first = theirs.first.clone();
            }
            if takes_latest {
                own.latest = theirs.latest.clone();
            }
        }
    }

    /// The score in a lesson that has this many questions and tasks.
    pub(crate) fn in_lesson(&self, slug: &str, total: usize) -> Score {
        let marks = self.lessons.get(slug).into_iter().flatten();
        Score::of(marks.filter(|(index, _)| (**index as usize) < total).map(|(_, mark)| *mark), total)
    }

    /// Like [`Self::in_lesson`], but counts only the first attempt at each question and task.
    pub(super) fn first_in_lesson(&self, slug: &str, total: u32) -> Score {
        Score::of((0..total).filter_map(|index| self.first_attempt(slug, index)), total as usize)
    }

    /// The number of a lesson's passes that an earlier release stored without their answers.
    #[cfg(feature = "ui")]
    pub(crate) fn passes_without_answer(&self, slug: &str) -> usize {
        let marks = self.lessons.get(slug).into_iter().flatten();
        marks
            .filter(|(index, mark)| **mark == Mark::Passed && !self.responses.has_position(slug, **index))
            .count()
    }

    pub(in crate::app) fn responses(&self) -> &Responses {
        &self.responses
    }

    pub(crate) fn student(&self) -> &Student {
        &self.student
    }

    pub(super) fn set_student(&mut self, student: Student) {
        self.student = student;
    }

    pub(super) fn has_result(&self, slug: &str, index: u32) -> bool {
        self.mark(slug, index).is_some()
    }

    /// Whether this is the latest answer and its result.
    pub(super) fn has_recorded(&self, slug: &str, item: ItemId, answer: &Answer, is_right: bool) -> bool {
        self.mark(slug, item.position) == Some(Mark::of(is_right))
            && self.responses.get(slug, item).is_some_and(|response| response.latest == *answer)
    }

    fn mark(&self, slug: &str, index: u32) -> Option<Mark> {
        self.lessons.get(slug)?.get(&index).copied()
    }

    fn first_attempt(&self, slug: &str, index: u32) -> Option<Mark> {
        self.first_attempts.get(slug).and_then(|marks| marks.get(&index)).copied().or(self.mark(slug, index))
    }

    pub(super) fn has_passed(&self, slug: &str, index: usize) -> bool {
        u32::try_from(index).is_ok_and(|index| self.mark(slug, index) == Some(Mark::Passed))
    }

    pub(super) fn record(&mut self, slug: &str, item: ItemId, answer: Answer, is_right: bool) {
        let (index, mark) = (item.position, Mark::of(is_right));
        // An earlier release may have stored a miss without its answer.
        let was_missed = self.first_attempt(slug, index) == Some(Mark::Missed)
            && !self.responses.has_position(slug, index);
        let first = if was_missed { Answer::Skipped } else { answer.clone() };
        self.responses.update(slug, &Response { item, first, latest: answer });
        let earlier = self.lessons.entry(slug.to_owned()).or_default().insert(index, mark);
        if let Some(earlier) = earlier.filter(|earlier| *earlier != mark) {
            self.first_attempts.entry(slug.to_owned()).or_default().entry(index).or_insert(earlier);
        }
    }

    pub(crate) fn has_results_in(&self, slug: &str) -> bool {
        self.lessons.get(slug).is_some_and(|marks| !marks.is_empty())
    }

    /// The positions of a lesson's missed questions and tasks.
    pub(super) fn missed_in(&self, slug: &str) -> impl Iterator<Item = usize> {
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
        let is_new = |seed: &u32| self.practice.get(role.key()).is_none_or(|it| !it.contains_key(seed));
        (after.saturating_add(1)..u32::MAX).find(is_new).unwrap_or(0)
    }

    /// The answers to the test with this seed, if it has been started.
    pub fn sitting(&self, seed: u32) -> Option<&Sitting> {
        self.tests.get(&seed)
    }

    pub(in crate::app) fn sittings(&self) -> impl Iterator<Item = (u32, &Sitting)> {
        self.tests.iter().map(|(seed, sitting)| (*seed, sitting))
    }

    /// The best result of any test.
    pub fn best_test(&self) -> Option<Score> {
        self.tests.values().filter_map(|sitting| sitting.score).max_by_key(|score| score.passed)
    }

    /// The seed of the first test that has not been finished.
    pub fn next_test(&self) -> u32 {
        (1..u32::MAX).find(|&seed| self.sitting(seed).is_none_or(|it| it.score.is_none())).unwrap_or(0)
    }

    pub(super) fn practise(&mut self, role: PracticeRole, seed: u32, is_right: bool) {
        self.practice.entry(role.key().to_owned()).or_default().entry(seed).or_insert(Mark::of(is_right));
    }

    pub(super) fn select(&mut self, seed: u32, problem: usize, answer: usize) {
        let sitting = self.tests.entry(seed).or_default();
        if sitting.score.is_none() {
            sitting.answers.insert(problem, answer);
        }
    }

    pub(super) fn hand_in(&mut self, seed: u32, problems: &[ExamProblem]) {
        let sitting = self.tests.entry(seed).or_default();
        let marks = problems
            .iter()
            .enumerate()
            .map(|(at, it)| Mark::of(sitting.answers.get(&at) == Some(&it.correct)));
        sitting.score = Some(Score::of(marks, problems.len()));
    }
}

/// Copies the entries of `here` that differ from `base`, or are missing in `next`.
fn copy_changes<V: Clone + PartialEq>(
    here: &BTreeMap<u32, V>,
    base: Option<&BTreeMap<u32, V>>,
    next: &mut BTreeMap<u32, V>,
) {
    for (key, value) in here {
        if base.and_then(|base| base.get(key)) != Some(value) || !next.contains_key(key) {
            next.insert(*key, value.clone());
        }
    }
}
