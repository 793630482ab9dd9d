//! Opening built-in lessons.

use app::{
    AppState, LessonCache, Navigation, Page, Playback, PresenterReport, Problem, Progress, Route, Simulation,
};
use paxoscope::lesson::Catalogue;
use paxoscope::scene;
use paxoscope::sim::{Event, MsgId};

fn lesson(slug: &str, stop: usize) -> Route {
    Route::Lesson { slug: slug.to_owned(), stop }
}

/// Returns the state of a new visit to `route`.
fn visit(route: Route) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(route));
    state
}

/// Returns two stored runs with their routes: a branch off a lesson's path, and a sandbox opened from a lesson.
fn saved() -> [(Route, String); 2] {
    let at = lesson("two-proposers", 3);
    let cache = LessonCache::full();
    let mut branched = AppState::new(Progress::default());
    branched.lesson_cache = cache.clone();
    branched.handle(Navigation::Go(at.clone()));
    branched.handle(Simulation::Do(Event::Drop(MsgId(2))));
    let mut explored = AppState::new(Progress::default());
    explored.lesson_cache = cache;
    explored.handle(Navigation::Go(at));
    explored.handle(Navigation::Explore);
    explored.handle(Simulation::Do(Event::Drop(MsgId(2))));
    [branched, explored].map(|state| (state.page.route(), state.to_save().expect("a run to store")))
}

#[test]
fn resuming_beyond_the_end_opens_the_last_stop() {
    let progress = Progress { latest: Some(("duel".to_owned(), 100_000)), ..Progress::default() };
    let (title, route) = progress.resume(Catalogue::default()).expect("a lesson to resume");
    assert_eq!(Some(title), Catalogue::default().find("duel").map(|entry| entry.title));
    let mut state = AppState::new(progress);
    state.handle(Navigation::Go(route));
    let Page::Lesson(page) = &state.page else { panic!("{:?}", state.problem) };
    assert_eq!(page.stop, page.played.last_stop());
}

#[test]
fn lesson_opens_immediately() {
    for route in [lesson("multi-paxos", 7), Route::Explore { slug: "duel".to_owned(), stop: 7 }] {
        let state = visit(route.clone());
        assert_eq!((state.page.route(), state.problem), (route, None));
    }
    assert_eq!(visit(lesson("nowhere", 0)).problem, Some(Problem::NoSuchLesson("nowhere".to_owned())));
}

#[test]
fn stored_run_is_restored_with_its_lesson() {
    for (route, saved) in saved() {
        let mut state = AppState::new(Progress::default());
        state.take_up(&saved);
        assert_eq!(state.kept.latest_run().is_some(), matches!(route, Route::Explore { .. }));
        state.handle(Navigation::Go(route));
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
    for entry in Catalogue::default().lessons() {
        state.handle(Navigation::Go(lesson(entry.slug, 0)));
        loop {
            assert_no_message_is_missing(&state);
            let Page::Lesson(page) = &state.page else { panic!("{}: {:?}", entry.slug, state.problem) };
            if page.waits_for_answer() {
                questions += 1;
                state.handle(Simulation::Choose(1));
            } else if page.stop < page.played.last_stop() {
                state.handle(Playback::Step);
            } else {
                break;
            }
        }
    }
    assert!(questions > Catalogue::default().lessons().count() / 2, "{questions}");
    let done = state.progress.lessons.values().filter(|reached| reached.is_done).count();
    assert_eq!(
        done,
        Catalogue::default().lessons().filter(|entry| !entry.slug.starts_with("course-raft-")).count()
            - state.progress.learning_path(Catalogue::default()).len(),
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
