//! The built-in tasks as earlier releases set them. A run that solved one keeps its point.

use lesson::{Entry, Lesson, Task};
use text::Notation;

const TABLE: &str = include_str!("../../../../static/earlier-tasks.txt");

/// Returns the earlier versions of the task at a position, each with the number of the lesson's events before it.
pub(super) fn versions(lesson: &Lesson, position: u32) -> impl Iterator<Item = (usize, Task)> {
    TABLE.lines().filter_map(move |line| {
        let columns: Vec<&str> = line.split('|').map(str::trim).collect();
        let [slug, item, events, goal, forbidden] = columns[..] else { return None };
        if slug != lesson.slug || item.parse() != Ok(position) {
            return None;
        }
        let notation = Notation { setup: &lesson.setup, terms: lesson.terms };
        Some((events.parse().ok()?, Task::bare(&notation, goal, forbidden).ok()?))
    })
}

/// Returns the earlier text of a built-in lesson whose run has changed as a whole.
pub(super) fn lesson(entry: Entry) -> Option<&'static str> {
    const SAFE_READS: &str = include_str!("../../../../static/earlier-lessons/safe-reads.md");
    (entry.slug == "safe-reads" && !entry.is_own()).then_some(SAFE_READS)
}
