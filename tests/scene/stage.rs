//! Tests every protocol's stage at desktop, presentation, half-width presentation and phone sizes.

use paxoscope::app::{Action, AppState, Page, PresentationAction, Progress};
use paxoscope::lesson::index;
use paxoscope::protocol::Setup;
use paxoscope::scene::{Rect, Size, View, stage};
use paxoscope::share::parse_route;
use paxoscope::sim::History;
use paxoscope::text::Terms;
use std::rc::Rc;

const SIZES: [(f32, f32); 4] = [(808.0, 432.0), (1920.0, 700.0), (960.0, 800.0), (390.0, 388.0)];

#[test]
fn cards_fit_the_stage_without_overlapping() {
    for key in Setup::KEYS {
        let history = History::new(Rc::new(Setup::usual(key).expect("a known protocol")));
        let view = View::of(&history, Terms::Standard);
        for (width, height) in SIZES {
            let cards = stage(&view, Size { width, height }).cards;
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

/// An arrow must end at a card's edge, or the card would hide its head.
#[test]
fn arrowheads_are_not_hidden_by_cards() {
    let mut state = AppState::new(Progress::default());
    let mut seen = 0;
    for slug in ["specification", "converge", "attempt-4", "bank", "two-leaders", "multi-paxos", "duel"] {
        for at in 0..=present(&mut state, slug, 0) {
            present(&mut state, slug, at);
            let view = state.session().expect("a run").view();
            for (width, height) in SIZES {
                let drawn = stage(&view, Size { width, height });
                for arrow in &drawn.arrows {
                    let is_under = |rect: &Rect| {
                        let (x, y) = (arrow.to.x - rect.x, arrow.to.y - rect.y);
                        x > 0.5 && x < rect.width - 0.5 && y > 0.5 && y < rect.height - 0.5
                    };
                    let under = drawn.cards.iter().find(|card| is_under(&card.rect));
                    assert!(under.is_none(), "{slug}/{at} at {width}: {arrow:?} ends under {under:?}");
                    seen += 1;
                }
            }
        }
    }
    assert!(seen > 1000);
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

/// In presentation mode on a 1080p screen, card text is at least 24 px, even above a question. The three lessons with
/// the fullest cards may drop to 19 px during a question.
#[test]
fn presentation_text_is_large_at_every_lesson_step() {
    const BASE_FONT_SIZE: f32 = 13.0;
    const FULL: [&str; 3] = ["quorums", "pmmc-reconfigure", "leaders-and-paxos"];
    let mut state = AppState::new(Progress::default());
    let (mut small, mut asked) = (Vec::new(), 0);
    for slug in index().map(|entry| entry.slug) {
        for at in 0..=present(&mut state, slug, 0) {
            present(&mut state, slug, at);
            let has_question = state.current_question().is_some();
            asked += usize::from(has_question);
            let height = if has_question { 680.0 } else { 875.0 };
            let view = state.session().expect("a run").view();
            let font_size = BASE_FONT_SIZE * stage(&view, Size { width: 1920.0, height }).unit;
            if font_size < if has_question && FULL.contains(&slug) { 19.0 } else { 24.0 } {
                small.push(format!("{slug}/{at}: {font_size:.1}"));
            }
        }
    }
    assert_eq!(small, Vec::<String>::new());
    assert!(asked > 20, "{asked} stops have a question");
}
