//! The pages around a lecture: the list, the outline and their dialogs. The slides are ordinary pages.

pub mod dialogs;
mod field;
mod item_form;
mod list;
mod outline;
mod pictures;
mod rows;

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{button, icon_button, leaf, localized, localized_attr};
use crate::ui::store::{Dispatch, StateProps, Store, send};
use app::article::slides::printed_lecture;
use app::lecture::sources::Unavailable;
use app::lecture::{Direction, LectureAction, LectureDialog, LectureRoute, Offer};
use app::{Playback, Request};
use std::rc::Rc;
use text::say;
use yew::prelude::*;

pub fn page(dispatch: &Dispatch, state: &Store, route: &LectureRoute) -> Html {
    let content = match route.key().map(|key| state.lectures.source(key, state.catalogue)) {
        None => list::page(dispatch, &state.lectures, state.catalogue),
        Some(Ok(_)) => return html! { <outline::Outline key={route.to_string()} state={state.clone()} /> },
        Some(Err(reason)) => {
            let way_out = link("button line", &LectureRoute::List, "lecture-all");
            [unavailable(dispatch, &reason), leaf("p", "starts", way_out)].into_iter().collect()
        }
    };
    html! { <main class="home">{ leaf("h1", "", localized("lectures-title")) }{ content }</main> }
}

fn unavailable(dispatch: &Dispatch, reason: &Unavailable) -> Html {
    let (role, text) = match reason {
        Unavailable::Pending(_) => ("status", say("lecture-loading", &[])),
        Unavailable::FetchFailed => ("alert", say("lecture-fetch-failed", &[])),
        Unavailable::Unknown(message) => ("alert", message.clone()),
    };
    let retry = (*reason == Unavailable::FetchFailed)
        .then(|| action(dispatch, "line", "task-retry", LectureAction::FetchAgain.into()));
    html! { <p class="lead" {role}>{ text }{ " " }{ retry }</p> }
}

pub fn link(class: &'static str, route: &LectureRoute, label: &str) -> Html {
    html! { <a {class} href={route.to_string()}>{ localized(label) }</a> }
}

fn action(dispatch: &Dispatch, class: &'static str, label: &str, request: Request) -> Html {
    button(class, localized(label), send(dispatch, request))
}

/// Renders the slide counter, which opens the overview, between the buttons that turn the slides.
pub fn slide_controls(dispatch: &Dispatch, counter: &str) -> Html {
    let turn = |label, name, direction| {
        icon_button(localized_attr(label), icon(name), false, send(dispatch, LectureAction::Turn(direction)))
    };
    let label = format!("{counter}: {}", say("lecture-overview", &[]));
    html! {
        <span class="slide-controls">
            { turn("lecture-previous", "back", Direction::Back) }
            <button type="button" class="tab" aria-label={label.clone()} title={label}
                onclick={send(dispatch, LectureAction::Toggle(LectureDialog::Overview))}>{ counter }</button>
            { turn("lecture-next", "step", Direction::Forward) }
        </span>
    }
}

pub fn offer(dispatch: &Dispatch, offer: &Offer) -> Html {
    match offer {
        Offer::Undo => action(dispatch, "solid small", "lecture-restore", Playback::Undo.into()),
        Offer::Outline(key) => {
            link("button solid small", &LectureRoute::Outline(key.clone()), "lecture-open")
        }
    }
}

/// Every slide, for the printer. Printing resizes the page, which must not draw them again.
#[component]
pub fn PrintedLecture(StateProps { state }: &StateProps) -> Html {
    let inputs = (state.lectures.open(state.context()).map(Rc::as_ptr), state.lectures.printout);
    Html::clone(&use_memo(inputs, |_| prose::node(printed_lecture(state).into(), None)))
}
