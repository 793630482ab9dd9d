//! Records the student's answers and results in the open lesson.

use crate::app::homework::responses::Answer;
use crate::app::lesson::task::Graded;
use crate::app::{AppState, LessonPage, Playback, Request, Score, TaskAction};
use crate::share::write_event;

impl AppState {
    /// The open lesson, if its results are kept.
    fn scored_lesson(&self) -> Option<&LessonPage> {
        self.page.shown_lesson().filter(|page| self.catalogue().is_scored(&page.course.lesson.slug))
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

    /// Returns the question or task that this request skips. Only a step or *Show me* does, and only while the item is open.
    pub(in crate::app) fn skipped_by(&self, request: &Request) -> Option<Graded> {
        let is_step = matches!(request, Request::Playback(Playback::Step | Playback::Tick));
        let page = self.page.shown_lesson().filter(|_| is_step || *request == TaskAction::Show.into())?;
        let question = page.open_question().map(|(item, _)| item).filter(|_| is_step);
        let task = self.task().filter(|task| !task.status.is_reached()).map(|task| task.item);
        // Playback waits at a question.
        let waits = *request == Playback::Tick.into() && page.waits_for_answer();
        let item = question.or(task).filter(|_| !waits)?;
        page.course.graded_in(page.at().part).find(|it| it.item == item)
    }

    /// Marks a skipped item as missed, unless it has a result or its question is still open.
    pub(in crate::app) fn record_skip(&mut self, skipped: Graded) {
        let Some(page) = self.scored_lesson() else { return };
        let is_open =
            page.at().part == skipped.part && page.open_question().is_some_and(|it| it.0 == skipped.item);
        let item = page.course.item_id(self.catalogue(), skipped);
        if !is_open
            && item.is_some_and(|item| !self.scores().has_result(&page.course.lesson.slug, item.position))
        {
            self.record(skipped, Answer::Skipped, false);
        }
    }

    /// Marks the open lesson's answers.
    pub(in crate::app) fn record_answers(&mut self) {
        let Some(page) = self.scored_lesson() else { return };
        let answered = |place: Graded| {
            let choice = *page.answers.get(&(place.part, place.item))?;
            Some((place, choice, page.course.right_answer(place.part, place.item) == Some(choice)))
        };
        for (place, choice, is_right) in page.course.graded().filter_map(answered).collect::<Vec<_>>() {
            self.record(place, Answer::Choice(choice), is_right);
        }
    }

    pub(in crate::app) fn record_solved_task(&mut self, task: Graded) {
        if let Some(page) = self.scored_lesson() {
            let setup = &page.course.lesson.setup;
            let moves =
                page.moves(task).map(|(step, _)| write_event(serde_json::json!({}), setup, &step.event));
            self.record(task, Answer::Run(moves.collect()), true);
        }
        self.record_progress();
    }

    /// Stores an answer in the open lesson. A presentation's answers are the audience's, and are not stored.
    fn record(&mut self, place: Graded, answer: Answer, is_right: bool) {
        let Some(page) = self.scored_lesson().filter(|_| !self.presentation().is_seen()) else { return };
        let (slug, item) = (page.course.lesson.slug.clone(), page.course.item_id(self.catalogue(), place));
        if let Some(item) = item.filter(|&item| !self.scores().has_recorded(&slug, item, &answer, is_right)) {
            self.scores_mut().record(&slug, item, answer, is_right);
        }
    }
}
