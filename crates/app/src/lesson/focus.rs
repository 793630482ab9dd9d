//! The part of the page that a lesson's current stop is about.

use crate::{LessonPage, TaskStatus, TaskView};
use lesson::Block;
use text::say;

/// A part of a lesson's page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

impl LessonPage {
    /// Returns the part of the page that the reader needs to see now.
    pub(crate) fn focus(
        &self,
        task: Option<TaskView>,
        question: Option<usize>,
        narration: &[&Block],
    ) -> Focus {
        match task.filter(|_| question.is_none()) {
            Some(TaskView { status: TaskStatus::New, .. }) => return Focus::Question,
            Some(TaskView { status: TaskStatus::Begun | TaskStatus::Showing, .. }) => return Focus::Stage,
            Some(_) => return Focus::Feedback,
            None => {}
        }
        match question {
            Some(item) if self.is_revealed(item) => Focus::Feedback,
            _ if self.waits_for_answer() => Focus::Question,
            _ if Self::names_table(narration) => Focus::Table,
            _ => Focus::Stage,
        }
    }

    fn names_table(narration: &[&Block]) -> bool {
        let text = narration.iter().map(|block| block.plain().to_lowercase()).collect::<Vec<_>>().join(" ");
        let names = say("lesson-table-words", &[]);
        let mut words = text.split(|letter: char| !letter.is_alphabetic());
        words.any(|word| {
            names
                .split(' ')
                .any(|name| name.strip_prefix('-').map_or(word == name, |end| word.ends_with(end)))
        })
    }
}
