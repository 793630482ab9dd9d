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

/// The window.
pub fn window() -> Window {
    web_sys::window().expect("a page has a window")
}

/// What stands behind the `#` of the address.
pub fn hash() -> String {
    window().location().hash().unwrap_or_default()
}

/// Shows an address. A new page gets an entry of its own in the browser's history; a step within one replaces it.
pub fn show_hash(hash: &str, is_new_page: bool) {
    if self::hash() == hash || (hash == "#/" && self::hash().is_empty()) {
        return;
    }
    let Ok(history) = window().history() else { return };
    let state = wasm_bindgen::JsValue::NULL;
    // The links of the page name no language: the address that one led to only gets it.
    let is_new_page = is_new_page
        && !is_same_place(hash, &self::hash())
        && Section::parse(hash).is_none_or(|section| Some(section) != Section::parse(&self::hash()));
    // Where it is refused, the address stays a little behind, no more.
    let _ = if is_new_page {
        history.push_state_with_url(&state, "", Some(hash))
    } else {
        history.replace_state_with_url(&state, "", Some(hash))
    };
}

const PROGRESS_KEY: &str = "paxoscope.progress.1";

/// What was kept from earlier visits.
pub fn load_progress() -> Progress {
    Progress::from_text(&load(PROGRESS_KEY)).unwrap_or_default()
}

/// Keeps something for the next visit.
pub fn save_progress(progress: &Progress) {
    save(PROGRESS_KEY, &progress.to_text(), merge_progress);
}

const RUN_KEY: &str = "paxoscope.run.1";

/// The runs that the browser keeps.
pub fn load_runs() -> Option<String> {
    Some(load(RUN_KEY)).filter(|runs| !runs.is_empty())
}

/// Keeps runs, of which this tab knows the `last` ones as they were kept, and those that other tabs have kept meanwhile. False
/// if the browser refuses: what is too large for its storage is not kept.
pub fn save_runs(runs: &str, last: &str) -> bool {
    let storage = window().local_storage().ok().flatten();
    let all = merge_changed(runs, last, &load_runs().unwrap_or_default());
    storage.is_some_and(|storage| storage.set_item(RUN_KEY, &all).is_ok())
}

const LANGUAGE_KEY: &str = "paxoscope.language.1";

/// The tag of the language that somebody has chosen here.
pub fn load_language() -> Option<String> {
    window().local_storage().ok().flatten()?.get_item(LANGUAGE_KEY).ok().flatten()
}

/// Keeps the language that somebody has chosen.
pub fn save_language(tag: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(LANGUAGE_KEY, tag);
    }
}

/// The tags of the languages that the browser is set to, the dearest first.
pub fn languages() -> Vec<String> {
    let tags = js_sys::Reflect::get(&window().navigator(), &"languages".into()).unwrap_or_default();
    js_sys::Array::from(&tags).iter().filter_map(|tag| tag.as_string()).collect()
}

const LESSON_KEY: &str = "paxoscope.lesson.1";

/// The drafts of lessons that somebody has written here.
pub fn load_drafts() -> String {
    load(LESSON_KEY)
}

/// Keeps the drafts of lessons. Returns false if the browser refuses.
pub fn save_drafts(drafts: &str) -> bool {
    save(LESSON_KEY, drafts, merge_drafts)
}

/// Sets the theme, the title and the language of the document.
pub fn dress(theme: Theme, title: &str) {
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

/// The size of an element's content.
pub fn size_of(element: &Element) -> Size {
    #[expect(clippy::cast_precision_loss, reason = "screens are smaller than 2^24 pixels")]
    Size { width: element.client_width() as f32, height: element.client_height() as f32 }
}

/// Calls back whenever an element changes its size, until dropped.
pub struct SizeWatch {
    observer: ResizeObserver,
    _callback: Closure<dyn FnMut(js_sys::Array)>,
}

impl SizeWatch {
    /// Watches an element.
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

/// The element that has the focus, if it is an HTML element.
pub fn focused() -> Option<HtmlElement> {
    window().document()?.active_element()?.dyn_into().ok()
}

/// Whether the focus has fallen back to the page as a whole, or is about to: what has just been disabled keeps it
/// until the next frame, and in some browsers for good.
pub fn is_focus_lost() -> bool {
    focused()
        .is_none_or(|element| element.tag_name() == "BODY" || element.matches(":disabled").unwrap_or(false))
}

/// Whether an event happened within an element that matches a selector.
pub fn is_within(event: &web_sys::Event, selector: &str) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    element.is_some_and(|element| element.closest(selector).is_ok_and(|found| found.is_some()))
}

/// All elements that match a selector, in the order of the page.
pub fn all(selector: &str) -> Vec<Element> {
    let found = window().document().and_then(|document| document.query_selector_all(selector).ok());
    let Some(found) = found else { return Vec::new() };
    (0..found.length()).filter_map(|index| found.get(index)?.dyn_into().ok()).collect()
}

/// Where an element is in the window.
pub fn rect_of(element: &Element) -> Rect {
    let rect = element.get_bounding_client_rect();
    #[expect(clippy::cast_possible_truncation, reason = "places in a window")]
    let [x, y, width, height] = [rect.x(), rect.y(), rect.width(), rect.height()].map(|length| length as f32);
    Rect { x, y, width, height }
}

/// The size of what the window shows of the page.
pub fn window_size() -> Size {
    let root = window().document().and_then(|document| document.document_element());
    root.map_or(Size { width: 0.0, height: 0.0 }, |root| size_of(&root))
}

/// The first element that matches a selector.
pub fn find(selector: &str) -> Option<Element> {
    window().document()?.query_selector(selector).ok().flatten()
}

/// Focuses the first element that matches a selector.
pub fn focus_first(selector: &str) {
    if let Some(element) = find(selector).and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        let _ = element.focus();
    }
}

/// Focuses one of the elements that match a selector, or the last where there are fewer. False if there is none.
pub fn focus_nth(selector: &str, index: usize) -> bool {
    let found = all(selector);
    let element = found.get(index).or(found.last()).and_then(|element| element.dyn_ref::<HtmlElement>());
    element.is_some_and(|element| element.focus().is_ok())
}

/// Brings the first element that matches a selector into sight, if it is out of it.
pub fn reveal(selector: &str) {
    if let Some(element) = find(selector) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Scrolls so that the first element that matches a selector stands in the middle.
pub fn reveal_in_middle(selector: &str) {
    if let Some(element) = all(selector).first() {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Center);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// The address of the page, without the place in it and without how it is shown.
pub fn address_without_hash() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Whether a message is from a page of the same origin. Files have none; what frames or opens a file is another one, on the
/// same disk.
pub fn is_near(event: &MessageEvent) -> bool {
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

/// Whether the page stands in a frame of another one's, as its address says.
pub fn is_framed() -> bool {
    has_parameter("embed")
}

/// The page that has this one in a frame, if it stands in one.
pub fn page_around() -> Option<Window> {
    let parent = window().parent().ok().flatten()?;
    (parent != window()).then_some(parent)
}

/// What this tab alone keeps under a key while its page is loaded anew; empty for nothing.
pub fn load_of_tab(key: &str) -> String {
    let storage = window().session_storage().ok().flatten();
    storage.and_then(|storage| storage.get_item(key).ok().flatten()).unwrap_or_default()
}

/// Keeps a text for this tab alone.
pub fn save_for_tab(key: &str, text: &str) {
    if let Ok(Some(storage)) = window().session_storage() {
        let _ = storage.set_item(key, text);
    }
}

/// The name under which this page and its speaker's window find each other. A page that is loaded anew keeps it.
pub fn channel_name() -> String {
    const KEY: &str = "paxoscope.channel";
    let mut name = load_of_tab(KEY);
    if name.is_empty() {
        let number = js_sys::Math::random().to_bits() ^ js_sys::Date::now().to_bits();
        name = format!("paxoscope-{number:x}");
        save_for_tab(KEY, &name);
    }
    name
}

/// Opens a window beside this one, or brings it to the front if it is open.
pub fn open_window(address: &str, name: &str) {
    let _ = window().open_with_url_and_target_and_features(address, name, "popup,width=900,height=700");
}

/// Sets an attribute of the whole document, or removes it.
pub fn mark_page(name: &str, value: Option<&str>) {
    let root = window().document().and_then(|document| document.document_element());
    if let Some(root) = root.filter(|root| root.get_attribute(name).as_deref() != value) {
        let _ = match value {
            Some(value) => root.set_attribute(name, value),
            None => root.remove_attribute(name),
        };
    }
}

/// Whether the page could fill the screen, and does not.
pub fn can_fill_screen() -> bool {
    let document: JsValue = window().document().into();
    let is_allowed = js_sys::Reflect::get(&document, &"fullscreenEnabled".into());
    is_allowed.is_ok_and(|is_allowed| is_allowed.is_truthy()) && !has_full_screen()
}

/// Fills the screen with the page, or ends that. A browser that refuses shows the page in its window.
pub fn fill_screen(is_full: bool) {
    let Some(document) = window().document() else { return };
    let (object, name): (JsValue, _) = if is_full {
        (document.document_element().into(), "requestFullscreen")
    } else if has_full_screen() {
        (document.into(), "exitFullscreen")
    } else {
        return;
    };
    if let Some(call) = ability(&object, name)
        && let Ok(promise) = call.call0(&object)
        && let Some(catch) = ability(&promise, "catch")
    {
        let _ = catch.call1(&promise, &Closure::once_into_js(|_: JsValue| {}));
    }
}

/// Whether something of the page fills the screen.
pub fn has_full_screen() -> bool {
    let document = window().document();
    document.is_some_and(|document| {
        js_sys::Reflect::get(&document, &"fullscreenElement".into()).is_ok_and(|element| element.is_object())
    })
}

/// Selects all that stands in a field.
pub fn select_field(selector: &str) {
    if let Some(field) = find(selector).and_then(|element| element.dyn_into::<HtmlInputElement>().ok()) {
        field.select();
    }
}

/// A function of the browser's navigator, where there is one: some have it only in pages that came over a secure
/// connection, or not at all.
fn ability(object: &JsValue, name: &str) -> Option<js_sys::Function> {
    js_sys::Reflect::get(object, &name.into()).ok()?.dyn_into().ok()
}

/// Copies a text, and says whether that was possible.
pub fn copy(text: &str, done: impl Fn(bool) + Clone + 'static) {
    let clipboard = js_sys::Reflect::get(&window().navigator(), &"clipboard".into()).unwrap_or_default();
    let write = ability(&clipboard, "writeText").and_then(|write| write.call1(&clipboard, &text.into()).ok());
    let Some(promise) = write else { return done(false) };
    let failed = done.clone();
    let done = Closure::once_into_js(move |_: JsValue| done(true));
    let failed = Closure::once_into_js(move |_: JsValue| failed(false));
    if let Some(then) = ability(&promise, "then") {
        let _ = then.call2(&promise, &done, &failed);
    }
}

/// Whether the system has a native share dialog.
pub fn can_hand_on() -> bool {
    ability(&window().navigator(), "share").is_some()
}

/// Passes a link to the native share dialog.
pub fn hand_on(link: &str) {
    let navigator = window().navigator();
    let data = js_sys::Object::new();
    let _ = js_sys::Reflect::set(&data, &"url".into(), &link.into());
    if let Some(share) = ability(&navigator, "share")
        && let Ok(promise) = share.call1(&navigator, &data)
        && let Some(catch) = ability(&promise, "catch")
    {
        // Whoever changes their mind has done nothing wrong.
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
