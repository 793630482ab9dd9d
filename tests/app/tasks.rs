//! Solving a lesson's tasks, and making its scripted moves by hand.

use crate::common::student::{at, at_task, make, page};
use app::{
    AppState, CourseAction, Jump, MessageAction, Playback, Problem, Scores, Simulation, TaskAction,
    TaskStatus, is_enabled,
};
use paxoscope::lesson::Catalogue;
use paxoscope::protocol::Act;
use paxoscope::sim::{Event, World};
use std::rc::Rc;

fn status(state: &AppState) -> TaskStatus {
    state.task().expect("a task is open").status
}

fn passed(state: &AppState) -> u32 {
    state.lesson_score().expect("a lesson of the course").passed
}

#[test]
fn any_route_to_the_goal_solves_a_task() {
    for moves in [
        "P2 prepares 2; P2>A2 prepare; P2>A3 prepare",
        "P2 prepares 2; P2>A2 prepare; P2>A3 prepare; P2>A1 prepare",
        "P2 prepares 2; P2>A3 prepare; P2>A1 prepare; P2>A2 prepare",
        "P1 prepares 3; P1>A3 prepare; P1>A3 prepare; P1>A2 prepare",
    ] {
        let mut state = at_task("phases");
        let start = page(&state).stop;
        make(&mut state, moves);
        assert_eq!((status(&state), passed(&state)), (TaskStatus::Solved, 1), "{moves}");
        assert!(!state.narration().is_empty() && !is_enabled(&state, "return"), "{moves}");
        state.handle(Playback::Step);
        assert!(page(&state).is_on_path() && page(&state).stop >= start + 3, "{moves}");
    }
}

#[test]
fn move_after_any_scripted_solution_keeps_the_task_solved() {
    for lesson in app::Progress::default().learning_path(Catalogue::default()) {
        let mut state = at_task(lesson.entry.slug.trim_start_matches("course-"));
        while status(&state) != TaskStatus::Solved {
            let page = page(&state);
            state.handle(Simulation::Do(page.played.run.events[page.session.history.position()].clone()));
        }
        let link = page(&state).played.lesson.setup.links().pop().expect("a link");
        let is_cut = page(&state).session.history.world().cuts().contains(&link);
        state.handle(Simulation::Do(if is_cut { Event::Mend(link) } else { Event::Cut(link) }));
        assert_eq!((&state.problem, status(&state)), (&None, TaskStatus::Solved), "{}", lesson.entry.slug);
        state.handle(Playback::Step);
        assert!(page(&state).is_on_path(), "{}", lesson.entry.slug);
    }
}

#[test]
fn dead_end_is_explained_and_retry_starts_again() {
    let mut state = at_task("phases");
    let start = page(&state).stop;
    make(&mut state, "P1>A2 accept");
    assert_eq!(status(&state), TaskStatus::DeadEnd(0));
    assert!(
        state
            .announcements()
            .iter()
            .any(|(_, text)| text.starts_with("Not this way. Ballot 1 has its second"))
    );
    make(&mut state, "P2 prepares 2; P2>A2 prepare; P2>A3 prepare");
    assert_eq!((status(&state), passed(&state)), (TaskStatus::DeadEnd(0), 0));
    state.handle(TaskAction::Retry);
    assert_eq!((status(&state), page(&state).stop), (TaskStatus::New, start));
}

#[test]
fn forbidden_moves_are_refused_until_the_task_is_solved() {
    let mut state = at_task("phases");
    let cursor = page(&state).session.history.cursor();
    for command in ["crash A2", "drop P1>A2 accept", "ask P1 z"] {
        make(&mut state, command);
        assert!(matches!(&state.problem, Some(Problem::Forbidden { .. })), "{command}");
    }
    state.handle(Simulation::Round(MessageAction::Drop, None));
    assert_eq!(page(&state).session.history.cursor(), cursor);
    make(&mut state, "P2 prepares 2; P2>A2 prepare; P2>A3 prepare; crash A2");
    assert_eq!(state.problem, None);
}

#[test]
fn exploring_from_a_task_lifts_its_restrictions_and_earns_nothing() {
    let mut state = at_task("phases");
    state.handle(app::Navigation::Explore);
    make(&mut state, "crash A1; P2 prepares 2; P2>A2 prepare; P2>A3 prepare");
    assert_eq!((&state.problem, state.task()), (&None, None));
    state.handle(app::Navigation::Return);
    assert_eq!((status(&state), passed(&state)), (TaskStatus::New, 0));
}

#[test]
fn hints_are_shown_one_by_one() {
    let mut state = at_task("phases");
    for shown in [1, 2, 2] {
        state.handle(TaskAction::Hint);
        assert_eq!(state.task().unwrap().hints, shown);
    }
}

#[test]
fn shown_solution_plays_to_its_end_and_earns_nothing() {
    let mut state = at_task("phases");
    make(&mut state, "P1>A2 accept");
    state.handle(TaskAction::Show);
    assert_eq!(status(&state), TaskStatus::Showing);
    while page(&state).session.is_playing {
        state.handle(Playback::Tick);
    }
    assert_eq!((status(&state), passed(&state)), (TaskStatus::Shown, 0));
    state.handle(Jump::Back);
    make(&mut state, "P2>A3 prepare");
    assert_eq!(
        (status(&state), passed(&state)),
        (TaskStatus::Shown, 0),
        "only the last move was the student's"
    );
    state.handle(TaskAction::Retry);
    make(&mut state, "P2 prepares 2; P2>A2 prepare; P2>A3 prepare");
    assert_eq!((status(&state), passed(&state)), (TaskStatus::Solved, 1));
}

#[test]
fn open_task_does_not_reveal_its_solution() {
    let state = at_task("phases");
    assert_eq!(state.open_until(), page(&state).session.history.position());
    assert_eq!(state.next_words(), "your move");
}

/// After two prepares, this lesson delivers the promises of A1 and A2, in that order.
fn before_two_promises() -> AppState {
    let mut state = at("#/lesson/course-phases/3");
    // The question about them has been answered.
    state.handle(CourseAction::Restore(Scores::from_json(r#"{"lessons":{"course-phases":{"0":"missed"}}}"#)));
    state
}

#[test]
fn scripted_moves_in_another_order_continue_the_lesson() {
    let mut state = before_two_promises();
    make(&mut state, "A2>P1 promise");
    assert!(page(&state).follows_script());
    assert_eq!(state.next_words(), "deliver promise 1 → P₁");
    make(&mut state, "A1>P1 promise");
    assert_eq!(page(&state).stop, 5);
    make(&mut state, "P1 accepts?; P1>A1 accept");
    assert_eq!((page(&state).stop, page(&state).follows_script()), (8, true));
    state.handle(Playback::Step);
    assert_eq!((page(&state).stop, page(&state).is_on_path()), (9, true));
}

#[test]
fn step_makes_a_scripted_move_that_was_skipped() {
    let mut state = before_two_promises();
    make(&mut state, "A2>P1 promise");
    state.handle(Playback::Step);
    assert_eq!((page(&state).stop, page(&state).follows_script()), (5, true));
}

#[test]
fn unscripted_move_leaves_the_lesson_and_undo_returns() {
    let mut state = before_two_promises();
    make(&mut state, "A2>P1 promise; drop A1>P1 promise");
    assert!(!page(&state).follows_script() && is_enabled(&state, "return"));
    state.handle(Playback::Undo);
    assert!(page(&state).follows_script());
}

#[test]
fn order_that_changes_the_outcome_leaves_the_lesson() {
    let source = "---\ntitle: T\nproposers: P wants x; Q wants y\nacceptors: A\n---\n\
                  ```run\nP prepares\nQ prepares\ndeliver prepare P -> A\ndeliver prepare Q -> A\n```\n";
    let mut state = at("#/");
    state.handle(app::Transfer::Import(source.into()));
    make(&mut state, "Q prepares 2; P prepares 1");
    assert_eq!((page(&state).stop, page(&state).follows_script()), (2, true));
    make(&mut state, "Q>A prepare; P>A prepare");
    assert!(!page(&state).follows_script(), "A has refused the prepare of P");
}

#[test]
fn task_without_a_fail_line_ends_when_another_value_is_chosen() {
    let source = "---\ntitle: T\nproposers: P1 wants x; P2 wants y\nacceptors: A1\neager: yes\n---\n## P\n\
                  ```task\nGet y chosen.\ngoal: chosen = y\nhint: H\n= E\n```\n\
                  ```run\nP2 prepares\ndeliver every prepare\ndeliver every promise\ndeliver every accept\n```\n";
    let mut state = at(&paxoscope::share::write_own_link(source).expect("a link"));
    make(&mut state, "P1 prepares 1; P1>A1 prepare; A1>P1 promise");
    assert_eq!(status(&state), TaskStatus::Begun);
    make(&mut state, "P1>A1 accept");
    assert_eq!(status(&state), TaskStatus::OutOfReach);
}

fn world(state: &AppState) -> Rc<World> {
    Rc::clone(page(state).session.history.world())
}

/// Returns the state at the start of each task of the course, after the first `skipped` lessons.
fn task_starts(skipped: usize) -> Vec<AppState> {
    const LESSONS: usize = 30;
    let mut starts = Vec::new();
    for entry in Catalogue::default().lessons().skip(1).take(LESSONS).skip(skipped) {
        let mut state = at(&format!("#/lesson/{}", entry.slug));
        while page(&state).stop < page(&state).played.last_stop() {
            if state.task().is_some_and(|task| task.status == TaskStatus::New) {
                starts.push(state.clone());
            }
            state.handle(Playback::Step);
        }
    }
    starts
}

fn is_initiative(event: &Event) -> bool {
    matches!(event, Event::Fire(..) | Event::Act(_, Act::Prepare { .. } | Act::Ask))
}

/// Makes a first move, and then delivers every message in order and takes every routine step.
fn is_solved_by_default(mut state: AppState, first: Option<Event>) -> bool {
    /// Some proposers can send their accepts again and again.
    const MOVES_MAX: usize = 150;
    if let Some(event) = first {
        state.handle(Simulation::Do(event));
    }
    for _ in 0..MOVES_MAX {
        if !matches!(status(&state), TaskStatus::New | TaskStatus::Begun) {
            break;
        }
        let before = world(&state);
        let mut routine: Vec<Event> =
            before.progress().into_iter().filter(|event| !is_initiative(event)).collect();
        routine.sort_by_key(|event| event.message().is_none());
        // The page refuses a forbidden move.
        let is_taken = |event| {
            state.handle(Simulation::Do(event));
            world(&state).steps() > before.steps()
        };
        if !routine.into_iter().any(is_taken) {
            break;
        }
    }
    status(&state) == TaskStatus::Solved
}

#[test]
fn later_tasks_need_a_decision() {
    let mut early = task_starts(0).into_iter().take(6);
    assert!(early.any(|state| is_solved_by_default(state, None)), "some early tasks only teach the controls");
    let starts = task_starts(6);
    assert!(starts.len() >= 24);
    let mut trivial = Vec::new();
    for state in starts {
        let buttons: Vec<Event> = world(&state).progress().into_iter().filter(is_initiative).collect();
        let solving = buttons
            .iter()
            .filter(|&button| is_solved_by_default(state.clone(), Some(button.clone())))
            .count();
        // Picking the one right button among several is a decision.
        if is_solved_by_default(state.clone(), None) || solving > usize::from(buttons.len() > 2) {
            trivial.push(state.address());
        }
    }
    assert_eq!(trivial, [""; 0]);
}

#[test]
fn hopeless_attempt_is_reported_until_it_is_undone() {
    let mut state = at_task("possible-logs");
    state.handle(Simulation::Round(MessageAction::Drop, None));
    assert_eq!(status(&state), TaskStatus::OutOfReach);
    state.handle(Playback::Undo);
    assert_eq!(status(&state), TaskStatus::New);
    let mut state = at("#/lesson/course-raft-figure-8/57");
    state.handle(Simulation::Round(MessageAction::Drop, None));
    assert_eq!(status(&state), TaskStatus::Begun, "a heartbeat resends the entry");
    make(&mut state, "suspect S4; S4>S5 prepare");
    assert!(matches!(status(&state), TaskStatus::DeadEnd(_) | TaskStatus::OutOfReach));
}

/// Holding a message leaves the script, but the rest of the solution still works.
#[test]
fn solvable_attempt_is_never_called_hopeless() {
    for mut state in task_starts(0) {
        let solution = page(&state).played.run.events[page(&state).session.history.position()..].to_vec();
        for event in solution {
            if let Some(packet) = world(&state).in_flight().first().filter(|packet| !packet.is_held) {
                let mut aside = state.clone();
                aside.handle(Simulation::Do(Event::Hold(packet.id)));
                assert_ne!(status(&aside), TaskStatus::OutOfReach, "{}", state.address());
            }
            state.handle(Simulation::Do(event));
            if status(&state) == TaskStatus::Solved {
                break;
            }
        }
    }
}
