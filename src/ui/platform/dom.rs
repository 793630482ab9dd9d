//! Finds, focuses and scrolls to elements.

use super::window;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, ScrollIntoViewOptions, ScrollLogicalPosition};

/// Returns the first element that matches a selector.
pub fn find(selector: &str) -> Option<Element> {
    window().document()?.query_selector(selector).ok().flatten()
}

/// Returns all elements that match a selector, in document order.
pub fn all(selector: &str) -> Vec<Element> {
    let found = window().document().and_then(|document| document.query_selector_all(selector).ok());
    let Some(found) = found else { return Vec::new() };
    (0..found.length()).filter_map(|index| found.get(index)?.dyn_into().ok()).collect()
}

/// Whether an event happened within an element that matches a selector.
pub fn is_within(event: &web_sys::Event, selector: &str) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    element.is_some_and(|element| element.closest(selector).is_ok_and(|found| found.is_some()))
}

/// Returns the focused element, if it is an HTML element.
pub fn focused() -> Option<HtmlElement> {
    window().document()?.active_element()?.dyn_into().ok()
}

/// Whether the focus has fallen back to the body, or is about to. A newly disabled element keeps the focus until the
/// next frame, and in some browsers indefinitely.
pub fn is_focus_lost() -> bool {
    focused()
        .is_none_or(|element| element.tag_name() == "BODY" || element.matches(":disabled").unwrap_or(false))
}

/// Focuses the first element that matches a selector.
pub fn focus_first(selector: &str) {
    if let Some(element) = find(selector).and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        let _ = element.focus();
    }
}

/// Focuses the match of a selector at `index`, or the last match if there are fewer. Returns `false` if there is none.
pub fn focus_nth(selector: &str, index: usize) -> bool {
    let found = all(selector);
    let element = found.get(index).or(found.last()).and_then(|element| element.dyn_ref::<HtmlElement>());
    element.is_some_and(|element| element.focus().is_ok())
}

/// Scrolls the first element that matches a selector into view, if necessary.
pub fn reveal(selector: &str) {
    scroll_to(selector, ScrollLogicalPosition::Nearest);
}

/// Scrolls the first element that matches a selector to the centre of the view.
pub fn reveal_in_middle(selector: &str) {
    scroll_to(selector, ScrollLogicalPosition::Center);
}

pub fn scroll_to(selector: &str, position: ScrollLogicalPosition) {
    if let Some(element) = find(selector) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(position);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Selects the entire text of an input field.
pub fn select_field(selector: &str) {
    if let Some(field) = find(selector).and_then(|element| element.dyn_into::<HtmlInputElement>().ok()) {
        field.select();
    }
}

/// Makes selects show the option that has the `selected` attribute, which they stop doing once the user has chosen one.
pub fn reset_selects(selector: &str) {
    for select in all(selector) {
        let option = select.query_selector("option[selected]").ok().flatten();
        let value = option.and_then(|option| option.get_attribute("value")).unwrap_or_default();
        select.unchecked_into::<web_sys::HtmlSelectElement>().set_value(&value);
    }
}

/// Tells `static/loading.js` that a new page has set its scroll position. The script then restores the reader's.
pub fn report_initial_scroll() {
    web_sys::Event::new("initialscroll").and_then(|event| super::window().dispatch_event(&event)).ok();
}

/// Dispatches an event with this name at the window.
pub fn send_to_window(name: &str) {
    let _ = web_sys::Event::new(name).map(|event| super::window().dispatch_event(&event));
}
