//! A lesson's task, and the student's score at the end of a lesson.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{button, leaf, localized, localized_attr};
use crate::ui::store::{Dispatch, send};
use app::{
    AppState, CourseAction, LessonPage, Playback, Score, Section, TaskAction, TaskStatus, TaskView,
    describe_restrictions, task_feedback,
};
use lesson::Task;
use protocol::saturating_u32;
use text::{Met, say};
use yew::prelude::*;

/// Renders the task at the current stop, if there is one.
pub fn current(dispatch: &Dispatch, state: &AppState, met: &Met) -> Option<Html> {
    let (view, page) = state.task().zip(state.page.shown_lesson())?;
    Some(card(dispatch, page, page.part().items[view.item].task()?, Some(view), met))
}

/// Renders a task. Without a `view`, as in print, only the instruction is shown. The live region announces the result.
pub fn card(dispatch: &Dispatch, page: &LessonPage, task: &Task, view: Option<TaskView>, met: &Met) -> Html {
    let restrictions = describe_restrictions(&page.session.view().notation(), &task.restrictions);
    let status = view.map(|view| view.status);
    let tone = match status {
        Some(TaskStatus::Solved) => "solved",
        Some(TaskStatus::DeadEnd(_) | TaskStatus::OutOfReach | TaskStatus::Forbidden) => "failed",
        Some(TaskStatus::Showing | TaskStatus::Shown) => "shown",
        _ => "open",
    };
    html! {
        <div class="quiz task-card" role="group" aria-label={localized_attr("task-name")} data-state={tone}>
            <p class="quiz-question">{ leaf("span", "predict", localized("task-label")) }{ " " }{ prose::inlines(&task.text, met) }</p>
            if let Some((verdict, text)) = status.and_then(|status| task_feedback(task, status)) {
                <p class="explanation">
                    if tone == "solved" { { icon("check") } }
                    <b>{ verdict }</b>{ " " }{ prose::inlines(text, met) }
                </p>
            } else {
                if !restrictions.is_empty() { { leaf("p", "quiet", restrictions) } }
                for hint in &task.hints[..view.map_or(0, |view| view.hints)] {
                    <p class="task-hint"><b>{ localized("task-hint-label") }</b>{ " " }{ prose::inlines(hint, met) }</p>
                }
            }
            { for view.map(|view| buttons(dispatch, task, view)) }
        </div>
    }
}

/// Renders the task's buttons. One that does not apply stays in place, so that it keeps the focus.
fn buttons(dispatch: &Dispatch, task: &Task, TaskView { status, hints, is_at_stake, .. }: TaskView) -> Html {
    let action = |class: &'static str, label, action: TaskAction, applies: bool| {
        html! {
            <button type="button" {class} aria-disabled={(!applies).then_some("true")}
                onclick={applies.then(|| send(dispatch, action))}>{ localized(label) }</button>
        }
    };
    let is_open = matches!(status, TaskStatus::New | TaskStatus::Begun);
    let retry = match status {
        TaskStatus::Shown | TaskStatus::Showing => action("solid small", "task-try", TaskAction::Retry, true),
        TaskStatus::DeadEnd(_) | TaskStatus::OutOfReach | TaskStatus::Forbidden => {
            action("solid small", "task-retry", TaskAction::Retry, true)
        }
        _ => action("line small", "task-retry", TaskAction::Retry, status != TaskStatus::New),
    };
    html! {
        <p class="actions">
            { action("line small", "task-hint", TaskAction::Hint, is_open && hints < task.hints.len()) }
            { retry }
            { action("line small", if is_at_stake { "task-give-up" } else { "task-show" }, TaskAction::Show, status != TaskStatus::Showing) }
            if matches!(status, TaskStatus::DeadEnd(_) | TaskStatus::OutOfReach) {
                { button("line small", localized("command-undo"), send(dispatch, Playback::Undo)) }
            }
        </p>
    }
}

/// The standing in a lesson of the course.
#[derive(Clone, PartialEq)]
pub enum Standing {
    /// The lesson has ended with this score, and this one at the first attempt. The section lists its course.
    Ended(Score, Score, Section),
    /// A review has this many items left.
    Reviewing(usize),
}

impl Standing {
    pub fn of(state: &AppState) -> Option<Self> {
        let page = state.page.shown_lesson()?;
        let has_ended =
            page.stop == page.played.last_stop() && page.follows_script() && !page.waits_for_answer();
        let ended = || {
            Some(Standing::Ended(
                state.studied()?.score().filter(|_| has_ended)?,
                state.studied()?.first_score()?,
                state.context().course_section(),
            ))
        };
        state.studied()?.review_left().map(Standing::Reviewing).or_else(ended)
    }

    pub fn render(self, dispatch: &Dispatch) -> Html {
        let (score, first, played) = match self {
            Standing::Ended(score, first, played) => (score, first, played),
            Standing::Reviewing(left) => {
                let count = saturating_u32(left);
                let args = [("count", count.into()), ("others", count.saturating_sub(1).into())];
                return leaf("p", "quiet", say("review-left", &args));
            }
        };
        let text =
            say("learn-lesson-score", &[("passed", score.passed.into()), ("total", score.total.into())]);
        html! {
            <div class="score">
                if score.is_complete() {
                    <p class="success">{ icon("check") }<b>{ localized("learn-lesson-done") }{ " " }{ text }</b></p>
                } else {
                    <p><b>{ text }</b>{ " " }{ localized("learn-lesson-open") }</p>
                }
                if first.passed != score.passed {
                    { leaf("p", "quiet", say("learn-first-score", &[("passed", first.passed.into()), ("total", first.total.into())])) }
                }
                <p class="actions">
                    { review_button(dispatch, Score { missed: score.total - score.passed, ..score }) }
                    <a class="button line small" href={played.address()}>{ localized("learn-back") }</a>
                </p>
            </div>
        }
    }
}

/// Renders the button that asks the missed questions and tasks again, if there are any.
pub fn review_button(dispatch: &Dispatch, score: Score) -> Html {
    let label = say("review-start", &[("count", score.missed.into())]);
    html! { if score.missed > 0 { { button("solid small", label, send(dispatch, CourseAction::Review)) } } }
}
