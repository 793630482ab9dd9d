//! The slides of a presented lesson: continued text, conclusions and groups of steps.

use super::presentation::opened;
use app::{AppState, Jump, Page, Playback, PresentationAction, ViewChange};
use paxoscope::scene::Size;

fn presented(hash: &str) -> AppState {
    let mut state = opened(hash);
    state.handle(app::Request::Presentation(PresentationAction::Present));
    state
}

/// Returns the lesson, its stop and the slide at that stop.
fn place(state: &AppState) -> (String, usize, usize) {
    let Page::Lesson(page) = &state.page else { panic!("a lesson is open") };
    (page.played.lesson.slug.clone(), page.stop, state.slide_and_count().0)
}

/// Steps to the next lesson, and returns the stops on the way, one for each slide.
fn stops(mut state: AppState) -> Vec<usize> {
    let (slug, mut stops) = (place(&state).0, Vec::new());
    while place(&state).0 == slug {
        stops.push(place(&state).1);
        state.handle(Playback::Step);
    }
    stops
}

#[test]
fn duel_takes_at_most_25_presses_and_ends_at_its_last_step() {
    let stops = stops(presented("#/lesson/duel/0"));
    assert!(stops.len() - 1 <= 25, "{stops:?}");
    assert_eq!((&stops[..3], stops.last()), (&[0, 1, 2][..], Some(&63)));
}

#[test]
fn groups_apply_only_while_presenting() {
    let mut state = opened("#/lesson/duel/2");
    state.handle(Playback::Step);
    assert_eq!(place(&state).1, 3);
    let mut state = presented("#/lesson/duel/2");
    state.handle(Playback::Step);
    assert_eq!(place(&state).1, 4);
    state.handle(Jump::Back);
    assert_eq!(place(&state).1, 2);
}

#[test]
fn conclusion_follows_the_feedback_at_the_same_address() {
    let mut state = presented("#/lesson/duel/47");
    let address = state.address();
    state.handle(Playback::Step);
    assert_eq!(state.slide_and_count(), (0, 2), "the feedback");
    state.handle(Playback::Step);
    assert_eq!((state.slide_and_count(), state.address()), ((1, 2), address));
    state.handle(Jump::Back);
    assert_eq!(place(&state), ("duel".to_owned(), 47, 0));
    state.handle(Playback::Step);
    state.handle(Playback::Step);
    assert_eq!(place(&state).1, 48);
}

#[test]
fn narrow_screen_adds_slides_and_no_steps() {
    let mut narrow = presented("#/lesson/course-adoption/0");
    narrow.handle(ViewChange::ResizeScreen(Size { width: 720.0, height: 720.0 }));
    let (mut narrow, mut wide) = (stops(narrow), stops(presented("#/lesson/course-adoption/0")));
    assert!(narrow.len() > wide.len());
    narrow.dedup();
    wide.dedup();
    assert_eq!(narrow, wide);
}
