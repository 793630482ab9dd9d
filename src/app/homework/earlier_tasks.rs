//! The built-in tasks as earlier releases set them. A run that solved one keeps its point.

use crate::lesson::{Lesson, Task};
use crate::text::Notation;

const TABLE: &str = include_str!("../../../static/earlier-tasks.txt");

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
