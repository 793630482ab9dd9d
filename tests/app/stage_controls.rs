//! Which controls the stage offers, and what the header's and the home page's buttons do.

use crate::common::student::{at, at_task, make};
use app::{AppState, DuelHint, LayoutChange, MessageAction, Navigation, Playback, Simulation};
use paxoscope::protocol::{NodeId, Role};
use paxoscope::scene::{BallotPhase, next_action, step_phase};
use paxoscope::sim::Event;

fn press_card(state: &mut AppState, node: u8) {
    let offer = next_action(&state.view().expect("a run"), NodeId(node)).expect("a button");
    state.handle(Simulation::Do(offer.event));
}

fn deliver_row(state: &mut AppState, row: usize) {
    state.handle(Simulation::Messages(MessageAction::Deliver, state.round_rows().remove(row).messages));
}

fn position(state: &AppState) -> usize {
    state.session().expect("a run").history.position()
}

#[test]
fn lesson_offers_the_bar_only_in_a_task_or_after_a_move_by_hand() {
    let offered = |state: &AppState| (state.is_driven_by_hand(), state.is_off_script());
    let mut state = at("#/lesson/first-minute");
    assert_eq!(offered(&state), (false, false));
    press_card(&mut state, 0);
    assert_eq!(offered(&state), (true, false));
    state.handle(Playback::Step);
    assert_eq!(offered(&state), (false, false));
    let next = state.next_words();
    state.handle(Simulation::Do(Event::Crash(NodeId(0))));
    assert_eq!(offered(&state), (true, true));
    state.handle(Navigation::Return);
    assert_eq!(state.next_words(), next);
    assert_eq!(offered(&state), (false, false));
    state.handle(Navigation::Explore);
    assert_eq!(offered(&state), (true, false));
    assert_eq!(offered(&at_task("takeover")), (true, false));
}

#[test]
fn reply_to_a_partly_delivered_round_has_its_own_button() {
    let mut state = at_task("takeover");
    make(&mut state, "suspect S3");
    let row = |state: &AppState| state.round_rows().into_iter().find(|row| row.owner == "S₃").expect("a row");
    state.handle(Simulation::Messages(MessageAction::Deliver, row(&state).chips.remove(0).1));
    assert_eq!(row(&state).label, "prepare 3");
    assert!(row(&state).next_label.starts_with("promise 3"));
    state.handle(Simulation::Messages(MessageAction::Deliver, row(&state).next_messages));
    assert_eq!(state.view().expect("a run").world.leaders().len(), 2);
}

#[test]
fn tour_of_the_duel_passes_through_the_four_phases() {
    type Move = fn(&mut AppState);
    let mut state = at("#/");
    state.handle(Simulation::GuidedDuel);
    let moves: [(Option<DuelHint>, Move, BallotPhase); 11] = [
        (Some(DuelHint::Prepare), |state| press_card(state, 0), BallotPhase::Prepare),
        (Some(DuelHint::DeliverPrepares), |state| deliver_row(state, 0), BallotPhase::Promise),
        (Some(DuelHint::DeliverPromises), |state| deliver_row(state, 0), BallotPhase::Promise),
        (Some(DuelHint::Preempt), |state| press_card(state, 1), BallotPhase::Prepare),
        (Some(DuelHint::DeliverRival), |state| deliver_row(state, 1), BallotPhase::Promise),
        (Some(DuelHint::Propose), |state| press_card(state, 0), BallotPhase::Accept),
        (Some(DuelHint::DeliverAccepts), |state| deliver_row(state, 0), BallotPhase::Accept),
        (Some(DuelHint::GoOn), |state| deliver_row(state, 1), BallotPhase::Promise),
        (None, |state| press_card(state, 1), BallotPhase::Accept),
        (None, |state| deliver_row(state, 1), BallotPhase::Accept),
        (None, |state| deliver_row(state, 1), BallotPhase::Learn),
    ];
    for (hint, make_move, phase) in moves {
        assert_eq!(state.duel_hint(), hint);
        make_move(&mut state);
        let session = state.session().expect("a run");
        assert_eq!(step_phase(&session.view()).and_then(|last| last.phase), Some(phase), "{hint:?}");
    }
}

#[test]
fn tour_starts_a_new_duel_with_the_cast_of_the_course_and_offers_the_earlier_one() {
    let mut state = at("#/");
    state.handle(Simulation::GuidedDuel);
    assert!(state.address().contains("proposers=x:1,y:2&names=numbered"), "{}", state.address());
    assert!(!state.offers_earlier_duel());
    press_card(&mut state, 1);
    state.handle(Navigation::Arrive("#/".to_owned()));
    state.handle(Simulation::GuidedDuel);
    assert_eq!((position(&state), state.duel_hint()), (0, Some(DuelHint::Prepare)));
    assert!(state.offers_earlier_duel());
    state.handle(Playback::Undo);
    assert_eq!(position(&state), 1);
    assert!(at("#/sandbox").view().expect("a run").setup().node_named("A").is_some());
}

#[test]
fn new_run_can_be_undone_and_keeps_the_clock() {
    let mut state = at("#/lesson/time-backoff/3");
    state.handle(Navigation::Explore);
    let timing = |state: &AppState| state.view().expect("a run").world.timing().cloned().expect("a clock");
    let (steps, settings) = (position(&state), timing(&state));
    state.handle(Simulation::NewRun);
    assert_eq!((position(&state), timing(&state)), (1, settings));
    state.handle(Playback::Undo);
    assert_eq!(position(&state), steps);
}

#[test]
fn multi_paxos_servers_work_by_themselves_until_that_is_turned_off() {
    for is_turned_off in [false, true] {
        let mut state = at("#/sandbox?protocol=textbook-multi-paxos");
        if is_turned_off {
            state.handle(LayoutChange::ToggleAutomaticSteps);
        }
        let mut has_waited = false;
        for _ in 0..20 {
            state.handle(Playback::Step);
            let view = state.view().expect("a run");
            let servers = view.setup().nodes().filter(|&node| view.setup().role(node) == Role::Server);
            has_waited |= servers
                .filter_map(|node| next_action(&view, node))
                .any(|offer| offer.label.starts_with("Execute"));
        }
        assert_eq!(has_waited, is_turned_off);
    }
}
