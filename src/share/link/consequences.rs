//! Links from a lesson's wrong answers to the runs that show their consequences.

use crate::lesson::{self, Item, Lesson};
use crate::protocol::Setup;
use crate::share::{Run, write_link};
use crate::sim::{Event, History, MomentId};
use crate::text::Terms;
use std::rc::Rc;

/// The slug of a lesson that is not built in.
pub const OWN: &str = "own";

/// Fills in the link of every consequence whose trial `run` has played. The link opens just before the mistake.
pub(crate) fn link_consequences(lesson: &mut Lesson, run: &lesson::Run) {
    for tried in &run.trials {
        let mut linked = linear_run(&tried.setup, &tried.events, lesson.terms);
        linked.cursor = u32::try_from(tried.mistake_position(lesson, run)).map_or(linked.end, MomentId);
        if let Item::Ask(question) = &mut lesson.parts[tried.part].items[tried.item] {
            let link = write_link(&linked);
            question.choices[tried.choice].consequence.address = link.unwrap_or_default();
        }
    }
}

/// Builds a run without branches, with the cursor at its end. Each event must be enabled in turn.
pub(crate) fn linear_run(setup: &Rc<Setup>, events: &[Event], terms: Terms) -> Run {
    let mut history = History::new(Rc::clone(setup));
    for event in events {
        history.act(event).expect("the lesson has played these events");
    }
    Run::of_line(&history, terms, None)
}
