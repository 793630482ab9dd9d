//! Feedback on answers, scores, and the review of missed questions.

use crate::common::student::{Student, act, at, page, take_course};
use app::{
    AppState, CourseAction, Jump, MessageAction, Navigation, Playback, PresentationAction, Progress, Quiz,
    Reading, Request, Scores, Section, Simulation, TaskAction, TaskStatus,
};
use paxoscope::check::{Property, judge};
use paxoscope::lesson::{Catalogue, Item, PracticeRole};
use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};

fn finished(state: &AppState) -> usize {
    state
        .progress
        .learning_path(Catalogue::default())
        .iter()
        .filter(|lesson| lesson.reading == Reading::Done)
        .count()
}

fn total(state: &AppState) -> (u32, u32, u32) {
    let score: app::Score = state
        .progress
        .learning_path(Catalogue::default())
        .iter()
        .map(|lesson| lesson.score(state.scores()))
        .sum();
    (score.passed, score.missed, score.total)
}

#[test]
fn correct_answers_finish_every_lesson_and_lead_to_the_test() {
    let state = take_course(Student::Diligent);
    let (passed, missed, all) = total(&state);
    assert_eq!((finished(&state), passed, missed), (24, all, 0));
    assert_eq!(state.page.section(), Some(&Section::Test(1)));
}

#[test]
fn wrong_answers_finish_nothing_and_all_come_back() {
    let mut state = take_course(Student::Careless);
    let (passed, missed, all) = total(&state);
    assert_eq!((finished(&state), passed, missed), (0, 0, all));
    assert!(
        state
            .progress
            .learning_path(Catalogue::default())
            .iter()
            .all(|lesson| !lesson.is_ahead(state.scores()))
    );
    state.handle(CourseAction::Review);
    assert_eq!(state.review_left(), Some(all as usize));
    while state.session().is_some() {
        assert!(state.review_left().is_some());
        act(&mut state, Student::Diligent);
    }
    assert_eq!((finished(&state), total(&state)), (24, (all, 0, all)));
    assert_eq!(state.page.section(), Some(&Section::LEARN));
}

#[test]
fn review_of_one_lesson_returns_to_its_end() {
    let mut state = at("#/lesson/course-phases");
    while page(&state).stop < page(&state).played.last_stop() {
        act(&mut state, Student::Careless);
    }
    state.handle(CourseAction::Review);
    assert_eq!(state.review_left(), Some(4));
    while state.review_left().is_some() {
        act(&mut state, Student::Diligent);
    }
    assert_eq!((page(&state).stop, finished(&state)), (page(&state).played.last_stop(), 1));
}

#[test]
fn presentation_records_no_score() {
    let mut state = at("#/lesson/course-phases");
    state.handle(Request::Presentation(PresentationAction::Present));
    for _ in 0..12 {
        act(&mut state, Student::Careless);
    }
    assert_eq!(**state.scores(), Scores::default());
}

#[test]
fn lessons_finished_in_an_earlier_version_stay_finished() {
    let json = r#"{"lessons":[["course-problem",{"stop":19,"done":true}],["course-attempts",{"stop":23,"done":true}],
                   ["course-phases",{"stop":7,"done":false}]]}"#;
    let mut state = AppState::new(Progress::from_storage(json, ""));
    state.handle(Navigation::Arrive("#/lesson/course-problem/9".to_owned()));
    let path = state.progress.learning_path(Catalogue::default());
    assert_eq!(finished(&state), 4, "three lessons replace course-attempts");
    assert_eq!(path[5].route.to_string(), "#/lesson/course-phases/7");
}

#[test]
fn scores_round_trip_and_merge_across_tabs() {
    let practise = |scores: &Scores, seed, is_right| {
        let mut state = at("#/");
        state.handle(CourseAction::Restore(scores.clone()));
        state.handle(CourseAction::Practise { role: PracticeRole::Learner, seed, is_right });
        Scores::clone(state.scores())
    };
    let base = Scores::clone(take_course(Student::Careless).scores());
    assert_eq!(Scores::from_json(&base.to_json()), base);
    let here = practise(&practise(&base, 1, false), 1, true);
    let there = practise(&base, 2, true);
    let merged = here.merge(&base, &there);
    assert_eq!(merged, practise(&there, 1, false), "only the first answer to an exercise counts");
    assert_eq!(merged.next_exercise(PracticeRole::Learner, 0), 3);
    assert_eq!(Scores::from_json("[1"), Scores::default());
}

/// Opens the question about P1's late accept, and answers that A2 accepts it.
fn after_wrong_answer() -> AppState {
    let mut state = at("#/lesson/course-phases/15");
    state.handle(Simulation::Choose(1));
    state
}

#[test]
fn feedback_explains_the_given_answer_before_the_correct_one() {
    let (_, text) = after_wrong_answer().announcements().pop().expect("feedback");
    let places = ["You answered “It votes", "That would choose x", "The answer is “It refuses", "A2 told P2"]
        .map(|part| text.find(part).unwrap_or_else(|| panic!("{part}: {text}")));
    assert!(places.is_sorted(), "{text}");
}

#[test]
fn consequence_plays_from_the_mistake_to_the_damage() {
    let mut state = after_wrong_answer();
    let lesson = page(&state);
    let Item::Ask(question) = &lesson.visible()[state.current_question().unwrap()] else {
        panic!("a question")
    };
    let (address, asked) = (question.choices[0].consequence.address.clone(), lesson.at().events - 1);
    for _visit in 0..2 {
        state.handle(Navigation::Arrive(address.clone()));
        let session = state.session().unwrap();
        assert_eq!((session.history.position(), session.is_playing), (asked, true));
        while state.session().unwrap().is_playing {
            assert!(judge(Property::Agreement, state.session().unwrap().history.world()).holds());
            state.handle(Playback::Tick);
        }
        assert!(!judge(Property::Agreement, state.session().unwrap().history.world()).holds());
        state.handle(Navigation::Return);
    }
}

#[test]
fn takeaway_is_hidden_until_the_last_question_is_answered() {
    let mut state = at("#/lesson/course-ballots");
    state.handle(app::Jump::Last);
    let shows_it = |state: &AppState| state.narration().iter().any(|it| it.plain().starts_with("Takeaway"));
    assert!(!shows_it(&state) && !state.narration().is_empty());
    state.handle(Simulation::Choose(1));
    assert!(shows_it(&state));
}

/// Returns a random gesture on the stage, the transport or the question.
fn gesture(state: &AppState, rng: &mut TestRng) -> Request {
    let (page, moves) = (page(state), page(state).session.history.world().progress());
    match rng.random_range(0..13) {
        0 => Jump::Seek(rng.random_range(0..page.played.last_stop())).into(),
        1 => Jump::NextPart.into(),
        2 => Playback::TravelTo(rng.random_range(0..page.session.history.line().len())).into(),
        3 => Jump::Back.into(),
        4 => Simulation::Finish(None).into(),
        5 => Simulation::Choose(rng.random_range(1..4)).into(),
        6 => [TaskAction::Show, TaskAction::Retry][rng.random_range(0..2)].into(),
        7 if !moves.is_empty() => Simulation::Do(moves[rng.random_range(0..moves.len())].clone()).into(),
        8 if page.stop < page.played.last_stop() => Playback::Step.into(),
        9 => Playback::Undo.into(),
        10 if page.stop < page.played.last_stop() => Quiz::Skip.into(),
        _ => Simulation::Round(MessageAction::Deliver, None).into(),
    }
}

#[test]
fn item_is_missed_only_if_it_was_open_and_answered_or_skipped() {
    let (mut rng, mut misses) = (TestRng::deterministic_rng(RngAlgorithm::ChaCha), 0);
    for slug in
        Progress::default().learning_path(Catalogue::default()).iter().flat_map(|it| [it.entry.slug; 4])
    {
        let mut state = at(&format!("#/lesson/{slug}"));
        for _ in 0..80 {
            let (request, before) = (gesture(&state, &mut rng), state.lesson_score().unwrap().missed);
            let is_asked = page(&state).open_question().is_some();
            let is_set = state.task().is_some_and(|task| !task.status.is_reached());
            let may_miss = match request {
                Request::Simulation(Simulation::Choose(_)) => is_asked,
                Request::Quiz(Quiz::Skip) => is_asked || is_set,
                Request::Task(TaskAction::Show) => is_set,
                _ => false,
            };
            state.handle(request.clone());
            let added = state.lesson_score().unwrap().missed.saturating_sub(before);
            assert!(added <= may_miss.into(), "{slug}: {request:?}");
            misses += added;
        }
    }
    assert!(misses > 20, "{misses}");
}

#[test]
fn gesture_that_solves_a_task_stops_there() {
    let mut state = crate::common::student::at_task("second-vote");
    let before = state.lesson_score().unwrap();
    state.handle(Simulation::Do(
        page(&state).played.run.events[page(&state).session.history.position()].clone(),
    ));
    while state.task().is_some_and(|task| task.status == TaskStatus::Begun) {
        state.handle(Simulation::Round(MessageAction::Deliver, None));
    }
    let after = state.lesson_score().unwrap();
    assert_eq!(
        (state.task().unwrap().status, after.passed, after.missed),
        (TaskStatus::Solved, 1, before.missed)
    );
}

#[test]
fn retry_shuffles_the_options_and_keeps_the_first_attempt() {
    let mut state = after_wrong_answer();
    state.handle(Navigation::Go(app::Route::Section(Section::LEARN)));
    state.handle(CourseAction::Review);
    let (item, question) = page(&state).open_question().unwrap();
    let order = state.option_order().of(item, question.choices.len());
    assert!(order.iter().enumerate().all(|(place, choice)| place != *choice), "{order:?}");
    let right = order.iter().position(|&choice| Some(choice) == page(&state).right_answer(item)).unwrap();
    state.handle(Simulation::Choose(right + 1));
    state.handle(CourseAction::Restore(Scores::from_json(&state.scores().to_json())));
    let scores =
        [state.lesson_score(), state.first_lesson_score()].map(|it| (it.unwrap().passed, it.unwrap().missed));
    assert_eq!(scores, [(1, 0), (0, 1)]);
}
