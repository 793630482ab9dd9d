//! Lectures in browser storage and in backups.

use super::*;
use crate::common::student::{backup, hear};
use app::{Playback, Stored, Work};
use std::rc::Rc;

/// Stores a tab's changes, which it has made to `base`, and lets it hear the result.
fn save(tab: &mut AppState, base: &str, storage: &mut Rc<str>) {
    let written = tab.work(Work::Lectures);
    *storage = Work::Lectures.merge(&written, base, storage).into();
    tab.handle(Transfer::Stored(
        Work::Lectures,
        Stored { text: Rc::clone(storage), written: Some(written.into()) },
    ));
}

fn two_tabs() -> (AppState, AppState, Rc<str>) {
    let mut first = outlined(WEEK);
    let mut storage: Rc<str> = Rc::default();
    save(&mut first, &Rc::clone(&storage), &mut storage);
    let mut second = at(&first.address());
    hear(&mut second, Work::Lectures, &storage);
    (first, second, storage)
}

#[test]
fn tab_follows_the_other_and_cannot_undo_its_work() {
    let (mut first, mut second, mut storage) = two_tabs();
    type_in(&mut first, Field::Title, "First");
    save(&mut first, &Rc::clone(&storage), &mut storage);
    hear(&mut second, Work::Lectures, &storage);
    type_in(&mut second, Field::Summary, "Second");
    save(&mut second, &Rc::clone(&storage), &mut storage);
    hear(&mut first, Work::Lectures, &storage);
    first.handle(Playback::Undo);
    assert!(source(&first).contains("title: \"First\"\nsummary: \"Second\""));
    assert_eq!(storage.matches("paxoscope-lecture").count(), 1);
}

#[test]
fn simultaneous_edits_keep_both_versions() {
    let (mut first, mut second, mut storage) = two_tabs();
    type_in(&mut first, Field::Title, "First");
    type_in(&mut second, Field::Title, "Second");
    let base = Rc::clone(&storage);
    save(&mut first, &base, &mut storage);
    save(&mut second, &base, &mut storage);
    assert!(storage.contains("\"First\"") && storage.contains("\"Second\""), "{storage}");
    assert!(second.notice.as_deref().is_some_and(|notice| notice.contains("both versions")));
}

#[test]
fn older_backup_of_an_edited_lecture_gets_another_title_once() {
    let mut state = outlined(&lecture("## Old"));
    let file = backup(&state);
    state.handle(Transfer::Import(Rc::clone(&file)));
    assert_eq!(state.work(Work::Lectures).matches("paxoscope-lecture").count(), 1);
    type_in(&mut state, Field::Summary, "New");
    for _ in 0..2 {
        state.handle(Transfer::Import(Rc::clone(&file)));
        let stored = state.work(Work::Lectures);
        let titles: Vec<&str> = stored.lines().filter(|line| line.starts_with("title:")).collect();
        assert_eq!(titles, ["title: \"T (imported)\"", "title: \"T\""]);
    }
}
