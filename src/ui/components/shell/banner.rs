//! The page header: brand, current location and navigation.

use crate::app::lecture::player::Player;
use crate::app::lecture::{LectureAction, LectureDialog};
use crate::app::{
    AppState, CheckAction, DialogKind, Layout, LayoutChange, LocaleSource, PreferenceChange,
    PresentationAction, Request, Section, Theme, ViewChange, WhatIfAction, first_sandbox,
};
use crate::share::{Route, write_route};
use crate::text::Label as _;
use crate::text::{languages, say, spoken};
use crate::ui::components::common::icons::{icon, logo};
use crate::ui::components::common::words::{flag, leaf, localized, localized_attr};
use crate::ui::hooks::focus::skip_links;
use crate::ui::pages::lectures::slide_controls;
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use crate::ui::titles::{page_key, site_name, trail};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct BannerProps {
    trail: Vec<String>,
    page: &'static str,
    theme: Theme,
    layout: Layout,
    is_checker_open: bool,
    is_editing: bool,
    /// The slide counter of a lecture.
    counter: Option<String>,
    can_add_to_lecture: bool,
}

impl BannerProps {
    pub fn of(state: &AppState) -> Self {
        BannerProps {
            trail: trail(state),
            page: if state.page.lesson().is_some() && !state.shows_cluster()
                || state.section().is_some_and(Section::has_steps)
            {
                "note"
            } else {
                page_key(state)
            },
            counter: state.player().map(Player::counter),
            can_add_to_lecture: !state.clips().is_empty(),
            theme: state.progress.theme,
            layout: state.layout(),
            is_checker_open: state.checker.is_open,
            is_editing: state.is_writing() || state.lab_stage().is_some(),
        }
    }
}

/// The page header, with the breadcrumb trail, navigation and theme switch.
#[component]
pub fn Banner(props: &BannerProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let &BannerProps {
        ref trail,
        page,
        theme,
        layout,
        is_checker_open,
        is_editing,
        ref counter,
        can_add_to_lecture,
    } = props;
    let toggle = |label, is_on, change: LayoutChange| {
        html! {
            <button type="button" class="tab" aria-pressed={flag(is_on)} onclick={send(dispatch, change)}>{ localized(label) }</button>
        }
    };
    let label = say("theme-label", &[("theme", theme.label().into())]);
    let has_run = ["lesson", "sandbox", "lab"].contains(&page);
    html! {
        <header class="banner">
            if has_run {
                { skip_links() }
            }
            <a class="brand" href={write_route(&Route::Home)}>{ logo() }<span>{ site_name() }</span></a>
            <p class="trail">
                for (index, crumb) in trail.iter().enumerate() {
                    if index + 1 < trail.len() {
                        <span class="trail-deck">{ crumb }<span aria-hidden="true">{ " ›" }</span>{ " " }</span>
                    } else {
                        { leaf("b", "", crumb) }
                    }
                }
            </p>
            <nav aria-label={localized_attr("nav-label")}>
                { counter.as_ref().map_or_else(|| main_links(page), |counter| slide_controls(dispatch, counter)) }
                if has_run && !is_editing {
                    <button type="button" class="tab ask-what-if" aria-label={localized_attr("command-what-if")} title={format!("{} (Shift W)", say("command-what-if", &[]))}
                        onclick={send(dispatch, WhatIfAction::Open)}>{ icon("fork") }{ leaf("span", "", localized("command-what-if")) }</button>
                }
                if page != "lab" && (counter.is_none() || page == "sandbox") {
                    <button type="button" class="tab" title={format!("{} (K)", say("command-check", &[]))}
                        onclick={send(dispatch, Request::Check(CheckAction::Open))}>{ localized("nav-check") }</button>
                }
                if page == "lab" || page == "sandbox" && !layout.preferences.details {
                    { toggle("nav-setup", layout.is_setup_open && !is_checker_open, LayoutChange::ToggleSetup) }
                }
                if has_run {
                    if !is_editing { { toggle("nav-details", layout.preferences.details, LayoutChange::ToggleDetails) } }
                    <button type="button" class="tab" title={format!("{} (L)", say("command-share", &[]))}
                        onclick={send(dispatch, ViewChange::ToggleDialog(DialogKind::Share))}>{ localized("nav-share") }</button>
                }
                if can_add_to_lecture {
                    <button type="button" class={classes!("icon", has_run.then_some("add-run"))} aria-label={localized_attr("lecture-add")} title={localized_attr("lecture-add")}
                        onclick={send(dispatch, LectureAction::Toggle(LectureDialog::Add))}>{ icon("add") }</button>
                }
                if has_run || page == "note" {
                    <button type="button" class="icon" aria-label={localized_attr("nav-present")} title={format!("{} (F)", say("command-present", &[]))}
                        onclick={send(dispatch, Request::Presentation(PresentationAction::Present))}>{ icon("present") }</button>
                }
                <button type="button" class="icon" aria-label={localized_attr("command-rules")} title={format!("{} (Shift R)", say("command-rules", &[]))}
                    onclick={send(dispatch, LayoutChange::ToggleRules)}>{ icon("rules") }</button>
                { language_choice(dispatch) }
                <button type="button" class="icon" aria-label={label.clone()} title={label}
                    onclick={send(dispatch, PreferenceChange::NextTheme)}>
                    { icon(theme.key()) }
                </button>
                <button type="button" class="icon" aria-label={localized_attr("command-help")}
                    title={format!("{} (?)", say("command-help", &[]))} onclick={send(dispatch, ViewChange::ToggleDialog(DialogKind::Help))}>
                    { icon("help") }
                </button>
            </nav>
        </header>
    }
}

fn main_links(page: &str) -> Html {
    let current = |name: &str| (page == name).then_some("page");
    html! {
        <>
            <a class="tab" href={write_route(&Route::Home)} aria-current={current("home")}>
                { localized("nav-lessons") }
            </a>
            <a class="tab" href={write_route(&first_sandbox())} aria-current={current("sandbox")}>
                { localized("nav-sandbox") }
            </a>
        </>
    }
}

/// Renders the language selector: an icon over a native `select` that lists each language by its own name.
fn language_choice(dispatch: &Dispatch) -> Html {
    let dispatch = dispatch.clone();
    let onchange = Callback::from(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        dispatch.dispatch(PreferenceChange::Language(select.value(), LocaleSource::Person));
    });
    html! {
        <span class="icon languages" title={localized_attr("nav-language")}>
            { icon("language") }
            <select aria-label={localized_attr("nav-language")} {onchange}>
                for language in languages() {
                    <option value={language.tag} lang={language.tag} selected={language.tag == spoken()}>{ language.name }</option>
                }
            </select>
        </span>
    }
}
