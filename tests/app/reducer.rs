//! The reducer's effect on the application state, tested without the interface.

use app::{
    AppState, Goal, Jump, LaneChange, Navigation, Page, Playback, Progress, Quiz, Request, Route, Simulation,
    TimeChange, ViewChange, first_sandbox, is_enabled,
};
use paxoscope::lesson::{Catalogue, Item};
use paxoscope::protocol::NodeId;
use paxoscope::scene::{Target, Verb};
use paxoscope::sim::{Event, MsgId, Schedule};

fn opened(hash: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(hash.parse::<Route>().expect(hash)));
    assert_eq!(state.problem, None, "{hash}");
    state
}

fn lesson(state: &AppState) -> &app::LessonPage {
    match &state.page {
        Page::Lesson(page) => page,
        other => panic!("not a lesson: {other:?}"),
    }
}

fn steps(state: &AppState) -> usize {
    state.session().expect("a run").history.position()
}

fn step(state: &mut AppState, times: usize) {
    (0..times).for_each(|_| state.handle(Playback::Step));
}

#[test]
fn digit_answers_a_question_and_the_answer_is_final() {
    let mut state = opened("#/lesson/agents/0");
    while !lesson(&state).waits_for_answer() {
        state.handle(Playback::Step);
    }
    // This question is about reasons, so answering it does not advance the run.
    let (item, stop) = (lesson(&state).open_question().expect("a question").0, lesson(&state).stop);
    state.handle(Simulation::Choose(2));
    assert_eq!(lesson(&state).answer(item), Some(1), "the digit selects an answer, not an event");
    assert_eq!(lesson(&state).stop, stop);
    state.handle(Quiz::Answer { item, choice: 0 });
    assert_eq!(lesson(&state).answer(item), Some(1), "the answer is final");
    assert!(matches!(lesson(&state).visible()[item], Item::Ask(_)));
}

#[test]
fn playback_waits_at_a_question() {
    let mut state = opened("#/lesson/two-proposers/0");
    state.handle(Playback::Play);
    (0..100).for_each(|_| state.handle(Playback::Tick));
    assert!(lesson(&state).waits_for_answer());
    assert!(!state.session().expect("a run").is_playing);
}

/// Sends ticks, as the page's clock does, until playback stops.
fn tick(state: &mut AppState) {
    while state.session().expect("a run").is_playing {
        state.handle(Playback::Tick);
    }
}

/// Opens the lesson on phase 2 at the question about A's first accept. The third answer is right.
fn at_computed_question() -> (AppState, usize) {
    let mut state = opened("#/lesson/phase-two/0");
    while !lesson(&state).waits_for_answer() {
        state.handle(Playback::Step);
    }
    let item = lesson(&state).open_question().expect("a question").0;
    (state, item)
}

/// Returns the answer given to a question, and whether the right answer has been revealed.
fn question_status(state: &AppState, item: usize) -> (Option<usize>, bool) {
    let page = lesson(state);
    assert_eq!(page.right_answer(item), Some(2));
    assert_ne!(page.is_settled(item), page.is_undecided(item));
    (page.answer(item), page.is_settled(item))
}

#[test]
fn answering_plays_the_deciding_event() {
    for (answer, given) in [(3, 2), (1, 0)] {
        let (mut state, item) = at_computed_question();
        let before = lesson(&state).stop;
        assert_eq!(question_status(&state, item), (None, false));
        state.handle(Simulation::Choose(answer));
        assert_eq!(question_status(&state, item), (Some(given), true));
        assert_eq!(lesson(&state).stop, before + 1);
        assert!(!state.session().expect("a run").is_playing, "one event decides it");
        state.handle(Jump::Back);
        assert_eq!(question_status(&state, item), (Some(given), false), "going back keeps the answer");
        state.handle(Quiz::Answer { item, choice: 1 });
        assert_eq!(
            (question_status(&state, item).0, lesson(&state).stop),
            (Some(given), before),
            "the answer is final"
        );
    }
}

#[test]
fn stepping_reveals_the_answer_and_going_back_allows_answering() {
    let (mut state, item) = at_computed_question();
    state.handle(Simulation::Choose(4));
    assert_eq!(question_status(&state, item), (None, false), "there is no fourth answer");
    state.handle(Playback::Step);
    assert_eq!(question_status(&state, item), (None, true));
    assert!(lesson(&state).open_question().is_none());
    state.handle(Quiz::Answer { item, choice: 2 });
    assert_eq!(question_status(&state, item), (None, true), "a settled question takes no answer");
    state.handle(Jump::Back);
    assert!(lesson(&state).waits_for_answer());
    state.handle(Quiz::Answer { item, choice: 2 });
    assert_eq!(question_status(&state, item), (Some(2), true));
}

#[test]
fn answering_plays_until_the_question_is_decided() {
    let mut state = opened("#/lesson/numbers/0");
    let last = lesson(&state).played.lesson.parts.len() - 1;
    state.handle(Jump::Part(last));
    let item = lesson(&state).open_question().expect("a question").0;
    let before = lesson(&state).stop;
    state.handle(Quiz::Answer { item, choice: 0 });
    assert!(state.session().expect("a run").is_playing && lesson(&state).is_undecided(item));
    tick(&mut state);
    assert!(lesson(&state).is_settled(item));
    assert_eq!(lesson(&state).right_answer(item), Some(1));
    assert_eq!(lesson(&state).stop, before + 3, "playback stops at the deciding event");
    assert!(!state.session().expect("a run").is_playing);
}

#[test]
fn playback_waits_at_every_question_and_resumes_after_each() {
    let mut state = opened("#/lesson/phase-two/0");
    let mut waits = 0;
    for _ in 0..40 {
        state.handle(Playback::Play);
        tick(&mut state);
        if lesson(&state).waits_for_answer() {
            waits += 1;
            state.handle(Simulation::Choose(1));
        }
    }
    assert_eq!(waits, 2);
    assert_eq!(lesson(&state).stop, lesson(&state).played.last_stop());
}

#[test]
fn question_stays_unsettled_off_the_path() {
    let (mut state, item) = at_computed_question();
    let event = state.session().expect("a run").history.world().progress().last().cloned().expect("an event");
    state.handle(Simulation::Do(event));
    assert!(!lesson(&state).is_on_path());
    let stop = lesson(&state).stop;
    state.handle(Quiz::Answer { item, choice: 2 });
    assert_eq!(lesson(&state).stop, stop, "the lesson does not advance off its path");
    state.handle(Navigation::Return);
    assert_eq!(question_status(&state, item), (Some(2), false));
}

#[test]
fn sandbox_run_is_restored_after_navigating_away() {
    let mut state = opened("#/sandbox?acceptors=5");
    step(&mut state, 4);
    state.handle(Navigation::Go(Route::HOME));
    state.handle(Navigation::Go(first_sandbox()));
    assert_eq!(steps(&state), 0, "each cluster has its own run");
    state.handle(Navigation::Go("#/sandbox?acceptors=5".parse::<Route>().expect("a cluster")));
    assert_eq!(steps(&state), 4);
}

#[test]
fn lesson_branch_survives_a_visit_to_the_home_page() {
    let mut state = opened("#/lesson/two-proposers/3");
    state.handle(Simulation::Do(Event::Drop(MsgId(2))));
    assert!(!lesson(&state).is_on_path());
    let moments = state.session().expect("a run").history.len();
    state.handle(Navigation::Go(Route::HOME));
    state.handle(Navigation::Go(Route::Lesson { slug: "two-proposers".to_owned(), stop: 3 }));
    assert_eq!(state.session().expect("a run").history.len(), moments);
    state.handle(Navigation::Return);
    assert!(lesson(&state).is_on_path());
}

#[test]
fn new_run_can_be_undone_and_redone() {
    let mut state = opened("#/explore/duel/5");
    let before = steps(&state);
    let Route::Sandbox(setup) = first_sandbox() else { panic!("a sandbox") };
    state.handle(Simulation::Rebuild(setup));
    assert_eq!(steps(&state), 0);
    step(&mut state, 2);
    (0..3).for_each(|_| state.handle(Playback::Undo));
    assert_eq!(steps(&state), before);
    assert!(matches!(&state.page, Page::Sandbox(sandbox) if sandbox.origin.is_some()), "R still leads back");
    (0..3).for_each(|_| state.handle(Playback::Redo));
    assert_eq!(steps(&state), 2);
}

#[test]
fn manual_steps_are_undone_one_at_a_time() {
    for (hash, first) in [
        ("#/sandbox", Request::Simulation(Simulation::Choose(1))),
        ("#/lesson/two-proposers/2", Request::Playback(Playback::Step)),
    ] {
        let mut state = opened(hash);
        let start = steps(&state);
        state.handle(first);
        step(&mut state, 3);
        state.handle(Jump::Back);
        let undone: Vec<usize> = (0..5)
            .map(|_| {
                state.handle(Playback::Undo);
                steps(&state) - start
            })
            .collect();
        assert_eq!(undone, [4, 3, 2, 1, 0], "{hash}");
        assert!(!is_enabled(&state, "undo"), "{hash}: nothing is left to undo");
        state.handle(Playback::Redo);
        assert_eq!(steps(&state), start + 1, "{hash}");
    }
}

/// The end of a part and the beginning of the next one are the same moment.
#[test]
fn undo_returns_to_the_part_in_which_the_step_was_taken() {
    let mut state = opened("#/lesson/two-proposers/2");
    let stop = |state: &AppState| match &state.page {
        Page::Lesson(page) => (page.stop, page.at().part),
        _ => panic!("a lesson"),
    };
    for _ in 0..20 {
        let before = stop(&state);
        state.handle(Playback::Step);
        state.handle(Playback::Undo);
        assert_eq!(stop(&state).1, before.1, "after {before:?}");
        state.handle(Playback::Redo);
    }
}

/// Recording a step that changes nothing would add an undo that does nothing.
#[test]
fn step_past_the_end_adds_no_undo_entry() {
    let last = Catalogue::default().lessons().last().expect("a lesson").slug;
    let Page::Lesson(page) = opened(&format!("#/lesson/{last}/0")).page else { panic!("a lesson") };
    let mut state = opened(&format!("#/lesson/{last}/{}", page.played.last_stop()));
    step(&mut state, 2);
    assert!(!is_enabled(&state, "undo"));
}

#[test]
fn next_action_clears_the_problem() {
    let mut state = opened("#/lesson/duel/2");
    let before = steps(&state);
    state.handle(Simulation::Do(Event::Heal));
    assert!(state.problem.is_some());
    assert_eq!(steps(&state), before, "an event that is not enabled changes nothing");
    state.handle(Playback::Step);
    assert_eq!(state.problem, None);
}

#[test]
fn invalid_address_leaves_the_page_unchanged() {
    for route in [
        Route::Lesson { slug: "nowhere".to_owned(), stop: 0 },
        Route::Lesson { slug: "duel".to_owned(), stop: 9_999 },
        Route::Explore { slug: "duel".to_owned(), stop: 9_999 },
    ] {
        let mut state = opened("#/lesson/duel/7");
        state.handle(Navigation::Go(route));
        assert!(
            state
                .problem
                .as_ref()
                .is_some_and(|problem| problem.is_about_address() && !problem.words().is_empty())
        );
        assert_eq!(lesson(&state).stop, 7);
    }
}

#[test]
fn run_to_an_unreachable_decision_reports_a_problem() {
    let mut state = opened("#/sandbox");
    state.handle(Playback::SetSchedule(Schedule::Duel));
    state.handle(Playback::RunTo(Goal::Decision));
    assert!(state.problem.is_some());
    let mut state = opened("#/sandbox");
    state.handle(Playback::RunTo(Goal::Decision));
    assert_eq!(state.problem, None);
    assert_eq!(state.session().expect("a run").history.world().ledger().chosen.len(), 1);
}

#[test]
fn exploring_keeps_past_steps_and_drops_the_script() {
    let mut state = opened("#/lesson/one-proposer/6");
    state.handle(Navigation::Explore);
    let session = state.session().expect("a run");
    assert_eq!(session.history.position() + 1, session.history.line().len());
    assert!(session.history.position() > 0);
    state.handle(Navigation::Return);
    assert_eq!(lesson(&state).stop, 6);
}

#[test]
fn duel_can_be_continued_from_its_lesson() {
    let mut state = opened("#/lesson/duel/4");
    state.handle(Playback::Duel(app::DuelAnswer::KeepDuelling));
    assert!(state.session().expect("a run").is_playing);
    (0..300).for_each(|_| state.handle(Playback::Tick));
    let world = state.session().expect("a run").history.world();
    assert!(world.steps() > 300);
    assert!(world.ledger().acceptances.is_empty(), "nothing is ever accepted");
}

/// Steps taken after undoing a new run must survive the redo.
#[test]
fn redoing_a_new_run_keeps_the_steps_taken_since() {
    let mut state = opened("#/sandbox");
    step(&mut state, 2);
    let Route::Sandbox(setup) = first_sandbox() else { panic!("a sandbox") };
    state.handle(Simulation::Rebuild(setup));
    state.handle(Playback::Undo);
    step(&mut state, 3);
    assert_eq!(steps(&state), 5);
    state.handle(Playback::Redo);
    assert_eq!(steps(&state), 0, "the new run");
    state.handle(Playback::Undo);
    assert_eq!(steps(&state), 5);
}

/// On a busy machine, a queued action may still refer to the previous run.
#[test]
fn actions_on_a_node_of_another_run_are_ignored() {
    let mut state = opened("#/sandbox");
    let gone = NodeId(20);
    for action in [
        Request::View(ViewChange::Select(Some(Target::Node(gone)))),
        Request::View(ViewChange::SelectInDiagram(Target::Node(gone))),
        Request::Simulation(Simulation::Apply(Verb::Crash, Some(Target::Node(gone)))),
        Request::Simulation(Simulation::Apply(Verb::Crash, None)),
        Request::Simulation(Simulation::Do(Event::Crash(gone))),
        Request::NodeView(app::NodeViewAction::SeeAs(Some(gone))),
        Request::View(ViewChange::Highlight(Some(Target::Node(gone)))),
        Request::Time(TimeChange::Lane(gone, LaneChange::Toggle)),
        Request::Time(TimeChange::Lane(gone, LaneChange::Up)),
    ] {
        state.handle(action);
        let session = state.session().expect("a run");
        assert_eq!((session.selection, session.observer, steps(&state)), (None, None, 0));
        assert!(session.lanes.all(session.history.world().setup()).iter().all(|(_, is_shown)| *is_shown));
    }
}

#[test]
fn next_keeps_up_the_guided_duel_and_each_answer_ends_it_in_its_own_way() {
    use app::DuelAnswer;
    use paxoscope::protocol::Phase;
    let answers =
        [(DuelAnswer::BackOff, "y", Phase::Chosen), (DuelAnswer::OneRetries, "x", Phase::Accepting)];
    for (answer, value, rival_phase) in answers {
        let mut state = crate::common::student::at("#/");
        state.handle(Simulation::GuidedDuel);
        assert!(!state.is_duelling());
        let ballot =
            |state: &AppState| state.view().expect("a run").world.node(NodeId(1)).last_ballot(NodeId(1));
        for _ in 0..100 {
            if ballot(&state).is_none_or(|ballot| ballot.round < 4) {
                state.handle(Playback::Step);
            }
        }
        assert!(state.is_duelling() && ballot(&state).is_some_and(|ballot| ballot.round == 4));
        state.handle(Playback::Duel(answer));
        for _ in 0..100 {
            if state.session().is_some_and(|session| session.is_playing) {
                state.handle(Playback::Tick);
            }
        }
        let world = state.view().expect("a run").world;
        assert_eq!(
            world.ledger().chosen_value().map(paxoscope::protocol::Value::as_str),
            Some(value),
            "{answer:?}"
        );
        assert_eq!(
            [0, 1].map(|node| world.node(NodeId(node)).phase()),
            [Phase::Chosen, rival_phase],
            "{answer:?}"
        );
        assert!(!state.is_duelling());
    }
}
