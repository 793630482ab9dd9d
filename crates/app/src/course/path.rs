//! The lessons of the course, with durations and progress.

use crate::app::catalogue::entry::reading;
use crate::app::{Progress, Reading, Route, Score, Scores};
use crate::lesson::{Catalogue, Entry};

/// A part of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CoursePart {
    /// From the consensus problem to a replicated log.
    Basics,
    /// What real systems add.
    InPractice,
    /// From Paxos to Raft. It is optional, and comes after the final test.
    Raft,
}

#[derive(Clone, Copy)]
pub(crate) struct Listing {
    pub slug: &'static str,
    part: CoursePart,
    /// The estimated duration.
    minutes: u32,
    /// The earlier lessons on this subject. A student who finished one has finished this one.
    replaces: &'static [&'static str],
}

const fn basics(slug: &'static str, minutes: u32) -> Listing {
    Listing { slug, part: CoursePart::Basics, minutes, replaces: &[] }
}

const fn in_practice(slug: &'static str, minutes: u32) -> Listing {
    Listing { part: CoursePart::InPractice, ..basics(slug, minutes) }
}

const fn raft(slug: &'static str, minutes: u32) -> Listing {
    Listing { part: CoursePart::Raft, ..basics(slug, minutes) }
}

impl Listing {
    const fn replacing(self, replaces: &'static [&'static str]) -> Self {
        Listing { replaces, ..self }
    }
}

/// The lessons. `static/lessons.txt` lists them in the same order.
pub(crate) const PATH: &[Listing] = &[
    basics("course-problem", 6),
    basics("course-one-server", 5).replacing(&["course-attempts"]),
    basics("course-split-vote", 5).replacing(&["course-attempts"]),
    basics("course-second-vote", 5).replacing(&["course-attempts"]),
    basics("course-quorums", 7),
    basics("course-phases", 8),
    basics("course-adoption", 8),
    basics("course-late-accepts", 7),
    basics("course-learning", 7),
    basics("course-crashes", 7),
    basics("course-reused-ballot", 6),
    basics("course-ballots", 6),
    basics("course-hidden-ballot", 8),
    basics("course-duel", 7).replacing(&["course-livelock"]),
    basics("course-log", 7).replacing(&["course-multi-paxos"]),
    basics("course-takeover", 7).replacing(&["course-new-leader", "course-leader-change"]),
    basics("course-gaps", 8).replacing(&["course-logs"]),
    basics("course-possible-logs", 8).replacing(&["course-logs"]),
    in_practice("course-commit-index", 8).replacing(&["course-commit"]),
    in_practice("course-retries", 8).replacing(&["course-commit"]),
    in_practice("course-new-servers", 8).replacing(&["course-reconfiguration"]),
    in_practice("course-local-reads", 8).replacing(&["course-stale-read"]),
    in_practice("course-ordered-reads", 7).replacing(&["course-log-read"]),
    in_practice("course-lost-disk", 7),
];

/// The optional part. It counts towards neither the course's progress nor a grade.
pub(crate) const RAFT_PATH: &[Listing] = &[
    raft("course-raft-elections", 10),
    raft("course-raft-repair", 9),
    raft("course-raft-restriction", 12),
    raft("course-raft-figure-8", 11),
    raft("course-raft-and-paxos", 8),
    raft("course-raft-lost-state", 8),
];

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
    pub(crate) fn is_scored(&self, scores: &Scores) -> bool {
        scores.has_results_in(self.entry.slug)
    }

    /// Whether the student has yet to see some of the lesson's questions and tasks.
    pub fn is_ahead(&self, scores: &Scores) -> bool {
        let is_partial = |score: Score| score.missed == 0 || score.passed + score.missed < score.total;
        self.reading != Reading::Done && (!self.is_scored(scores) || is_partial(self.score(scores)))
    }
}

impl Catalogue {
    /// Returns the lessons of the course, in order.
    pub fn learning_path(self, progress: &Progress) -> Vec<PathLesson> {
        self.path(PATH, progress)
    }

    /// Returns the lessons of the optional part on Raft, in order.
    pub(crate) fn raft_path(self, progress: &Progress) -> Vec<PathLesson> {
        self.path(RAFT_PATH, progress)
    }

    fn path(self, listings: &[Listing], progress: &Progress) -> Vec<PathLesson> {
        let lesson = |&Listing { slug, part, minutes, replaces }: &Listing| {
            let mut reached = progress.lessons.get(slug).copied().unwrap_or_default();
            reached.is_done |=
                replaces.iter().filter_map(|&old| progress.lessons.get(old)).any(|old| old.is_done);
            let route =
                Route::Lesson { slug: slug.to_owned(), stop: if reached.is_done { 0 } else { reached.stop } };
            Some(PathLesson { entry: self.find(slug)?, part, minutes, reading: reading(reached), route })
        };
        listings.iter().filter(|listing| self.offers(listing.slug)).filter_map(lesson).collect()
    }
}
