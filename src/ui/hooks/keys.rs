//! Handles keyboard input. All keys go through the command table, except those that scroll a diagram.

use crate::app::{Action, Intent, KeyPress, PresentationAction, intent_for};
use crate::protocol::is_letter_or_digit;
use crate::scene::Target;
use crate::ui::components::problem::use_last_good;
use crate::ui::platform::browser;
use crate::ui::store::{Dispatch, Store, parse_target};
use gloo_events::{EventListener, EventListenerOptions};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

/// Listens to keys until dropped.
pub fn listen(latest: Rc<RefCell<Rc<Store>>>, act: impl Fn(Intent) + 'static) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&browser::window(), "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        // On many keyboards `[` and `]` are typed with AltGr, which some systems report as Ctrl and Alt together.
        let is_typed = event.get_modifier_state("AltGraph") || (event.alt_key() && is_sign(&event.key()));
        let press = KeyPress {
            key: event.key(),
            ctrl: !is_typed && (event.ctrl_key() || event.meta_key()),
            shift: event.shift_key(),
        };
        if (event.alt_key() && !is_typed) || event.is_composing() || belongs_to_element(event, &press) {
            return;
        }
        if turns_diagram(event, &press) {
            event.prevent_default();
            return;
        }
        let store = Rc::clone(&latest.borrow());
        if let Some(intent) = intent_for(&store.0, &press, focused_target()) {
            event.prevent_default();
            let Intent::Action(action) = intent else { return act(intent) };
            // Who holds a key down wants to the end of this lesson, and not into the next one.
            let is_ahead = matches!(action, Action::Step);
            if event.repeat()
                && (is_ahead || matches!(action, Action::Back))
                && (store.0.neighbour(is_ahead).is_some() || is_ahead && store.0.ends_course())
            {
                return;
            }
            // A presentation opened by a link goes full screen now, because browsers require a user gesture.
            // The speaker's window can't be opened by the same key.
            let is_other = matches!(action, Action::Close | Action::Hall(PresentationAction::Speaker));
            let fills = store.0.hall.is_on && !is_other && browser::can_fill_screen();
            if fills {
                browser::fill_screen(true);
            }
            if !fills || !matches!(action, Action::Hall(PresentationAction::Present)) {
                act(action.into());
            }
        }
    })
}

/// Whether a key types a single sign that is neither a letter nor a digit.
fn is_sign(key: &str) -> bool {
    let mut signs = key.chars();
    signs.next().is_some_and(|sign| !is_letter_or_digit(sign)) && signs.next().is_none()
}

/// Whether the focused element itself wants this key: text fields want all but Escape, buttons want Enter and
/// Space, sliders and radio buttons the arrows.
fn belongs_to_element(event: &KeyboardEvent, press: &KeyPress) -> bool {
    let Some(element) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return false;
    };
    // What can't be pressed any more wants nothing.
    if element.has_attribute("aria-disabled") {
        return false;
    }
    let tag = element.tag_name();
    let kind = element.get_attribute("type").unwrap_or_default();
    // A presentation remote sends these keys, so they step wherever the focus is. The exception is a text editor,
    // which presentation mode never shows.
    if matches!(press.key.as_str(), "PageUp" | "PageDown") && tag != "TEXTAREA" {
        return false;
    }
    let is_arrow = press.key.starts_with("Arrow") || matches!(press.key.as_str(), "Home" | "End");
    match (tag.as_str(), kind.as_str()) {
        ("INPUT", "range" | "radio") => is_arrow || press.key == " ",
        ("INPUT", "checkbox") | ("BUTTON" | "A" | "SUMMARY", _) => press.key == " ",
        ("INPUT" | "SELECT" | "TEXTAREA", _) => press.key != "Escape",
        _ => false,
    }
}

/// Shows earlier or later steps of the diagram that has the focus: the arrows, which would scroll it, step the run.
fn turns_diagram(event: &KeyboardEvent, press: &KeyPress) -> bool {
    let pages = match press.key.as_str() {
        "PageUp" => -1,
        "PageDown" => 1,
        _ => return false,
    };
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let window = element.and_then(|element| element.closest(".time-window, .paired-window").ok().flatten());
    let Some(window) = window.filter(|_| press.shift && !press.ctrl) else { return false };
    window.set_scroll_left(window.scroll_left() + pages * window.client_width() / 2);
    true
}

/// Listens to where the pointer and the focus are until dropped: what they are at lights up wherever it is shown.
pub fn listen_to_marks(latest: Rc<RefCell<Rc<Store>>>, act: impl Fn(Action) + 'static) -> [EventListener; 2] {
    let look = Rc::new(move |event: &web_sys::Event| {
        let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let at = element.and_then(|element| target_of(&element));
        if latest.borrow().0.highlight != at {
            act(Action::Highlight(at));
        }
    });
    ["mouseover", "focusin"].map(|kind| {
        let look = Rc::clone(&look);
        EventListener::new(&browser::window(), kind, move |event| look(event))
    })
}

/// What on the stage or in a list has the focus.
fn focused_target() -> Option<Target> {
    target_of(&browser::focused()?.into())
}

/// The node, message or link that an element shows or belongs to.
pub fn target_of(element: &Element) -> Option<Target> {
    parse_target(&element.closest("[data-target]").ok().flatten()?.get_attribute("data-target")?)
}

#[hook]
pub fn use_keys(store: &UseReducerHandle<Store>, dispatch: &Dispatch) {
    let latest = use_mut_ref(|| Rc::new((**store).clone()));
    // The listener is installed once; it reads the state that was drawn last.
    *latest.borrow_mut() = Rc::new((**store).clone());
    use_last_good(Rc::clone(&latest.borrow()));
    let dispatch = dispatch.clone();
    let latest: Rc<RefCell<Rc<Store>>> = latest;
    use_effect_with((), move |()| {
        let to_keys = dispatch.clone();
        let marks = listen_to_marks(Rc::clone(&latest), move |action| dispatch.dispatch(action));
        let listener = listen(latest, move |action| to_keys.dispatch(action));
        move || drop((listener, marks))
    });
}
