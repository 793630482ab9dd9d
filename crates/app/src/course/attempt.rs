//! The student's attempt at a task: its hints, and the credit for solving it.

use super::{Scoring, Studied, Study};
use crate::homework::responses::Answer;
use crate::lesson::task::{Graded, Mover};
use crate::{LessonPage, TaskAction, TaskStatus, TaskView};
use lesson::share::write_event;
use lesson::task::Ending;
use protocol::saturating_u32;
use sim::MomentId;

/// The user's attempt at a task.
#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    slug: String,
    place: Graded,
    /// The number of hints shown.
    hints: usize,
    /// The number of the solution's events that the user has made by hand. Up to there, any way of arriving at a step,
    /// such as a reload or the Back button, leads to the user's own work.
    own_moves: usize,
    credit: Credit,
    /// Whether the goal can no longer be reached from the cursor. That is too costly to find out in every render.
    is_hopeless: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Credit {
    /// Every move so far was the user's.
    Open,
    /// The run has a move of the solution that the user has not made.
    Helped,
    Earned,
}

impl Attempt {
    fn new(page: &LessonPage, place: Graded) -> Self {
        let slug = page.played.lesson.slug.clone();
        Attempt { slug, place, hints: 0, own_moves: 0, credit: Credit::Open, is_hopeless: false }
    }

    /// Follows the cursor to its new place. Returns whether the user has just solved the task.
    fn follow(&mut self, page: &LessonPage, mover: Mover) -> bool {
        let progress = page.solution_progress(self.place);
        let is_at_goal = page.ending(self.place) == Some(Ending::Solved);
        let is_own_move = mover == Mover::User && self.credit == Credit::Open;
        if is_own_move && is_at_goal {
            self.own_moves = page.solution_length(self.place);
        } else if is_own_move {
            self.own_moves = self.own_moves.max(progress);
        } else if mover == Mover::Page && page.stop < self.place.end {
            self.own_moves = self.own_moves.min(progress.saturating_sub(1));
        }
        self.credit = match is_at_goal {
            _ if progress > self.own_moves => Credit::Helped,
            true => Credit::Earned,
            false => Credit::Open,
        };
        self.is_hopeless = page.is_hopeless(self.place);
        is_own_move && is_at_goal
    }
}

impl Studied<'_> {
    /// Returns the task at the current stop, if there is one.
    pub(crate) fn task(self) -> Option<TaskView> {
        let page = self.page;
        let place = page.task().filter(|_| page.follows_script())?;
        let attempt = self.study.attempt_at(page).filter(|attempt| attempt.place == place);
        let credit = attempt.map_or(Credit::Open, |attempt| attempt.credit);
        let status = match page.ending(place) {
            Some(Ending::Solved) if credit == Credit::Earned => TaskStatus::Solved,
            Some(Ending::Solved) => TaskStatus::Shown,
            Some(Ending::DeadEnd(index)) => TaskStatus::DeadEnd(index),
            Some(Ending::OutOfReach) => TaskStatus::OutOfReach,
            Some(Ending::ForbiddenMove) => TaskStatus::Forbidden,
            None if page.session.history.cursor() == page.played.moment(place.start) => TaskStatus::New,
            None if credit == Credit::Helped && page.is_on_path() => TaskStatus::Showing,
            None if attempt.is_some_and(|attempt| attempt.is_hopeless) => TaskStatus::OutOfReach,
            None => TaskStatus::Begun,
        };
        let hints = attempt.map_or(0, |attempt| attempt.hints);
        Some(TaskView {
            item: place.item,
            status,
            hints,
            is_at_stake: status.is_open() && self.is_untried(place),
        })
    }
}

impl Study {
    fn attempt_at(&self, page: &LessonPage) -> Option<&Attempt> {
        let attempt = self.attempt.as_ref()?;
        // The editor may have changed the lesson.
        let is_current = attempt.slug == page.played.lesson.slug
            && page.played.graded().any(|place| place == attempt.place);
        is_current.then_some(attempt)
    }

    pub(crate) fn update_task(&mut self, action: TaskAction, page: &mut LessonPage, scoring: Scoring) {
        let Some(place) = page.task() else { return };
        if action == TaskAction::Hint {
            let count = page.played.task(place).map_or(0, |task| task.hints.len());
            if let Some(attempt) = &mut self.attempt {
                attempt.hints = count.min(attempt.hints + 1);
            }
            return;
        }
        let from = page.session.history.cursor();
        let is_shown = action == TaskAction::Show;
        if is_shown && self.at(page, scoring).task().is_some_and(|task| task.is_at_stake) {
            self.record(place, Answer::Skipped, false, page, scoring);
        }
        page.go(place.start + usize::from(is_shown));
        page.session.history.came_from(from);
        page.session.selection = None;
        page.session.is_playing = is_shown && page.stop < place.end;
    }

    /// Updates the attempt after a request that found the cursor at `origin`, and credits a solution.
    pub(crate) fn follow_task(
        &mut self,
        page: &mut LessonPage,
        scoring: Scoring,
        mover: Mover,
        origin: Option<MomentId>,
    ) {
        page.begin_task_on_path();
        let has_moved = origin != Some(page.session.history.cursor());

        // One gesture may pass the end of the solution, so judge the previous task before looking for the current one.
        let mut attempt = self.attempt_at(page).cloned();
        if let Some(attempt) = attempt.as_mut().filter(|_| has_moved) {
            self.follow_attempt(attempt, page, scoring, mover, origin);
        }

        let place = page.task();
        if place != attempt.as_ref().map(|attempt| attempt.place) {
            attempt = place.map(|place| Attempt::new(page, place));
            if let Some(attempt) = &mut attempt {
                self.follow_attempt(attempt, page, scoring, mover, origin);
            }
        }
        self.attempt = attempt;
    }

    fn follow_attempt(
        &mut self,
        attempt: &mut Attempt,
        page: &mut LessonPage,
        scoring: Scoring,
        mover: Mover,
        origin: Option<MomentId>,
    ) {
        let place = attempt.place;
        let position = page.played.position(place).filter(|_| scoring.counts(page));
        // The student may have made moves in another tab or visit.
        let stored = position.map_or(0, |position| self.scores.own_moves(&attempt.slug, position)) as usize;
        attempt.own_moves = attempt.own_moves.max(stored);

        let is_solved = attempt.follow(page, mover);
        // A gesture that solves the task ends with it. Otherwise it could pass the next question and reveal its answer.
        if is_solved && page.stop > place.end {
            let from = origin.unwrap_or(page.session.history.cursor());
            page.go(place.end);
            page.session.history.came_from(from);
        }
        if let Some(position) = position.filter(|_| attempt.own_moves != stored) {
            self.scores_mut().set_own_moves(&attempt.slug, position, saturating_u32(attempt.own_moves));
        }
        if is_solved {
            let setup = &page.played.lesson.setup;
            let events = page
                .moves(place)
                .map(|(step, world)| write_event(serde_json::json!({}), setup, world.event_of(step)));
            self.record(place, Answer::Run(events.collect()), true, page, scoring);
        }
    }
}
