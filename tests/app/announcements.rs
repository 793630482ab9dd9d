//! Screen reader announcements cover every step, read narration once, and give enough to answer each question.

use paxoscope::app::{Action, Announcement, AppState, LessonPage, Page, Progress};
use paxoscope::lesson::{Block, Item, index};
use paxoscope::scene::{Safety, Size, safety, stage};
use paxoscope::share::parse_route;

fn opened(hash: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Go(parse_route(hash).expect(hash)));
    assert_eq!(state.problem, None, "{hash}");
    state
}

fn lesson(state: &AppState) -> &LessonPage {
    match &state.page {
        Page::Lesson(page) => page,
        other => panic!("not a lesson: {other:?}"),
    }
}

/// What is said after an action, as the page says it: what was not there before.
fn hear(state: &mut AppState, action: Action) -> String {
    let before = state.aloud();
    state.reduce(action);
    let heard = state.aloud();
    let news = heard.iter().filter(|piece: &&Announcement| !before.contains(piece));
    news.map(|piece| piece.1.as_str()).collect::<Vec<_>>().join(" ")
}

#[test]
fn every_step_of_every_lesson_is_heard_and_its_whole_story_once() {
    let mut state = opened("#/");
    for entry in index() {
        state.reduce(Action::Go(parse_route(&format!("#/lesson/{}/0", entry.slug)).expect("a lesson")));
        let mut told = Vec::new();
        loop {
            let page = lesson(&state);
            // A question that no run answers takes two steps at one stop.
            if let (story, true) = page.story()
                && !page.is_told
            {
                told.extend(story.into_iter().cloned());
            }
            if page.stop == page.course.last_stop() {
                break;
            }
            let words = hear(&mut state, Action::Step);
            assert!(!words.trim().is_empty(), "{}: nobody hears this step", state.address());
        }
        let lesson = &lesson(&state).course.lesson;
        let items = lesson.parts.iter().flat_map(|part| &part.items);
        let prose = items.filter_map(|item| if let Item::Prose(block) = item { Some(block) } else { None });
        let all: Vec<Block> = lesson.intro.iter().chain(prose).cloned().collect();
        assert_eq!(told, all, "{}", lesson.slug);
    }
}

#[test]
fn a_part_that_begins_is_told_without_the_step_before() {
    let mut state = opened("#/lesson/two-proposers/1");
    assert_eq!(
        hear(&mut state, Action::Step),
        "The acceptors promise. Watch each acceptor record (8,A) as its promised ballot, shown as highest proposed."
    );
    let words = hear(&mut state, Action::Step);
    assert!(words.contains("top") && !words.contains("The acceptors promise"), "{words}");
    assert_eq!(hear(&mut state, Action::Select(None)), "", "what is no step is not said");
}

#[test]
fn a_question_is_heard_with_its_answers_and_then_what_came_of_it() {
    let mut state = opened("#/lesson/two-proposers/19");
    let asked = hear(&mut state, Action::Step);
    assert!(asked.contains(" Predict: ") && asked.contains(" 1: ") && asked.contains(" 3: "), "{asked}");
    let told = hear(&mut state, Action::Choose(1));
    assert!(told.contains("mid ignores accept (8,A)"), "what happened: {told}");
    assert!(
        told.contains("Not quite. The answer is “It ignores the message: it promised (9,B)”. top and mid would choose foo"),
        "and what that means: {told}"
    );
    let next = hear(&mut state, Action::Step);
    assert!(!next.contains("Not quite."), "{next}");
}

#[test]
fn a_question_about_any_step_is_heard_and_closing_it_is_not() {
    let mut state = opened("#/lesson/duel/1");
    let asked = hear(&mut state, Action::Guess);
    assert!(asked.starts_with("Predict: What does top do with prepare (8,A) from A? 1: "), "{asked}");
    assert_eq!(hear(&mut state, Action::Close), "");
    hear(&mut state, Action::Guess);
    let right = state.guess.as_ref().expect("a question").prediction.right;
    let told = hear(&mut state, Action::Choose(right + 1));
    // The step has said why.
    assert!(told.contains("prepare (8,A)") && told.ends_with(" Right."), "{told}");
}

#[test]
fn who_leaves_the_path_hears_so_once() {
    let mut state = opened("#/lesson/duel/2");
    let event =
        state.session().expect("a run").history.world().enabled().pop().expect("something else can happen");
    let words = hear(&mut state, Action::Do(event));
    assert!(words.contains("You have left the lesson’s path."), "{words}");
    let words = hear(&mut state, Action::Step);
    assert!(!words.is_empty() && !words.contains("path"), "{words}");
}

#[test]
fn what_is_told_together_is_before_the_hall_together() {
    let state = opened("#/lesson/duel/0");
    let story: Vec<String> = state.narration().into_iter().map(Block::plain).collect();
    assert_eq!(story.len(), 2, "{story:?}");
    assert!(story[0].starts_with("Paxos can fail") && story[1].starts_with("A prepares"), "{story:?}");
}

/// What is chosen, and what the diagram would show of what comes, would answer for whoever is asked.
#[test]
fn while_a_question_waits_nothing_else_tells_the_answer() {
    let mut state = opened("#/lesson/two-proposers/44");
    assert!(state.keeps_secret());
    let view = state.view().expect("a run");
    assert_eq!(safety(&view), Safety::default());
    let drawn = stage(&view, Size { width: 800.0, height: 450.0 });
    assert!(drawn.cards.iter().all(|placed| placed.card.chose.is_none()));
    state.reduce(Action::Choose(2));
    state.reduce(Action::Step);
    let view = state.view().expect("a run");
    assert!(!state.keeps_secret() && safety(&view).chosen_words.contains("bar"));
}
