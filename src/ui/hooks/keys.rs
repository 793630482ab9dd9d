//! Handles keyboard input. All keys go through the command table, except those that scroll.

use super::focus::focused_target;
use crate::ui::components::common::source_editor;
use crate::ui::components::stage::menu::act_on_stage;
use crate::ui::platform::{dom, system, window};
use crate::ui::store::{Dispatch, Store, parse_target};
use app::{
    Jump, KeyPress, Playback, PresentationAction, Request, Simulation, ViewChange, hint_for, request_for,
};
use gloo_events::{EventListener, EventListenerOptions};
use protocol::is_letter_or_digit;
use scene::Target;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

/// Listens for key presses until the listener is dropped.
pub fn listen(latest: Rc<RefCell<Rc<Store>>>, act: impl Fn(Request) + 'static) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        // On many keyboards `[` and `]` are typed with AltGr, which some systems report as Ctrl and Alt together.
        let is_typed = event.get_modifier_state("AltGraph") || (event.alt_key() && is_symbol(&event.key()));
        let press = KeyPress {
            key: event.key(),
            ctrl: !is_typed && (event.ctrl_key() || event.meta_key()),
            shift: event.shift_key(),
        };
        if (event.alt_key() && !is_typed) || event.is_composing() || belongs_to_element(event, &press) {
            return;
        }
        if scrolls_diagram(event, &press) || scrolls_long_text(&press) {
            event.prevent_default();
            return;
        }
        let store = Rc::clone(&latest.borrow());
        if let Some(request) = request_for(&store.0, &press, focused_target(&store)) {
            event.prevent_default();
            // Holding a key down stops at the edge of the lesson instead of opening the adjacent one.
            let is_ahead = request == Playback::Step.into();
            if event.repeat()
                && (is_ahead || request == Jump::Back.into())
                && (store.0.context().neighbour(is_ahead).is_some()
                    || is_ahead && store.0.context().ends_course())
            {
                return;
            }
            // A presentation opened by a link goes full screen now, because browsers require a user gesture.
            // The same gesture cannot also open the speaker window.
            let is_other =
                request == ViewChange::Close.into() || request == PresentationAction::Speaker.into();
            let enters_fullscreen = store.0.presentation.is_on && !is_other && system::can_enter_fullscreen();
            if enters_fullscreen {
                system::set_fullscreen(true);
            }
            if !enters_fullscreen || request != PresentationAction::Present.into() {
                act(with_whole_label(request, &store));
            }
        } else if let Some(hint) = hint_for(&store.0, &press) {
            act(hint);
        }
    })
}

/// Extends an action to all messages of its label, unless the user works in a list or the diagram.
fn with_whole_label(request: Request, state: &Store) -> Request {
    let Request::Simulation(Simulation::Apply(verb, focused)) = request else { return request };
    let is_on_stage = dom::find(".canvas:focus-within").is_some() || dom::is_focus_lost();
    let target = focused.or(state.marks().selected).filter(|_| is_on_stage);
    target.map_or(request, |target| act_on_stage(verb, target).into())
}

/// Whether a key types a single character that is neither a letter nor a digit.
fn is_symbol(key: &str) -> bool {
    let mut chars = key.chars();
    chars.next().is_some_and(|character| !is_letter_or_digit(character)) && chars.next().is_none()
}

/// Whether the focused element handles this key itself. Text fields handle all keys except Escape, buttons handle
/// Space, and sliders and radio buttons also handle the arrows.
fn belongs_to_element(event: &KeyboardEvent, press: &KeyPress) -> bool {
    let Some(element) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return false;
    };
    if press.key == "Escape" && dom::find(":popover-open").is_some() {
        return true;
    }
    // A disabled element handles no keys.
    if element.has_attribute("aria-disabled") {
        return false;
    }
    let tag =
        if element.local_name() == source_editor::TAG { "TEXTAREA".to_owned() } else { element.tag_name() };
    let kind = element.get_attribute("type").or_else(|| element.get_attribute("role")).unwrap_or_default();
    // A presentation remote sends these keys, so they step wherever the focus is. The exception is a text editor.
    if matches!(press.key.as_str(), "PageUp" | "PageDown") && tag != "TEXTAREA" {
        return false;
    }
    // While a timed run is presented, Space plays whatever the lecturer has clicked last. Enter still presses a button.
    let is_on_timed_stage =
        dom::is_within(event, ".presentation [data-clock=timed] :is(button, [type=range])");
    if press.key == " " && is_on_timed_stage {
        return false;
    }
    let is_arrow = press.key.starts_with("Arrow") || matches!(press.key.as_str(), "Home" | "End");
    match (tag.as_str(), kind.as_str()) {
        ("INPUT", "range" | "radio") => is_arrow || press.key == " ",
        (_, "separator") => is_arrow,
        ("INPUT", "checkbox") | ("BUTTON" | "A" | "SUMMARY", _) => press.key == " ",
        ("INPUT" | "SELECT" | "TEXTAREA", _) => press.key != "Escape",
        _ => false,
    }
}

/// Scrolls the focused diagram on Shift with Page Up or Page Down, because the arrow keys step the run. Returns whether
/// it did.
fn scrolls_diagram(event: &KeyboardEvent, press: &KeyPress) -> bool {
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

/// Scrolls a slide of text that is longer than the window, so that Page Down skips none of it. Returns whether it did.
fn scrolls_long_text(press: &KeyPress) -> bool {
    const LINE_PIXELS: i32 = 40;
    let Some(text) = dom::find(".without-stage").filter(|_| dom::find("dialog[open]").is_none()) else {
        return false;
    };
    let distance = match press.key.as_str() {
        "PageDown" => text.client_height() - LINE_PIXELS,
        "ArrowDown" => LINE_PIXELS,
        "ArrowUp" => -LINE_PIXELS,
        _ => return false,
    };
    let before = text.scroll_top();
    text.set_scroll_top(before + distance);
    text.scroll_top() != before
}

/// Highlights the hovered or focused target in every view, until the listeners are dropped.
pub fn listen_to_marks(
    latest: Rc<RefCell<Rc<Store>>>,
    act: impl Fn(ViewChange) + 'static,
) -> [EventListener; 2] {
    let highlight_target = Rc::new(move |event: &web_sys::Event| {
        let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let at = element.and_then(|element| target_of(&element));
        if latest.borrow().0.highlight != at {
            act(ViewChange::Highlight(at));
        }
    });
    ["mouseover", "focusin"].map(|kind| {
        let highlight_target = Rc::clone(&highlight_target);
        EventListener::new(&window(), kind, move |event| highlight_target(event))
    })
}

/// Returns the node, message or link that an element shows or belongs to.
pub fn target_of(element: &Element) -> Option<Target> {
    parse_target(&element.closest("[data-target]").ok().flatten()?.get_attribute("data-target")?)
}

#[hook]
pub fn use_keys(store: &Store, dispatch: &Dispatch) {
    let latest = use_mut_ref(|| Rc::new(store.clone()));
    // The listener is installed once and reads the most recently rendered state.
    *latest.borrow_mut() = Rc::new(store.clone());
    let dispatch = dispatch.clone();
    let latest: Rc<RefCell<Rc<Store>>> = latest;
    use_effect_with((), move |()| {
        let to_keys = dispatch.clone();
        let marks = listen_to_marks(Rc::clone(&latest), move |action| dispatch.dispatch(action));
        let listener = listen(latest, move |action| to_keys.dispatch(action));
        move || drop((listener, marks))
    });
}
