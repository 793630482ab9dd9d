//! The labels, colours and routes of message tokens.

use crate::common::lessons::{for_every_step, played};
use crate::common::stage::{DUEL, LAPTOP, after};
use paxoscope::scene::{Medium, Point, Rect, Size, StageLayout, StepGroup, TokenState, View, description};
use paxoscope::text::Terms;

const VOTED: &str = "A prepares 1; deliver prepare A -> X, Y; deliver promise X, Y -> A; A sends accept; deliver accept A -> X";

/// Returns the labels of the tokens in flight that are not dots.
fn labels(stage: &StageLayout) -> Vec<String> {
    stage.tokens.iter().filter(|it| it.state.is_in_flight() && !it.is_dot).map(|it| it.label.text()).collect()
}

#[test]
fn every_token_of_a_round_says_what_it_is() {
    assert_eq!(labels(&after(DUEL, "A prepares 2")), ["prepare 2"; 3]);
    assert_eq!(
        labels(&after(DUEL, VOTED)),
        ["prepare 1", "accept (1, foo)", "accept (1, foo)", "accepted (1, foo)"]
    );
    let reported = after(DUEL, &format!("{VOTED}; B prepares 2; deliver prepare B -> X, Y"));
    assert_eq!(labels(&reported)[3..], ["prepare 2", "promise 2 · voted (1, foo)", "promise 2"]);
}

#[test]
fn tokens_have_the_hue_of_their_ballots_owner_and_replies_are_outlined() {
    let stage = after(DUEL, "A prepares 1; B prepares 2; deliver prepare B -> Z");
    let flying = stage.tokens.iter().filter(|token| token.state == TokenState::Flying);
    let looks: Vec<_> = flying.map(|it| (it.owner.expect("an owner"), it.is_reply(), it.is_dot)).collect();
    let (old, new) = ((0, false, true), (1, false, false));
    assert_eq!(looks, [(0, false, false), old, old, new, new, (1, true, false)]);
}

#[test]
fn message_that_the_next_step_delivers_keeps_its_label() {
    let mut history = played(DUEL, "A prepares 1; B prepares 2; deliver prepare A -> X");
    history.seek(2);
    assert!(labels(&crate::common::stage::last(&history, LAPTOP)).contains(&"prepare 1".to_owned()));
}

#[test]
fn log_messages_name_their_ballot_and_slot() {
    let script = "C1 asks; deliver request C1 -> S1; S1 proposes m1; deliver accept S1 -> S2";
    let history = played("protocol: multi-paxos", script);
    let labels = labels(&crate::common::stage::last(&history, Size { width: 1400.0, height: 700.0 }));
    for label in ["accept m1 ballot 1 · slot 1", "accepted m1 ballot 1 · slot 1"] {
        assert!(labels.iter().any(|it| it == label), "{label} is not in {labels:?}");
    }
    let sentence = description(&View::of(&history, Terms::Standard));
    assert!(sentence.starts_with("S₂ receives accept m1 (ballot 1, slot 1) from S₁."), "{sentence}");
    assert!(sentence.ends_with("m1 is chosen in slot 1 by S₁, S₂."), "{sentence}");
    assert_eq!(
        paxoscope::scene::safety(&View::of(&history, Terms::Standard)).chosen_words,
        "m1 chosen in slot 1"
    );
}

fn is_on_edge(Point { x, y }: Point, rect: Rect) -> bool {
    let inset = (x - rect.x).min(rect.x + rect.width - x).min(y - rect.y).min(rect.y + rect.height - y);
    inset.abs() < 0.5
}

#[test]
fn arrows_touch_both_cards_and_labels_cover_nothing_at_every_lesson_step_in_ci() {
    let sizes = [
        (LAPTOP, Medium::Screen),
        (Size { width: 390.0, height: 400.0 }, Medium::Screen),
        (Size { width: 950.0, height: 452.0 }, Medium::Slide),
    ];
    let (mut loops, mut arrows, mut hidden) = (0, 0, 0);
    for_every_step(|slug, history, view| {
        for (size, medium) in sizes {
            let stage = StageLayout::new(view, &StepGroup::last(history), size, medium);
            let place = format!("{slug} after {} events at {}", history.position(), size.width);
            let labelled = || stage.tokens.iter().filter(|it| it.state.is_in_flight() && !it.is_dot);
            for token in labelled() {
                let rect = token.rect(stage.unit);
                let covered: f32 = labelled()
                    .filter(|it| it.id < token.id)
                    .map(|it| rect.overlap(&it.rect(stage.unit)))
                    .sum();
                assert!(covered <= 0.03 * rect.width * rect.height, "{place}: {token:?}");
            }
            for (token, packet) in stage.tokens.iter().filter_map(|it| Some((it, view.world.packet(it.id)?)))
            {
                let [from, to] = [packet.from, packet.to].map(|node| stage.nodes[node.index()].rect);
                let ends_at_card = is_on_edge(token.route.to, to);
                // An arrow stops short of a card's button, and a slide has none.
                let reach = 110.0 * stage.unit;
                let is_near = Rect::around(token.route.to, 2.0 * reach, 2.0 * reach).overlap(&to) > 0.0;
                assert!(
                    is_on_edge(token.route.from, from)
                        && (ends_at_card || medium == Medium::Screen && is_near),
                    "{place}: {token:?}"
                );
                assert!(
                    packet.from != packet.to || token.route.via.is_some(),
                    "{place}: {token:?} is no loop"
                );
                loops += usize::from(packet.from == packet.to);
                arrows += 1;
            }
            hidden += stage.hidden;
        }
    });
    assert!(loops > 100 && hidden * 20 < arrows, "{loops} loops, {arrows} arrows, {hidden} hidden");
}
