//! Replaying a run under a change, and the way back.

use crate::common::runs::tree;
use crate::common::stage::DUEL;
use crate::common::student::{at, make};
use crate::common::{lessons::played, seeds};
use app::{
    AppState, ComparedProtocol, Draft, Navigation, Playback, PresentationAction, Problem, Quiz, Request,
    Route, Simulation, ViewChange, WhatIfAction,
};
use paxoscope::protocol::{Act, Setup};
use paxoscope::scene::what_if::{Answer, Change, Changes, Topic, Verdict};
use paxoscope::share::Run;
use paxoscope::sim::{Event, History};
use paxoscope::text::Terms;
use std::rc::Rc;

/// A gets foo chosen by X and Y. B hears from Y and Z, and proposes it again in step 14.
const ADOPTION: &str = "A prepares 1; deliver prepare A -> X; deliver prepare A -> Y; deliver promise X -> A; deliver promise Y -> A;
    A sends accept; deliver accept A -> X; deliver accept A -> Y;
    B prepares 2; deliver prepare B -> Y; deliver prepare B -> Z; deliver promise Y -> B; deliver promise Z -> B;
    B sends accept; deliver accept B -> Y; deliver accept B -> Z";

pub(super) fn opened(history: &History) -> AppState {
    let mut state = at("#/");
    let run = Run::of_line(history, Terms::Standard, None);
    state.handle(Navigation::Go(Route::Run(Box::new(run))));
    state
}

pub(super) fn adoption() -> AppState {
    opened(&played(DUEL, ADOPTION))
}

/// Takes a client's request or else the first possible step, and runs it to the end.
pub(crate) fn finished(query: &str) -> AppState {
    let mut state = at(&format!("#/sandbox?{query}"));
    let possible = state.view().expect("a run").world.progress();
    let first = possible.into_iter().min_by_key(|event| !matches!(event, Event::Act(_, Act::Ask)));
    state.handle(Simulation::Finish(first));
    state
}

pub(super) fn ask(state: &mut AppState, change: &str) -> Answer {
    if state.what_if_view().is_none() {
        state.handle(WhatIfAction::Open);
    }
    state.handle(WhatIfAction::Ask(Change::parse(change).expect("a change")));
    state.what_if_view().and_then(|view| view.answer).expect(change)
}

pub(super) fn events(state: &AppState) -> Vec<Event> {
    state.session().expect("a run").history.events().cloned().collect()
}

#[test]
fn ignoring_the_reported_vote_chooses_two_values() {
    let mut state = adoption();
    let answer = ask(&mut state, "adoption=own");
    assert_eq!(answer.parting, Some(14));
    assert!(answer.changed.step.contains("bar in ballot 2 although a promise reports"), "{answer:?}");
    assert_eq!(answer.original.outcome.facts, ["foo is chosen"]);
    assert!(answer.changed.outcome.violation.is_some_and(|text| text.contains("Agreement")));
    state.handle(WhatIfAction::StepThrough);
    assert_eq!(state.step_and_last(), Some((14, 26)), "the messages in flight arrive after the 16 steps");
}

#[test]
fn step_with_several_rules_is_told_by_the_one_that_differs() {
    let answer = ask(&mut at("#/lesson/course-raft-figure-8/60"), "commit=any-term");
    assert!(answer.changed.step.contains("S₁ commits index 2"), "{}", answer.changed.step);
}

#[test]
fn reboot_that_no_later_step_notices_makes_no_difference() {
    let answer = ask(&mut at("#/lesson/course-raft-figure-8/60"), "reboot=1,51");
    assert_eq!(answer.parting, None);
    assert_eq!(answer.verdict, Verdict::Same);
}

#[test]
fn answer_states_what_it_assumes_about_added_and_removed_nodes() {
    let smaller = ask(&mut at("#/lesson/course-takeover/34"), "size=2");
    assert_eq!(smaller.changed.step, "Skipped: there is no S₃.");
    assert!(
        smaller.explanation.ends_with("part of S₃. A quorum is now 2 of 2, so now no crash is tolerated.")
    );
    let larger = ask(&mut at("#/lesson/course-quorums/13"), "size=5");
    assert!(larger.explanation.contains("larger side of the partition"), "{}", larger.explanation);
}

#[test]
fn new_participants_time_out_like_the_others() {
    let answer = ask(&mut at("#/lesson/two-phase-commit/22"), "size=3");
    assert!(format!("{:?}", answer.changed).contains("P₃ wait"), "{answer:?}");
}

#[test]
fn lost_vote_lets_the_other_value_win() {
    // Message 6 is A's accept to Y.
    let answer = ask(&mut adoption(), "lose=6");
    assert_eq!(answer.parting, Some(8));
    assert_eq!(answer.changed.outcome.facts, ["bar is chosen"]);
    assert_eq!(answer.changed.outcome.violation, None);
}

#[test]
fn impossible_steps_are_skipped_and_marked() {
    let mut state = adoption();
    let answer = ask(&mut state, "crash=0,5");
    assert_eq!(answer.changed.step, "Skipped: A is down.");
    assert_eq!(answer.skipped_count, 3);
    assert_eq!(answer.changed.outcome.facts, ["bar is chosen"]);
    state.handle(WhatIfAction::StepThrough);
    assert!(state.caption(60.0).ends_with("The original steps 6 to 8 are skipped."));
}

#[test]
fn broadcast_that_reached_everyone_reaches_new_nodes() {
    for protocol in [
        "synod",
        "attempt-4-continued",
        "textbook-multi-paxos",
        "multi-paxos",
        "pmmc",
        "raft",
        "two-phase-commit",
    ] {
        for size in [2, 5, 7] {
            let answer = ask(&mut finished(&format!("protocol={protocol}")), &format!("size={size}"));
            assert!(!answer.original.outcome.facts[0].contains("nothing"), "{protocol}");
            assert_eq!(answer.changed.outcome, answer.original.outcome, "{protocol} with {size}");
        }
    }
}

#[test]
fn partial_broadcast_does_not_reach_new_nodes() {
    let answer = ask(&mut adoption(), "size=5");
    assert_eq!(answer.changed.step, "A has 2 of the 3 promises needed for 1.");
    assert_eq!(answer.changed.outcome.facts, ["bar is chosen"]);
    assert_eq!(answer.changed.grid.expect("a table").columns[1..], ["X", "Y", "Z", "A₄", "A₅"]);
}

#[test]
fn proposer_waits_for_a_larger_quorum() {
    let script = "A prepares 1; deliver prepare A -> X; deliver prepare A -> Y; deliver prepare A -> Z;
        deliver promise X -> A; deliver promise Y -> A; A sends accept; deliver promise Z -> A; deliver accept A -> X; deliver accept A -> Y";
    let answer = ask(&mut opened(&played(DUEL, script)), "promise-quorum=3");
    assert_eq!(answer.skipped_count, 0);
    assert!(answer.conclusion.ends_with("In this run, the outcome is the same."));
}

#[test]
fn outcome_says_what_stands_in_the_way_of_progress() {
    let mut duel = at("#/lesson/duel/20");
    let crash_b_now = format!("crash=1,{}", events(&duel).len());
    let rival = ask(&mut duel, &crash_b_now).changed;
    assert_eq!(rival.remarks, ["Down: B"]);
    assert_eq!(rival.outcome.result, ["foo"]);
    let gap = ask(&mut at("#/lesson/course-gaps/49"), "no-ops=no");
    assert_eq!(gap.changed.outcome.facts[1], "the gap in slot 2 blocks execution");
    assert_eq!(gap.conclusion, "Blocked until a new request arrives.");
}

#[test]
fn violation_that_later_steps_cover_up_is_shown_where_it_occurs() {
    let answer = ask(&mut at("#/lesson/course-raft-restriction/53"), "votes=any-log");
    assert_eq!(answer.changed.moment, "At the violation");
    assert!(answer.changed.headline.contains("Leader Completeness"));
    assert_ne!(answer.changed.grid, answer.original.grid);
}

#[test]
fn comparison_asks_about_either_run_and_returns_to_its_move() {
    for (action, protocol) in [
        (WhatIfAction::Open, "raft"),
        (WhatIfAction::OpenCompared(ComparedProtocol::MultiPaxos), "textbook-multi-paxos"),
    ] {
        let mut state = at("#/compare/who-leads/4");
        state.handle(action);
        let answer = ask(&mut state, "size=3");
        assert_eq!(at(&state.address()).what_if_view().and_then(|view| view.answer), Some(answer));
        state.handle(Playback::Step);
        assert_eq!(state.view().expect("the replay").setup().key(), protocol);
        state.handle(ViewChange::Close);
        assert_eq!(state.address(), "#/compare/who-leads/4");
    }
}

#[test]
fn questions_build_on_each_other() {
    let mut state = adoption();
    assert_eq!(ask(&mut state, "reboot=3,8").verdict, Verdict::Same);
    state.handle(WhatIfAction::CarryOn);
    assert!(ask(&mut state, "keep-acceptance=no").changed.outcome.violation.is_some());
    state.handle(ViewChange::Close);
    assert_eq!(events(&state), events(&adoption()));
}

#[test]
fn dismissing_a_message_leaves_the_detour_and_the_presentation_open() {
    let mut state = adoption();
    state.handle(PresentationAction::Present);
    ask(&mut state, "size=5");
    let address = state.address();
    state.handle(ViewChange::ShowError(Problem::ToolsLost));
    state.notice = Some("Saved.".into());
    state.handle(ViewChange::Dismiss);
    assert_eq!((&state.problem, &state.notice), (&None, &None));
    assert_eq!((state.address(), state.presentation.is_on), (address, true));
}

#[test]
fn escape_returns_to_the_very_slide() {
    let mut state = at("#/lesson/course-adoption/17");
    state.handle(PresentationAction::Present);
    let slide = |state: &AppState| {
        (
            state.address(),
            state.slide_and_count(),
            state.tab_state(),
            state.announcements(),
            state.presentation,
        )
    };
    let escapes: [Request; 2] = [ViewChange::Close.into(), PresentationAction::Leave.into()];
    for escape in escapes.into_iter().cycle().take(8) {
        state.handle(Quiz::Hands { item: state.current_question(), choice: 0, by: 3 });
        let before = slide(&state);
        ask(&mut state, "size=5");
        state.handle(Playback::Step);
        make(&mut state, "crash A5");
        state.handle(escape);
        assert_eq!(slide(&state), before);
        state.handle(Playback::Step);
    }
    assert!(state.tab_state().contains("course-adoption"), "no hands were counted");
}

#[test]
fn link_opens_the_same_answer() {
    for mut state in [adoption(), at("#/lesson/two-proposers/45")] {
        for change in ["lose=0,1", "crash=2,3", "size=5,promise-quorum=2", "promises=none"] {
            let answer = ask(&mut state, change);
            for link in [state.address(), format!("{}).", state.address())] {
                assert_eq!(
                    at(&link).what_if_view().and_then(|view| view.answer).as_ref(),
                    Some(&answer),
                    "{link}"
                );
            }
        }
    }
}

#[test]
fn link_with_an_impossible_change_names_it() {
    for change in
        ["lose=999", "crash=31,0", "crash=0,999", "size=200", "accept-quorum=0", "servers=X", "colour=red"]
    {
        let state = at(&format!("#/what-if/{change}/lesson/two-proposers/5"));
        assert!(format!("{:?}", state.problem).contains(change), "{change}");
        assert!(state.what_if_view().is_some_and(|view| view.answer.is_none()));
    }
}

#[test]
fn changing_the_setup_keeps_the_run_its_names_and_the_lesson() {
    let mut state = at("#/explore/two-proposers/45");
    let before = events(&state);
    for acceptors in ["2", "3"] {
        let Draft::Apart(draft) = Draft::of(state.view().expect("a run").setup()) else {
            panic!("roles are separate")
        };
        let setup =
            Draft::Apart(draft.with("acceptors", acceptors.to_owned())).build().expect("a valid cluster");
        state.handle(Simulation::Reconfigure(setup));
        assert_eq!(events(&state) == before, acceptors == "3");
        assert_eq!(events(&at(&state.address())), events(&state));
    }
    state.handle(Playback::Undo);
    assert!(events(&state).len() < before.len());
    state.handle(Navigation::Return);
    assert_eq!(state.address(), "#/lesson/two-proposers/45");
}

fn random_runs() -> impl Iterator<Item = History> {
    let clusters = Setup::KEYS.into_iter().filter_map(Setup::usual).map(Rc::new);
    clusters.flat_map(|setup| seeds::of(0..10).map(move |seed| tree(&setup, seed, 60)))
}

#[test]
fn replay_without_a_change_repeats_the_run() {
    for history in random_runs() {
        let mut state = opened(&history);
        state.handle(WhatIfAction::Open);
        state.handle(WhatIfAction::Ask(Change::Lose(Vec::new())));
        state.handle(WhatIfAction::CarryOn);
        assert!(events(&state).iter().eq(history.events()), "{}", history.world().setup().key());
    }
}

#[test]
fn offered_changes_have_worded_answers_in_every_protocol() {
    for history in random_runs() {
        for &topic in Topic::ALL {
            let rows = topic.options(&history, Terms::Standard, &Changes::default());
            let changes = rows.into_iter().flat_map(|row| row.options).filter_map(|(_, change)| change);
            for change in changes.step_by(if matches!(topic, Topic::Size | Topic::Rule) { 1 } else { 41 }) {
                let mut state = opened(&history);
                let answer = ask(&mut state, &change.to_string());
                let words =
                    format!("{} {}", state.what_if_view().expect("an answer").title, answer.changed.step);
                assert!(
                    ["what-if-", "cluster-", "option-"].iter().all(|key| !words.contains(key)),
                    "{words}"
                );
            }
        }
    }
}
