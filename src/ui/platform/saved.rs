//! The values that the page stores, and their storage keys.

use super::storage::{self, Slot, scoped};
use super::window;
use crate::app::{Backup, LabRecord, Progress, Scores, merge_changed, merge_drafts, merge_fields};

/// Lesson progress, challenge results and settings.
pub const PROGRESS: Slot = Slot::of_site("paxoscope.progress.2", |here, base, stored| {
    let [here, base, stored] = [here, base, stored].map(|json| Progress::from_storage(json, ""));
    here.merge(&base, &stored).to_json()
});
/// The progress of earlier releases, which the page reads on every visit and never changes.
const PACKED_PROGRESS_KEY: &str = "paxoscope.progress.1";

pub const SCORES: Slot = Slot::of_site("paxoscope.scores.1", |here, base, stored| {
    let [here, base, stored] = [here, base, stored].map(Scores::from_json);
    here.merge(&base, &stored).to_json()
});

/// Newest first, separated by blank lines. Each run is a line with its address, and then its packed branches.
pub const RUNS: Slot = Slot::of_site("paxoscope.run.1", merge_changed);
/// Newest first, separated by U+001E.
pub const DRAFTS: Slot = Slot::of_site("paxoscope.lesson.1", merge_drafts);
/// Newest first, separated by U+001E. Each lecture is a line with its id, and then its file.
/// The reducer merges these, so that the outline shows the changes of other tabs.
pub const LECTURES: Slot = Slot::of_site("paxoscope.lectures.1", |here, _, _| here.to_owned());
pub const LAB: Slot = Slot::of_site("paxoscope.lab.1", merge_fields);
/// The reader's place in each construction.
pub const CONSTRUCTIONS: Slot = Slot::of_site("paxoscope.constructions.1", merge_fields);
pub const LAYOUT: Slot = Slot::shared("paxoscope.layout.1", merge_fields);
/// A percentage of the window's width.
pub const EDITOR_WIDTH: Slot = Slot::shared("paxoscope.editor.1", |here, _, _| here.to_owned());

/// Loads the progress saved by earlier visits.
pub fn load_progress() -> Progress {
    Progress::from_storage(&PROGRESS.load(), &storage::get(PACKED_PROGRESS_KEY))
}

/// Returns the drafts and progress that all tabs have stored.
pub fn stored_backup() -> Backup {
    Backup::new(
        Progress::from_storage(&PROGRESS.read(), ""),
        Scores::from_json(&SCORES.read()),
        &DRAFTS.read(),
    )
    .with_lab(LabRecord::from_json(&LAB.read()))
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

/// Saves a value in this tab's session storage.
pub fn save_for_tab(key: &str, text: &str) {
    if let Ok(Some(storage)) = window().session_storage() {
        let _ = storage.set_item(&scoped(key), text);
    }
}
