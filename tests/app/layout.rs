//! Visibility of the page's panels.

use super::presentation::opened;
use app::{CheckAction, Navigation, PresentationAction, ViewChange};

#[test]
fn escape_closes_the_checker() {
    let mut state = opened("#/sandbox");
    state.handle(CheckAction::Open);
    state.handle(ViewChange::Close);
    assert!(!state.checker.is_open);
}

#[test]
fn lesson_picks_its_companion_view() {
    let mut state = opened("#/");
    for (slug, on_page, presented) in [
        ("specification", false, false),
        // Meling's lessons lead with the diagram.
        ("all-to-all", false, false),
        ("multi-paxos", false, false),
        ("course-adoption", true, true),
        ("duel", false, false),
        ("course-log", false, false),
        ("three-phase-commit", false, false),
    ] {
        state.handle(Navigation::Arrive(format!("#/lesson/{slug}/0")));
        for expected in [on_page, presented] {
            assert_eq!(state.shows_grid(), expected, "{slug}");
            state.handle(PresentationAction::Present);
        }
    }
}
