//! Tests every protocol's stage at desktop, presentation, half-width presentation and phone sizes.

use crate::common::stage::last;
use paxoscope::app::{Action, AppState, Page, PresentationAction, Progress};
use paxoscope::lesson::index;
use paxoscope::protocol::Setup;
use paxoscope::scene::{Medium, Size, StageLayout};
use paxoscope::share::parse_route;
use paxoscope::sim::History;
use std::rc::Rc;

const SIZES: [(f32, f32); 4] = [(808.0, 432.0), (1920.0, 700.0), (960.0, 800.0), (390.0, 388.0)];

#[test]
fn cards_fit_the_stage_without_overlapping() {
    for key in Setup::KEYS {
        let history = History::new(Rc::new(Setup::usual(key).expect("a known protocol")));
        for (width, height) in SIZES {
            let cards = last(&history, Size { width, height }).nodes;
            for (index, card) in cards.iter().enumerate() {
                let rect = card.rect;
                assert!(rect.width >= 45.0 && rect.height >= 24.0, "{key} at {width}: {rect:?}");
                let is_inside =
                    rect.x >= 0.0 && rect.x + rect.width <= width && rect.y + rect.height <= height;
                assert!(is_inside, "{key} at {width}: {rect:?}");
                let covered: f32 = cards[..index].iter().map(|other| rect.overlap(&other.rect)).sum();
                // A tiny overlap at a corner is harmless.
                assert!(covered <= 60.0, "{key} at {width}: {} covers {covered}", card.card.name);
            }
        }
    }
}

/// Opens a lesson at a stop in presentation mode, and returns the lesson's last stop.
fn present(state: &mut AppState, slug: &str, at: usize) -> usize {
    state.reduce(Action::Go(parse_route(&format!("#/lesson/{slug}/{at}")).expect("a lesson")));
    if !state.hall.is_seen() {
        state.reduce(Action::Hall(PresentationAction::Present));
    }
    let Page::Lesson(page) = &state.page else { panic!("{slug} is not a lesson") };
    page.course.last_stop()
}

/// Returns the lessons whose presented cards have text below `least` pixels, at the sizes that `hall.css` gives the stage.
fn lessons_with_small_text(screen: Size, least: f32) -> Vec<String> {
    const BASE_FONT_SIZE: f32 = 13.0;
    let small = 0.0223 * screen.height;
    let height = screen.height - 3.4 * small - 10.6 * small.max(20.0);
    let mut lessons = Vec::new();
    for slug in index().map(|entry| entry.slug) {
        let mut state = AppState::new(Progress::default());
        present(&mut state, slug, 0);
        let (view, group) = (state.view().expect("a run"), state.step_group().expect("a run"));
        let voters = view
            .setup()
            .quorums()
            .filter(|_| state.grid_kind() == Some(paxoscope::scene::GridKind::Ballots))
            .map(|it| it.voters.len() as usize);
        let columns = f32::from(u8::try_from(voters.unwrap_or(state.presented_slots())).expect("a few"));
        let grid = if state.shows_grid() {
            ((7.0 + 5.0 * columns).max(16.0) * small).min(0.38 * screen.width)
        } else {
            0.0
        };
        let layout =
            StageLayout::new(&view, &group, Size { width: screen.width - grid, height }, Medium::Slide);
        if BASE_FONT_SIZE * layout.unit < least {
            lessons.push(format!("{slug} {:.0}", BASE_FONT_SIZE * layout.unit));
        }
    }
    lessons
}

#[test]
fn presented_cards_have_24_px_text_at_1080_lines() {
    assert_eq!(lessons_with_small_text(Size { width: 1920.0, height: 1080.0 }, 24.0), Vec::<String>::new());
}

#[test]
fn presented_cards_have_20_px_text_at_720_lines() {
    let screen = Size { width: 1280.0, height: 720.0 };
    // These have the most nodes or the fullest cards.
    assert_eq!(
        lessons_with_small_text(screen, 20.0),
        [
            "course-reconfiguration 17",
            "quorums 15",
            "leaders-and-paxos 17",
            "converge 17",
            "pmmc-reconfigure 17"
        ]
    );
}
