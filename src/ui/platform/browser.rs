//! Wrappers for the URL, storage, the theme and element sizes. If the browser denies an API, such as storage in a
//! private window, only that feature is lost.

use super::storage::{load, save};
use crate::app::{Progress, Section, Theme, merge_changed, merge_drafts, merge_progress};
use crate::scene::{Rect, Size};
use crate::share::{is_same_place, unwrapped};
use crate::text::{direction, spoken};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Element, HtmlElement, HtmlInputElement, MessageEvent, ResizeObserver, ResizeObserverEntry,
    ScrollIntoViewOptions, ScrollLogicalPosition, Window,
};

pub fn window() -> Window {
    web_sys::window().expect("a page has a window")
}

/// Returns the URL fragment.
pub fn hash() -> String {
    window().location().hash().unwrap_or_default()
}

/// Sets the URL fragment. A new page gets its own history entry, and a step within a page replaces the current entry.
pub fn show_hash(hash: &str, is_new_page: bool) {
    if self::hash() == hash || (hash == "#/" && self::hash().is_empty()) {
        return;
    }
    let Ok(history) = window().history() else { return };
    let state = wasm_bindgen::JsValue::NULL;
    // The page's links omit the language. Adding it to the URL that a link led to does not create a history entry.
    let is_new_page = is_new_page
        && !is_same_place(hash, &self::hash())
        && Section::parse(hash).is_none_or(|section| Some(section) != Section::parse(&self::hash()));
    // If the browser refuses, the URL is merely stale.
    let _ = if is_new_page {
        history.push_state_with_url(&state, "", Some(hash))
    } else {
        history.replace_state_with_url(&state, "", Some(hash))
    };
}

const PROGRESS_KEY: &str = "paxoscope.progress.1";

/// Loads the progress saved by earlier visits.
pub fn load_progress() -> Progress {
    Progress::from_text(&load(PROGRESS_KEY)).unwrap_or_default()
}

/// Saves the progress for the next visit.
pub fn save_progress(progress: &Progress) {
    save(PROGRESS_KEY, &progress.to_text(), merge_progress);
}

const RUN_KEY: &str = "paxoscope.run.1";

/// Loads the stored runs, if any.
pub fn load_runs() -> Option<String> {
    Some(load(RUN_KEY)).filter(|runs| !runs.is_empty())
}

/// Saves runs, merging them with those that other tabs have stored since this tab saved `last`. Returns `false` if the
/// browser refuses, for example because its storage is full.
pub fn save_runs(runs: &str, last: &str) -> bool {
    let storage = window().local_storage().ok().flatten();
    let all = merge_changed(runs, last, &load_runs().unwrap_or_default());
    storage.is_some_and(|storage| storage.set_item(RUN_KEY, &all).is_ok())
}

const LANGUAGE_KEY: &str = "paxoscope.language.1";

/// Loads the tag of the language that the user chose.
pub fn load_language() -> Option<String> {
    window().local_storage().ok().flatten()?.get_item(LANGUAGE_KEY).ok().flatten()
}

/// Saves the language that the user chose.
pub fn save_language(tag: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(LANGUAGE_KEY, tag);
    }
}

/// Returns the browser's language tags, most preferred first.
pub fn languages() -> Vec<String> {
    let tags = js_sys::Reflect::get(&window().navigator(), &"languages".into()).unwrap_or_default();
    js_sys::Array::from(&tags).iter().filter_map(|tag| tag.as_string()).collect()
}

const LESSON_KEY: &str = "paxoscope.lesson.1";

/// Loads the user's lesson drafts.
pub fn load_drafts() -> String {
    load(LESSON_KEY)
}

/// Saves the lesson drafts. Returns `false` if the browser refuses.
pub fn save_drafts(drafts: &str) -> bool {
    save(LESSON_KEY, drafts, merge_drafts)
}

/// Sets the theme, the title and the language of the document.
pub fn update_document(theme: Theme, title: &str) {
    let Some(document) = window().document() else { return };
    document.set_title(title);
    if let Some(root) = document.document_element() {
        let direction = direction();
        let attributes = [("data-theme", theme.key()), ("lang", spoken()), ("dir", &direction)];
        for (name, value) in attributes {
            let _ = root.set_attribute(name, value);
        }
    }
}

/// Returns the size of an element's content.
pub fn size_of(element: &Element) -> Size {
    #[expect(clippy::cast_precision_loss, reason = "screens are smaller than 2^24 pixels")]
    Size { width: element.client_width() as f32, height: element.client_height() as f32 }
}

/// A resize observer that calls back whenever an element changes size, until it is dropped.
pub struct SizeWatch {
    observer: ResizeObserver,
    _callback: Closure<dyn FnMut(js_sys::Array)>,
}

impl SizeWatch {
    /// Starts observing an element.
    pub fn new(element: &Element, mut on_size: impl FnMut(Size) + 'static) -> Option<Self> {
        let callback = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            let entry = entries.get(0).unchecked_into::<ResizeObserverEntry>();
            on_size(size_of(&entry.target()));
        });
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(SizeWatch { observer, _callback: callback })
    }
}

impl Drop for SizeWatch {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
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

/// Whether an event happened within an element that matches a selector.
pub fn is_within(event: &web_sys::Event, selector: &str) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    element.is_some_and(|element| element.closest(selector).is_ok_and(|found| found.is_some()))
}

/// Returns all elements that match a selector, in document order.
pub fn all(selector: &str) -> Vec<Element> {
    let found = window().document().and_then(|document| document.query_selector_all(selector).ok());
    let Some(found) = found else { return Vec::new() };
    (0..found.length()).filter_map(|index| found.get(index)?.dyn_into().ok()).collect()
}

/// Returns an element's bounds relative to the viewport.
pub fn rect_of(element: &Element) -> Rect {
    let rect = element.get_bounding_client_rect();
    #[expect(clippy::cast_possible_truncation, reason = "viewport coordinates are small")]
    let [x, y, width, height] = [rect.x(), rect.y(), rect.width(), rect.height()].map(|length| length as f32);
    Rect { x, y, width, height }
}

/// Returns the size of the viewport.
pub fn window_size() -> Size {
    let root = window().document().and_then(|document| document.document_element());
    root.map_or(Size { width: 0.0, height: 0.0 }, |root| size_of(&root))
}

/// Returns the first element that matches a selector.
pub fn find(selector: &str) -> Option<Element> {
    window().document()?.query_selector(selector).ok().flatten()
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
    if let Some(element) = find(selector) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Scrolls the first element that matches a selector to the centre of the view.
pub fn reveal_in_middle(selector: &str) {
    if let Some(element) = all(selector).first() {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Center);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Returns the page's URL without its query and fragment.
pub fn address_without_hash() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Whether a message comes from the same origin. Local files have no origin, but only another file on the same disk can
/// embed or open one.
pub fn is_same_origin(event: &MessageEvent) -> bool {
    window().location().origin().is_ok_and(|origin| origin == event.origin()) || is_file()
}

/// Whether the page was opened from `file://`.
pub fn is_file() -> bool {
    window().location().protocol().is_ok_and(|protocol| protocol == "file:")
}

/// Whether the address that opened the page turns this parameter on, before or after the `#`.
pub fn has_parameter(name: &str) -> bool {
    thread_local! {
    static QUERY: String = window().location().search().unwrap_or_default().replace("&amp;", "&") + "&" + &unwrapped(&hash());
    }
    QUERY.with(|query| {
        let mut pairs = query.split(['?', '&']).map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        pairs.any(|(key, value)| key == name && !["false", "0", "no", "off"].contains(&value))
    })
}

/// Whether the URL marks the page as embedded in a frame.
pub fn is_framed() -> bool {
    has_parameter("embed")
}

/// Returns the embedding window, if this page is in a frame.
pub fn parent_window() -> Option<Window> {
    let parent = window().parent().ok().flatten()?;
    (parent != window()).then_some(parent)
}

/// Loads a value from this tab's session storage, which survives a reload. Returns an empty string if there is none.
pub fn load_for_tab(key: &str) -> String {
    let storage = window().session_storage().ok().flatten();
    storage.and_then(|storage| storage.get_item(key).ok().flatten()).unwrap_or_default()
}

/// Saves a value in this tab's session storage.
pub fn save_for_tab(key: &str, text: &str) {
    if let Ok(Some(storage)) = window().session_storage() {
        let _ = storage.set_item(key, text);
    }
}

/// Returns the name of the channel between this page and its speaker window. The name survives a reload.
pub fn channel_name() -> String {
    const KEY: &str = "paxoscope.channel";
    let mut name = load_for_tab(KEY);
    if name.is_empty() {
        let number = js_sys::Math::random().to_bits() ^ js_sys::Date::now().to_bits();
        name = format!("paxoscope-{number:x}");
        save_for_tab(KEY, &name);
    }
    name
}

/// Opens a popup window, or brings it to the front if it is already open.
pub fn open_window(address: &str, name: &str) {
    let _ = window().open_with_url_and_target_and_features(address, name, "popup,width=900,height=700");
}

/// Sets or removes an attribute of the root element.
pub fn set_root_attr(name: &str, value: Option<&str>) {
    let root = window().document().and_then(|document| document.document_element());
    if let Some(root) = root.filter(|root| root.get_attribute(name).as_deref() != value) {
        let _ = match value {
            Some(value) => root.set_attribute(name, value),
            None => root.remove_attribute(name),
        };
    }
}

/// Whether full screen is allowed but not active.
pub fn can_enter_fullscreen() -> bool {
    let document: JsValue = window().document().into();
    let is_allowed = js_sys::Reflect::get(&document, &"fullscreenEnabled".into());
    is_allowed.is_ok_and(|is_allowed| is_allowed.is_truthy()) && !is_fullscreen()
}

/// Enters or exits full screen. If the browser refuses, the page stays in its window.
pub fn set_fullscreen(is_full: bool) {
    let Some(document) = window().document() else { return };
    let (object, name): (JsValue, _) = if is_full {
        (document.document_element().into(), "requestFullscreen")
    } else if is_fullscreen() {
        (document.into(), "exitFullscreen")
    } else {
        return;
    };
    if let Some(call) = method(&object, name)
        && let Ok(promise) = call.call0(&object)
        && let Some(catch) = method(&promise, "catch")
    {
        let _ = catch.call1(&promise, &Closure::once_into_js(|_: JsValue| {}));
    }
}

/// Whether an element of the page is in full screen.
pub fn is_fullscreen() -> bool {
    let document = window().document();
    document.is_some_and(|document| {
        js_sys::Reflect::get(&document, &"fullscreenElement".into()).is_ok_and(|element| element.is_object())
    })
}

/// Selects the entire text of an input field.
pub fn select_field(selector: &str) {
    if let Some(field) = find(selector).and_then(|element| element.dyn_into::<HtmlInputElement>().ok()) {
        field.select();
    }
}

/// Looks up a method of a browser object. Some APIs exist only in secure contexts, or not at all.
fn method(object: &JsValue, name: &str) -> Option<js_sys::Function> {
    js_sys::Reflect::get(object, &name.into()).ok()?.dyn_into().ok()
}

/// Copies text to the clipboard, and calls `done` with whether it succeeded.
pub fn copy(text: &str, done: impl Fn(bool) + Clone + 'static) {
    let clipboard = js_sys::Reflect::get(&window().navigator(), &"clipboard".into()).unwrap_or_default();
    let write = method(&clipboard, "writeText").and_then(|write| write.call1(&clipboard, &text.into()).ok());
    let Some(promise) = write else { return done(false) };
    let failed = done.clone();
    let done = Closure::once_into_js(move |_: JsValue| done(true));
    let failed = Closure::once_into_js(move |_: JsValue| failed(false));
    if let Some(then) = method(&promise, "then") {
        let _ = then.call2(&promise, &done, &failed);
    }
}

/// Whether the system has a native share dialog.
pub fn can_share() -> bool {
    method(&window().navigator(), "share").is_some()
}

/// Passes a link to the native share dialog.
pub fn share_link(link: &str) {
    let navigator = window().navigator();
    let data = js_sys::Object::new();
    let _ = js_sys::Reflect::set(&data, &"url".into(), &link.into());
    if let Some(share) = method(&navigator, "share")
        && let Ok(promise) = share.call1(&navigator, &data)
        && let Some(catch) = method(&promise, "catch")
    {
        // The promise is rejected if the user cancels, which is not an error.
        let _ = catch.call1(&promise, &Closure::once_into_js(|_: JsValue| {}));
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

pub fn prefers_reduced_motion() -> bool {
    window()
        .match_media("(prefers-reduced-motion: reduce)")
        .ok()
        .flatten()
        .is_some_and(|query| query.matches())
}
