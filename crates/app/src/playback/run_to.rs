//! Plays until a goal is reached. The first step back then undoes the whole jump.

use crate::{Goal, Page, Problem};
use lesson::Predicate;
use sim::{History, MomentId};

/// The maximum number of steps that "run to" takes, because the goal may never be reached.
pub const GOAL_STEPS_MAX: u32 = 5_000;

/// A position in a run: the moment and, in a lesson, the stop.
type Place = (MomentId, usize);

/// A "run to" jump that has just ended. The next step back undoes the whole jump.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leap {
    from: Place,
    to: Place,
}

impl Page {
    /// Plays until the goal is reached, the run ends or a lesson asks a question. Returns the reason if it falls short.
    pub(crate) fn run_to(&mut self, goal: &Goal) -> Option<Problem> {
        let from = self.place()?;
        let label = goal.words(&self.session()?.view().notation());
        self.pause();
        if !self.can_step() {
            return Some(Problem::NoWay(label));
        }
        self.session_mut()?.history.remember();
        let has_ended = self.run_until(goal);
        self.session_mut()?.leap = Some(Leap { from, to: self.place()? });
        Some(if has_ended? { Problem::GoalEnded(label) } else { Problem::NeverCame(label, GOAL_STEPS_MAX) })
    }

    /// Parses a predicate and plays until it holds.
    pub(crate) fn run_to_typed(&mut self, text: &str) -> Option<Problem> {
        let view = self.session()?.view();
        let notation = view.notation();
        match Predicate::parse(&notation, text) {
            Ok(predicate) if predicate.holds(view.world) => Some(Problem::IsSo(predicate.words(&notation))),
            Ok(predicate) => self.run_to(&Goal::Predicate(predicate)),
            Err(error) => Some(Problem::Predicate(error.message)),
        }
    }

    /// Undoes a "run to" jump if the cursor is at its end. Returns whether it did.
    pub(crate) fn undo_run_to(&mut self) -> bool {
        let place = self.place();
        let Some(session) = self.session_mut() else {
            return false;
        };
        let Some(leap) = session.leap.take_if(|leap| place == Some(leap.to)) else { return false };
        let (moment, stop) = leap.from;
        session.history.travel(moment);
        session.drop_stale_selection();
        if let Page::Lesson(page) = self {
            page.stop = stop;
        }
        true
    }

    /// Steps towards the goal. Returns `None` on reaching the goal or a question, `Some(true)` if the run ended, and
    /// `Some(false)` at the step limit.
    fn run_until(&mut self, goal: &Goal) -> Option<bool> {
        for _ in 0..GOAL_STEPS_MAX {
            let history = &self.session()?.history;
            let cursor = history.cursor();
            let position = history.position();
            if !self.step() {
                return Some(true);
            }
            let history = &self.session()?.history;
            // A lesson stop may have no events or several.
            let has_arrived = history.cursor() != cursor && reaches(history, position, goal);
            if has_arrived || matches!(self, Page::Lesson(page) if page.waits_for_answer()) {
                return None;
            }
        }
        Some(false)
    }

    fn place(&self) -> Option<Place> {
        let stop = if let Page::Lesson(page) = self { page.stop } else { 0 };
        self.session().map(|session| (session.history.cursor(), stop))
    }

    fn can_step(&self) -> bool {
        match self {
            Page::Lesson(page) if page.is_on_path() => page.stop < page.played.last_stop(),
            _ => self.session().is_some_and(|session| session.next_event().is_some()),
        }
    }
}

/// Whether any step between this position and the cursor reached the goal.
fn reaches(history: &History, position: usize, goal: &Goal) -> bool {
    let line = &history.line()[position..=history.position()];
    line.windows(2).any(|pair| {
        let before = history.moment(pair[0]);
        let now = history.moment(pair[1]);
        now.step.as_ref().is_some_and(|step| goal.is_reached(&before.world, step, &now.world))
    })
}
