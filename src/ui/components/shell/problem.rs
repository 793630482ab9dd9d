//! Error messages: a bar for recoverable errors and a card for internal ones.

use crate::app::{AppState, Playback, Problem, Quiz, ViewChange};
use crate::text::say;
use crate::ui::components::common::icons::icon;
use crate::ui::components::common::words::{button, leaf, localized, localized_attr};
use crate::ui::hooks::tools::retry_button;
use crate::ui::pages::lectures;
use crate::ui::platform::{url, window};
use crate::ui::store::{Dispatch, Store, send};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Renders the error bar below the banner. It is always present, so that screen readers announce changes to it.
pub fn problem_bar(dispatch: &Dispatch, problem: Option<&Problem>) -> Html {
    html! {
        <div class="problem" role="alert">
            if let Some(problem) = problem {
                { problem_html(dispatch, problem) }
                <button type="button" class="icon" aria-label={localized_attr("command-close")}
                    onclick={send(dispatch, ViewChange::Close)}>
                    { icon("close") }
                </button>
            }
        </div>
    }
}

/// Renders a message that something has succeeded, or the reminder of an open question.
pub fn notice(dispatch: &Dispatch, state: &AppState) -> Html {
    let is_reminder = state.has_point_at_stake()
        && state.studied().is_some_and(|lesson| state.notice() == Some(&lesson.skip_reminder()));
    html! {
        <div class={classes!("update", "notice", is_reminder.then_some("reminder"))} role="status">
            if let Some(text) = state.notice() {
                <div>
                    { leaf("p", "", text) }
                    { state.lectures().offer_beside(text).map(|offer| lectures::offer(dispatch, offer)) }
                    if state.offers_earlier_duel() {
                        { button("line small", localized("duel-open-earlier"), send(dispatch, Playback::Undo)) }
                    }
                    if is_reminder {
                        { button("line small", localized("skip-confirm"), send(dispatch, Quiz::Skip)) }
                    }
                    { button("line small", localized("command-close"), send(dispatch, ViewChange::Close)) }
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

thread_local! {
    /// The last state that was rendered.
    static LAST_RENDERED: RefCell<Option<Rc<Store>>> = const { RefCell::new(None) };
}

/// Records the last state that rendered successfully, so that the panic card can link to it.
#[hook]
pub fn use_last_good(store: Rc<Store>) {
    let history = store.0.session().map(|session| &session.history);
    let moment = history.map(|history| (Rc::as_ptr(history.world().setup()), history.cursor()));
    use_effect_with((moment, *store.0.locale()), move |_| drop(LAST_RENDERED.replace(Some(store))));
}

/// Shows a panic as a card over the page, which cannot continue afterwards and would otherwise fail silently. The hook
/// is set through Yew, which would otherwise replace it.
pub fn install_panic_card() {
    yew::set_custom_panic_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        show_card(&info.to_string());
    }));
}

/// Shows a card with the message, a reload button and a link to the last good state. Returns `None` if a DOM call
/// fails.
fn show_card(message: &str) -> Option<()> {
    let document = window().document()?;
    let card = document.create_element("div").ok()?;
    let add = |tag: &str, text: &str, attribute: (&str, &str)| {
        let element = document.create_element(tag).ok()?;
        // Set text, never HTML, because the message may quote user input.
        element.set_text_content(Some(text));
        element.set_attribute(attribute.0, attribute.1).ok()?;
        card.append_child(&element).ok()?;
        Some(element)
    };
    card.set_attribute("class", "panic").ok()?;
    card.set_attribute("role", "alertdialog").ok()?;
    card.set_attribute("aria-labelledby", "panic").ok()?;
    add("h2", &say("panic-title", &[]), ("id", "panic"))?;
    add("pre", message, ("tabindex", "0"))?;
    let button = add("button", &say("panic-reload", &[]), ("class", "solid"))?;
    button.add_event_listener_with_callback("click", &reload()?).ok()?;
    document.body()?.append_child(&card).ok()?;
    button.unchecked_into::<HtmlElement>().focus().ok()?;
    // Building the link replays the run. The card is added first in case that also panics.
    let good = &LAST_RENDERED.take()?.0;
    let link = good.session().and_then(|session| session.link().ok());
    let link = link.map_or_else(|| good.address(), |link| good.in_language(link));
    let address = [url::address_without_hash(), link].concat();
    add("p", &say("panic-link", &[]), ("class", "quiet"))?;
    // This page can no longer follow links, so open a new tab.
    add("a", &address, ("href", &address))?.set_attribute("target", "_blank").ok()
}

/// Returns the browser's own reload function, because Rust code may no longer run after a panic.
fn reload() -> Option<js_sys::Function> {
    let location = window().location();
    let reload = js_sys::Reflect::get(&location, &"reload".into()).ok()?;
    Some(reload.dyn_into::<js_sys::Function>().ok()?.bind0(&location))
}
