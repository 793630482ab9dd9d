//! A room across tabs, restarts and new codes.

use super::*;
use crate::class::view::Warning;
use crate::{KeyPress, request_for};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// A visit to the plain address, in another tab of the same browser.
fn second_visit(first: &AppState) -> ClassVisit {
    ClassVisit { key: None, tab: 2, ..visit(&class(first).saved(NOW)) }
}

fn copy(from: &AppState, to: &mut AppState) {
    to.handle(ClassAction::Stored(class(from).saved(NOW).into()));
}

fn warning(state: &AppState) -> Option<Warning> {
    class(state).panel().warning
}

fn with_three_votes() -> AppState {
    let mut state = at_question();
    vote(&mut state, &[0, 1, 1]);
    state
}

#[test]
fn second_tab_takes_over_the_open_vote_and_the_first_takes_it_back() {
    let mut first = with_three_votes();
    let before = update(&first);
    let mut second = presenting("#/", second_visit(&first));
    copy(&second, &mut first);
    assert_eq!((warning(&first), warning(&second)), (Some(Warning::OtherTab), None));
    assert_eq!(update(&second), before);

    reply(&mut second, [(7, 1)]);
    copy(&second, &mut first);
    assert_eq!(class(&first).panel().count, "4 of 10 have answered");
    first.handle(Playback::Step);
    copy(&first, &mut second);
    assert_eq!((warning(&first), warning(&second)), (None, Some(Warning::OtherTab)));
    assert_eq!(bars(&first), [(None, 25), (None, 75), (None, 0)]);
}

#[test]
fn looking_up_the_answer_in_another_tab_reveals_nothing() {
    let first = with_three_votes();
    let mut second = AppState::new(Progress::default());
    second.handle(Navigation::Arrive(first.address()));
    second.handle(ClassAction::Start(second_visit(&first)));
    for _ in 0..10 {
        second.handle(Playback::Step);
    }
    assert_eq!(update(&second), update(&first));
}

#[test]
fn page_down_in_a_new_tab_resumes_the_presentation_and_then_closes_the_vote() {
    let first = with_three_votes();
    let mut second = AppState::new(Progress::default());
    second.handle(Navigation::Arrive(first.address()));
    second.handle(ClassAction::Start(second_visit(&first)));
    let page_down = KeyPress { key: "PageDown".to_owned(), ..KeyPress::default() };
    // The question's text may take several slides.
    for _ in 0..2 + first.slide_and_count().0 {
        second.handle(request_for(&second, &page_down, None).expect("a request"));
        assert!(second.presentation.is_on && second.keeps_secret());
    }
    assert_eq!(poll(&second)["phase"], "closed");
}

#[test]
fn turning_to_a_tab_at_an_earlier_question_leaves_the_vote_open() {
    let mut first = with_three_votes();
    let mut second = presenting("#/sandbox", second_visit(&first));
    second.handle(Simulation::Choose(1));
    second.handle(Quiz::TogglePrediction);
    assert_ne!(poll(&second)["id"], poll(&first)["id"]);
    copy(&second, &mut first);
    first.handle(ClassAction::Lead);
    assert_eq!((update(&first), warning(&first)), (update(&second), Some(Warning::OtherQuestion)));
    assert_eq!(bars(&first), [(None, 33), (None, 67), (None, 0)]);
}

#[test]
fn tabs_that_take_over_together_agree_on_one_leader() {
    let first = with_three_votes();
    let [mut second, mut third] =
        [2, 3].map(|tab| presenting("#/", ClassVisit { tab, ..second_visit(&first) }));
    let claim_of_second = second.clone();
    copy(&third, &mut second);
    copy(&claim_of_second, &mut third);
    assert_eq!((class(&second).is_leader(), class(&third).is_leader()), (false, true));
}

#[test]
fn background_tab_does_not_take_over_and_a_student_gets_no_class() {
    let first = with_three_votes();
    let second = presenting("#/", ClassVisit { is_in_background: true, ..second_visit(&first) });
    assert!(!class(&second).is_leader());
    assert!(presenting("#/", ClassVisit::default()).class().is_none());
}

#[test]
fn new_link_after_a_restart_keeps_the_room_and_the_open_vote() {
    let before = with_three_votes();
    let mut after = presenting("#/", ClassVisit { key: Some("new".into()), ..second_visit(&before) });
    assert_eq!(update(&after), update(&before));
    after.handle(Navigation::Arrive(before.address()));
    for _ in 0..100 {
        if class(&after).asking().is_none() {
            after.handle(Playback::Step);
        }
    }
    assert_eq!(update(&after), update(&before));
    assert_eq!(class(&after).panel().count, "3 of 10 have answered");
}

#[test]
fn next_lecture_keeps_the_key_and_asks_afresh() {
    let mut before = with_three_votes();
    before.handle(Playback::Step);
    before.handle(ClassAction::ToggleAdmission);
    let next_day = ClassVisit { now: NOW + DAY_MS, ..second_visit(&before) };
    assert!(presenting("#/", next_day.clone()).class().is_none());

    let mut after = step_to_question(presenting(LESSON, ClassVisit { key: Some("new".into()), ..next_day }));
    assert_eq!((&update(&after)["key"], &update(&after)["admitted"]), (&json!(KEY), &Value::Null));
    assert_eq!((&poll(&after)["phase"], &poll(&after)["round"]), (&json!("open"), &json!(1)));
    assert_eq!(csv(&after), csv(&before));
    vote(&mut after, &[2]);
    assert_eq!(csv(&after).lines().count(), 1 + 3 + 3);
    assert!(csv(&after).starts_with(&csv(&before)));
}

#[test]
fn class_stored_by_the_last_release_is_resumed() {
    let saved = r#"{"key":"old","room":{"code":"CODE","join":"join"},"latest":0,"revision":5,"questions":[{"origin":"Prediction",
        "wording":{"title":"T","text":"Q","options":["a","b"],"right":1},"link":null,"is_revealed":false,"is_watched":false,
        "rounds":[{"id":5,"is_open":true,"ballots":{"9":1},"phones":[0,1],"hands":[0,0]}]}]}"#;
    let state = lecture("#/", saved);
    assert_eq!((&update(&state)["key"], &poll(&state)["id"]), (&json!("old"), &json!(5)));
    assert!(class(&state).is_leader() && class(&state).panel().has_counts);
}

#[test]
fn closing_the_room_admits_the_members_that_the_lecturer_saw() {
    let mut state = lecture("#/", "");
    let report = |state: &mut AppState, members: &[u64]| {
        let tally =
            json!({"code": "C", "join": "j", "revision": 0, "phones": 1, "members": members, "ballots": {}});
        state.handle(ClassAction::Reply(tally.to_string().into()));
    };
    report(&mut state, &[4, 5]);
    state.handle(ClassAction::ToggleAdmission);
    // The relay has restarted.
    report(&mut state, &[]);
    assert_eq!((&update(&state)["admitted"], &update(&state)["revision"]), (&json!([4, 5]), &json!(NOW + 1)));
    assert_eq!(class(&state).panel().count, "2 have joined");
    state.handle(ClassAction::ToggleAdmission);
    assert_eq!((&update(&state)["admitted"], &update(&state)["revision"]), (&Value::Null, &json!(NOW + 2)));
}

#[test]
fn new_code_asks_the_question_afresh_and_keeps_the_counts() {
    let mut state = with_three_votes();
    let counts = csv(&state);
    let first_poll = poll(&state);
    state.handle(ClassAction::ToggleAdmission);
    state.handle(ClassAction::StartAfresh("new".into()));
    let update = update(&state);
    assert_eq!(
        [&update["key"], &update["replaces"], &update["admitted"]],
        [&json!("new"), &json!(KEY), &Value::Null]
    );
    assert_eq!((&poll(&state)["phase"], &poll(&state)["round"]), (&json!("open"), &json!(1)));
    assert_ne!(poll(&state)["id"], first_poll["id"]);
    assert_eq!((class(&state).panel().count.as_str(), csv(&state)), ("0 of 0 have answered", counts));
    vote(&mut state, &[1]);
    assert_eq!(csv(&state).matches(r#"?","2","#).count(), 3, "the new votes are round 2");
}

#[test]
fn each_failure_has_its_warning_and_another_browser_can_be_overruled() {
    let mut state = lecture("#/", "");
    for (status, expected) in
        [(None, Warning::Offline), (Some(401), Warning::KeyRequired), (Some(507), Warning::Refused)]
    {
        state.handle(ClassAction::Failure(status));
        assert_eq!(warning(&state), Some(expected));
    }
    let tally = json!({"code": "C", "join": "j", "revision": 5 * NOW, "phones": 0, "ballots": {}});
    state.handle(ClassAction::Reply(tally.to_string().into()));
    assert_eq!(warning(&state), Some(Warning::OtherBrowser));
    state.handle(ClassAction::TakeOver);
    assert_eq!(update(&state)["revision"], 5 * NOW + 1);
}
