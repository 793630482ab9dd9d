//! Links from a lesson's wrong answers to the runs that show their consequences.

use crate::share::{Run, write_link};
use crate::{Item, Lesson};
use sim::MomentId;

/// The slug of a lesson that is not built in.
pub const OWN: &str = "own";

/// Fills in the link of every consequence whose trial `run` has played. The link opens just before the mistake.
pub fn link_consequences(lesson: &mut Lesson, run: &crate::LessonRun) {
    for tried in &run.trials {
        let mut linked = Run::of_line(&tried.history(), lesson.terms, None);
        linked.cursor = u32::try_from(tried.mistake_position(lesson, run)).map_or(linked.end, MomentId);
        if let Item::Ask(question) = &mut lesson.parts[tried.part].items[tried.item] {
            let link = write_link(&linked);
            question.choices[tried.choice].consequence.address = link.unwrap_or_default();
        }
    }
}
