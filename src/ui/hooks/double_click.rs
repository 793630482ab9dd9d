//! Keeps a double click on the stage from applying two different actions.
//!
//! A menu may open under the pointer. It closes after its action and uncovers whatever lies beneath, and a card's
//! button goes on to the node's next step. *Drop* goes on to the next round, which may hold the replies that the lecturer
//! wanted to keep.

use crate::ui::platform::{dom, window};
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

const ACTIONS: &str = ".card-action, .menu button";

#[hook]
pub fn use_double_click_guard() {
    use_effect_with((), |()| {
        let mut first_action = None;
        let capture = EventListenerOptions::run_in_capture_phase();
        let listener = EventListener::new_with_options(&window(), "click", capture, move |event| {
            let is_repeat = event.dyn_ref::<MouseEvent>().is_some_and(|click| click.detail() == 2);
            let action = action_of(event);
            let is_other = action != first_action && dom::is_within(event, ".canvas");
            if is_repeat && (is_other || dom::is_within(event, ".round-drop")) {
                event.stop_propagation();
            }
            first_action = action;
        });
        move || drop(listener)
    });
}

/// Returns the name of the clicked button, if it is an action on the stage.
fn action_of(event: &Event) -> Option<String> {
    let button = event.target()?.dyn_into::<Element>().ok()?.closest(ACTIONS).ok()??;
    button.get_attribute("aria-label").or_else(|| button.text_content())
}
