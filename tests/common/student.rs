//! A student who works through lessons by sending requests to the reducer.

use super::Run;
use paxoscope::app::{AppState, LessonPage, Navigation, Page, Playback, Progress, Simulation};
use paxoscope::sim::World;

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
