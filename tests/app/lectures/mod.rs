//! Lectures, through the reducer.

mod editing;
mod errors;
mod files;
mod own_material;
mod presenting;
mod privacy;
mod views;
mod ready;
mod routes;
mod storage;

use crate::common::source::repository;
use crate::common::student::at;
use app::lecture::{Field, LectureAction, LectureEdit};
use app::{AppState, KeyPress, Navigation, PresentationAction, PresenterReport, Transfer, request_for};

/// A file of format version 1, with every kind of item.
const WEEK: &str = include_str!("../../compat/lecture.md");

fn lecture(body: &str) -> String {
    format!("---\npaxoscope-lecture: 1\ntitle: T\n---\n{body}")
}

fn outlined(source: &str) -> AppState {
    let mut state = at("#/");
    state.handle(Transfer::Import(source.into()));
    assert_eq!(state.problem, None);
    state
}

/// Presents the lecture whose outline is open, from a place such as `2/0`.
fn presented(outline: &AppState, place: &str) -> AppState {
    let mut state = outline.clone();
    state.handle(Navigation::Arrive(format!("{}/{place}", outline.address().replace("lectures", "lecture"))));
    state.handle(PresentationAction::Stay);
    state
}

/// Answers the page's requests for our lectures.
fn fetch(state: &mut AppState) {
    for path in state.pending_lectures() {
        let source = std::fs::read_to_string(repository().join("static").join(&path)).expect("a lecture");
        state.handle(LectureAction::Fetched(path, Some(source.into())));
    }
}

fn press(state: &mut AppState, key: &str) {
    let press = KeyPress { key: key.to_owned(), ..KeyPress::default() };
    state.handle_input(request_for(state, &press, None).expect("the key does something"));
}

fn report(state: &AppState) -> PresenterReport {
    PresenterReport::of(state).expect("a slide")
}

/// Presses a key until it leads no further, and returns every state on the way.
fn walk(state: &mut AppState, key: &str) -> Vec<AppState> {
    let mut states: Vec<AppState> = Vec::new();
    while states.last().is_none_or(|last| last.address() != state.address()) {
        assert!(states.len() < 500, "the lecture does not end");
        states.push(state.clone());
        press(state, key);
    }
    states
}

/// The titles of the items that some states pass through.
fn titles(states: &[AppState]) -> Vec<String> {
    let mut titles: Vec<String> =
        states.iter().filter_map(|state| report(state).trail.get(1).cloned()).collect();
    titles.dedup();
    titles
}

fn type_in(state: &mut AppState, field: Field, text: &str) {
    state.handle(LectureEdit::Type(field, text.to_owned()));
}

/// The open lecture's file.
fn source(state: &AppState) -> String {
    let mut state = state.clone();
    state.handle(LectureAction::Download);
    state.requests.finished().last().expect("a download").text.to_string()
}
