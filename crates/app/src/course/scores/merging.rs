//! Combines the scores of several tabs, or of a backup. No order of saving loses a point.

use super::{Mark, Scores, TestAttempt};
use std::collections::BTreeMap;

impl Scores {
    /// Merges with the `stored` scores, which another tab may have changed. In lessons the better result counts. Anything else
    /// is this tab's if it differs from `base`, which this tab saved last.
    #[must_use]
    pub fn merge(&self, base: &Scores, stored: &Scores) -> Scores {
        let mut next = stored.clone();
        for (slug, &edition) in &self.editions {
            // Positions in another edition mean other questions. Its tab marks the answers again.
            if next.editions.insert(slug.clone(), edition) != Some(edition) {
                next.forget_marks(slug);
            }
        }
        for (slug, response) in self.responses.iter() {
            let index = response.item.position;
            let is_worse = stored.is_passed(slug, index) && !self.is_passed(slug, index);
            let is_changed = base.responses.get(slug, response.item) != Some(response);
            if is_changed && !is_worse {
                next.responses.update(slug, response);
            }
        }
        next.add_lessons(self);
        for (role, marks) in &self.practice {
            copy_changes(marks, base.practice.get(role), next.practice.entry(role.clone()).or_default());
        }
        for (slug, counts) in &self.own_moves {
            copy_changes(counts, base.own_moves.get(slug), next.own_moves.entry(slug.clone()).or_default());
        }
        copy_changes(&self.tests, Some(&base.tests), &mut next.tests);
        next.tests.extend(stored.finished_since(base));
        if self.student != base.student || next.student.is_empty() {
            next.student = self.student.clone();
        }
        next
    }

    /// The tests that are finished here but not in `earlier`.
    fn finished_since(&self, earlier: &Scores) -> Vec<(u32, TestAttempt)> {
        let is_finished = |scores: &Scores, seed| {
            scores.test_attempt(seed).is_some_and(|test_attempt| test_attempt.score.is_some())
        };
        let finished =
            self.test_attempts().filter(|(seed, _)| is_finished(self, *seed) && !is_finished(earlier, *seed));
        finished.map(|(seed, test_attempt)| (seed, test_attempt.clone())).collect()
    }

    /// Adds the results of a backup. Where both have one, the better counts.
    pub(crate) fn add(&mut self, other: &Scores) {
        self.add_lessons(other);
        // A lesson with results from two editions must be marked again.
        self.editions.retain(|slug, edition| other.edition(slug) == Some(*edition));
        if self.student.is_empty() {
            self.student = other.student.clone();
        }
        for (role, marks) in &other.practice {
            let own = self.practice.entry(role.clone()).or_default();
            for (&seed, &mark) in marks {
                if mark == Mark::Passed || !own.contains_key(&seed) {
                    own.insert(seed, mark);
                }
            }
        }
        for (slug, counts) in &other.own_moves {
            copy_changes(counts, Some(counts), self.own_moves.entry(slug.clone()).or_default());
        }
        let rank = |test_attempt: &TestAttempt| {
            (test_attempt.score.map(|score| score.passed), test_attempt.answers.len())
        };
        for (&seed, test_attempt) in &other.tests {
            if self.test_attempt(seed).is_none_or(|own| rank(own) < rank(test_attempt)) {
                self.tests.insert(seed, test_attempt.clone());
            }
        }
    }

    /// Keeps every pass, and every miss at the first attempt, with the answers behind them.
    fn add_lessons(&mut self, other: &Scores) {
        for (slug, theirs) in other.responses.iter() {
            let index = theirs.item.position;
            let takes_first = other.was_missed(slug, index) && !self.was_missed(slug, index);
            let takes_latest = other.is_passed(slug, index) && !self.is_passed(slug, index);
            let own = self.responses.get_or_insert(slug, theirs);
            if takes_first {
                own.first = theirs.first.clone();
            }
            if takes_latest {
                own.latest = theirs.latest.clone();
            }
        }
        for (slug, marks) in &other.lessons {
            for &index in marks.keys() {
                let first = Mark::of(!self.was_missed(slug, index) && !other.was_missed(slug, index));
                let latest = Mark::of(self.is_passed(slug, index) || other.is_passed(slug, index));
                self.set_marks(slug, index, first, latest);
            }
        }
    }

    fn is_passed(&self, slug: &str, index: u32) -> bool {
        self.mark(slug, index) == Some(Mark::Passed)
    }

    fn was_missed(&self, slug: &str, index: u32) -> bool {
        self.first_attempt(slug, index) == Some(Mark::Missed)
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
