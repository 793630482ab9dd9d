//! Opening built-in lessons.

use paxoscope::app::{
    Action, AppState, LessonCache, Page, PresenterReport, Problem, Progress, Reading, home, learning_path,
};
use paxoscope::lesson::{Entry, index};
use paxoscope::scene;
use paxoscope::share::Route;
use paxoscope::sim::{Event, MsgId};

fn lesson(slug: &str, stop: usize) -> Route {
    Route::Lesson { slug: slug.to_owned(), stop }
}

/// Returns the state of a new visit to `route`.
fn visit(route: Route) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Go(route));
    state
}

/// Returns two stored runs with their routes: a branch off a lesson's path, and a sandbox opened from a lesson.
fn saved() -> [(Route, String); 2] {
    let at = lesson("two-proposers", 3);
    let cache = LessonCache::full();
    let mut branched = AppState { shelf: cache.clone(), ..AppState::new(Progress::default()) };
    branched.reduce(Action::Go(at.clone()));
    branched.reduce(Action::Do(Event::Drop(MsgId(2))));
    let mut explored = AppState { shelf: cache, ..AppState::new(Progress::default()) };
    explored.reduce(Action::Go(at));
    explored.reduce(Action::Explore);
    explored.reduce(Action::Do(Event::Drop(MsgId(2))));
    [branched, explored].map(|state| (state.route(), state.to_save().expect("a run to store")))
}

#[test]
fn resuming_beyond_the_end_opens_the_last_stop() {
    let progress = Progress { latest: Some(("duel".to_owned(), 100_000)), ..Progress::default() };
    let (title, route) = home(&progress, "").resume.expect("a lesson to resume");
    assert_eq!(Some(title), Entry::find("duel").map(|entry| entry.title));
    let mut state = AppState::new(progress);
    state.reduce(Action::Go(route));
    let Page::Lesson(page) = &state.page else { panic!("{:?}", state.problem) };
    assert_eq!(page.stop, page.course.last_stop());
}

#[test]
fn lesson_opens_immediately() {
    for route in [lesson("multi-paxos", 7), Route::Explore { slug: "duel".to_owned(), stop: 7 }] {
        let state = visit(route.clone());
        assert_eq!((state.route(), state.problem), (route, None));
    }
    assert_eq!(visit(lesson("nowhere", 0)).problem, Some(Problem::NoSuchLesson("nowhere".to_owned())));
}

#[test]
fn stored_run_is_restored_with_its_lesson() {
    for (route, saved) in saved() {
        let mut state = AppState::new(Progress::default());
        state.take_up(&saved);
        assert_eq!(state.kept.latest_run().is_some(), matches!(route, Route::Explore { .. }));
        state.reduce(Action::Go(route));
        assert!(
            state.session().expect("a run").history.events().any(|event| *event == Event::Drop(MsgId(2)))
        );
        assert_eq!(state.to_save(), Some(saved));
    }
}

#[test]
fn every_lesson_plays_to_its_end_with_no_message_missing() {
    let mut state = AppState::new(Progress::default());
    let mut questions = 0;
    for entry in index() {
        state.reduce(Action::Go(lesson(entry.slug, 0)));
        loop {
            assert_no_message_is_missing(&state);
            let Page::Lesson(page) = &state.page else { panic!("{}: {:?}", entry.slug, state.problem) };
            if page.waits_for_answer() {
                questions += 1;
                state.reduce(Action::Choose(1));
            } else if page.stop < page.course.last_stop() {
                state.reduce(Action::Step);
            } else {
                break;
            }
        }
    }
    assert!(questions > index().count() / 2, "{questions}");
    let done =
        home(&state.progress, "").entries().filter(|entry| entry.reading == Some(Reading::Done)).count();
    assert_eq!(
        done,
        index().filter(|entry| !entry.slug.starts_with("course-raft-")).count()
            - learning_path(&state.progress).len(),
        "the course needs its tasks solved"
    );
}

/// A missing message shows as `[some-key]`, and a missing argument as `{$name}`.
fn assert_no_message_is_missing(state: &AppState) {
    let view = state.view().expect("a run");
    let panels = (scene::safety(&view), scene::in_flight(&view, state.marks()), scene::costs(&view));
    let layout = scene::StageLayout::new(
        &view,
        &state.step_group().expect("a run"),
        state.stage_size,
        scene::Medium::Screen,
    );
    let shown = format!("{:?}", (PresenterReport::of(state), layout, panels));
    let is_key =
        |text: &str| text.contains('-') && text.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-'));
    let key = shown.split('[').filter_map(|rest| rest.split_once(']')).find(|(inside, _)| is_key(inside));
    assert!(key.is_none() && !shown.contains("{$"), "{}: {key:?}", state.address());
}
