//! The bar for recoverable errors, and notices.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{button, leaf, localized, localized_attr};
use crate::ui::hooks::tools::retry_button;
use crate::ui::pages::lectures;
use crate::ui::store::{Dispatch, send};
use app::{AppState, Playback, Problem, Quiz, ViewChange};
use yew::prelude::*;

/// Renders the error bar below the banner. It is always present, so that screen readers announce changes to it.
pub fn problem_bar(dispatch: &Dispatch, problem: Option<&Problem>) -> Html {
    html! {
        <div class="problem" role="alert">
            if let Some(problem) = problem {
                { problem_html(dispatch, problem) }
                <button type="button" class="icon" aria-label={localized_attr("command-close")}
                    onclick={send(dispatch, ViewChange::Dismiss)}>
                    { icon("close") }
                </button>
            }
        </div>
    }
}

/// Renders a message that something has succeeded, or the reminder of an open question.
pub fn notice(dispatch: &Dispatch, state: &AppState) -> Html {
    let is_reminder = state.has_point_at_stake()
        && state.studied().is_some_and(|lesson| state.notice.as_deref() == Some(&lesson.skip_reminder()));
    html! {
        <div class={classes!("update", "notice", is_reminder.then_some("reminder"))} role="status">
            if let Some(text) = state.notice.as_deref() {
                <div>
                    { leaf("p", "", text) }
                    { state.lectures.offer_beside(text).map(|offer| lectures::offer(dispatch, offer)) }
                    if state.offers_earlier_duel() {
                        { button("line small", localized("duel-open-earlier"), send(dispatch, Playback::Undo)) }
                    }
                    if is_reminder {
                        { button("line small", localized("skip-confirm"), send(dispatch, Quiz::Skip)) }
                    }
                    { button("line small", localized("command-close"), send(dispatch, ViewChange::Dismiss)) }
                </div>
            }
        </div>
    }
}

/// Renders the reason why a key has done nothing. It fades, and each new one is announced.
pub fn key_hint(state: &AppState) -> Html {
    html! {
        <div class="key-hint" aria-live="polite">
            if let Some((hint, count)) = state.key_hint() { <p key={count}>{ hint.text() }</p> }
        </div>
    }
}

/// Renders an error message, with a retry button if that may help.
pub fn problem_html(dispatch: &Dispatch, problem: &Problem) -> Html {
    html! {
        <>
            { leaf("p", "", problem.words()) }
            if problem.can_be_tried_again() {
                { retry_button(dispatch) }
            }
        </>
    }
}
