//! The page header: the brand, the current location, a few actions and the menu.

use super::menu::{self, MenuItem};
use crate::ui::components::common::icons::{icon, logo};
use crate::ui::components::common::words::{button, flag, leaf, localized, localized_attr};
use crate::ui::hooks::focus::skip_links;
use crate::ui::hooks::reveal::send_and_reveal;
use crate::ui::pages::lectures::slide_controls;
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use crate::ui::titles::{page_key, site_name, trail};
use app::lecture::LectureRoute;
use app::{
    AppState, CheckAction, DialogKind, LayoutChange, Page, PresentationAction, Request, Route, Section,
    Simulation, StartKind, ViewChange, WhatIfAction, new_sandbox,
};
use text::say;
use yew::prelude::*;

/// The three places of the top bar.
#[derive(Clone, Copy, PartialEq)]
enum Place {
    Learn,
    Teach,
    Sandbox,
}

impl Place {
    fn of(page: &Page) -> Option<Place> {
        match page {
            Page::Section(Section::Front) => None,
            Page::Section(Section::Lectures(_)) => Some(Place::Teach),
            Page::Section(Section::Starts(_) | Section::Measurement(_)) | Page::Sandbox(_) => {
                Some(Place::Sandbox)
            }
            Page::Section(_) | Page::Lesson(_) => Some(Place::Learn),
        }
    }

    fn link(self, current: Option<Place>) -> Html {
        let (route, label) = match self {
            Place::Learn => (Route::Section(Section::LEARN), "nav-learn"),
            Place::Teach => (Route::Section(Section::Lectures(LectureRoute::List)), "nav-teach"),
            Place::Sandbox => (new_sandbox(), "nav-sandbox"),
        };
        html! { <a class="tab" href={route.to_string()} aria-current={(current == Some(self)).then_some("true")}>{ localized(label) }</a> }
    }
}

#[derive(PartialEq, Properties)]
pub struct BannerProps {
    trail: Vec<String>,
    page: &'static str,
    place: Option<Place>,
    is_setup_open: bool,
    is_editing: bool,
    can_restart: bool,
    /// The slide counter of a lecture.
    counter: Option<String>,
    menu: Vec<MenuItem>,
}

impl BannerProps {
    pub fn of(state: &AppState) -> Self {
        let is_note = state.page.lesson().is_some() && !state.shows_cluster()
            || state.page.section().is_some_and(Section::has_steps);
        let page = match () {
            // A newcomer needs none of the tools of a run.
            () if state.is_in_introduction() => "introduction",
            () if is_note => "note",
            () => page_key(state),
        };
        let layout = state.layout();
        let has_panel = layout.is_setup_open || page == "sandbox" && layout.preferences.details;
        BannerProps {
            trail: trail(state),
            page,
            place: Place::of(&state.page).filter(|_| state.player().is_none()),
            is_setup_open: has_panel && !state.checker.is_open,
            is_editing: state.is_writing() || state.lab_stage().is_some(),
            can_restart: page == "sandbox"
                && state.player().is_none()
                && state.active_challenge().is_none()
                && !state.is_in_what_if(),
            counter: state.player().map(|player| match player.minutes_left() {
                Some(minutes) => say("introduction-left", &[("minutes", minutes.into())]),
                None => player.counter(),
            }),
            menu: menu::items(state),
        }
    }
}

#[component]
pub fn Banner(props: &BannerProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let page = props.page;
    let has_run = ["lesson", "sandbox", "lab"].contains(&page);
    let action = |label, command, key, request: Request| {
        let title = format!("{} ({key})", say(command, &[]));
        html! { <button type="button" class="tab" {title} onclick={send(dispatch, request)}>{ localized(label) }</button> }
    };
    let check = action("nav-check", "command-check", "K", Request::Check(CheckAction::Open));
    let is_lecture = props.counter.is_some();
    let places =
        || Html::from_iter([Place::Learn, Place::Teach, Place::Sandbox].map(|it| it.link(props.place)));
    let in_menu = html! {
        <>
            if has_run || is_lecture { { places() } }
            if page != "sandbox" && page != "lab" && !is_lecture { { check.clone() } }
        </>
    };
    html! {
        <header class="banner">
            if has_run { { skip_links() } }
            <a class="brand" href={Route::HOME.to_string()}>{ logo() }<span>{ site_name() }</span></a>
            if page == "sandbox" || page == "lab" { { setup_buttons(dispatch, props) } } else { { breadcrumbs(&props.trail) } }
            <nav aria-label={localized_attr("nav-label")}>
                if let Some(counter) = &props.counter {
                    { slide_controls(dispatch, counter) }
                } else if !has_run {
                    { places() }
                }
                if has_run && !props.is_editing { { action("command-what-if", "command-what-if", "Shift W", WhatIfAction::Open.into()) } }
                if page == "sandbox" { { check } }
                if has_run { { action("nav-share", "command-share", "L", ViewChange::ToggleDialog(DialogKind::Share).into()) } }
                if has_run || page == "note" { { action("nav-present", "command-present", "F", PresentationAction::Present.into()) } }
                { menu::menu(dispatch, in_menu, &props.menu) }
            </nav>
        </header>
    }
}

fn breadcrumbs(trail: &[String]) -> Html {
    html! {
        <p class="trail">
            if let Some((last, above)) = trail.split_last() {
                for crumb in above {
                    <span class="trail-deck">{ crumb }<span aria-hidden="true">{ " ›" }</span>{ " " }</span>
                }
                { leaf("b", "", last) }
            }
        </p>
    }
}

/// Renders the protocol's name, which opens the settings, and the button for a new run.
fn setup_buttons(dispatch: &Dispatch, props: &BannerProps) -> Html {
    let name = props.trail.last().cloned().unwrap_or_default();
    html! {
        <p class="trail trail-setup">
            <button type="button" class="tab" aria-expanded={flag(props.is_setup_open)} title={localized_attr("nav-setup")}
                aria-label={format!("{name}: {}", say("nav-setup", &[]))}
                onclick={send_and_reveal(dispatch, LayoutChange::ToggleSetup, ".panel.sandbox")}>
                { leaf("b", "", &name) }{ icon("down") }
            </button>
            if props.can_restart { { button("tab new-run", localized("nav-new-run"), send(dispatch, Simulation::NewRun)) } }
            if props.page == "sandbox" && props.counter.is_none() {
                <a class="tab" href={Section::Starts(StartKind::Scenarios).address()}>{ localized("starts-title") }</a>
            }
        </p>
    }
}
