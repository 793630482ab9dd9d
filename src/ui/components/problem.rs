//! Error messages: a bar for recoverable errors and a card for internal ones.

use super::icons::icon;
use super::words::{leaf, phrase};
use crate::app::{Action, Problem};
use crate::text::say;
use crate::ui::hooks::tools::again_button;
use crate::ui::platform::browser;
use crate::ui::store::{Dispatch, Store, send};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// A bar below the banner that says what went wrong. It is always there for screen readers to notice.
pub fn problem_bar(dispatch: &Dispatch, problem: Option<&Problem>) -> Html {
    html! {
        <div class="problem" role="alert">
            if let Some(problem) = problem {
                { problem_html(dispatch, problem) }
                <button type="button" class="icon" aria-label={phrase("command-close")}
                    onclick={send(dispatch, Action::Close)}>
                    { icon("close") }
                </button>
            }
        </div>
    }
}

/// What went wrong, and a button to try again where that may help.
pub fn problem_html(dispatch: &Dispatch, problem: &Problem) -> Html {
    html! {
        <>
            { leaf("p", "", problem.words()) }
            if problem.can_be_tried_again() {
                { again_button(dispatch) }
            }
        </>
    }
}

thread_local! {
    /// What was drawn last.
    static DRAWN: RefCell<Option<Rc<Store>>> = const { RefCell::new(None) };
}

/// Notes what has been drawn without fault, after each step: a panic leaves the link to it.
#[hook]
pub fn use_last_good(store: Rc<Store>) {
    let history = store.0.session().map(|session| &session.history);
    let moment = history.map(|history| (Rc::as_ptr(history.world().setup()), history.cursor()));
    use_effect_with((moment, store.0.speech), move |_| drop(DRAWN.replace(Some(store))));
}

/// Shows a panic as a card over the page: the program can't go on after one, and a silent page would be worse. Yew must be
/// told, or it puts its own hook in the place of this one.
pub fn install_panic_card() {
    yew::set_custom_panic_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        show_card(&info.to_string());
    }));
}

/// A card with the message, a button that loads the page anew, and the link to the last good state. Nothing if the browser
/// refuses.
fn show_card(message: &str) -> Option<()> {
    let document = browser::window().document()?;
    let card = document.create_element("div").ok()?;
    let add = |tag: &str, text: &str, attribute: (&str, &str)| {
        let element = document.create_element(tag).ok()?;
        // Text, never HTML: the message may quote what somebody typed.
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
    // The run is played once more for its link. If that panics, too, the card is there already.
    let good = &DRAWN.take()?.0;
    let link = good.session().and_then(|session| session.link().ok());
    let link = link.map_or_else(|| good.address(), |link| good.in_language(link));
    let address = [browser::address_without_hash(), link].concat();
    add("p", &say("panic-link", &[]), ("class", "quiet"))?;
    // This page can't follow a link any more.
    add("a", &address, ("href", &address))?.set_attribute("target", "_blank").ok()
}

/// The browser's own way to load the page anew: no code of ours, which may not run any more.
fn reload() -> Option<js_sys::Function> {
    let location = browser::window().location();
    let reload = js_sys::Reflect::get(&location, &"reload".into()).ok()?;
    Some(reload.dyn_into::<js_sys::Function>().ok()?.bind0(&location))
}
