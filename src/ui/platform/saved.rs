//! Saves the user's work, their preferences and the state of a tab.

use super::storage::{self, scoped};
use super::window;
use app::{Progress, Stored, Work};
use protocol::Map;
use std::cell::RefCell;
use std::rc::Rc;

/// The progress of earlier releases, which the page reads on every visit and never changes.
const PACKED_PROGRESS_KEY: &str = "paxoscope.progress.1";
pub const LAYOUT_KEY: &str = "paxoscope.layout.1";
/// Holds a percentage of the window's width.
pub const EDITOR_WIDTH_KEY: &str = "paxoscope.editor.1";

thread_local! {
    /// What this tab has written since the reducer last heard what is stored.
    static WRITTEN: RefCell<Map<Work, Rc<str>>> = RefCell::default();
}

/// Returns what is stored of a kind of work.
pub fn load(kind: Work) -> Stored {
    let mut text = storage::read(kind);
    if kind == Work::Progress {
        text = Progress::from_storage(&text, &storage::get(PACKED_PROGRESS_KEY)).to_json();
    }
    Stored { text: text.into(), written: WRITTEN.with_borrow(|written| written.get(&kind).cloned()) }
}

/// Merges this tab's work with the stored work, and saves the result. `seen` is what the reducer last heard. Returns `false`
/// if storage is full or disabled.
pub fn save(kind: Work, text: &str, seen: &str) -> bool {
    let written = WRITTEN.with_borrow(|written| written.get(&kind).cloned());
    let stored = storage::read(kind);
    let next = kind.merge(text, written.as_deref().unwrap_or(seen), &stored);
    let is_stored = next == stored || storage::write(kind, &next);
    if is_stored {
        WRITTEN.with_borrow_mut(|written| written.insert(kind, text.into()));
    }
    is_stored
}

/// Notes that the reducer has heard what is stored.
pub fn forget_written(kind: Work) {
    WRITTEN.with_borrow_mut(|written| written.remove(&kind));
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

/// Loads a value from this tab's session storage, which survives a reload. Returns an empty string if there is none.
pub fn load_for_tab(key: &str) -> String {
    let storage = window().session_storage().ok().flatten();
    let get = |key: &str| storage.as_ref()?.get_item(key).ok().flatten();
    // A tab that has just been updated from an earlier release has the bare key.
    get(&scoped(key)).or_else(|| get(key)).unwrap_or_default()
}

/// Saves a value in this tab's session storage. Returns `false` if that is full or disabled.
pub fn save_for_tab(key: &str, text: &str) -> bool {
    let storage = window().session_storage().ok().flatten();
    storage.is_some_and(|storage| storage.set_item(&scoped(key), text).is_ok())
}
