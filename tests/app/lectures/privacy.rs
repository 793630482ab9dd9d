//! Addresses and links have no notes or comments, and the author's tab keeps them.

use super::{lecture, outlined, presented, report};
use crate::common::student::at;
use app::{AppState, AuthorAction, Navigation, Progress};
use paxoscope::lesson::public::SpeakerNotes;
use paxoscope::lesson::{lesson_sources, parse, run};
use paxoscope::share::{parse_own_link, public_source, write_own_link};

const LESSON: &str = "---\ntitle: T\n# SECRET\nproposers: A wants #1\nacceptors: x y z\n---\n## P\n\n<!-- SECRET -->\n\n\
    ```notes\nSECRET note\n```\n\n```run\n# SECRET\nA prepares #SECRET\nA wants #2\n```\n";

fn contents(address: &str) -> String {
    address.split(['/', '.']).find_map(parse_own_link).expect("a lesson or lecture")
}

/// Loads a tab again, as the page does.
fn reloaded(state: &AppState) -> AppState {
    let mut tab = AppState::new(Progress::default());
    tab.restore_custom_lesson(&state.custom_lesson_state());
    let address = AppState::slide_before_reload(&state.tab_state());
    tab.handle(Navigation::Arrive(address.unwrap_or_else(|| tab.address_after_reload(&state.address()))));
    tab
}

#[test]
fn old_links_open_with_their_notes_and_keep_them_out_of_the_address() {
    let lesson = write_own_link(LESSON).unwrap();
    let source = lecture("SECRET\n\n## A\n\nText.\n\n```notes\nSECRET note\n```");
    let slide = write_own_link(&source).unwrap().replace("own/", "lecture/own.") + "/1/0";
    for link in [lesson, slide] {
        let state = at(&link);
        assert!(!contents(&state.address()).contains("SECRET"), "{}", contents(&state.address()));
        assert_eq!(report(&state).notes, ["SECRET note"]);
        assert_eq!(report(&reloaded(&state)).notes, ["SECRET note"]);
        let student = at(&state.address());
        assert_eq!((report(&student).notes.len(), student.address()), (0, state.address()));
    }
}

#[test]
fn address_of_a_saved_lecture_leads_its_author_back_to_the_notes() {
    let mut state = presented(&outlined(&lecture("## A\n\n```notes\nSECRET\n```")), "1/0");
    let address = state.address();
    assert!(!contents(&address).contains("SECRET"));
    for next in ["#/lecture/javed", "#/build/javed", &address] {
        state.handle(Navigation::Arrive(next.to_owned()));
    }
    assert_eq!(report(&state).notes, ["SECRET"]);
}

#[test]
fn link_of_a_lesson_has_the_notes_only_on_request() {
    let mut state = at(&write_own_link(LESSON).unwrap());
    state.handle(AuthorAction::Link);
    let public = contents(state.author.link.as_ref().unwrap());
    assert!(!public.contains("SECRET") && public.contains("A wants #2"), "{public}");
    state.handle(AuthorAction::LinkWithNotes);
    assert_eq!(contents(state.author.link.as_ref().unwrap()), LESSON);
}

#[test]
fn public_lessons_play_like_the_originals_and_do_not_change_again() {
    for (slug, source) in lesson_sources().iter().step_by(4) {
        let public = public_source(source, SpeakerNotes::Omitted);
        let [original, copy] = [source, &*public].map(|text| parse(slug, text).unwrap());
        assert_eq!(run(&copy).unwrap().stops, run(&original).unwrap().stops, "{slug}");
        assert!(copy.parts.iter().all(|part| part.notes.trim().is_empty()), "{slug}");
        assert_eq!(public_source(&public, SpeakerNotes::Omitted), public, "{slug}");
    }
}
