//! Browser storage, shared by all tabs. An embedded page neither reads nor writes it, so its initial state depends only
//! on its URL.

use super::browser::{is_framed, window};
use crate::protocol::Map;
use std::cell::RefCell;
use web_sys::Storage;

/// What is kept next, made of what is here, what this tab has kept last, and what is kept now, perhaps by another tab.
type Merge = fn(&str, &str, &str) -> String;

thread_local! {
    /// What this tab has kept last, by keys.
    static LAST: RefCell<Map<&'static str, String>> = RefCell::default();
}

fn storage() -> Option<Storage> {
    window().local_storage().ok().flatten().filter(|_| !is_framed())
}

/// What is kept under a key; empty for nothing.
pub fn load(key: &str) -> String {
    storage().and_then(|storage| storage.get_item(key).ok().flatten()).unwrap_or_default()
}

/// Keeps a text under a key. Returns false if storage is full or disabled.
pub fn save(key: &'static str, text: &str, merge: Merge) -> bool {
    let Some(storage) = storage() else { return false };
    let last = LAST.with_borrow(|last| last.get(key).cloned()).unwrap_or_default();
    let kept = load(key);
    let next = merge(text, &last, &kept);
    let is_stored = next == kept || storage.set_item(key, &next).is_ok();
    if is_stored {
        LAST.with_borrow_mut(|last| last.insert(key, text.to_owned()));
    }
    is_stored
}
