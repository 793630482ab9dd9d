//! The lessons of the course, with durations and progress.

use crate::catalogue::entry::reading;
use crate::{Progress, Reading, Route, Score, Scores};
use lesson::{Catalogue, CoursePart, Entry, PATH, PathListing, RAFT_PATH};

/// A lesson of the Learn Paxos course.
pub struct PathLesson {
    /// The lesson's index entry.
    pub entry: Entry,
    /// The part of the course that it belongs to.
    pub part: CoursePart,
    /// The estimated duration.
    pub minutes: u32,
    /// The student's progress.
    pub reading: Reading,
    /// The route to the last stop reached, or to the start if the lesson is finished.
    pub route: Route,
}

impl PathLesson {
    /// The student's score in this lesson.
    pub fn score(&self, scores: &Scores) -> Score {
        scores.in_lesson(self.entry.slug, self.entry.graded_count())
    }

    /// Whether the student has any result in this lesson. Unlike [`PathLesson::score`], this does not parse the lesson.
    pub fn is_scored(&self, scores: &Scores) -> bool {
        scores.has_results_in(self.entry.slug)
    }

    /// Whether the student has yet to see some of the lesson's questions and tasks.
    pub fn is_ahead(&self, scores: &Scores) -> bool {
        let is_partial = |score: Score| score.missed == 0 || score.passed + score.missed < score.total;
        self.reading != Reading::Done && (!self.is_scored(scores) || is_partial(self.score(scores)))
    }
}

impl Progress {
    /// Returns the lessons of the course, in order.
    pub fn learning_path(&self, catalogue: Catalogue) -> Vec<PathLesson> {
        self.path(catalogue, PATH)
    }

    /// Returns the lessons of the optional part on Raft, in order.
    pub fn raft_path(&self, catalogue: Catalogue) -> Vec<PathLesson> {
        self.path(catalogue, RAFT_PATH)
    }

    fn path(&self, catalogue: Catalogue, listings: &[PathListing]) -> Vec<PathLesson> {
        let lesson = |&PathListing { slug, part, minutes, replaces }: &PathListing| {
            let mut reached = self.lessons.get(slug).copied().unwrap_or_default();
            reached.is_done |=
                replaces.iter().filter_map(|&old| self.lessons.get(old)).any(|old| old.is_done);
            let route =
                Route::Lesson { slug: slug.to_owned(), stop: if reached.is_done { 0 } else { reached.stop } };
            Some(PathLesson { entry: catalogue.find(slug)?, part, minutes, reading: reading(reached), route })
        };
        listings.iter().filter(|listing| catalogue.offers(listing.slug)).filter_map(lesson).collect()
    }
}
