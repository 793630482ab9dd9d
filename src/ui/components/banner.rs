//! The page header: brand, current location and navigation.

use super::icons::{icon, logo};
use super::words::{flag, leaf, phrase, word};
use crate::app::{
    Action, CheckAction, DialogKind, LayoutChange, LocaleSource, PresentationAction, first_sandbox,
};
use crate::share::{Route, write_route};
use crate::text::{languages, say, spoken};
use crate::ui::hooks::focus::skips;
use crate::ui::store::{Dispatch, StateProps, send, use_dispatch};
use crate::ui::titles::{page_key, trail};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The banner: where we are, from the general to the particular; the page that is shown; the theme.
#[component]
pub fn Banner(StateProps { state }: &StateProps) -> Html {
    let dispatch = &use_dispatch();
    let (trail, page, theme, layout) = (trail(state), page_key(state), state.progress.theme, state.layout());
    let toggle = |label, is_on, change: LayoutChange| {
        html! {
            <button type="button" class="tab" aria-pressed={flag(is_on)} onclick={send(dispatch, change)}>{ word(label) }</button>
        }
    };
    let current = |name: &str| (page == name).then_some("page");
    let label = say("theme-label", &[("theme", say(&format!("theme-{}", theme.key()), &[]).into())]);
    let has_run = ["lesson", "sandbox"].contains(&page);
    html! {
        <header class="banner">
            if has_run {
                { skips() }
            }
            <a class="brand" href={write_route(&Route::Home)}>{ logo() }{ "Paxoscope" }</a>
            <p class="trail">
                for (index, word) in trail.iter().enumerate() {
                    if index + 1 < trail.len() {
                        <span class="trail-deck">{ word }<span aria-hidden="true">{ " ›" }</span>{ " " }</span>
                    } else {
                        { leaf("b", "", word) }
                    }
                }
            </p>
            <nav aria-label={phrase("nav-label")}>
                <a class="tab" href={write_route(&Route::Home)} aria-current={current("home")}>
                    { word("nav-lessons") }
                </a>
                <a class="tab" href={write_route(&first_sandbox())} aria-current={current("sandbox")}>
                    { word("nav-sandbox") }
                </a>
                <button type="button" class="tab" title={format!("{} (K)", say("command-check", &[]))}
                    onclick={send(dispatch, Action::Check(CheckAction::Open))}>{ word("nav-check") }</button>
                if page == "sandbox" && !layout.preferences.details {
                    { toggle("nav-setup", layout.is_setup_open && !state.checker.is_open, LayoutChange::ToggleSetup) }
                }
                if has_run {
                    { toggle("nav-details", layout.preferences.details, LayoutChange::ToggleDetails) }
                    <button type="button" class="tab" title={format!("{} (L)", say("command-share", &[]))}
                        onclick={send(dispatch, Action::Toggle(DialogKind::Share))}>{ word("nav-share") }</button>
                    <button type="button" class="icon" aria-label={phrase("nav-present")} title={format!("{} (F)", say("command-present", &[]))}
                        onclick={send(dispatch, Action::Hall(PresentationAction::Present))}>{ icon("present") }</button>
                }
                { language_choice(dispatch) }
                <button type="button" class="icon" aria-label={label.clone()} title={label}
                    onclick={send(dispatch, Action::NextTheme)}>
                    { icon(theme.key()) }
                </button>
                <button type="button" class="icon" aria-label={phrase("command-help")}
                    title={format!("{} (?)", say("command-help", &[]))} onclick={send(dispatch, Action::Toggle(DialogKind::Help))}>
                    { icon("help") }
                </button>
            </nav>
        </header>
    }
}

/// The languages, each by its name in itself. What is seen of it is the sign; the list is the browser's.
fn language_choice(dispatch: &Dispatch) -> Html {
    let dispatch = dispatch.clone();
    let onchange = Callback::from(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        dispatch.dispatch(Action::Speak(select.value(), LocaleSource::Person));
    });
    html! {
        <span class="icon languages" title={phrase("nav-language")}>
            { icon("language") }
            <select aria-label={phrase("nav-language")} {onchange}>
                for language in languages() {
                    <option value={language.tag} lang={language.tag} selected={language.tag == spoken()}>{ language.name }</option>
                }
            </select>
        </span>
    }
}
