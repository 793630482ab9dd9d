//! Records the student's answers and results in the open lesson.

use crate::app::homework::responses::Answer;
use crate::app::lesson::task::Graded;
use crate::app::{AppState, LessonPage, Score};
use crate::protocol::saturating_u32;
use crate::share::write_event;

impl AppState {
    /// The open lesson, if its results are kept.
    fn scored_lesson(&self) -> Option<&LessonPage> {
        self.page.shown_lesson().filter(|page| self.catalogue().is_scored(&page.course.lesson.slug))
    }

    /// The open lesson, if answers are stored. A presentation's answers are the audience's.
    pub(super) fn recorded_lesson(&self) -> Option<&LessonPage> {
        self.scored_lesson().filter(|_| !self.presentation().is_seen())
    }

    /// The score in the open lesson, if it belongs to a course and has questions or tasks.
    pub fn lesson_score(&self) -> Option<Score> {
        let course = &self.scored_lesson()?.course;
        Some(self.scores().in_lesson(&course.lesson.slug, course.graded().count()))
            .filter(|score| score.total > 0)
    }

    /// Like [`Self::lesson_score`], but counts only the first attempt at each question and task.
    #[doc(hidden)]
    pub fn first_lesson_score(&self) -> Option<Score> {
        Some(
            self.scores()
                .first_in_lesson(&self.page.shown_lesson()?.course.lesson.slug, self.lesson_score()?.total),
        )
    }

    /// Marks the answer to a question in the current part.
    pub(in crate::app) fn record_choice(&mut self, item: usize, choice: usize) {
        let Some(page) = self.recorded_lesson() else { return };
        let is_right = page.right_answer(item) == Some(choice);
        let place = page.course.graded_in(page.at().part).find(|place| place.item == item);
        if let Some(place) = place {
            self.record(place, Answer::Choice(choice), is_right);
        }
    }

    pub(in crate::app) fn record_solved_task(&mut self, task: Graded) {
        if let Some(page) = self.scored_lesson() {
            let setup = &page.course.lesson.setup;
            let moves = page
                .moves(task)
                .map(|(step, world)| write_event(serde_json::json!({}), setup, world.event_of(step)));
            self.record(task, Answer::Run(moves.collect()), true);
        }
        self.record_progress();
    }

    /// Stores an answer in the open lesson.
    pub(super) fn record(&mut self, place: Graded, answer: Answer, is_right: bool) {
        let Some(page) = self.recorded_lesson() else { return };
        let slug = page.course.lesson.slug.clone();
        if let Some(response) = page.course.response(self.catalogue(), place, answer) {
            self.scores_mut().record(&slug, response, is_right);
        }
    }

    /// The number of a task's scripted moves that the student has made by hand, in any tab or visit.
    pub(in crate::app) fn stored_own_moves(&self, task: Graded) -> usize {
        let stored = |page: &LessonPage| {
            Some(self.scores().own_moves(&page.course.lesson.slug, page.course.position(task)?))
        };
        self.recorded_lesson().and_then(stored).unwrap_or(0) as usize
    }

    pub(in crate::app) fn store_own_moves(&mut self, task: Graded, count: usize) {
        let Some(page) = self.recorded_lesson().filter(|_| count != self.stored_own_moves(task)) else {
            return;
        };
        let slug = page.course.lesson.slug.clone();
        if let Some(position) = page.course.position(task) {
            self.scores_mut().set_own_moves(&slug, position, saturating_u32(count));
        }
    }
}
