//! Learn Paxos: the self-study course, with durations and progress.

use super::home::reading;
use crate::app::{Progress, Reading};
use crate::lesson::Entry;
use crate::share::Route;

/// The lessons, with estimated minutes. `static/lessons.txt` lists them in the same order.
pub(crate) const PATH: [(&str, u32); 10] = [
    ("course-problem", 4),
    ("course-attempts", 6),
    ("course-quorums", 5),
    ("course-phases", 7),
    ("course-adoption", 7),
    ("course-learning", 5),
    ("course-crashes", 6),
    ("course-livelock", 6),
    ("course-multi-paxos", 7),
    ("course-leader-change", 7),
];

/// A lesson of the Learn Paxos course.
#[non_exhaustive]
pub struct PathLesson {
    /// The lesson's index entry.
    pub entry: Entry,
    /// The estimated duration.
    pub minutes: u32,
    /// The student's progress.
    pub reading: Reading,
    /// The route to the last stop reached, or to the start if the lesson is finished.
    pub route: Route,
}

/// Returns the lessons of the course, in order.
pub fn learning_path(progress: &Progress) -> Vec<PathLesson> {
    let lesson = |(slug, minutes): (&str, u32)| {
        let reached = progress.lessons.get(slug).copied().unwrap_or_default();
        let route =
            Route::Lesson { slug: slug.to_owned(), stop: if reached.is_done { 0 } else { reached.stop } };
        Some(PathLesson { entry: Entry::find(slug)?, minutes, reading: reading(reached), route })
    };
    PATH.into_iter().filter_map(lesson).collect()
}
