//! The first-visit tour: following its hints completes it, and it is shown only once.

use app::{
    AppState, DialogKind, Jump, LessonPage, Navigation, Page, Playback, Progress, Request, Route, Simulation,
    TourStop, ViewChange,
};
use paxoscope::scene::{Target, Verb};
use paxoscope::sim::Event;

fn opened(hash: &str, progress: Progress) -> AppState {
    let mut state = AppState::new(progress);
    state.handle(Navigation::Go(hash.parse::<Route>().expect(hash)));
    assert_eq!(state.problem, None, "{hash}");
    state
}

fn first_visit() -> AppState {
    opened("#/lesson/first-minute/0", Progress::default())
}

/// Returns the action of the control that the hint points to.
fn press(stop: TourStop) -> Request {
    match stop {
        TourStop::Begin | TourStop::GoOn => Request::Playback(Playback::Step),
        TourStop::Message(id) | TourStop::Doomed(id) => {
            Request::View(ViewChange::Select(Some(Target::Message(id))))
        }
        TourStop::Deliver => Request::Simulation(Simulation::Apply(Verb::Deliver, None)),
        TourStop::Drop => Request::Simulation(Simulation::Apply(Verb::Drop, None)),
    }
}

/// Whether the last step delivered a reply to the node that took the first step.
fn has_promise(page: &LessonPage) -> bool {
    let history = &page.session.history;
    let last = history.moment(history.cursor()).step.as_ref().expect("a step");
    let answer = last.consumed.as_ref().expect("a message");
    matches!(history.events().next(), Some(Event::Act(asker, _)) if *asker == answer.to)
}

#[test]
fn following_the_hints_shows_a_reply_and_a_drop_on_the_lessons_path() {
    let mut state = first_visit();
    let mut hints = Vec::new();
    while let Some(stop) = state.tour() {
        hints.push(stop.key());
        assert!(hints.len() < 20, "{hints:?}");
        state.handle(press(stop));
    }
    assert_eq!(hints, ["begin", "message", "deliver", "doomed", "drop", "go-on"]);
    let Page::Lesson(page) = &state.page else { panic!("a lesson") };
    assert!(page.is_on_path(), "the manual steps match the script");
    let events: Vec<&Event> = page.session.history.events().take(page.session.history.position()).collect();
    assert!(
        matches!(events[..], [Event::Act(..), Event::Deliver(_), Event::Drop(_), Event::Deliver(_)]),
        "{events:?}"
    );
    assert_eq!(page.session.history.world().in_flight().len(), 1, "only the message to A2 is left");
    assert!(has_promise(page), "the proposer has received a promise");
    assert!(state.progress.has_toured);
}

#[test]
fn stepping_alone_completes_the_tour() {
    let mut state = first_visit();
    let mut steps = 0;
    while state.tour().is_some() {
        state.handle(Playback::Step);
        steps += 1;
        assert!(steps < 10);
    }
    assert!(steps > 3 && state.progress.has_toured);
}

#[test]
fn stepping_back_restores_the_previous_hint() {
    let mut state = first_visit();
    state.handle(Playback::Step);
    let second = state.tour();
    assert!(matches!(second, Some(TourStop::Message(_))));
    state.handle(press(second.expect("a hint")));
    assert_eq!(state.tour(), Some(TourStop::Deliver));
    state.handle(ViewChange::Select(None));
    assert_eq!(state.tour(), second);
    state.handle(Jump::Back);
    assert_eq!(state.tour(), Some(TourStop::Begin));
}

#[test]
fn escape_ends_the_tour_permanently_and_help_restarts_it() {
    let mut state = first_visit();
    state.handle(Playback::Step);
    state.handle(ViewChange::Close);
    assert_eq!(state.tour(), None);
    state.handle(Jump::First);
    assert_eq!(state.tour(), None);
    let stored = Progress::from_text(&state.progress.to_text()).expect("valid progress");
    let mut next = opened("#/lesson/first-minute/0", stored);
    assert_eq!(next.tour(), None, "the tour stays off on the next visit");
    next.handle(Navigation::Go("#/sandbox".parse::<Route>().expect("an address")));
    next.handle(ViewChange::ToggleDialog(DialogKind::Help));
    next.handle(ViewChange::Tour(true));
    assert_eq!((next.tour(), next.dialog), (Some(TourStop::Begin), None));
}

#[test]
fn tour_starts_only_at_the_first_step_of_the_first_lesson() {
    for hash in ["#/lesson/first-minute/3", "#/lesson/two-proposers/0", "#/sandbox", "#/"] {
        assert_eq!(opened(hash, Progress::default()).tour(), None, "{hash}");
    }
}

#[test]
fn tour_completes_off_the_lessons_path() {
    let mut state = first_visit();
    state.handle(Playback::Step);
    // Deliver the last message instead of the first.
    let last = state.session().expect("a run").history.world().in_flight().last().expect("a message").id;
    state.handle(Simulation::Do(Event::Deliver(last)));
    let mut presses = 0;
    while let Some(stop) = state.tour() {
        state.handle(press(stop));
        presses += 1;
        assert!(presses < 10, "{stop:?}");
    }
    let Page::Lesson(page) = &state.page else { panic!("a lesson") };
    assert!(has_promise(page), "the proposer has received a promise");
    assert_eq!(state.problem, None);
}
