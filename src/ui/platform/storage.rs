//! Browser storage, shared by all tabs. An embedded page neither reads nor writes it, so its initial state depends only
//! on its URL.

use super::url::is_framed;
use super::window;
use crate::protocol::Map;
use std::cell::RefCell;
use web_sys::Storage;

/// A three-way merge of this tab's value, the value that it last saved, and the stored value, which another tab may
/// have changed.
type Merge = fn(&str, &str, &str) -> String;

thread_local! {
    /// The value that this tab last saved under each key.
    static LAST: RefCell<Map<&'static str, String>> = RefCell::default();
}

fn storage() -> Option<Storage> {
    window().local_storage().ok().flatten().filter(|_| !is_framed())
}

/// Loads the value of a key, or an empty string if there is none.
pub fn load(key: &str) -> String {
    storage().and_then(|storage| storage.get_item(key).ok().flatten()).unwrap_or_default()
}

/// Merges a value with the stored one and saves the result. Returns `false` if storage is full or disabled.
pub fn save(key: &'static str, text: &str, merge: Merge) -> bool {
    let Some(storage) = storage() else { return false };
    let last = LAST.with_borrow(|last| last.get(key).cloned()).unwrap_or_default();
    let stored = load(key);
    let next = merge(text, &last, &stored);
    let is_stored = next == stored || storage.set_item(key, &next).is_ok();
    if is_stored {
        LAST.with_borrow_mut(|last| last.insert(key, text.to_owned()));
    }
    is_stored
}
