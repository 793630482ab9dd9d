//! On a phone the regions are stacked, so the page scrolls to whichever one the user needs next.

use crate::ui::platform::{dom, window};
use crate::ui::store::{Dispatch, send};
use app::{AppState, Focus, Request, VerdictsView};
use gloo_timers::callback::Timeout;
use web_sys::ScrollLogicalPosition;
use yew::prelude::*;

/// The media query of the stacked layout in `overview.css`.
const STACKED: &str = "(max-width: 899.98px)";

const REVEAL_ATTEMPTS: u32 = 40;
const REVEAL_INTERVAL_MS: u32 = 50;

fn is_stacked() -> bool {
    window().match_media(STACKED).ok().flatten().is_some_and(|query| query.matches())
}

/// Handles a button that opens a panel below the stage. A panel that opens by itself leaves the stage in view.
pub fn send_and_reveal(
    dispatch: &Dispatch,
    request: impl Into<Request>,
    panel: &'static str,
) -> Callback<MouseEvent> {
    let send = send(dispatch, request);
    Callback::from(move |event| {
        send.emit(event);
        if is_stacked() {
            once_rendered(panel, dom::reveal, REVEAL_ATTEMPTS);
        }
    })
}

/// Handles a button that makes way for a panel, which takes over the focus.
pub fn send_and_focus(
    dispatch: &Dispatch,
    request: impl Into<Request>,
    panel: &'static str,
) -> Callback<MouseEvent> {
    let send = send_and_reveal(dispatch, request, panel);
    Callback::from(move |event| {
        send.emit(event);
        once_rendered(panel, dom::focus_first, REVEAL_ATTEMPTS);
    })
}

/// Waits for a panel, because Yew spreads a slow render over several tasks. None appears if the button has closed it.
fn once_rendered(panel: &'static str, act: fn(&str), attempts: u32) {
    let attempt = move || {
        if dom::find(panel).is_some() {
            act(panel);
        } else if attempts > 1 {
            once_rendered(panel, act, attempts - 1);
        }
    };
    Timeout::new(REVEAL_INTERVAL_MS, attempt).forget();
}

/// Scrolls to the lab's verdicts and the stage above them when a check begins, and when it finds a failure.
#[hook]
pub fn use_lab_reveal(verdicts: Option<&VerdictsView>) {
    use_effect_with(
        verdicts.filter(|report| !report.is_outdated).map(|report| report.failures.is_empty()),
        |shown| {
            if shown.is_some() && is_stacked() {
                dom::reveal(".lab-verdicts > :first-child");
            }
        },
    );
}

/// Scrolls the lesson's current focus into view after a step or an answer.
#[hook]
pub fn use_reveal(state: &AppState) {
    // An author's caret changes the step, and must stay in view.
    let place = state
        .page
        .lesson()
        .filter(|_| !state.is_writing())
        .map(|page| (page.played.lesson.slug.clone(), (page.stop, page.is_on_path())));
    let previous = use_mut_ref(|| None);
    let is_in_task = state.task().is_some() && state.current_question().is_none();
    let is_concluded = state.page.shown_lesson().is_some_and(|page| page.stop == page.played.last_stop())
        && !matches!(state.lesson_focus(), Focus::Question)
        && state.task().is_none_or(|task| task.status.is_reached());
    use_effect_with((place, state.lesson_focus()), move |(place, focus)| {
        let lesson = place.as_ref().map(|(slug, _)| slug.clone());
        // A lesson opens at its top, unless it opens at a question.
        let is_at_start = place.as_ref().is_some_and(|(_, (stop, _))| *stop == 0);
        let is_open = previous.replace(lesson.clone()) == lesson && !(is_at_start && *focus == Focus::Table);
        if is_in_task && is_stacked() {
            // The text, the stage, its controls and the task usually fit one screen, and no move scrolls it.
            if *focus == Focus::Question {
                dom::scroll_to(".story .told", ScrollLogicalPosition::Start);
            } else if *focus == Focus::Feedback {
                dom::reveal(".question .explanation > b");
            }
        } else if lesson.is_some() && (is_open || *focus == Focus::Question) && is_stacked() {
            dom::reveal(match focus {
                Focus::Stage => ".overview > .network",
                Focus::Question => ".question .quiz",
                Focus::Feedback => ".question .explanation",
                Focus::Table => ".beside :is(.grid table, .spacetime:not(:has(.grid)))",
            });
            if *focus == Focus::Feedback {
                dom::reveal(".question .explanation:last-child");
            }
        }
        if is_concluded && is_stacked() {
            dom::reveal(".story .told");
        }
    });
}
