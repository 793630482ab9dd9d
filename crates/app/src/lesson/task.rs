//! A lesson's tasks, and how a run ends them.
//!
//! A task is judged by the moves made since its start, so undo and branches need no special handling.

use crate::{LessonPage, PlayedLesson};
use lesson::Task;
use lesson::task::{Ending, solution};
use sim::{Event, Restrictions, Step, World};

/// The place of a question or task in its lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Graded {
    pub part: usize,
    pub item: usize,
    /// The stop at which it appears.
    pub start: usize,
    /// For a task, the stop at which its solution ends. For a question, `start`.
    pub end: usize,
}

impl PlayedLesson {
    /// Returns the questions and tasks of a part, in order.
    pub(crate) fn graded_in(&self, part: usize) -> impl Iterator<Item = Graded> {
        let items = &self.lesson.parts[part].items;
        items.iter().enumerate().filter(|(_, candidate)| candidate.is_graded()).filter_map(
            move |(item, content)| {
                let start = self.run.stop_showing(part, item)?;
                let length = if content.task().is_some() { solution(items, item)?.1 } else { 0 };
                Some(Graded { part, item, start, end: start + length })
            },
        )
    }

    /// Returns all questions and tasks, in order.
    pub(crate) fn graded(&self) -> impl Iterator<Item = Graded> {
        (0..self.lesson.parts.len()).flat_map(|part| self.graded_in(part))
    }

    pub(crate) fn task(&self, place: Graded) -> Option<&Task> {
        self.lesson.parts.get(place.part)?.items.get(place.item)?.task()
    }

    /// The moves that a task forbids.
    pub(crate) fn restrictions(&self, place: Graded) -> Option<Restrictions> {
        let [from, to] = [place.start, place.end].map(|stop| self.run.stops[stop].events);
        Some(self.task(place)?.all_restrictions(&self.run.events[from..to]))
    }
}

impl LessonPage {
    /// The task that the current stop belongs to, up to the end of its solution.
    pub(crate) fn task(&self) -> Option<Graded> {
        let tasks = self.played.graded_in(self.at().part).filter(|place| place.start < place.end);
        tasks.filter(|task| (task.start..=task.end).contains(&self.stop)).last()
    }

    /// The steps from the start of a task to the cursor, each with the state after it.
    pub(crate) fn moves(&self, place: Graded) -> impl Iterator<Item = (&Step, &World)> {
        let history = &self.session.history;
        let moments = history.line().get(self.played.run.stops[place.start].events + 1..=history.position());
        let moments = moments.unwrap_or_default().iter().map(|&id| history.moment(id));
        moments.filter_map(|moment| Some((moment.step.as_deref()?, &*moment.world)))
    }

    /// Returns the index of the first of these events that would end the open task.
    pub(crate) fn first_to_end_task(&self, events: &[Event]) -> Option<usize> {
        let task = self.played.task(self.task().filter(|place| self.ending(*place).is_none())?)?;
        let mut world = World::clone(self.session.history.world());
        events.iter().position(|event| {
            world
                .apply(event)
                .is_ok_and(|step| task.ending(self.played.lesson.terms, &step, &world).is_some())
        })
    }

    /// The number of events in the lesson's solution of a task.
    pub(crate) fn solution_length(&self, place: Graded) -> usize {
        let stops = &self.played.run.stops;
        stops[place.end].events - stops[place.start].events
    }

    /// The number of the solution's events that have happened at the cursor, in any order.
    pub(crate) fn solution_progress(&self, place: Graded) -> usize {
        let before = self.played.run.stops[place.start].events;
        self.scripted_events().saturating_sub(before).min(self.solution_length(place))
    }

    /// Moves to the task's start if a detour has led there. `grade` replays a solution from the scripted state, in which the
    /// messages have other ids.
    pub(crate) fn begin_task_on_path(&mut self) {
        let Some(place) = self.task().filter(|task| self.stop < task.end) else { return };
        let start = self.played.moment(place.start);
        if self.session.history.line().get(start.index()) != Some(&start) {
            self.go(place.start);
        }
    }

    pub(crate) fn is_hopeless(&self, place: Graded) -> bool {
        let Some((task, restrictions)) = self.played.task(place).zip(self.played.restrictions(place)) else {
            return false;
        };
        !self.is_on_path()
            && self.ending(place).is_none()
            && task.is_hopeless(&restrictions, self.played.lesson.terms, self.session.history.world())
    }

    /// Judges the moves from the start of a task to the cursor. Returns `None` while the task is open.
    pub(crate) fn ending(&self, place: Graded) -> Option<Ending> {
        let task = self.played.task(place)?;
        self.moves(place).find_map(|(step, world)| task.ending(self.played.lesson.terms, step, world))
    }

    /// The moves that the open task forbids.
    pub(crate) fn task_restrictions(&self) -> Option<Restrictions> {
        let place = self
            .task()
            .filter(|&current| self.stop < current.end && self.ending(current) != Some(Ending::Solved))?;
        self.played.restrictions(place)
    }
}

/// The state of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskStatus {
    /// No move has been made.
    New,
    /// The user has made moves, and can still reach the goal.
    Begun,
    /// The lesson's solution is being shown.
    Showing,
    /// The user has reached the goal.
    Solved,
    /// The lesson's solution has reached the goal.
    Shown,
    /// The run has reached the dead end with this index.
    DeadEnd(usize),
    /// The goal can no longer be reached, for example because another value is chosen.
    OutOfReach,
    /// The run contains a forbidden move.
    Forbidden,
}

/// The view model of the current task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TaskView {
    /// The task's index among the part's items.
    pub item: usize,
    /// The state of the attempt.
    pub status: TaskStatus,
    /// The number of hints to show.
    pub hints: usize,
    /// Whether *Show me* would give up the first try.
    pub is_at_stake: bool,
}

impl TaskStatus {
    /// Whether the goal has been reached.
    pub fn is_reached(self) -> bool {
        matches!(self, TaskStatus::Solved | TaskStatus::Shown)
    }

    /// Whether the task is still up to the user.
    pub(crate) fn is_open(self) -> bool {
        !self.is_reached() && self != TaskStatus::Showing
    }
}

/// A request about the current task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskAction {
    /// Shows the next hint.
    Hint,
    /// Returns to the task's start.
    Retry,
    /// Plays the lesson's solution.
    Show,
}

/// The source of the moves that a request makes.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Mover {
    User,
    /// The page plays the lesson's script.
    Page,
    /// The request only moves the cursor, as undo, the scrubber and an address do.
    #[default]
    Nobody,
}
