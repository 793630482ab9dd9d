//! Screen reader announcements cover every step, read narration once, and give enough to answer each question.

use app::{
    Announcement, AppState, LessonPage, Navigation, Page, Playback, Progress, Quiz, Request, Route,
    Simulation, ViewChange,
};
use paxoscope::lesson::{Block, Catalogue, Item};
use paxoscope::scene::{Medium, Safety, Size, StageLayout, safety};

fn opened(hash: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(hash.parse::<Route>().expect(hash)));
    assert_eq!(state.problem, None, "{hash}");
    state
}

fn lesson(state: &AppState) -> &LessonPage {
    match &state.page {
        Page::Lesson(page) => page,
        other => panic!("not a lesson: {other:?}"),
    }
}

/// Applies `action` and returns the announcements that it adds, joined by spaces.
fn announce(state: &mut AppState, action: Request) -> String {
    let before = state.announcements();
    state.handle(action);
    let after = state.announcements();
    let added = after.iter().filter(|announcement: &&Announcement| !before.contains(announcement));
    added.map(|announcement| announcement.1.as_str()).collect::<Vec<_>>().join(" ")
}

#[test]
fn every_step_is_announced_and_narration_is_read_once() {
    let mut state = opened("#/");
    for entry in Catalogue::default().lessons() {
        state
            .handle(Navigation::Go(format!("#/lesson/{}/0", entry.slug).parse::<Route>().expect("a lesson")));
        let mut narrated = Vec::new();
        loop {
            let page = lesson(&state);
            // A question that the run does not answer takes two steps at the same stop.
            if let (story, true) = page.story()
                && !page.is_to_be_told()
            {
                narrated.extend(story.into_iter().cloned());
            }
            if page.stop == page.played.last_stop() && !page.is_to_be_told() {
                break;
            }
            let announced = announce(&mut state, Request::Playback(Playback::Step));
            assert!(!announced.trim().is_empty(), "{}: the step is not announced", state.address());
        }
        let lesson = &lesson(&state).played.lesson;
        let items = lesson.parts.iter().flat_map(|part| &part.items);
        let prose = items.filter_map(|item| if let Item::Prose(block) = item { Some(block) } else { None });
        let all: Vec<Block> = lesson.intro.iter().chain(prose).cloned().collect();
        assert_eq!(narrated, all, "{}", lesson.slug);
    }
}

#[test]
fn new_part_is_announced_without_the_previous_step() {
    let mut state = opened("#/lesson/two-proposers/1");
    assert_eq!(
        announce(&mut state, Request::Playback(Playback::Step)),
        "The acceptors promise. Watch each acceptor record (8,A) as its promised ballot."
    );
    let announced = announce(&mut state, Request::Playback(Playback::Step));
    assert!(announced.contains("top") && !announced.contains("The acceptors promise"), "{announced}");
    assert_eq!(announce(&mut state, Request::View(ViewChange::Select(None))), "", "only steps are announced");
}

#[test]
fn question_is_announced_with_its_choices_then_its_outcome() {
    let mut state = opened("#/lesson/two-proposers/19");
    let asked = announce(&mut state, Request::Playback(Playback::Step));
    assert!(asked.contains(" Predict: ") && asked.contains(" 1: ") && asked.contains(" 3: "), "{asked}");
    let outcome = announce(&mut state, Request::Simulation(Simulation::Choose(1)));
    assert!(outcome.contains("mid ignores accept (8,A)"), "the step is announced: {outcome}");
    assert!(
        outcome.contains(
            "Not quite. You answered “It votes: ballot 8 was prepared first”. top and mid would choose foo"
        ),
        "the feedback is announced: {outcome}"
    );
    let next = announce(&mut state, Request::Playback(Playback::Step));
    assert!(!next.contains("Not quite."), "{next}");
}

#[test]
fn step_prediction_is_announced_but_closing_it_is_not() {
    let mut state = opened("#/lesson/duel/1");
    let asked = announce(&mut state, Request::Quiz(Quiz::TogglePrediction));
    assert!(asked.starts_with("Predict: What does top do with prepare (8,A) from A? 1: "), "{asked}");
    assert_eq!(announce(&mut state, Request::View(ViewChange::Close)), "");
    announce(&mut state, Request::Quiz(Quiz::TogglePrediction));
    let right = state.guess.as_ref().expect("a question").prediction.right;
    let outcome = announce(&mut state, Request::Simulation(Simulation::Choose(right + 1)));
    // The step's announcement already gives the reason.
    assert!(outcome.contains("prepare (8,A)") && outcome.ends_with(" Right."), "{outcome}");
}

#[test]
fn leaving_the_path_is_announced_once() {
    let mut state = opened("#/lesson/duel/2");
    let event = state.session().expect("a run").history.world().enabled().pop().expect("an enabled event");
    let announced = announce(&mut state, Request::Simulation(Simulation::Do(event)));
    assert!(announced.contains("The lesson makes a different move here."), "{announced}");
    let announced = announce(&mut state, Request::Playback(Playback::Step));
    assert!(!announced.is_empty() && !announced.contains("different move"), "{announced}");
}

#[test]
fn narration_has_all_paragraphs_of_a_stop() {
    let state = opened("#/lesson/duel/0");
    let story: Vec<String> = state.narration().into_iter().map(Block::plain).collect();
    assert_eq!(story.len(), 2, "{story:?}");
    assert!(story[0].starts_with("Paxos can fail") && story[1].starts_with("A prepares"), "{story:?}");
}

/// Showing the chosen value would give away the answer.
#[test]
fn chosen_value_is_hidden_while_a_question_is_open() {
    let mut state = opened("#/lesson/two-proposers/44");
    assert!(state.keeps_secret());
    let view = state.view().expect("a run");
    assert_eq!(safety(&view), Safety::default());
    let drawn = StageLayout::new(
        &view,
        &state.step_group().expect("a run"),
        Size { width: 800.0, height: 450.0 },
        Medium::Screen,
    );
    assert!(drawn.nodes.iter().all(|placed| placed.card.chose.is_none() && placed.effect.is_none()));
    state.handle(Simulation::Choose(2));
    state.handle(Playback::Step);
    let view = state.view().expect("a run");
    assert!(!state.keeps_secret() && safety(&view).chosen_words.contains("bar"));
}
