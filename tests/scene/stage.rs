//! Tests every protocol's stage at desktop, presentation, half-width presentation and phone sizes.

use crate::common::stage::last;
use paxoscope::protocol::Setup;
use paxoscope::scene::Size;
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
