//! The heights of questions and tasks on a slide, in em. They match `presentation.css`.

use super::pages::{GAP, LINE, text_height};
use lesson::Inline;
use lesson::{Question, Task};
use scene::typesetting::count;
use text::say;

/// The space that an answer's button takes around its text.
const BUTTON_WIDTH: f32 = 4.2;
const BUTTON_HEIGHT: f32 = 0.6;

fn heading(key: &str, text: &[Inline], width: f32) -> f32 {
    let content = [vec![Inline::Text(say(key, &[]) + " ")], text.to_vec()].concat();
    text_height(&[Inline::Strong(content)], width)
}

/// Returns the number of columns in which a question's answers take the least height, and the question's height.
pub(super) fn open_question(question: &Question, width: f32) -> (usize, f32) {
    let in_columns = |columns: usize| {
        let answer = |choice: &lesson::Choice| {
            text_height(&choice.text.clone(), width / count(columns) - BUTTON_WIDTH)
        };
        let rows = question.choices.chunks(columns).map(|row| row.iter().map(answer).fold(LINE, f32::max));
        (columns, rows.map(|row| row + BUTTON_HEIGHT).sum::<f32>())
    };
    let lowest = |best: (usize, f32), next: (usize, f32)| if next.1 < best.1 { next } else { best };
    let (columns, answers) =
        [2, question.choices.len().min(4)].map(in_columns).into_iter().fold(in_columns(1), lowest);
    (columns, heading("quiz-predict", &question.text, width) + answers + GAP)
}

/// Returns the height of a question with only its correct answer, whichever that is.
pub(super) fn answered_question(question: &Question, width: f32) -> f32 {
    let answers = question.choices.iter().filter(|choice| choice.is_right || !choice.facts.is_empty());
    let answer =
        answers.map(|choice| text_height(&choice.text.clone(), width - BUTTON_WIDTH)).fold(LINE, f32::max);
    heading("quiz-predict", &question.text, width) + answer + BUTTON_HEIGHT + GAP
}

/// Returns the height of a task with its restrictions or its explanation, and its buttons.
pub(super) fn task(task: &Task, width: f32) -> f32 {
    let verdict = Inline::Strong(vec![Inline::Text(say("task-shown", &[]) + " ")]);
    let explanation = text_height(&[vec![verdict], task.explanation.clone()].concat(), width);
    heading("task-label", &task.text, width) + explanation + LINE + BUTTON_HEIGHT + 2.0 * GAP
}
