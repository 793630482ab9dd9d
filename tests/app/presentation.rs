//! Presentation mode: the lecturer's actions, control by a remote alone, and reports to the speaker's window.

use app::{
    AppState, Jump, KeyPress, LessonPage, Navigation, Page, Playback, PlayedLesson, Pointer,
    PresentationAction, PresentationView, PresenterReport, Progress, Quiz, Request, Route, Simulation,
    TimeTab, request_for,
};
use paxoscope::lesson::{Catalogue, parse, run};
use std::rc::Rc;

pub fn opened(hash: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(hash.parse::<Route>().expect(hash)));
    assert_eq!(state.problem, None, "{hash}");
    state
}

pub fn press(state: &mut AppState, key: &str) {
    let press = KeyPress { key: key.to_owned(), ..KeyPress::default() };
    if let Some(action) = request_for(state, &press, None) {
        state.handle(action);
    }
}

fn lesson(state: &AppState) -> &LessonPage {
    match &state.page {
        Page::Lesson(page) => page,
        other => panic!("not a lesson: {other:?}"),
    }
}

fn stop(state: &AppState) -> usize {
    lesson(state).stop
}

/// Returns the label of the large "next" button on a phone.
fn next(state: &AppState) -> String {
    PresenterReport::of(state).expect("a run").next.swap_remove(0)
}

/// A lesson with a question about reasons, which the run cannot answer.
const WHY: &str = "---\ntitle: Numbers\nsummary: Why there are some.\nproposers: A wants foo\n\
    acceptors: top mid bot\n---\n## Why\n```run\nA prepares\n```\n```ask\nWhy does A take a number?\n\
    - It is quicker.\n+ So that a later one counts more.\n= Numbers put attempts in order.\n```\n\
    ```run\ndeliver prepare A -> top\n```\n";

fn at_a_question() -> (AppState, usize) {
    let parsed = parse("why", WHY).expect("a valid lesson");
    let played = run(&parsed).expect("the lesson passes");
    let course = PlayedLesson::new(Rc::new(parsed), played).expect("the lesson replays");
    let mut state = AppState::new(Progress::default());
    state.page = Page::Lesson(LessonPage::new(Rc::new(course), 1));
    let item = state.current_question().expect("a question");
    assert!(lesson(&state).waits_for_answer() && !lesson(&state).is_settled(item));
    (state, item)
}

#[test]
fn step_at_a_question_reveals_the_answer_and_the_next_step_advances() {
    let (mut state, item) = at_a_question();
    assert_eq!(next(&state), "show the answer");
    for command in ["next", "key"] {
        state.handle(state.remote_request(command, None, Some("PageDown")).expect("a step"));
        assert_eq!((stop(&state), state.current_question()), (1, Some(item)), "{command}");
        let page = lesson(&state);
        assert!(page.is_settled(item) && !page.waits_for_answer(), "the answer is revealed");
        assert_eq!((page.answer(item), page.right_answer(item)), (None, Some(1)), "no answer is recorded");
        assert_ne!(next(&state), "show the answer");
        press(&mut state, "PageUp");
        assert_eq!(stop(&state), 1);
        assert!(lesson(&state).waits_for_answer(), "stepping back reopens the question");
    }
    press(&mut state, "PageDown");
    press(&mut state, "PageDown");
    assert_eq!(stop(&state), 2);
    assert!(lesson(&state).is_settled(item), "the revealed answer stays visible");
    press(&mut state, "PageUp");
    state.handle(Simulation::Choose(2));
    assert_eq!(lesson(&state).answer(item), Some(1), "the question can be answered after going back");
    press(&mut state, "PageDown");
    assert_eq!(stop(&state), 2, "an answered question needs no reveal step");
}

#[test]
fn question_followed_by_prose_is_presented() {
    let mut state = opened("#/lesson/duel/47");
    let item = state.current_question().expect("the question about livelock");
    press(&mut state, "PageDown");
    assert!(lesson(&state).is_settled(item));
}

#[test]
fn next_step_settles_a_question_that_the_run_answers() {
    let mut state = opened("#/lesson/phase-two/0");
    while !lesson(&state).waits_for_answer() {
        state.handle(Playback::Step);
    }
    let (at, item) = (stop(&state), state.current_question().expect("a question"));
    assert_eq!(next(&state), "see what happens");
    state.handle(Playback::Step);
    assert_eq!((stop(&state), state.current_question()), (at + 1, Some(item)));
    assert!(lesson(&state).is_settled(item));
}

fn at_end(slug: &str) -> AppState {
    let mut state = opened(&format!("#/lesson/{slug}/0"));
    state.handle(Jump::Last);
    state
}

fn slug(state: &AppState) -> String {
    lesson(state).played.lesson.slug.clone()
}

/// An embedding page decides what comes next, and the last lesson has no successor.
#[test]
fn embedded_lesson_and_last_lesson_have_no_successor() {
    let mut state = at_end("duel");
    assert!(state.neighbour(true).is_some() && state.neighbour(false).is_none());
    state.handle(PresentationAction::Frame);
    assert_eq!(state.neighbour(true), None);
    let last = Catalogue::default().lessons().last().expect("a lesson").slug;
    let mut state = at_end(last);
    let at = stop(&state);
    state.handle(Playback::Step);
    assert_eq!((stop(&state), next(&state)), (at, "nothing left to do".to_owned()));
}

/// A stray digit during a presentation must not leave the lesson's path.
#[test]
fn digits_after_an_answer_do_nothing() {
    let mut state = opened("#/lesson/two-proposers/20");
    press(&mut state, "f");
    press(&mut state, "2");
    let at = stop(&state);
    for digit in ["2", "1", "9"] {
        press(&mut state, digit);
        assert!(lesson(&state).is_on_path(), "{digit}");
        assert_eq!(stop(&state), at);
    }
}

/// The consequence of an answer opens as a separate run, with a way back to the question.
#[test]
fn consequence_run_returns_to_the_question() {
    let mut state = opened("#/lesson/two-proposers/20");
    press(&mut state, "f");
    press(&mut state, "1");
    let at = stop(&state);
    // The page gets such addresses from the lesson cache (see `consequences.rs`).
    let watched = state.session().expect("a run").link().expect("the run fits in a link");
    state.handle(Navigation::Arrive(watched.clone()));
    assert!(matches!(state.page, Page::Sandbox(_)), "{watched}");
    press(&mut state, "r");
    assert_eq!((stop(&state), state.presentation.is_on), (at, true));
}

#[test]
fn remote_steps_through_a_whole_lesson_and_back() {
    let mut state = opened("#/lesson/duel/0");
    press(&mut state, "f");
    assert!(state.presentation.is_on);
    let last = lesson(&state).played.last_stop();
    let (mut stops, mut revealed) = (vec![0], 0);
    while stop(&state) < last {
        press(&mut state, "PageDown");
        stops.push(stop(&state));
        if lesson(&state).is_to_be_told() {
            press(&mut state, "PageDown");
            assert_eq!(
                (Some(&stop(&state)), lesson(&state).is_told),
                (stops.last(), true),
                "the answer is revealed before moving on"
            );
            revealed += 1;
        }
    }
    assert_eq!(revealed, 1, "the run answers the other questions");
    assert_eq!(next(&state), "lesson “Majority quorums and fault tolerance”");
    press(&mut state, "PageDown");
    assert_eq!((stop(&state), slug(&state)), (0, "quorums".to_owned()));
    press(&mut state, "PageUp");
    assert_eq!((stop(&state), slug(&state)), (last, "duel".to_owned()), "one press too many can be reversed");
    stops.dedup();
    for &at in stops.iter().rev().skip(1) {
        press(&mut state, "PageUp");
        assert_eq!(stop(&state), at);
    }
}

#[test]
fn blank_screen_is_restored_by_its_key_or_a_step_key_without_stepping() {
    let mut state = opened("#/lesson/duel/3");
    press(&mut state, ".");
    assert!(!state.presentation.is_blank, "blanking needs presentation mode");
    press(&mut state, "f");
    for key in [".", "b"] {
        press(&mut state, key);
        assert!(state.presentation.is_blank);
        press(&mut state, key);
        assert!(!state.presentation.is_blank);
    }
    for key in ["PageDown", "PageUp", "Escape"] {
        press(&mut state, ".");
        press(&mut state, key);
        assert!(!state.presentation.is_blank, "{key}");
        assert_eq!(stop(&state), 3, "{key}: no step is taken while the screen is blank");
        assert!(state.presentation.is_on, "{key}");
    }
}

#[test]
fn escape_resets_the_pointer_before_ending_the_presentation() {
    let mut state = opened("#/lesson/duel/3");
    press(&mut state, "f");
    press(&mut state, "i");
    assert_eq!(state.presentation.pointer, Pointer::Pen);
    press(&mut state, "w");
    assert_eq!(state.presentation.pointer, Pointer::Spotlight);
    press(&mut state, "Escape");
    assert_eq!((state.presentation.pointer, state.presentation.is_on), (Pointer::Hand, true));
    press(&mut state, "Escape");
    assert!(!state.presentation.is_on);
}

#[test]
fn f5_is_intercepted_only_in_presentation_mode() {
    let mut state = opened("#/lesson/duel/3");
    let f5 = KeyPress { key: "F5".to_owned(), ..KeyPress::default() };
    assert_eq!(request_for(&state, &f5, None), None);
    press(&mut state, "f");
    assert_eq!(request_for(&state, &f5, None), Some(Request::Presentation(PresentationAction::Stay)));
    // One button of a remote sends Escape and F5 in turn.
    press(&mut state, "Escape");
    assert!(!state.presentation.is_on);
    press(&mut state, "F5");
    assert!(state.presentation.is_on);
    // Leaving presentation mode explicitly gives F5 back to the browser.
    press(&mut state, "f");
    state.handle(PresentationAction::Leave);
    assert_eq!(request_for(&state, &f5, None), None);
}

#[test]
fn presentation_views_cycle_and_override_the_open_tab() {
    let mut state = opened("#/lesson/duel/3");
    state.time.is_open = false;
    state.time.tab = TimeTab::Log;
    press(&mut state, "f");
    let mut seen = Vec::new();
    for _ in 0..4 {
        seen.push((
            state.presentation.view,
            state.presentation.has_stage(),
            state.presentation.has_diagram(),
        ));
        press(&mut state, "v");
    }
    assert_eq!(
        seen,
        [
            (PresentationView::Stage, true, false),
            (PresentationView::Diagram, false, true),
            (PresentationView::Both, true, true),
            (PresentationView::Stage, true, false),
        ]
    );
    let time = state.time_in_sight();
    assert_eq!((time.is_open, time.tab), (true, TimeTab::Diagram));
    press(&mut state, "f");
    let time = state.time_in_sight();
    assert_eq!((time.is_open, time.tab), (false, TimeTab::Log), "the panel is restored");
}

#[test]
fn presentation_starts_with_the_given_view() {
    for view in [PresentationView::Both, PresentationView::Diagram, PresentationView::Stage] {
        let mut state = AppState::new(Progress::default());
        state.handle(PresentationAction::Begin(PresentationView::of_key(view.key())));
        assert!(state.presentation.is_on && state.presentation.view == view);
    }
    assert_eq!(PresentationView::of_key(""), PresentationView::Stage);
}

#[test]
fn leaving_full_screen_ends_presenting_but_not_embedding() {
    let mut state = opened("#/lesson/duel/3");
    state.handle(PresentationAction::Frame);
    press(&mut state, "f");
    state.handle(PresentationAction::Leave);
    assert!(!state.presentation.is_on && state.presentation.is_seen());
}

#[test]
fn hand_counts_are_per_answer_and_never_negative() {
    let mut state = opened("#/lesson/duel/0");
    while state.current_question().is_none() {
        state.handle(Playback::Step);
    }
    let item = state.current_question().expect("a question");
    for (choice, by) in [(0, 1), (0, 1), (1, 1), (1, -1), (1, -1)] {
        state.handle(Quiz::Hands { item: Some(item), choice, by });
    }
    let asked = PresenterReport::of(&state).expect("a run").question.expect("a question");
    let hands: Vec<u16> = asked.answers.iter().map(|answer| answer.1).collect();
    assert_eq!(hands, [2, 0, 0]);
    assert_eq!(asked.right, Some(0));
    assert_eq!(asked.text, "How many acceptors will vote for foo?");
}

#[test]
fn explained_mistake_is_the_given_answer_or_the_most_popular_wrong_one() {
    let mut state = opened("#/lesson/duel/0");
    while state.current_question().is_none() {
        state.handle(Playback::Step);
    }
    let item = state.current_question().expect("a question");
    let mistake = |state: &AppState| lesson(state).mistake(item);
    let raise = |state: &mut AppState, choice: usize, by: i16| {
        state.handle(Quiz::Hands { item: Some(item), choice, by });
    };
    assert_eq!(mistake(&state), None);
    raise(&mut state, 0, 30);
    assert_eq!(mistake(&state), None, "the first answer is right");
    raise(&mut state, 1, 2);
    raise(&mut state, 2, 5);
    assert_eq!(mistake(&state), Some(2));
    let mut right = state.clone();
    right.handle(Quiz::Answer { item, choice: 0 });
    assert_eq!(mistake(&right), Some(2), "a right answer does not hide the audience's mistake");
    state.handle(Quiz::Answer { item, choice: 1 });
    assert_eq!(mistake(&state), Some(1));
    let asked = PresenterReport::of(&state).expect("a run").question.expect("a question");
    assert_eq!(asked.consequences[0], "", "{:?}", asked.consequences);
    assert!(asked.consequences[2].starts_with("foo would be chosen"), "{:?}", asked.consequences);
}

#[test]
fn question_stays_visible_until_the_lesson_advances() {
    let mut state = opened("#/lesson/duel/0");
    while state.current_question().is_none() {
        state.handle(Playback::Step);
    }
    let item = state.current_question().expect("a question");
    state.handle(Simulation::Choose(2));
    while lesson(&state).is_undecided(item) {
        assert!(state.current_question().is_some(), "the run has not answered yet");
        state.handle(Playback::Step);
    }
    assert!(state.current_question().is_some(), "the answer is still shown");
    state.handle(Playback::Step);
    assert_eq!(state.current_question(), None);
}

#[test]
fn report_has_the_current_step_its_notes_and_the_next_step() {
    let state = opened("#/lesson/duel/1");
    let report = PresenterReport::of(&state).expect("a run");
    assert_eq!(report.trail.last().map(String::as_str), Some("A prepares ballot (8,A)"));
    assert_eq!((report.at, report.address.as_str()), (1, "#/lesson/duel/1"));
    let story: Vec<&str> = report.story.lines().collect();
    assert!(story[0].starts_with("Paxos can fail"), "{story:?}");
    let prose = "A prepares ballot (proposal number) (8,A). Each acceptor replies with a promise to refuse \
                 lower ballots. Watch its promised ballot.";
    assert_eq!(story[1..], [prose]);
    assert_eq!(report.next.last().map(String::as_str), Some("B prepares ballot (9,B)"));
    assert_ne!(report.step, "");
    assert_eq!(report.notes.len(), 2, "{:?}", report.notes);
    assert_eq!(PresenterReport::of(&opened("#/")), None);
}

#[test]
fn external_commands_allow_only_steps_and_trusted_keys() {
    let state = opened("#/lesson/duel/4");
    assert_eq!(state.remote_request("next", None, None), Some(Request::Playback(Playback::Step)));
    assert_eq!(state.remote_request("goto", Some(7.0), None), Some(Request::Jump(Jump::Seek(7))));
    for at in [None, Some(1.5), Some(-1.0), Some(f64::NAN), Some(f64::INFINITY)] {
        assert_eq!(state.remote_request("goto", at, None), None, "{at:?} is not a step");
    }
    assert_eq!(state.remote_request("key", None, None), None);
    assert_eq!(state.remote_request("key", None, Some("PageUp")), Some(Request::Jump(Jump::Back)));
    for command in ["", "rebuild", "<b>", "Next"] {
        assert_eq!(state.remote_request(command, None, Some("n")), None, "{command}");
    }
}

#[test]
fn external_goto_past_the_end_stops_at_the_last_step() {
    let mut state = opened("#/lesson/duel/0");
    state.handle(state.remote_request("goto", Some(1e9), None).expect("a step"));
    let report = PresenterReport::of(&state).expect("a run");
    assert_eq!(report.at, report.last);
}
