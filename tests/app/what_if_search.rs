//! An unsafe change never looks harmless: the page searches for a run that it breaks.

use super::what_if::{adoption, ask, events, finished};
use crate::common::seeds;
use crate::common::student::at;
use app::{AppState, FoundView, Playback, SearchView, Simulation, ViewChange, WhatIfAction};
use paxoscope::check::{Property, judge};
use paxoscope::protocol::NodeId;
use paxoscope::scene::what_if::Verdict;
use paxoscope::sim::Event;
use tools::{Begun, Reply, begin, parse_reply};

/// Runs the pending search as the worker does, and returns the action that reports its result.
fn work(state: &AppState) -> WhatIfAction {
    let (_, request) = state.what_if_search().expect("a pending search");
    let Begun::Job(mut job) = begin(&request) else { panic!("expected a job") };
    while job.advance(1_000) {}
    let reply = job.report(0);
    let Some(Reply::Done(id, result)) = parse_reply(&reply) else { panic!("{reply}") };
    WhatIfAction::Searched(id, Ok(result.into()))
}

fn search(state: &AppState) -> Option<SearchView> {
    state.what_if_view().expect("a question").search
}

fn searched(state: &mut AppState) -> SearchView {
    state.handle(work(state));
    search(state).expect("a result")
}

fn breaking_run(state: &mut AppState) -> FoundView {
    let search = searched(state);
    assert!(search.lead.starts_with("Unsafe:"), "{}", search.lead);
    search.found.expect("a run")
}

#[test]
fn lost_disk_leads_to_two_chosen_values_in_the_same_run() {
    let mut state = adoption();
    // Y has only promised, so the replay loses nothing that matters.
    assert_ne!(ask(&mut state, "wipe=3,16").verdict, Verdict::Unsafe);
    assert!(search(&state).is_some_and(|search| search.is_running && search.lead.contains("assumption")));
    let found = breaking_run(&mut state);
    let run = found.past.run();
    assert!(judge(Property::Agreement, run.world()).is_violated());
    assert!(run.events().any(|event| matches!(event, Event::Wipe(_))));
    assert!(found.side.headline.contains("Agreement"), "{}", found.side.headline);
}

#[test]
fn rival_value_comes_from_the_rival_proposer() {
    let mut state = at("#/what-if/wipe=2,12+crash=4,12/lesson/paxos-run/13");
    let found = breaking_run(&mut state);
    assert!(!found.past.run().events().any(|event| matches!(event, Event::Request(..))));
}

#[test]
fn every_lost_disk_in_the_lesson_is_shown_to_be_unsafe_in_ci() {
    for node in 0..=4 {
        for step in seeds::one_in(4, 1..=12) {
            let mut state = at("#/lesson/paxos-run/13");
            if ask(&mut state, &format!("wipe={node},{step}")).verdict != Verdict::Unsafe {
                let search = searched(&mut state);
                assert!(search.found.is_some(), "wipe={node},{step}: {}", search.lead);
            }
        }
    }
}

#[test]
fn rule_turned_off_starts_a_search_whose_run_can_be_stepped_through() {
    let mut state = finished("");
    let before = events(&state);
    assert_eq!(ask(&mut state, "adoption=own").verdict, Verdict::Same);
    let found = breaking_run(&mut state);
    assert!(found.origin.contains("replay’s first"), "{}", found.origin);

    state.handle(WhatIfAction::SwitchRun);
    assert!(state.what_if_view().is_some_and(|view| view.breaking_run().is_none()));
    state.handle(WhatIfAction::SwitchRun);
    state.handle(Playback::Step);
    let history = &state.session().expect("a run").history;
    assert_eq!(history.line().len(), found.past.run().line().len());

    state.handle(ViewChange::Close);
    assert_eq!(events(&state), before);
}

#[test]
fn change_within_the_model_is_searched_only_on_request_and_the_limit_is_named() {
    let mut state = adoption();
    ask(&mut state, "reboot=3,8");
    assert_eq!(search(&state), None);
    state.handle(WhatIfAction::Search);
    let search = searched(&mut state);
    assert!(search.found.is_none() && search.lead.contains("stopped at its limit"), "{}", search.lead);
}

#[test]
fn replay_that_is_unsafe_itself_needs_no_search() {
    let mut state = adoption();
    assert_eq!(ask(&mut state, "adoption=own").verdict, Verdict::Unsafe);
    assert_eq!(state.what_if_search(), None);
}

#[test]
fn result_for_an_earlier_question_is_ignored() {
    let mut state = finished("");
    ask(&mut state, "adoption=own");
    let late = work(&state);
    state.handle(WhatIfAction::Undo);
    assert_eq!(state.what_if_search(), None);
    ask(&mut state, "keep-promise=no");
    state.handle(late);
    assert!(search(&state).is_some_and(|search| search.is_running));
}

#[test]
fn unsafe_change_stays_in_sight_after_carrying_on() {
    let mut state = finished("");
    ask(&mut state, "adoption=own");
    state.handle(WhatIfAction::CarryOn);
    state.handle(Simulation::Do(Event::Crash(NodeId(2))));
    ask(&mut state, "reboot=3,1");
    assert!(state.what_if_search().is_some());
}

#[test]
fn link_to_an_unsafe_change_searches_at_once() {
    let mut state = at("#/what-if/adoption=own/lesson/paxos-run/13");
    assert!(searched(&mut state).found.is_some());
}
