//! Answers follow their questions when a lecturer edits the course, in `grade` and in the page.

use crate::common::student::{Student, act, in_course, page};
use app::homework::{self, AnswerKey, Caveat, HandIn};
use app::{AppState, CourseAction, Scores};
use paxoscope::lesson::Syllabus;
use serde_json::Value;

const FIVE: &str = "ask\nHow many of five form a majorty?\n- Two\n+ Three\n- Five";
const TWICE: &str = "ask {#twice}\nMay an acceptor vote twice?\n+ Yes\n- No";
const ADOPT: &str = "ask\nWhich vote is adopted?\n- The first\n- The commonest\n+ The highest";
const NEW: &str = "ask\nIs a promise a vote?\n- Yes\n+ No";

type Lessons<'a> = &'a [(&'a str, &'a [&'a str])];

fn course(lessons: Lessons<'_>) -> Syllabus {
    let mut syllabus = Syllabus { built_in: Some([].into()), ..Syllabus::default() };
    for (slug, questions) in lessons {
        let parts =
            questions.iter().map(|question| format!("\n## Part\n\n```{question}\n= That is why.\n```\n"));
        let source =
            "---\ntitle: T\nproposers: A\nacceptors: x\n---\n".to_owned() + &parts.collect::<String>();
        syllabus.sources.insert((*slug).to_owned(), source);
        syllabus.order.push((*slug).to_owned());
    }
    syllabus
}

/// A student who has answered these questions of `week1` rightly.
fn student(questions: &[&str]) -> AppState {
    let mut state = in_course(course(&[("week1", questions)]), "#/lesson/week1");
    while !state.lesson_score().expect("a score").is_complete() {
        act(&mut state, Student::Diligent);
    }
    state
}

fn hand_in(state: &mut AppState) -> Value {
    state.handle(CourseAction::Identify(homework::Student::new("Ada", "1")));
    state.handle(CourseAction::Download("2027-01-15T10:00:00.000Z".to_owned()));
    serde_json::from_str(&state.requests.finished().last().expect("a download").text).expect("JSON")
}

/// The file as commit b6d5466f would have written it.
fn released(mut file: Value) -> Value {
    for response in file["lessons"]["week1"].as_array_mut().expect("responses") {
        response.as_object_mut().expect("a response").remove("fingerprint").expect("a fingerprint");
    }
    file
}

/// Returns a sign for each question (+ right, - wrong, . unanswered), and a ? for each unmatched answer.
fn grade(file: &Value, lessons: Lessons<'_>) -> String {
    let marks = AnswerKey::new(Some(course(lessons)))
        .expect("a key")
        .mark(&HandIn::parse(&file.to_string()).expect("a file"));
    let signs = marks
        .lessons
        .iter()
        .flatten()
        .map(|mark| mark.map_or('.', |mark| if mark.latest { '+' } else { '-' }));
    signs.chain(marks.unmatched.iter().map(|_| '?')).collect()
}

#[test]
fn answer_is_matched_or_reported_after_any_edit() {
    let file = hand_in(&mut student(&[FIVE, TWICE, ADOPT]));
    let corrected = FIVE.replace("majorty", "majority");
    let reworded = FIVE.replace("How many of five form a majorty", "What is a quorum of five");
    let reordered = "ask\nHow many of five form a majorty?\n+ Three\n- Two\n- Five";
    let new_option = FIVE.replace("Three", "Any three");
    let rewritten = "ask {#twice}\nCan it vote again?\n+ It can\n- It cannot";
    let other_id = "ask {#other}\nMay a learner vote?\n+ Yes\n- No";
    let new_key = "ask\nHow many of five form a majorty?\n+ Two\n- Three\n- Five";
    // Each case has the marks of a new file, and then those of a released one.
    let cases: &[(Lessons<'_>, &str, &str)] = &[
        (&[("week1", &[NEW, &corrected, TWICE, ADOPT])], ".+++", ".+++"),
        (&[("week-01", &[FIVE, TWICE, ADOPT])], "+++", "+++"),
        (&[("week-01", &[ADOPT, NEW, &corrected, TWICE])], "+.++", "+.++"),
        (&[("week1", &[NEW]), ("week2", &[FIVE, TWICE, ADOPT])], ".+++", ".+++"),
        (&[("a", &[FIVE]), ("b", &[TWICE, ADOPT])], "+++", "+++"),
        (&[("week1", &[&reworded, TWICE, ADOPT])], "+++", "+++"),
        (&[("week1", &[NEW, &reworded, TWICE, ADOPT])], "..++?", "..++?"),
        (&[("week1", &[reordered, TWICE, ADOPT])], "+++", ".++?"),
        (&[("week1", &[&new_option, TWICE, ADOPT])], "+++", "+++"),
        (&[("week1", &[rewritten, FIVE, ADOPT])], "+++", ".++?"),
        (&[("week1", &[FIVE, other_id, ADOPT])], "+.+?", "+++"),
        (&[("week1", &[FIVE, NEW, ADOPT])], "+.+?", "+.+?"),
        (&[("week1", &[new_key, TWICE, ADOPT])], "-++", "-++"),
        (&[("week1", &[FIVE, ADOPT])], "++?", "++?"),
        (&[("other", &[NEW])], ".???", ".???"),
    ];
    for (lessons, expected, expected_released) in cases {
        let marks = [grade(&file, lessons), grade(&released(file.clone()), lessons)];
        assert_eq!(marks, [*expected, *expected_released], "{lessons:?}");
    }
}

#[test]
fn questions_with_the_same_wording_keep_their_order() {
    let [yes, no] = ["ask\nIs it chosen?\n+ Yes\n- No", "ask\nIs it chosen?\n- Yes\n+ No"];
    assert_eq!(grade(&hand_in(&mut student(&[yes, no])), &[("week1", &[NEW, yes, no])]), ".++");
    let file = hand_in(&mut student(&[yes, no]));
    for file in [released(file.clone()), file] {
        assert_eq!(grade(&file, &[("week1", &[yes, no])]), "++");
        for lessons in [&[("week1", &[yes][..]), ("week2", &[no])][..], &[("week1", &[no])]] {
            let marks = grade(&file, lessons);
            assert!(marks.contains('?') && !marks.contains('-'), "{lessons:?}: {marks}");
        }
    }
    let [yes, no] = [yes.replace("ask", "ask {#a}"), no.replace("ask", "ask {#b}")];
    assert_eq!(grade(&hand_in(&mut student(&[&yes, &no])), &[("week1", &[&no]), ("week2", &[&yes])]), "++");
}

#[test]
fn question_with_a_twin_anywhere_changes_no_mark_unreported() {
    let [yes, no] = ["ask\nIs it chosen?\n+ Yes\n- No", "ask\nIs it chosen?\n- Yes\n+ No"];
    let reworded = "ask\nHas a majority accepted it?\n+ Yes\n- No";
    let mut file = hand_in(&mut student(&[yes, FIVE]));
    file["lessons"]["week2"] = hand_in(&mut student(&[no, ADOPT]))["lessons"]["week1"].take();
    assert_eq!(grade(&file, &[("week1", &[yes, FIVE]), ("week2", &[no, ADOPT])]), "++++");
    assert_eq!(grade(&file, &[("week1", &[reworded, FIVE]), ("week2", &[no, ADOPT])]), "++++");
    assert_eq!(grade(&file, &[("week1", &[FIVE]), ("week2", &[no, ADOPT])]), "+++?");
    assert_eq!(grade(&file, &[("week1", &[no, FIVE]), ("week2", &[yes, ADOPT])]), ".+.+??");
    assert_eq!(grade(&hand_in(&mut student(&[yes])), &[("week1", &[no]), ("week2", &[yes])]), "..?");
}

#[test]
fn rewording_that_changes_the_right_answer_is_reported() {
    let file = hand_in(&mut student(&[TWICE, "ask\nAre 2 of 5 a majority?\n- Yes\n+ No"]));
    let edited: Lessons<'_> = &[(
        "week1",
        &[
            "ask {#twice}\nMust an acceptor vote once?\n- Yes\n+ No",
            "ask\nAre 3 of 5 a majority?\n+ Yes\n- No",
        ],
    )];
    assert_eq!([grade(&file, edited), grade(&released(file), edited)], ["..??", "..??"]);
}

#[test]
fn released_answer_that_may_belong_to_another_question_has_a_caveat() {
    let caveats = |answered: &[&str], edited: &[&str]| -> Vec<_> {
        let file = HandIn::parse(&released(hand_in(&mut student(answered))).to_string()).expect("a file");
        let marks = AnswerKey::new(Some(course(&[("week1", edited)]))).expect("a key").mark(&file);
        marks.lessons[0].iter().map(|mark| mark.expect("a mark").caveat).collect()
    };
    // The second option is right in both the old question and the one that replaces it.
    assert_eq!(caveats(&[FIVE, ADOPT], &[NEW, ADOPT]), [Some(Caveat::MatchedByPlace), None]);
    let [yes, no] = ["ask\nIs it chosen?\n+ Yes\n- No", "ask\nIs it chosen?\n- Yes\n+ No"];
    assert_eq!(caveats(&[yes, no], &[no, yes]), [Some(Caveat::MatchedByOrder); 2]);
}

#[test]
fn page_shows_the_marks_that_grade_gives() {
    let before = student(&[FIVE, TWICE, ADOPT]);
    let stored = Scores::clone(before.scores());
    let progress = before.progress;
    let edited: Lessons<'_> = &[("week-01", &[NEW, FIVE, TWICE, ADOPT])];
    for lessons in [edited, &[("week1", edited[0].1)]] {
        let mut state = in_course(course(lessons), &format!("#/lesson/{}", lessons[0].0));
        state.progress = progress.clone();
        state.handle(CourseAction::Restore(stored.clone()));
        assert!(state.progress.lessons.get(lessons[0].0).is_some_and(|reached| !reached.is_done));
        let saved = state.scores().merge(&stored, &stored);
        state.handle(CourseAction::Restore(saved));
        assert_eq!(state.lesson_score().map(|score| (score.passed, score.total)), Some((3, 4)));
        assert!(
            state.has_point_at_stake() && page(&state).stop == 0,
            "the new question is still to be answered"
        );
        act(&mut state, Student::Diligent);
        assert_eq!(grade(&hand_in(&mut state), lessons), "++++");
    }
}

#[test]
fn repeated_id_gets_a_warning() {
    let warnings = |questions| paxoscope::lesson::warnings(&course(&[("a", questions)]).sources["a"]);
    assert_eq!(warnings(&[TWICE, NEW]), []);
    assert!(warnings(&[TWICE, TWICE])[0].message.contains("has the id \"twice\""));
}

#[test]
fn questions_with_one_text_are_not_confused_when_their_options_are_reordered() {
    const CHOSEN: &str = "ask\nIs a value chosen now?\n+ Yes\n- No";
    const NOT_CHOSEN: &str = "ask\nIs a value chosen now?\n+ No\n- Yes";
    let file = hand_in(&mut student(&[CHOSEN, NOT_CHOSEN]));
    let reversed = ["ask\nIs a value chosen now?\n- No\n+ Yes", "ask\nIs a value chosen now?\n- Yes\n+ No"];
    assert_eq!(grade(&file, &[("week1", &[CHOSEN, NOT_CHOSEN])]), "++");
    assert_eq!(grade(&file, &[("week1", &reversed)]), "..??");
    assert_eq!(grade(&file, &[("week1", &reversed[1..])]), ".??");
}

#[test]
fn released_answer_is_reported_if_renamed_lessons_share_its_question() {
    const CHOSEN: &str = "ask\nIs a value chosen now?\n+ Yes\n- No";
    const NOT_CHOSEN: &str = "ask\nIs a value chosen now?\n- Yes\n+ No";
    let file = released(hand_in(&mut student(&[CHOSEN])));
    assert_eq!(grade(&file, &[("first", &[CHOSEN]), ("second", &[NOT_CHOSEN])]), "..?");
}

/// No option is marked, so the run decides. The first clock jumped to the timer that was fired by hand.
#[test]
fn point_earned_under_the_first_clock_survives() {
    const SOURCE: &str = "---\ntitle: T\nprotocol: raft\nclients: 0\ndelays: 10\ntimeouts: 150\n---\n\n## Part\n\n\
        ```ask\nWhen does the election start?\n- At 0 ms {time = 0 ms}\n- At 150 ms {time = 150 ms}\n= That is why.\n```\n\n\
        ```run\nfire election S1\nwait 20 ms\n```\n";
    let mut syllabus = course(&[("week1", &[])]);
    syllabus.sources.insert("week1".to_owned(), SOURCE.to_owned());
    let mut state = in_course(syllabus.clone(), "#/lesson/week1");
    while !state.lesson_score().expect("a score").is_complete() {
        act(&mut state, Student::Diligent);
    }
    let mut file = hand_in(&mut state);
    let answer_key = AnswerKey::new(Some(syllabus)).expect("a key");
    for (key_in_page, choice, is_right) in [(0, 0, true), (0, 1, false), (1, 1, true)] {
        let response = &mut file["lessons"]["week1"][0];
        response["fingerprint"]["key"] = key_in_page.into();
        response["first"]["choice"] = choice.into();
        response["latest"]["choice"] = choice.into();
        let marks = answer_key.mark(&HandIn::parse(&file.to_string()).expect("a file"));
        assert_eq!(marks.lessons[0][0].map(|mark| mark.latest), Some(is_right), "{key_in_page}, {choice}");
    }
}
