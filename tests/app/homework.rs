//! The hand-in file, and its marking.

use crate::common::student::{Student, act, at, at_task, page, take_course};
use crate::common::student::{hear, in_course};
use app::homework::{self, AnswerKey, Caveat, HandIn, HandInError, ItemMark, Marks};
use app::{
    AppState, CourseAction, LabAction, LabRecord, LocaleSource, Navigation, PreferenceChange, Scores,
    Transfer, Work, exam,
};
use paxoscope::lesson::Syllabus;
use paxoscope::protocol::script::LabStage;
use serde_json::{Value, json};

const HEAD: &str = "---\ntitle: Tea\nproposers: A wants tea\nacceptors: x y z\n---\n";
const QUESTION: &str = "\n## Majorities\n\n```ask\nHow many of three?\n- One\n+ Two\n= That is why.\n```\n";
const OTHER_QUESTION: &str =
    "\n## Crashes\n\n```ask\nHow many may crash?\n+ One\n- Two\n= That is why.\n```\n";
const TASK: &str = "\n## Promises\n\n```task\nGet a promise from x.\ngoal: x: promised = (1,A)\nforbid: crash\nhint: Prepare.\n= That is why.\n```\n\n```run\nA prepares\ndeliver prepare A -> x\n```\n";

fn course(parts: &[&str]) -> Syllabus {
    Syllabus {
        order: vec!["tea".to_owned()],
        sources: [("tea".to_owned(), HEAD.to_owned() + &parts.concat())].into(),
        built_in: Some([].into()),
        ..Syllabus::default()
    }
}

fn key(course: Option<Syllabus>) -> AnswerKey {
    AnswerKey::new(course).unwrap_or_else(|error| panic!("{error:?}"))
}

fn hand_in(state: &mut AppState) -> Value {
    state.handle(CourseAction::Identify(homework::Student::new(" Zoë ", "s-007")));
    state.handle(CourseAction::Download("2027-01-15T10:00:00.000Z".to_owned()));
    let download = state.requests.finished().last().expect("a download");
    assert_eq!(download.name, "paxoscope-s007.json");
    serde_json::from_str(&download.text).expect("JSON")
}

fn mark(key: &AnswerKey, file: &Value) -> Marks {
    key.mark(&HandIn::parse(&file.to_string()).expect("a hand-in file"))
}

/// The numbers of right first and latest answers.
fn points(marks: &Marks) -> (usize, usize) {
    let count =
        |is_right: fn(&&ItemMark) -> bool| marks.lessons.iter().flatten().flatten().filter(is_right).count();
    (count(|mark| mark.first), count(|mark| mark.latest))
}

fn take_lesson(state: &mut AppState, student: Student) {
    for _ in 0..20 {
        act(state, student);
    }
    assert_eq!(page(state).stop, page(state).played.last_stop());
}

fn finished_course() -> (AnswerKey, Value) {
    let mut state = in_course(course(&[QUESTION, TASK]), "#/lesson/tea");
    take_lesson(&mut state, Student::Diligent);
    (key(Some(course(&[QUESTION, TASK]))), hand_in(&mut state))
}

#[test]
fn marks_agree_with_the_page_in_every_lesson_and_language() {
    let key = key(None);
    let total: usize = key.lessons().iter().map(|lesson| lesson.items.len()).sum();
    assert_eq!(points(&mark(&key, &hand_in(&mut take_course(Student::Careless)))), (0, 0));
    let mut state = at("#/lesson/course-problem");
    state.handle(PreferenceChange::Language("de".to_owned(), LocaleSource::Person));
    while state.session().is_some() {
        act(&mut state, Student::Diligent);
    }
    assert_eq!(points(&mark(&key, &hand_in(&mut state))), (total, total));
}

#[test]
fn review_in_a_course_changes_only_the_latest_answers() {
    let mut state = in_course(course(&[QUESTION, TASK]), "#/lesson/tea");
    take_lesson(&mut state, Student::Careless);
    assert_eq!(state.lesson_score().map(|score| (score.missed, score.total)), Some((2, 2)));
    state.handle(CourseAction::Review);
    take_lesson(&mut state, Student::Diligent);
    let marks = mark(&key(Some(course(&[QUESTION, TASK]))), &hand_in(&mut state));
    assert_eq!((points(&marks), marks.lessons[0][0].and_then(|mark| mark.first_choice)), ((0, 2), Some(0)));
}

#[test]
fn run_counts_only_if_it_solves_its_task_with_allowed_moves() {
    let (key, file) = finished_course();
    let moves = file["lessons"]["tea"][1]["latest"]["run"].as_array().expect("a run").clone();
    let [prepare, deliver] = &moves[..] else { panic!("{moves:?}") };
    let (crash, wipe) = (json!({"event": "crash", "node": "z"}), json!({"event": "wipe", "node": "z"}));
    let outcome = |run: Value| {
        let mut file = file.clone();
        file["lessons"]["tea"][1]["latest"] = json!({ "run": run });
        mark(&key, &file).lessons[0][1].map(|mark| (mark.latest, mark.caveat))
    };
    assert_eq!(outcome(json!([prepare, {"event": "drop", "message": 2}, deliver])), Some((true, None)));
    for run in [
        json!([]),
        json!([prepare]),
        json!([deliver]),
        json!([crash, prepare, deliver]),
        json!([wipe, prepare, deliver]),
        json!([7]),
    ] {
        assert_eq!(outcome(run.clone()), Some((false, Some(Caveat::FailedReplay))), "{run}");
    }
}

#[test]
fn stored_scores_and_repeated_answers_earn_nothing() {
    let (key, mut file) = finished_course();
    let answer = file["lessons"]["tea"][0].clone();
    file["lessons"]["tea"] = json!([answer, answer, answer]);
    assert_eq!(points(&mark(&key, &file)), (1, 1));

    let mut state = at("#/");
    let stored = r#"{"lessons":{"tea":{"0":"passed","1":"passed"}},"tests":{"1":{"score":{"passed":13,"missed":0,"total":13}}}}"#;
    state.handle(CourseAction::Restore(Scores::from_json(stored)));
    let marks = mark(&key, &hand_in(&mut state));
    assert_eq!((points(&marks), marks.test), ((0, 0), None));
}

#[test]
fn miss_from_an_earlier_release_stays_the_first_attempt() {
    let mut state = in_course(course(&[QUESTION, TASK]), "#/lesson/tea");
    state.handle(CourseAction::Restore(Scores::from_json(
        r#"{"lessons":{"tea":{"0":"missed","1":"passed"}}}"#,
    )));
    take_lesson(&mut state, Student::Diligent);
    assert_eq!(points(&mark(&key(Some(course(&[QUESTION, TASK]))), &hand_in(&mut state))), (1, 2));
}

#[test]
fn answers_follow_their_questions_when_a_lesson_is_edited() {
    let (_, file) = finished_course();
    let marks = |parts: &[&str]| {
        let marks = mark(&key(Some(course(parts))), &file).lessons.remove(0);
        marks.iter().map(|mark| mark.map(|mark| (mark.latest, mark.caveat))).collect::<Vec<_>>()
    };
    let right = Some((true, None));
    assert_eq!(marks(&[OTHER_QUESTION, QUESTION, TASK]), [None, right, right]);
    assert_eq!(
        marks(&[&QUESTION.replace("three", "3"), TASK]),
        [Some((true, Some(Caveat::Reworded))), right]
    );
    assert_eq!(
        marks(&[&QUESTION.replace("- One\n+ Two", "+ One\n- Two"), TASK]),
        [Some((false, None)), right]
    );
}

#[test]
fn personal_test_counts_only_the_seed_of_the_students_number() {
    let seed = homework::Student::new("", "S 007").test_seed().expect("a seed");
    let mut state = at("#/");
    for (seed, answered) in [(1, 13), (seed, 5)] {
        for (problem, it) in exam(seed).iter().enumerate().take(answered) {
            state.handle(CourseAction::Select { seed, problem, answer: it.correct });
        }
    }
    let (file, mut personal) = (hand_in(&mut state), course(&[]));
    personal.personal_test = true;
    personal.order.clear();
    let score = |course| {
        mark(&key(course), &file).test.map(|test| test.iter().filter(|it| **it == Some(true)).count())
    };
    assert_eq!((score(None), score(Some(personal))), (Some(13), Some(5)));
}

#[test]
fn course_can_withhold_the_labs_solutions() {
    let mut syllabus = course(&[QUESTION]);
    syllabus.hides_solutions = true;
    let mut state = in_course(syllabus, "#/lab/promise");
    state.handle(LabAction::Solve);
    assert_eq!(&*state.lab_view().expect("the lab").source, LabStage::Promise.starting_code());
    for (asked, opened) in
        [("crash", LabStage::Promise), ("decide", LabStage::Choose), ("whole", LabStage::Whole)]
    {
        state.handle(Navigation::Arrive(format!("#/lab/{asked}")));
        assert_eq!((state.lab_stage(), state.notice.is_some()), (Some(opened), asked != "whole"));
    }
    state.handle(LabAction::Load(LabRecord::from_json(r#"{"promise":{"code":"","passed":true}}"#)));
    state.handle(Navigation::Arrive("#/lab/accept".to_owned()));
    assert_eq!(state.lab_stage(), Some(LabStage::Accept));
}

#[test]
fn test_that_one_tab_has_finished_cannot_be_retaken_in_another() {
    let (mut first, mut second) = (at("#/learn/test/1"), at("#/learn/test/1"));
    first.handle(CourseAction::HandIn(1));
    second.handle(CourseAction::Select { seed: 1, problem: 0, answer: exam(1)[0].correct });
    let mut unaware = second.clone();
    unaware.handle(CourseAction::HandIn(1));
    assert_eq!(unaware.scores().merge(&Scores::default(), first.scores()), **first.scores());
    hear(&mut second, Work::Scores, &first.scores().to_json());
    assert_eq!(second.scores(), first.scores());
}

#[test]
fn work_from_other_tabs_and_backups_is_handed_in() {
    let mut first = at_task("quorums");
    while page(&first).played.lesson.slug == "course-quorums" {
        act(&mut first, Student::Diligent);
    }
    let expected = hand_in(&mut first)["lessons"].take();
    let merged = Scores::default().merge(&Scores::default(), &Scores::from_json(&first.scores().to_json()));
    assert_eq!(merged, **first.scores());

    let mut second = at("#/lab/accept");
    second.handle(LabAction::Edit("// mine".into()));
    hear(&mut second, Work::Scores, &merged.to_json());
    let file = hand_in(&mut second);
    assert_eq!((&file["lessons"], &file["lab"]["accept"]["code"]), (&expected, &json!("// mine")));
    second.handle(Transfer::Import(file.to_string().into()));
    assert!(format!("{:?}", second.problem).contains("hand-in file"));
}

#[test]
fn other_files_are_refused_with_their_cause() {
    let text = finished_course().1.to_string();
    let cause = |text: &str| HandIn::parse(text).err();
    assert_eq!(cause(&format!(" {text}\r\n")), None);
    assert_eq!(cause(" \n"), Some(HandInError::Empty));
    assert_eq!(cause("[1]"), Some(HandInError::Foreign));
    assert_eq!(cause(r#"{"paxoscope-backup":1}"#), Some(HandInError::Backup));
    assert_eq!(cause(r#"{"paxoscope-hand-in":2}"#), Some(HandInError::Newer(2)));
    for damaged in [&text[..text.len() / 2], &text.replace("s-007", " - ")] {
        assert!(matches!(cause(damaged), Some(HandInError::Damaged(_))), "{damaged}");
    }
}

/// The file has the solutions of commit b6d5466f for the tasks that have changed since.
#[test]
fn solutions_of_earlier_tasks_keep_their_points() {
    let mut file = hand_in(&mut at("#/"));
    file["lessons"] = serde_json::from_str(include_str!("../compat/earlier-task-runs.json")).expect("JSON");
    let syllabus = Syllabus {
        order: file["lessons"].as_object().expect("lessons").keys().cloned().collect(),
        ..Syllabus::default()
    };
    let key = key(Some(syllabus));
    assert_eq!(points(&mark(&key, &file)), (0, 16));
    file["lessons"]["course-gaps"][0]["latest"]["run"].as_array_mut().expect("moves").truncate(3);
    assert_eq!(points(&mark(&key, &file)), (0, 15));
}

#[test]
fn solution_of_a_rewritten_lesson_keeps_its_point() {
    let earlier = include_str!("../../static/earlier-lessons/safe-reads.md");
    let own = Syllabus { sources: [("tea".to_owned(), earlier.to_owned())].into(), ..course(&[]) };
    let mut state = in_course(own, "#/lesson/tea");
    while state.session().is_some() && page(&state).stop < page(&state).played.last_stop() {
        act(&mut state, Student::Diligent);
    }
    let mut file = hand_in(&mut state);
    let solution = file["lessons"]["tea"][3]["latest"].take();
    let response = json!({"item": {"position": 3}, "first": solution, "latest": solution});
    file["lessons"] = json!({"safe-reads": [response]});
    let key = key(Some(Syllabus { order: vec!["safe-reads".to_owned()], ..Syllabus::default() }));
    assert_eq!(points(&mark(&key, &file)), (1, 1));
    file["lessons"]["safe-reads"][0]["latest"]["run"].as_array_mut().expect("moves").truncate(3);
    assert_eq!(points(&mark(&key, &file)), (1, 0));
}
