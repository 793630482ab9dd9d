//! The student's results in lessons, practice and tests. They are stored beside [`Progress`](crate::app::Progress).

use super::exam::ExamProblem;
use super::path::is_in_course;
use crate::app::lesson::task::Graded;
use crate::app::{AppState, Playback, Request, TaskAction};
use crate::lesson::{Item, PracticeRole};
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
    /// The result, once the test has been handed in.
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
        next
    }

    /// Adds the results of a backup. Where both have one, the better counts.
    pub(crate) fn add(&mut self, other: &Scores) {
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

    /// The score in a lesson that has this many questions and tasks.
    pub(super) fn in_lesson(&self, slug: &str, total: usize) -> Score {
        let marks = self.lessons.get(slug).into_iter().flatten();
        Score::of(marks.filter(|(index, _)| (**index as usize) < total).map(|(_, mark)| *mark), total)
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

    fn record(&mut self, slug: &str, index: u32, mark: Mark) {
        let earlier = self.lessons.entry(slug.to_owned()).or_default().insert(index, mark);
        if let Some(earlier) = earlier.filter(|earlier| *earlier != mark) {
            self.first_attempts.entry(slug.to_owned()).or_default().entry(index).or_insert(earlier);
        }
    }

    pub(super) fn has_results_in(&self, slug: &str) -> bool {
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

    /// The best result of any test.
    pub fn best_test(&self) -> Option<Score> {
        self.tests.values().filter_map(|sitting| sitting.score).max_by_key(|score| score.passed)
    }

    /// The seed of the first test that has not been handed in.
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

impl AppState {
    /// The score in the open lesson, if it belongs to the course.
    pub fn lesson_score(&self) -> Option<Score> {
        let course = &self.page.shown_lesson()?.course;
        let slug = &course.lesson.slug;
        is_in_course(slug).then(|| self.scores().in_lesson(slug, course.graded().count()))
    }

    /// Like [`Self::lesson_score`], but counts only the first attempt at each question and task.
    #[doc(hidden)]
    pub fn first_lesson_score(&self) -> Option<Score> {
        let (slug, total) = (&self.page.shown_lesson()?.course.lesson.slug, self.lesson_score()?.total);
        Some(Score::of(
            (0..total).filter_map(|index| self.scores().first_attempt(slug, index)),
            total as usize,
        ))
    }

    /// Returns the question or task that this request skips. Only a step or *Show me* does, and only while the item is open.
    pub(in crate::app) fn skipped_by(&self, request: &Request) -> Option<Graded> {
        let is_step = matches!(request, Request::Playback(Playback::Step | Playback::Tick));
        let page = self.page.shown_lesson().filter(|_| is_step || *request == TaskAction::Show.into())?;
        let question = page.open_question().map(|(item, _)| item).filter(|_| is_step);
        let task = self.task().filter(|task| !task.status.is_reached()).map(|task| task.item);
        // Playback waits at a question.
        let waits = *request == Playback::Tick.into() && page.waits_for_answer();
        let item = question.or(task).filter(|_| !waits)?;
        page.course.graded_in(page.at().part).find(|it| it.item == item)
    }

    /// Marks a skipped item as missed, unless it has a result or its question is still open.
    pub(in crate::app) fn record_skip(&mut self, skipped: Graded) {
        let Some(page) = self.page.shown_lesson() else { return };
        let is_open =
            page.at().part == skipped.part && page.open_question().is_some_and(|it| it.0 == skipped.item);
        let index = (0..).zip(page.course.graded()).find(|(_, it)| *it == skipped).map(|(index, _)| index);
        let is_new = |index: &u32| !is_open && self.scores().mark(&page.course.lesson.slug, *index).is_none();
        self.record_marks(index.filter(is_new).map(|index| (index, Mark::Missed)).as_slice());
    }

    /// Marks the open lesson's answers.
    pub(in crate::app) fn record_answers(&mut self) {
        let Some(page) = self.page.shown_lesson().filter(|page| is_in_course(&page.course.lesson.slug))
        else {
            return;
        };
        let mark = |it: Graded| {
            let choice = *page.answers.get(&(it.part, it.item))?;
            let marked = match &page.course.lesson.parts[it.part].items[it.item] {
                Item::Ask(question) => question.choices.iter().position(|choice| choice.is_right),
                _ => None,
            };
            let right = page.course.run.verdict(it.part, it.item).map(|verdict| verdict.choice).or(marked);
            Some(Mark::of(right == Some(choice)))
        };
        let marks = (0..).zip(page.course.graded()).filter_map(|(index, it)| Some((index, mark(it)?)));
        self.record_marks(&marks.collect::<Vec<_>>());
    }

    pub(in crate::app) fn record_solved_task(&mut self, task: Graded) {
        let found = self
            .page
            .shown_lesson()
            .and_then(|page| (0..).zip(page.course.graded()).find(|(_, it)| *it == task));
        self.record_marks(found.map(|(index, _)| (index, Mark::Passed)).as_slice());
        self.record_progress();
    }

    /// Stores marks for the open lesson. A presentation's answers are the audience's, and are not stored.
    fn record_marks(&mut self, marks: &[(u32, Mark)]) {
        let Some(slug) = self.page.shown_lesson().map(|page| page.course.lesson.slug.clone()) else { return };
        let known = self.scores().lessons.get(&slug);
        let is_new = |(index, mark): &(u32, Mark)| known.and_then(|known| known.get(index)) != Some(mark);
        if is_in_course(&slug) && !self.presentation().is_seen() && marks.iter().any(is_new) {
            for &(index, mark) in marks {
                self.scores_mut().record(&slug, index, mark);
            }
        }
    }
}
