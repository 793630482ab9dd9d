//! Lectures in browser storage and in backups.

use super::*;
use paxoscope::app::{Backup, Playback, Progress, Scores};
use std::rc::Rc;

/// Stores a tab's changes, as the page does.
fn save(tab: &mut AppState, storage: &mut Rc<str>) {
    let lectures = tab.saved_lectures().clone();
    *storage = lectures.merged(storage);
    tab.handle(LectureAction::Stored(Rc::clone(storage), Some(lectures)));
    assert!(tab.saved_lectures().is_stored());
}

fn two_tabs() -> (AppState, AppState, Rc<str>) {
    let mut first = outlined(WEEK);
    let mut storage = Rc::default();
    save(&mut first, &mut storage);
    let mut second = at(&first.address());
    second.handle(LectureAction::Stored(Rc::clone(&storage), None));
    (first, second, storage)
}

#[test]
fn tab_follows_the_other_and_cannot_undo_its_work() {
    let (mut first, mut second, mut storage) = two_tabs();
    type_in(&mut first, Field::Title, "First");
    save(&mut first, &mut storage);
    second.handle(LectureAction::Stored(Rc::clone(&storage), None));
    type_in(&mut second, Field::Summary, "Second");
    save(&mut second, &mut storage);
    first.handle(LectureAction::Stored(Rc::clone(&storage), None));
    first.handle(Playback::Undo);
    assert!(source(&first).contains("title: \"First\"\nsummary: \"Second\""));
    assert_eq!(storage.matches("paxoscope-lecture").count(), 1);
}

#[test]
fn simultaneous_edits_keep_both_versions() {
    let (mut first, mut second, mut storage) = two_tabs();
    type_in(&mut first, Field::Title, "First");
    type_in(&mut second, Field::Title, "Second");
    save(&mut first, &mut storage);
    save(&mut second, &mut storage);
    assert!(storage.contains("\"First\"") && storage.contains("\"Second\""), "{storage}");
    assert!(second.notice().is_some_and(|notice| notice.contains("both versions")));
}

#[test]
fn backup_has_a_lecture_that_storage_has_refused() {
    let mut state = outlined(WEEK);
    assert!(!state.saved_lectures().is_stored());
    state.handle(Transfer::ExportBackup(Rc::new(Backup::new(Progress::default(), Scores::default(), ""))));
    let backup = &state.errands.finished()[0].text;
    let mut other = at("#/");
    for _ in 0..2 {
        other.handle(Transfer::Import(Rc::clone(backup)));
        assert_eq!(other.saved_lectures().merged("").matches(WEEK).count(), 1);
    }
}
