//! Moving a round at a time.

use super::presentation::opened;
use paxoscope::app::{Action, AppState, Fate, Intent, LayoutChange};
use paxoscope::protocol::NodeId;
use paxoscope::scene::{Round, next_action, rounds};

fn press_card(state: &mut AppState, node: u8) {
    let offer = next_action(&state.view().expect("a run"), NodeId(node)).expect("a button");
    state.apply(Action::Do(offer.event));
}

fn in_flight(state: &AppState) -> Vec<Round> {
    rounds(&state.session().expect("a run").history, &state.view().expect("a run"))
}

fn step(state: &AppState) -> usize {
    state.step_and_last().expect("a run").0
}

#[test]
fn five_acceptors_decide_in_five_gestures() {
    let mut state = opened("#/sandbox?acceptors=5");
    press_card(&mut state, 0);
    state.apply(Intent::Round(Fate::Deliver, None));
    state.apply(Intent::Round(Fate::Deliver, None));
    press_card(&mut state, 0);
    state.apply(Intent::Round(Fate::Deliver, None));
    assert_eq!(state.view().expect("a run").world.ledger().chosen.len(), 1);
    assert_eq!(step(&state), 17);
    state.apply(Action::Undo);
    assert_eq!(step(&state), 12);
}

#[test]
fn promises_and_rejections_of_one_prepare_are_one_round() {
    let mut state = opened("#/sandbox?rejections=answered");
    press_card(&mut state, 1);
    state.apply(Intent::Messages(Fate::Deliver, in_flight(&state)[0].nodes[0].1.clone()));
    press_card(&mut state, 0);
    state.apply(Intent::Round(Fate::Deliver, None));
    let labels: Vec<_> =
        in_flight(&state).iter().map(|it| format!("{} ×{}", it.label, it.nodes.len())).collect();
    assert_eq!(labels, ["replies to A ×3", "promise (2,B) to B ×1", "prepare (2,B) from B ×2"]);
    state.apply(Intent::Round(Fate::Drop, None));
    assert_eq!(in_flight(&state).len(), 2);
}

#[test]
fn stepping_by_round_goes_forward_and_back() {
    let mut state = opened("#/sandbox");
    state.apply(LayoutChange::ToggleStepSize);
    for (action, expected) in
        [(Action::Step, 1), (Action::Step, 4), (Action::Step, 7), (Action::Undo, 4), (Action::Back, 1)]
    {
        state.apply(action);
        assert_eq!(step(&state), expected);
    }
    assert_eq!(state.next_words(), "all of prepare (1,A) from A");
}

#[test]
fn stepping_by_round_skips_no_text_or_question() {
    let read = |mut state: AppState| {
        let mut seen = Vec::new();
        loop {
            seen.push((format!("{:?}", state.narration()), state.keeps_secret()));
            if state.step_and_last().is_some_and(|(at, last)| at == last) {
                let presses = seen.len();
                seen.dedup_by(|next, before| next.0 == before.0 && !next.1);
                return (presses, seen);
            }
            state.apply(Action::Step);
        }
    };
    for lesson in paxoscope::lesson::index() {
        let mut state = opened(&format!("#/lesson/{}/0", lesson.slug));
        let by_message = read(state.clone());
        state.apply(LayoutChange::ToggleStepSize);
        let by_round = read(state);
        assert_eq!(by_round.1, by_message.1, "{}", lesson.slug);
        assert!(lesson.slug != "duel" || by_round.0 < by_message.0 * 2 / 3, "{}", by_round.0);
    }
}
