//! Giving a lecture with a remote.

use super::*;
use crate::common::fault_profile::Rng;
use crate::common::seeds;
use app::{WhatIfAction, commands};
use paxoscope::scene::what_if::Change;

const TITLES: [&str; 7] =
    ["Why agree?", "The duel", "The underdog", "Your turn", "Gaps", "Quorums", "Progress"];

fn reloaded(state: &AppState) -> AppState {
    let tab = state.tab_state();
    let mut next = at("#/");
    next.handle(PresentationAction::Stay);
    next.handle(Navigation::Arrive(AppState::slide_before_reload(&tab).expect("a slide")));
    next.restore_tab(&tab);
    fetch(&mut next);
    next
}

#[test]
fn page_keys_pass_every_slide_in_both_modes() {
    for is_presenting in [true, false] {
        let mut state = presented(&outlined(WEEK), "0");
        if !is_presenting {
            state.handle(PresentationAction::Present);
        }
        let forward = walk(&mut state, "PageDown");
        assert_eq!(titles(&forward), TITLES);
        let mut numbers: Vec<usize> = forward.iter().map(|state| report(state).at).collect();
        numbers.dedup();
        assert_eq!(numbers, (0..=report(&state).last).collect::<Vec<_>>());
        assert!(titles(&walk(&mut state, "PageUp")).iter().rev().eq(TITLES));
        assert_eq!(report(&state).at, 0);
        assert!(state.progress.lessons.is_empty(), "an item is not a lesson that has been read");
    }
}

#[test]
fn range_opens_in_its_own_state_without_motion() {
    let before = presented(&outlined(WEEK), "1");
    let mut state = before.clone();
    press(&mut state, "PageDown");
    let events =
        |state: &AppState| -> Vec<_> { state.session().expect("a run").history.events().cloned().collect() };
    assert_eq!(events(&state), events(&at("#/lesson/duel/8")));
    assert_eq!(state.transition_from(&before).phases, []);
    assert_eq!(report(&state).story, "A already has its promises.");
    assert_eq!(report(&state).notes[0], "Take bets.");
    assert!(
        walk(&mut state, "PageDown").iter().any(|slide| report(slide).story.starts_with("Now B wakes up."))
    );
}

#[test]
fn what_if_and_a_reload_return_to_every_slide() {
    let mut detours = 0;
    for mut state in walk(&mut presented(&outlined(WEEK), "0"), "PageDown") {
        let slide = report(&state);
        assert_eq!(report(&reloaded(&state)), slide);
        state.handle(WhatIfAction::Open);
        if state.what_if_view().is_some() {
            state.handle(WhatIfAction::Ask(Change::parse("crash=0,0").expect("a change")));
            state.handle(WhatIfAction::CarryOn);
            detours += usize::from(state.address() != slide.address);
            assert_eq!(report(&reloaded(&state)), slide);
            press(&mut state, "Escape");
        }
        assert_eq!(report(&state), slide);
    }
    assert!(detours > 15, "{detours}");
}

#[test]
fn page_down_returns_from_a_detour() {
    for key in ["e", "X"] {
        let mut state = presented(&outlined(WEEK), "2/9");
        let slide = report(&state);
        let chord = KeyPress { key: key.to_owned(), shift: key == "X", ctrl: false };
        state.handle(request_for(&state, &chord, None).expect("a request"));
        assert_ne!(report(&state), slide);
        press(&mut state, "PageDown");
        assert_eq!(report(&state), slide);
    }
}

#[test]
fn live_sandbox_keeps_its_run_across_slides_and_a_reload() {
    let mut state = presented(&outlined(WEEK), "4");
    for key in ["1", "1", "PageDown", "PageUp"] {
        press(&mut state, key);
    }
    let mut asking = state.clone();
    asking.handle(app::WhatIfAction::Open);
    for state in [reloaded(&asking), reloaded(&reloaded(&state)), state] {
        assert_eq!(state.session().expect("a run").history.position(), 2);
    }
}

#[test]
fn reload_during_playback_keeps_the_live_run() {
    let mut state = presented(&outlined(WEEK), "4");
    for key in ["1", "1"] {
        press(&mut state, key);
    }
    state.handle(app::Playback::Play);
    let session = state.session().expect("a run");
    assert!(session.is_playing && session.history.position() >= 2);
    assert_eq!(reloaded(&state).session().expect("a run").history.position(), session.history.position());
}

#[test]
fn reload_on_a_later_slide_keeps_the_live_run_and_its_proof() {
    for (lecture, live) in [("multi-paxos", 32), ("paxos", 29)] {
        let mut state = at(&format!("#/lecture/{lecture}/{live}"));
        fetch(&mut state);
        state.handle(PresentationAction::Stay);
        for key in ["1", "1", "PageDown"] {
            press(&mut state, key);
        }
        let steps = |state: &AppState| state.session().expect("a run").history.position();
        let mut after = reloaded(&reloaded(&state));
        assert_eq!((steps(&after), report(&after)), (2, report(&state)), "{lecture}");
        press(&mut after, "PageUp");
        assert_eq!(steps(&after), 2, "{lecture}");
    }
}

#[test]
fn arrows_go_through_the_moves_of_a_live_sandbox_before_they_leave_it() {
    let mut state = presented(&outlined(WEEK), "4");
    let slide = state.address();
    for (key, position) in
        [("1", 1), ("1", 2), ("ArrowLeft", 1), ("ArrowRight", 2), ("ArrowLeft", 1), ("ArrowLeft", 0)]
    {
        press(&mut state, key);
        assert_eq!(
            (&state.address(), state.session().expect("a run").history.position()),
            (&slide, position)
        );
        for page_key in ["PageUp", "PageDown"] {
            let mut turned = state.clone();
            press(&mut turned, page_key);
            assert_ne!(turned.address(), slide, "{page_key} at {position}");
        }
    }
    press(&mut state, "ArrowLeft");
    assert_ne!(state.address(), slide);
}

#[test]
fn another_page_ends_the_lecture() {
    for address in ["#/", "#/sandbox", "#/lesson/duel/0", "#/compare/learning/0", "#/lab/accept"] {
        for item in ["2", "4"] {
            let mut state = presented(&outlined(WEEK), item);
            state.handle(Navigation::Arrive(address.to_owned()));
            assert_eq!(state.address(), at(address).address());
            assert_eq!(AppState::slide_before_reload(&state.tab_state()), None);
        }
    }
}

#[test]
fn page_down_reaches_the_end_after_any_keys() {
    let outline = outlined(WEEK);
    let chords: Vec<&str> = commands().iter().map(|command| command.keys[0]).collect();
    for seed in seeds::of(0..600) {
        let mut rng = Rng::new(seed);
        let mut state = presented(&outline, &format!("{}/{}", rng.below(8), rng.below(12)));
        let mut pressed = Vec::new();
        for _ in 0..25 {
            let chord = chords[usize::try_from(rng.below(chords.len() as u64)).expect("an index")];
            let key = chord.trim_start_matches("Ctrl+").trim_start_matches("Shift+").to_owned();
            let press = KeyPress { key, ctrl: chord.contains("Ctrl+"), shift: chord.contains("Shift+") };
            if let Some(request) = request_for(&state, &press, None) {
                pressed.push(chord);
                state.handle_input(request);
            }
        }
        // The screen may be blank, with a dialog over it.
        while request_for(&state, &KeyPress { key: "PageUp".to_owned(), ..KeyPress::default() }, None)
            .is_none()
        {
            assert!(pressed.len() < 30, "seed {seed}: {pressed:?}");
            pressed.push("Escape");
            press(&mut state, "Escape");
        }
        let is_at_end = |state: &AppState| report(state).next[..] == ["End of the lecture"];
        for presses in 0.. {
            assert!(presses < 200, "seed {seed}: {pressed:?}");
            if is_at_end(&state) {
                break;
            }
            press(&mut state, "PageDown");
        }
    }
}

#[test]
fn live_duel_keeps_its_buttons_beside_the_algorithm() {
    use app::{Exhibit, LayoutChange};
    let mut state = at("#/lecture/paxos/29/0");
    super::fetch(&mut state);
    state.handle(PresentationAction::Stay);
    for has_stage in [true, false] {
        state.handle(LayoutChange::ToggleExhibit(Exhibit::Algorithm));
        assert_eq!(state.slide_has_stage(), has_stage);
    }
}

#[test]
fn reload_keeps_a_live_run_that_has_branches_and_is_too_long_for_a_link() {
    let mut state =
        presented(&outlined(&super::lecture("## A\n```show\nsandbox: #/sandbox?protocol=raft\n```")), "1");
    for key in ["1", "ArrowLeft", "2"] {
        press(&mut state, key);
    }
    let session = state.session_mut().expect("a run");
    while session.link().is_ok() {
        let choices = session.history.world().progress();
        session.act(&choices[session.history.len() * 7919 % choices.len()]).expect("a possible step");
    }
    press(&mut state, "1");
    let [before, after] =
        [state.clone(), reloaded(&state)].map(|state| state.session().expect("a run").run());
    assert!(after == before && state.session().expect("a run").history.branches().count() > 1);
}
