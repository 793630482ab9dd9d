//! A student who works through lessons by sending requests to the reducer.

use super::Run;
use app::{
    AppState, ClockAction, LessonPage, Navigation, Page, Playback, Progress, Quiz, Request, Simulation,
    Stored, TaskStatus, Transfer, Work,
};
use paxoscope::lesson::{Catalogue, Syllabus};
use paxoscope::protocol::Map;
use paxoscope::sim::World;
use std::rc::Rc;

pub fn at(address: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Arrive(address.to_owned()));
    state
}

pub fn page(state: &AppState) -> &LessonPage {
    let Page::Lesson(page) = &state.page else { panic!("no lesson is open") };
    page
}

/// Opens a lesson of the course at its first task.
pub fn at_task(name: &str) -> AppState {
    let mut state = at(&format!("#/lesson/course-{name}"));
    while state.task().is_none() {
        state.handle(Playback::Step);
    }
    state
}

/// Makes moves by hand. They are separated by semicolons, and written as for [`Run::event`].
pub fn make(state: &mut AppState, moves: &str) {
    for command in moves.split(';') {
        let world = World::clone(state.session().expect("a run is open").history.world());
        let mut run = Run::of((**world.setup()).clone());
        run.world = world;
        state.handle(Simulation::Do(run.event(command.trim())));
    }
}

#[derive(Clone, Copy, PartialEq)]
pub enum Student {
    /// Answers correctly, and solves each task with the lesson's own moves.
    Diligent,
    /// Answers wrongly, and skips each task.
    Careless,
}

/// Answers the open question, makes a move in the open task, or else steps.
pub fn act(state: &mut AppState, student: Student) {
    let page = page(state);
    let is_task_open =
        state.task().is_some_and(|it| matches!(it.status, TaskStatus::New | TaskStatus::Begun));
    let request: Request = match page.open_question() {
        Some((item, question)) => {
            let right = page.right_answer(item).expect("a correct answer");
            let choice = (right + usize::from(student == Student::Careless)) % question.choices.len();
            Quiz::Answer { item, choice }.into()
        }
        None if is_task_open && student == Student::Diligent => {
            let history = &page.session.history;
            let event = page.played.run.events[history.position()].clone();
            let (after, _) = history.world().step(&event).expect("the solution's next move");
            match after.time().zip(history.world().time()).filter(|(then, now)| then > now) {
                Some((then, now)) => ClockAction::Wait(then - now).into(),
                None => Simulation::Do(event).into(),
            }
        }
        None if state.has_point_at_stake() => Quiz::Skip.into(),
        None => Playback::Step.into(),
    };
    state.handle_input(request);
}

pub fn take_course(student: Student) -> AppState {
    let mut state = at("#/lesson/course-problem");
    while state.session().is_some() {
        act(&mut state, student);
    }
    state
}

/// Tells a tab what the browser has stored, as the page does on a visit and when another tab saves.
pub fn hear(state: &mut AppState, kind: Work, text: &str) {
    state.handle(Transfer::Stored(kind, Stored { text: text.into(), written: None }));
}

/// Exports a backup of this tab's work, and returns the file.
pub fn backup(state: &AppState) -> Rc<str> {
    let mut state = state.clone();
    state.handle(Transfer::ExportBackup(Map::default()));
    Rc::clone(&state.requests.finished().last().expect("a download").text)
}

/// Opens an address on a site that has a course.
pub fn in_course(syllabus: Syllabus, address: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.catalogue = Catalogue::new(syllabus);
    state.handle(Navigation::Arrive(address.to_owned()));
    state
}
