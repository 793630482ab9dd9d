//! The values that the page stores, and their storage keys.

use super::storage::{load, save};
use super::window;
use crate::app::{Progress, Scores, merge_changed, merge_drafts};

const PROGRESS_KEY: &str = "paxoscope.progress.2";
const PACKED_PROGRESS_KEY: &str = "paxoscope.progress.1";

/// Loads the progress saved by earlier visits.
pub fn load_progress() -> Progress {
    Progress::from_storage(&load(PROGRESS_KEY), &load(PACKED_PROGRESS_KEY))
}

/// Saves the progress for the next visit.
pub fn save_progress(progress: &Progress) {
    save(PROGRESS_KEY, &progress.to_json(), |here, base, stored| {
        let [here, base, stored] = [here, base, stored].map(|json| Progress::from_storage(json, ""));
        here.merge(&base, &stored).to_json()
    });
}

const SCORES_KEY: &str = "paxoscope.scores.1";

/// Loads the results of earlier visits.
pub fn load_scores() -> Scores {
    Scores::from_json(&load(SCORES_KEY))
}

/// Saves the results, once there are any.
pub fn save_scores(scores: &Scores) {
    if *scores != Scores::default() {
        save(SCORES_KEY, &scores.to_json(), |here, base, stored| {
            let [here, base, stored] = [here, base, stored].map(Scores::from_json);
            here.merge(&base, &stored).to_json()
        });
    }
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

const LESSON_KEY: &str = "paxoscope.lesson.1";

/// Loads the user's lesson drafts.
pub fn load_drafts() -> String {
    load(LESSON_KEY)
}

/// Saves the lesson drafts. Returns `false` if the browser refuses.
pub fn save_drafts(drafts: &str) -> bool {
    save(LESSON_KEY, drafts, merge_drafts)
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
