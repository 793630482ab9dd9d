//! The verdicts of *What if…*, and changes that add up.

use super::what_if::{adoption, ask, events, finished, opened};
use crate::common::cases::setup;
use crate::common::lessons::played;
use crate::common::student::{at, make};
use app::{AppState, Playback, Simulation, WhatIfAction, WhatIfView};
use paxoscope::scene::what_if::{Answer, Verdict};

fn view(state: &AppState) -> WhatIfView {
    state.what_if_view().expect("a question is open")
}

fn linked(question: &str) -> Answer {
    view(&at(&format!("#/what-if/{question}"))).answer.expect(question)
}

#[test]
fn timed_duel_goes_on_until_a_proposer_crashes() {
    let crash = linked("crash=1,1/lesson/time-backoff/3");
    assert_eq!(crash.original.remarks, ["Still undecided at the limit of 1,020 ms."]);
    assert_eq!(crash.changed.outcome.result, ["foo"]);
    assert_eq!(crash.changed.remarks, ["Down: B", "Decided at 30 ms."]);
    assert_eq!(linked("size=5/lesson/time-backoff/3").verdict, Verdict::Undecided);
}

#[test]
fn lost_messages_are_sent_again() {
    for (question, retry, fact) in [
        ("lose=4,5/lesson/time-continents/3", "S₃", "chosen: a"),
        ("lose=0/run/1Fr1WZVEAVOTAiDEGpT0UhFJPnHE6q4nVQA", "C₁ sends its request again", "m1"),
        ("lose=9,10,11/lesson/one-proposer/18", "starts a new ballot", "learned by"),
    ] {
        let answer = linked(question);
        assert_eq!(answer.verdict, Verdict::SameAfterRetry, "{question}");
        assert!(answer.explanation.contains(retry), "{}", answer.explanation);
        assert!(answer.changed.headline.contains(fact), "{}", answer.changed.headline);
    }
}

#[test]
fn lost_heartbeat_leads_to_an_election_after_the_run_has_ended() {
    let settings = "protocol: raft\nclients: 0\nbegins: first\ntimeouts: 300; S3 150\nheartbeat: 100";
    let answer = ask(&mut opened(&played(settings, "wait 100 ms")), "lose=0,1");
    assert_eq!(answer.conclusion, "Another leader: S₃ instead of S₁.");
}

#[test]
fn endless_split_vote_is_not_blamed_on_the_crash() {
    let run = played("protocol: raft\nclients: 0\nbegins: first\ntimeouts: 150", "wait 100 ms");
    let answer = ask(&mut opened(&run), "crash=0,1");
    assert_eq!(answer.verdict, Verdict::Undecided);
    assert!(answer.explanation.contains("elections has succeeded"), "{}", answer.explanation);
}

#[test]
fn timed_command_goes_to_whoever_leads() {
    let run =
        played("protocol: raft\nclients: 0\ntimeouts: 300; S1 150; S2 200", "wait 180; S1 wants a; wait 99");
    for change in ["lose=0,1", "crash=0,1"] {
        let answer = ask(&mut opened(&run), change);
        assert_eq!(answer.changed.headline, "committed: a · S₂ leads");
        assert_eq!(answer.verdict, Verdict::SameAfterRetry);
    }
    let late_crash = ask(&mut opened(&run), &format!("crash=0,{}", run.position()));
    assert_eq!(late_crash.explanation, "The leader is now S₂.");
}

#[test]
fn setup_plays_a_timed_run_again_under_its_clock() {
    let run = played("protocol: raft\ndelays: 10", "wait 400 ms");
    for (cluster, leaders) in [("raft&servers=7", 1), ("raft&timeouts=equal", 0)] {
        let mut state = opened(&run);
        state.handle(Simulation::Reconfigure(setup(cluster)));
        let world = state.view().expect("a run").world;
        assert_eq!(world.time(), run.world().time());
        assert_eq!(world.leaders().len(), leaders, "{cluster}");
    }
}

#[test]
fn blocked_run_says_what_it_waits_for() {
    const LONE: &str = "proposers: P wants x\nacceptors: a b c";
    let voted = "C sends prepare; deliver every prepare";
    for (settings, script, change, remedy) in [
        (LONE, "P prepares", "crash=0,1", "P restarts"),
        (LONE, "P prepares; crash a", "crash=2,1", "one of a, b restarts"),
        (LONE, "crash a, b; P prepares", "crash=3,1", "2 of a, b, c restart"),
        (LONE, "cut P - a; P prepares", "crash=2,1", "the network heals or b restarts"),
        ("protocol: two-phase-commit", voted, "crash=0,3", "C restarts"),
    ] {
        let answer = ask(&mut opened(&played(settings, script)), change);
        assert_eq!(answer.conclusion, format!("Blocked until {remedy}."));
    }
}

#[test]
fn open_question_does_not_shorten_the_answer() {
    let mut state = at("#/lesson/course-adoption");
    while state.current_question().is_none() {
        state.handle(Playback::Step);
    }
    let mut outside = opened(&state.session().expect("a run").history.until_cursor());
    let crash_now = format!("crash=0,{}", events(&state).len());
    assert_eq!(ask(&mut state, &crash_now), ask(&mut outside, &crash_now));
}

#[test]
fn changes_add_up_and_each_can_be_removed() {
    let detours: [fn(&mut AppState); 3] = [
        |_| {},
        |state| state.handle(WhatIfAction::CarryOn),
        |state| {
            state.handle(WhatIfAction::CarryOn);
            make(state, "crash X");
        },
    ];
    for detour in detours {
        for [first, second] in [["keep-acceptance=no", "reboot=3,8"], ["reboot=3,8", "keep-acceptance=no"]] {
            let mut state = adoption();
            assert_eq!(ask(&mut state, first).verdict, Verdict::Same);
            detour(&mut state);
            let answer = ask(&mut state, second);
            assert_eq!(answer.verdict, Verdict::Unsafe);
            assert!(answer.changed.remarks.concat().contains("is switched off"));
            let title = view(&state).title;
            assert!(title.contains("were off") && title.contains("Y had crashed"), "{title}");
            assert_eq!(view(&at(&state.address())).answer, Some(answer));
            for index in 0..2 {
                let mut state = state.clone();
                state.handle(WhatIfAction::Remove(index));
                assert!(!view(&state).clauses.is_empty() && view(&state).title != title);
                assert!(view(&state).answer.is_none_or(|answer| answer.verdict != Verdict::Unsafe));
            }
        }
    }
}

#[test]
fn removing_the_last_change_returns_to_the_options() {
    let mut state = finished("");
    ask(&mut state, "size=5");
    ask(&mut state, "size=7");
    assert_eq!(view(&state).clauses, ["there were 7 acceptors"]);
    state.handle(WhatIfAction::Remove(0));
    assert!(view(&state).clauses.is_empty() && !view(&state).options.is_empty());
}
