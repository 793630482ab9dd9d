//! The page's URL and the browser's history.

use super::window;
use app::{Section, is_same_place};
use lesson::share::unwrapped;
use wasm_bindgen::JsValue;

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

    // The page's links omit the language. Adding it to the URL that a link led to does not create a history entry.
    let is_new_page = is_new_page
        && !is_same_place(hash, &self::hash())
        && Section::parse(hash).is_none_or(|section| Some(section) != Section::parse(&self::hash()));
    // If the browser refuses, the URL is merely stale.
    let _ = if is_new_page {
        history.push_state_with_url(&JsValue::NULL, "", Some(hash))
    } else {
        history.replace_state_with_url(&history.state().unwrap_or(JsValue::NULL), "", Some(hash))
    };
}

/// Adds a history entry for a detour, even if the URL stays the same. Returns whether the browser allowed it.
pub fn push_detour(hash: &str, id: f64) -> bool {
    window().history().and_then(|history| history.push_state_with_url(&id.into(), "", Some(hash))).is_ok()
}

pub fn is_at_detour(id: f64) -> bool {
    window().history().and_then(|history| history.state()).is_ok_and(|state| state == id)
}

/// Starts to return to the previous history entry. Returns `false` in a frame, where that entry may be the host's.
pub fn go_back() -> bool {
    let is_top = window().top().ok().flatten() == Some(window());
    is_top && window().history().and_then(|history| history.back()).is_ok()
}

/// Returns the page's URL without its query and fragment.
pub fn address_without_hash() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Whether the page was reloaded, rather than opened by a link or from the history.
pub fn is_reload() -> bool {
    let entry =
        window().performance().map(|performance| performance.get_entries_by_type("navigation").get(0));
    entry
        .and_then(|entry| js_sys::Reflect::get(&entry, &"type".into()).ok())
        .is_some_and(|kind| kind == "reload")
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
