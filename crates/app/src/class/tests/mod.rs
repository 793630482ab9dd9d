//! Lectures with a simulated relay.

mod links;
mod rooms;

use super::{Class, ClassAction, ClassVisit};
use crate::{
    AppState, Jump, Navigation, Page, Playback, PresentationAction, Progress, Quiz, Simulation, WhatIfAction,
};
use serde_json::{Value, json};
use sim::replay::Change;

const LESSON: &str = "#/lesson/course-adoption/0";
/// It has three options. The second is right, and the first has a run that shows its consequence.
const QUESTION: &str = "Which value must P1 propose?";
const KEY: &str = "secret-key";
const NOW: u64 = 1_000;

/// A visit through the lecturer's link.
fn visit(saved: &str) -> ClassVisit {
    ClassVisit { key: Some(KEY.to_owned()), saved: saved.to_owned(), now: NOW, ..ClassVisit::default() }
}

fn lecture(address: &str, saved: &str) -> AppState {
    presenting(address, visit(saved))
}

fn presenting(address: &str, visit: ClassVisit) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Arrive(address.to_owned()));
    state.handle(PresentationAction::Present);
    state.handle(ClassAction::Start(visit));
    state
}

fn class(state: &AppState) -> &Class {
    state.class().expect("a class")
}

fn csv(state: &AppState) -> String {
    class(state).votes.csv(|start| (start / 1_000_000).to_string())
}

fn update(state: &AppState) -> Value {
    serde_json::from_str(&class(state).relay_update()).expect("JSON")
}

fn poll(state: &AppState) -> Value {
    update(state)["poll"].take()
}

fn at_question() -> AppState {
    step_to_question(lecture(LESSON, ""))
}

fn step_to_question(mut state: AppState) -> AppState {
    for _ in 0..100 {
        if poll(&state)["text"].as_str().is_some_and(|text| text.contains(QUESTION)) {
            return state;
        }
        state.handle(Playback::Step);
    }
    panic!("no vote has opened");
}

/// Replies as a relay with ten phones, of which these have chosen these options.
fn reply(state: &mut AppState, ballots: impl IntoIterator<Item = (u64, usize)>) {
    let ballots: std::collections::BTreeMap<u64, usize> = ballots.into_iter().collect();
    let tally = json!({"code": "CODE", "join": "join", "revision": 0, "phones": 10, "poll": poll(state)["id"], "ballots": ballots});
    state.handle(ClassAction::Reply(tally.to_string().into()));
}

fn vote(state: &mut AppState, options: &[usize]) {
    reply(state, (0..).zip(options.iter().copied()));
}

fn bars(state: &AppState) -> Vec<(Option<usize>, usize)> {
    class(state).bars().iter().map(|bar| (bar.first, bar.percent)).collect()
}

fn step_to_reveal(state: &mut AppState) {
    for _ in 0..20 {
        if poll(state)["phase"].is_object() {
            return;
        }
        state.handle(Playback::Step);
    }
    panic!("the answer is not revealed");
}

#[test]
fn vote_stays_open_during_what_if() {
    let mut state = at_question();
    vote(&mut state, &[0, 1]);
    let before = poll(&state);
    state.handle(WhatIfAction::Open);
    state.handle(WhatIfAction::Ask(Change::parse("size=5").expect("a change")));
    state.handle(WhatIfAction::StepThrough);
    state.handle(Playback::Step);
    vote(&mut state, &[0, 1, 1]);
    state.handle(WhatIfAction::Leave);
    assert_eq!(poll(&state), before);
    assert_eq!(class(&state).panel().count, "3 of 10 have answered");
}

#[test]
fn open_vote_shows_only_how_many_have_answered() {
    let mut state = at_question();
    vote(&mut state, &[0, 1, 1]);
    assert_eq!((class(&state).panel().count.as_str(), bars(&state)), ("3 of 10 have answered", vec![]));
    let hands = &state.page.shown_lesson().expect("a lesson").hands;
    assert!(hands.values().all(|count| *count == 0));
    assert!(
        !poll(&state).to_string().contains("right\":")
            && !format!("{:?}", class(&state).panel()).contains(KEY)
    );
}

#[test]
fn page_down_alone_leads_through_two_votes_and_the_popular_mistake() {
    let mut state = at_question();
    let address = state.address();
    let first = poll(&state)["id"].clone();
    vote(&mut state, &[0, 0, 0, 1]);
    state.handle(Playback::Step);
    assert_eq!(
        (&poll(&state)["phase"], bars(&state)),
        (&json!("closed"), vec![(None, 75), (None, 25), (None, 0)])
    );
    state.handle(Playback::Step);
    assert_eq!((&poll(&state)["phase"], &poll(&state)["round"]), (&json!("open"), &json!(2)));
    assert_ne!(poll(&state)["id"], first);
    vote(&mut state, &[0, 1, 1, 1]);
    state.handle(Playback::Step);
    assert_eq!(bars(&state), [(Some(75), 25), (Some(25), 75), (Some(0), 0)]);
    step_to_reveal(&mut state);
    assert_eq!(poll(&state)["phase"]["revealed"]["right"], 1);
    let link = poll(&state)["phase"]["revealed"]["link"].as_str().expect("a link").to_owned();
    assert!(address.starts_with(&link) && !link.contains("present"), "{link}");

    let mut pages = Vec::new();
    for _ in 0..40 {
        state.handle(Playback::Step);
        pages.push(matches!(state.page, Page::Sandbox(_)));
        if pages.ends_with(&[true, false]) {
            return assert!(state.address().starts_with("#/lesson/course-adoption/"));
        }
    }
    panic!("the mistake was not played, or the lecture did not return: {pages:?}");
}

#[test]
fn class_that_has_understood_is_not_asked_again() {
    let mut state = at_question();
    vote(&mut state, &[1, 1, 1, 0]);
    state.handle(Playback::Step);
    step_to_reveal(&mut state);
    assert_eq!(poll(&state)["round"], 1);
}

#[test]
fn page_up_on_a_result_asks_again() {
    let mut state = at_question();
    vote(&mut state, &[1, 1]);
    state.handle(Playback::Step);
    state.handle(Jump::Back);
    assert_eq!((&poll(&state)["phase"], &poll(&state)["round"]), (&json!("open"), &json!(2)));
}

#[test]
fn counts_survive_a_restart_of_the_relay_and_a_reload_of_the_page() {
    let mut state = at_question();
    vote(&mut state, &[0, 1, 1]);
    state.handle(ClassAction::Failure(None));
    assert!(class(&state).panel().warning.is_some());
    let item = state.current_question();
    state.handle(Quiz::Hands { item, choice: 2, by: 1 });
    // One phone has reconnected and changed its answer, and another is new.
    reply(&mut state, [(0, 1), (7, 0)]);
    assert_eq!(class(&state).panel().count, "5 of 10 have answered");

    let reloaded = lecture(&state.address(), &class(&state).saved(NOW));
    assert_eq!(csv(&reloaded), csv(&state));
    let counts: Vec<String> =
        csv(&state).lines().skip(1).map(|row| row[row.len() - 15..].replace('"', "")).collect();
    assert_eq!(counts, ["0,1,0,0", "1,3,0,0", "0,0,1,0"]);
}

#[test]
fn lecture_goes_on_without_a_relay() {
    let mut state = at_question();
    state.handle(ClassAction::Failure(None));
    let address = state.address();
    state.handle(Playback::Step);
    assert_ne!(state.address(), address);
}

#[test]
fn prediction_goes_to_the_phones() {
    let mut state = lecture("#/sandbox", "");
    state.handle(Simulation::Choose(1));
    state.handle(Quiz::TogglePrediction);
    let guess = state.guess.clone().expect("a question");
    assert_eq!(poll(&state)["text"], guess.prediction.question);
    vote(&mut state, &[guess.prediction.right]);
    state.handle(Playback::Step);
    step_to_reveal(&mut state);
    assert_eq!(poll(&state)["phase"]["revealed"]["right"], guess.prediction.right);
    assert!(
        poll(&state)["phase"]["revealed"]["link"].as_str().is_some_and(|link| link.starts_with("#/run/"))
    );
}
