//! The header's menu. It is a native popover, so it needs no state.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{flag, localized, localized_attr};
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, send};
use app::lecture::{LectureAction, LectureDialog};
use app::{AppState, DialogKind, LayoutChange, LocaleSource, PreferenceChange, Request, ViewChange};
use scene::has_routine_steps;
use text::{Label as _, current_language, languages, say};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(PartialEq)]
pub struct MenuItem {
    label: String,
    request: Request,
    /// The state of an item that is a switch.
    is_on: Option<bool>,
}

impl MenuItem {
    fn action(key: &str, request: impl Into<Request>) -> Self {
        MenuItem { label: say(key, &[]), request: request.into(), is_on: None }
    }

    fn switch(key: &str, is_on: bool, change: LayoutChange) -> Self {
        MenuItem { is_on: Some(is_on), ..Self::action(key, change) }
    }
}

pub fn items(state: &AppState) -> Vec<MenuItem> {
    let preferences = state.layout().preferences;
    let mut items = Vec::new();
    if let Some(view) = state.view().filter(|_| state.shows_cluster() && state.beat().is_none()) {
        if !state.is_writing() && state.lab_stage().is_none() {
            items.push(MenuItem::switch("nav-details", preferences.details, LayoutChange::ToggleDetails));
        }
        // A lecture sets its own pace.
        if state.is_between_slides().is_none() {
            items.push(MenuItem::switch("by-round", preferences.by_round, LayoutChange::ToggleStepSize));
        }
        if has_routine_steps(view.setup()) {
            items.push(MenuItem::switch(
                "round-automatic",
                state.has_automatic_steps(),
                LayoutChange::ToggleAutomaticSteps,
            ));
        }
        if state.has_notation_switch() {
            items.push(MenuItem::switch(
                "beat-notation",
                preferences.deck_notation,
                LayoutChange::ToggleTerms,
            ));
        }
    }
    if !state.clips().is_empty() {
        items.push(MenuItem::action("lecture-add", LectureAction::Toggle(LectureDialog::Add)));
    }
    let theme = say("theme-label", &[("theme", state.progress.theme.label().into())]);
    items.extend([
        MenuItem::action("command-rules", LayoutChange::ToggleRules),
        MenuItem::action("command-help", ViewChange::ToggleDialog(DialogKind::Help)),
        MenuItem { label: theme, request: PreferenceChange::NextTheme.into(), is_on: None },
    ]);
    items
}

/// Renders the menu and its button. `first` holds whatever the header has no room for on this page.
pub fn menu(dispatch: &Dispatch, first: Html, items: &[MenuItem]) -> Html {
    let onclick = |event: MouseEvent| {
        if dom::is_within(&event, "a, button") {
            close();
        }
    };
    html! {
        <>
            <button type="button" class="tab" popovertarget="main-menu">{ localized("nav-menu") }</button>
            <div id="main-menu" class="main-menu" popover="auto" role="group" aria-label={localized_attr("nav-menu")} {onclick}>
                { first }
                for item in items {
                    <button type="button" class="tab" aria-pressed={item.is_on.map(flag)} onclick={send(dispatch, item.request.clone())}>
                        { &item.label }
                        if item.is_on == Some(true) { { icon("check") } }
                    </button>
                }
                { language_choice(dispatch) }
            </div>
        </>
    }
}

fn close() {
    if let Some(menu) = dom::find("#main-menu") {
        let _ = menu.unchecked_into::<HtmlElement>().hide_popover();
    }
}

/// Renders the language selector, which lists each language by its own name.
fn language_choice(dispatch: &Dispatch) -> Html {
    let dispatch = dispatch.clone();
    let onchange = Callback::from(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        let tag = select.value();
        // The language may fail to download.
        select.set_value(current_language());
        dispatch.dispatch(PreferenceChange::Language(tag, LocaleSource::Person));
    });
    html! {
        <span class="languages">
            { icon("language") }
            <select aria-label={localized_attr("nav-language")} {onchange}>
                for language in languages() {
                    // An option that has once been chosen ignores `selected`, so the keys replace them all.
                    <option key={format!("{} in {}", language.tag, current_language())} value={language.tag} lang={language.tag}
                        selected={language.tag == current_language()}>{ language.name }</option>
                }
            </select>
        </span>
    }
}
