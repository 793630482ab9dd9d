//! The part of the page that a lesson's current stop is about.

use crate::app::{AppState, TaskStatus, TaskView};
use crate::text::say;

/// A part of a lesson's page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Focus {
    /// The network.
    Stage,
    /// A question that awaits an answer, or a new task.
    Question,
    /// The feedback on an answer or a task.
    Feedback,
    /// The table or diagram that the text names.
    Table,
}

impl AppState {
    /// Returns the part of the page that the reader needs to see now.
    pub fn lesson_focus(&self) -> Focus {
        let Some(page) = self.page.lesson() else { return Focus::Stage };
        match self.task().filter(|_| self.current_question().is_none()) {
            Some(TaskView { status: TaskStatus::New, .. }) => return Focus::Question,
            Some(TaskView { status: TaskStatus::Begun | TaskStatus::Showing, .. }) => return Focus::Stage,
            Some(_) => return Focus::Feedback,
            None => {}
        }
        match self.current_question() {
            Some(item) if page.is_revealed(item) => Focus::Feedback,
            _ if page.waits_for_answer() => Focus::Question,
            _ if self.names_table() => Focus::Table,
            _ => Focus::Stage,
        }
    }

    fn names_table(&self) -> bool {
        let text =
            self.narration().iter().map(|block| block.plain().to_lowercase()).collect::<Vec<_>>().join(" ");
        let names = say("lesson-table-words", &[]);
        let mut words = text.split(|letter: char| !letter.is_alphabetic());
        words.any(|word| {
            names
                .split(' ')
                .any(|name| name.strip_prefix('-').map_or(word == name, |end| word.ends_with(end)))
        })
    }
}
