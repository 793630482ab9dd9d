//! Moving a round at a time.

use super::presentation::opened;
use crate::common::runs::tree;
use crate::common::student::make;
use app::{
    AppState, Jump, LayoutChange, MessageAction, Playback, PresentationAction, Request, Simulation,
    TimeChange, ViewChange,
};
use paxoscope::lesson::Catalogue;
use paxoscope::protocol::{NodeId, Setup};
use paxoscope::scene::{Round, Size, Target, Verb, next_action, rounds};
use paxoscope::sim::MomentId;

fn press_card(state: &mut AppState, node: u8) {
    let offer = next_action(&state.view().expect("a run"), NodeId(node)).expect("a button");
    state.handle(Simulation::Do(offer.event));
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
    state.handle(Simulation::Round(MessageAction::Deliver, None));
    state.handle(Simulation::Round(MessageAction::Deliver, None));
    press_card(&mut state, 0);
    state.handle(Simulation::Round(MessageAction::Deliver, None));
    assert_eq!(state.view().expect("a run").world.ledger().chosen.len(), 1);
    assert_eq!(step(&state), 17);
    state.handle(Playback::Undo);
    assert_eq!(step(&state), 12);
}

#[test]
fn promises_and_rejections_of_one_prepare_are_one_round() {
    let mut state = opened("#/sandbox?rejections=answered");
    press_card(&mut state, 1);
    state.handle(Simulation::Messages(MessageAction::Deliver, in_flight(&state)[0].nodes[0].1.clone()));
    press_card(&mut state, 0);
    state.handle(Simulation::Round(MessageAction::Deliver, None));
    let labels: Vec<_> =
        in_flight(&state).iter().map(|it| format!("{} ×{}", it.label, it.nodes.len())).collect();
    assert_eq!(labels, ["replies to A ×3", "promise (2,B) to B ×1", "prepare (2,B) from B ×2"]);
    state.handle(Simulation::Round(MessageAction::Drop, None));
    assert_eq!(in_flight(&state).len(), 2);
}

#[test]
fn stepping_by_round_goes_forward_and_back() {
    let mut state = opened("#/sandbox");
    state.handle(LayoutChange::ToggleStepSize);
    for (action, expected) in [
        (Request::Playback(Playback::Step), 1),
        (Request::Playback(Playback::Step), 4),
        (Request::Playback(Playback::Step), 7),
        (Request::Playback(Playback::Undo), 4),
        (Request::Jump(Jump::Back), 1),
    ] {
        state.handle(action);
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
            state.handle(Playback::Step);
        }
    };
    for lesson in Catalogue::default().lessons() {
        let mut state = opened(&format!("#/lesson/{}/0", lesson.slug));
        let by_message = read(state.clone());
        state.handle(LayoutChange::ToggleStepSize);
        let by_round = read(state);
        assert_eq!(by_round.1, by_message.1, "{}", lesson.slug);
        assert!(lesson.slug != "duel" || by_round.0 < by_message.0 * 2 / 3, "{}", by_round.0);
    }
}

/// Presses a chip of the bar's first row, and returns the row's label.
fn press_chip(state: &mut AppState, chip: usize) -> String {
    state.handle(Simulation::Messages(MessageAction::Deliver, state.round_rows()[0].chips[chip].1.clone()));
    state.round_rows()[0].label.clone()
}

#[test]
fn row_keeps_its_round_until_it_is_used_up() {
    let mut state = opened("#/sandbox?protocol=raft&servers=5");
    make(&mut state, "fire S1");
    for kind in ["RequestVote", "vote"] {
        // The second vote wins the election, and sends heartbeats.
        assert!((1..4).all(|chip| press_chip(&mut state, chip).starts_with(kind)), "{kind}");
        assert!(!press_chip(&mut state, 4).starts_with(kind));
    }
}

#[test]
fn each_proposer_keeps_its_row_and_reaches_its_older_rounds() {
    let mut state = opened("#/sandbox?numbers=plain");
    for proposer in [1, 0, 0] {
        press_card(&mut state, proposer);
    }
    for expected in ["prepare 3", "prepare 1", "prepare 3"] {
        let labels: Vec<String> = state.round_rows().into_iter().map(|row| row.label).collect();
        assert_eq!(labels, [expected, "prepare 2"]);
        state.handle(ViewChange::NextRound(0));
    }
}

#[test]
fn caption_explains_a_late_promise_and_does_not_repeat_the_delivery() {
    let mut state = opened("#/sandbox?protocol=textbook-multi-paxos&servers=5");
    make(&mut state, "fire S2");
    state.handle(Simulation::Round(MessageAction::Deliver, None));
    state.handle(Simulation::Round(MessageAction::Deliver, None));
    assert_eq!(
        state.caption(40.0),
        "S₂ becomes leader with ballot 2. S₂ ignores S₄’s promise: phase 1 of that ballot is already over (likewise from S₅)."
    );
    assert_eq!(state.caption(20.0), "S₂ becomes leader with ballot 2.");
}

#[test]
fn every_delivery_has_a_reason_in_every_protocol() {
    for setup in Setup::KEYS.into_iter().filter_map(Setup::usual) {
        let history = tree(&setup.into(), 1, 400);
        for step in (0..).take(history.len()).filter_map(|id| history.moment(MomentId(id)).step.as_ref()) {
            assert!(step.consumed.is_none() || step.notice.is_some() || !step.rules.is_empty(), "{step:?}");
        }
    }
}

#[test]
fn waiting_client_can_send_its_next_command() {
    for (protocol, second) in [("raft", "m2"), ("textbook-multi-paxos", "m3")] {
        let mut state = opened(&format!("#/sandbox?protocol={protocol}&servers=3"));
        state.handle(Simulation::Apply(Verb::Act, Some(Target::Node(NodeId(3)))));
        state.handle(Simulation::Apply(Verb::Act, Some(Target::Node(NodeId(3)))));
        let link = state.session().expect("a run").link().expect("a short run");
        assert!(opened(&link).describe_step().contains(second), "{protocol}");
    }
}

#[test]
fn presented_diagram_shows_the_whole_run_while_it_is_legible() {
    let mut state = opened("#/sandbox?protocol=raft");
    state.handle(PresentationAction::Present);
    state.handle(TimeChange::Resize(Size { width: 512.0, height: 560.0 }));
    for steps in 1..=30_usize {
        state.handle(Playback::Step);
        assert_eq!(state.time.first, steps.saturating_sub(24));
    }
    assert!(24.0 * state.time.column() < 400.0);
}
