//! Asking *Why?* from the keyboard, and what the diagram shows of *What if…*.

use crate::common::lessons::played;
use crate::common::stage::DUEL;
use crate::common::student::at;
use crate::scene::diagram::{SLIDE, places};
use app::{AppState, DiagramPlace, KeyPress, Playback, ViewChange, WhatIfAction, request_for};
use paxoscope::protocol::NodeId;
use paxoscope::scene::Lanes;
use paxoscope::scene::causes::Why;
use paxoscope::scene::diagram::{Diagram, Story};
use paxoscope::scene::what_if::{Change, Past};
use paxoscope::text::Terms;

fn ask(state: &mut AppState) {
    let press = KeyPress { key: "Y".to_owned(), shift: true, ctrl: false };
    if let Some(request) = request_for(state, &press, None) {
        state.handle_input(request);
    }
}

#[test]
fn answer_takes_the_stages_place_until_the_user_moves_on() {
    let endings: [fn(&mut AppState); 3] =
        [ask, |state| state.handle_input(ViewChange::Close), |state| state.handle(Playback::Step)];
    for end in endings {
        let mut state = at("#/explore/paxos-run/13");
        let before = (state.diagram_place(), state.shows_grid());
        ask(&mut state);
        assert!(state.why().is_some());
        assert_eq!((state.diagram_place(), state.shows_grid()), (DiagramPlace::Alone, false));
        end(&mut state);
        assert_eq!((state.why(), (state.diagram_place(), state.shows_grid())), (None, before));
    }
}

#[test]
fn open_question_refuses_the_key() {
    let mut state = at("#/lesson/two-proposers/0");
    while !state.keeps_secret() {
        state.handle(Playback::Step);
    }
    ask(&mut state);
    assert_eq!(state.why(), None);
}

#[test]
fn key_asks_about_the_replay_and_escape_closes_only_the_answer() {
    let mut state = at("#/explore/paxos-run/13");
    state.handle(WhatIfAction::OpenWith(Change::Reboot(NodeId(2), 4)));
    ask(&mut state);
    let view = state.what_if_view().expect("an answer");
    assert_eq!(view.why, Why::at_cursor(view.past.shown()));
    assert!(view.why.is_some());
    state.handle_input(ViewChange::Close);
    assert_eq!(state.what_if_view().map(|view| view.why), Some(None));
}

fn replay_diagram(past: &Past) -> Diagram {
    let lanes = Lanes::default();
    let changes = past.changed_steps();
    Diagram::new(&Story { changes: &changes, ..Story::new(past.shown(), Terms::Standard, &lanes) }, SLIDE)
}

#[test]
fn crash_after_one_vote_is_drawn_before_the_other_votes() {
    let run = played(
        DUEL,
        "A prepares 1; deliver every prepare; deliver every promise; A sends accept; deliver accept A -> X",
    );
    let crash = Change::Crash(NodeId(0), run.position());
    let diagram = replay_diagram(&Past::of(run, Terms::Standard).with(&crash).expect("the change applies"));
    let crash = places(&diagram, "crash")[0].x;
    let votes = places(&diagram, "(1, foo)");
    assert_eq!(votes.iter().filter(|vote| vote.x < crash).count(), 1, "{:?}", diagram.texts);
    assert!(votes.len() >= 3);
}

#[test]
fn early_change_stays_in_view_in_a_long_replay() {
    let rounds: Vec<String> = (0..40)
        .map(|round| format!("A prepares {}; deliver every prepare; deliver every promise", 2 * round + 1))
        .collect();
    let run = played(DUEL, &rounds.join("; "));
    let past =
        Past::of(run, Terms::Standard).with(&Change::Reboot(NodeId(2), 4)).expect("the change applies");
    assert_eq!(places(&replay_diagram(&past), "crash").len(), 1);
}
