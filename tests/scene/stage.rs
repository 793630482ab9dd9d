//! Tests every protocol's stage at desktop, presentation, half-width presentation and phone sizes.

use crate::common::lessons::played;
use crate::common::stage::{DUEL, LAPTOP, last};
use paxoscope::protocol::Setup;
use paxoscope::scene::{Medium, Size, StageLayout, StepGroup, View};
use paxoscope::sim::History;
use paxoscope::text::Terms;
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

/// Returns the labels on the stage, and the number of dots.
fn labels_and_dots(stage: &StageLayout) -> (Vec<String>, usize) {
    let (dots, labelled): (Vec<_>, Vec<_>) = stage.tokens.iter().partition(|token| token.is_dot);
    (labelled.iter().map(|token| token.label.text()).collect(), dots.len())
}

#[test]
fn equal_messages_share_a_label_on_a_slide_and_when_there_are_many() {
    let three = played(DUEL, "A prepares 1");
    assert_eq!(labels_and_dots(&last(&three, LAPTOP)), (vec!["prepare 1".to_owned(); 3], 0));
    let view = View::of(&three, Terms::Standard);
    let slide = StageLayout::new(&view, &StepGroup::last(&three), LAPTOP, Medium::Slide);
    assert_eq!(labels_and_dots(&slide), (vec!["prepare 1 to all".to_owned()], 2));
    let five = played(&DUEL.replace("X Y Z", "V W X Y Z"), "A prepares 1");
    assert_eq!(labels_and_dots(&last(&five, LAPTOP)), (vec!["prepare 1 to all".to_owned()], 4));
}

#[test]
fn shared_label_counts_only_senders() {
    let cluster = DUEL.replace("learners: none", "learners: L\nlearning: direct");
    for (acceptors, expected) in [("X, Y", "from X, Y"), ("X, Y, Z", "3 senders")] {
        let script = format!(
            "A prepares 1; deliver every prepare; deliver every promise; A sends accept; deliver accept A -> {acceptors}"
        );
        let history = played(&cluster, &script);
        let view = View::of(&history, Terms::Standard);
        let (labels, _) =
            labels_and_dots(&StageLayout::new(&view, &StepGroup::last(&history), LAPTOP, Medium::Slide));
        let votes = labels.iter().filter(|label| **label == format!("accepted (1, foo) {expected}"));
        assert_eq!(votes.count(), 2, "one for the proposer and one for the learner: {labels:?}");
    }
}

#[test]
fn pmmc_acceptor_shows_its_highest_pvalue_in_each_slot() {
    let state = crate::common::student::at("#/lesson/pmmc-invariant/37");
    for (width, height) in SIZES {
        let nodes = last(&state.session().expect("a run").history, Size { width, height }).nodes;
        let row = nodes.iter().find(|node| node.card.name == "a₂").expect("an acceptor");
        let texts: Vec<&str> =
            row.pieces.iter().map(|piece| &*piece.text).filter(|text| !text.is_empty()).collect();
        assert_eq!(texts, ["A", "1,L₀"], "{width}");
    }
}
