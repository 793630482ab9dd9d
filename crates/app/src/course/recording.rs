//! Records the student's answers and results in the open lesson.

use super::{Scoring, Studied, Study};
use crate::homework::responses::Answer;
use crate::lesson::task::Graded;
use crate::{LessonPage, Score};
use lesson::Item;

impl Studied<'_> {
    /// The score, if the lesson belongs to a course and has questions or tasks.
    pub fn score(self) -> Option<Score> {
        let played =
            Some(&self.page.played).filter(|played| self.scoring.catalogue.is_scored(&played.lesson.slug))?;
        let score = self.study.scores.in_lesson(&played.lesson.slug, played.graded().count());
        (score.total > 0).then_some(score)
    }

    /// Like [`Self::score`], but counts only the first attempt at each question and task.
    pub fn first_score(self) -> Option<Score> {
        Some(self.study.scores.first_in_lesson(&self.page.played.lesson.slug, self.score()?.total))
    }
}

impl Study {
    pub(super) fn record(
        &mut self,
        place: Graded,
        answer: Answer,
        is_right: bool,
        page: &LessonPage,
        scoring: Scoring,
    ) {
        if scoring.counts(page)
            && let Some(response) = page.played.response(scoring.catalogue, place, answer)
        {
            self.scores_mut().record(&page.played.lesson.slug, response, is_right);
        }
    }

    /// Gives an answer to a question in the current part.
    pub(crate) fn answer(&mut self, item: usize, choice: usize, page: &mut LessonPage, scoring: Scoring) {
        let Some(Item::Ask(question)) = page.visible().get(item) else { return };
        let is_open = page.answer(item).is_none() && !page.is_settled(item);
        if choice >= question.choices.len() || !is_open {
            return;
        }
        let part = page.at().part;
        page.rejoin();
        page.answers.get_or_insert((part, item), choice);
        if let Some(place) = page.played.graded_in(page.at().part).find(|place| place.item == item) {
            let is_right = page.right_answer(item) == Some(choice);
            self.record(place, Answer::Choice(choice), is_right, page, scoring);
        }

        // The run decides whether the answer is correct, so play until it does.
        if page.is_undecided(item) && page.follows_script() {
            page.session.history.remember();
            page.step();
            while scoring.presentation.is_on && page.is_inside_group() && page.step() {}
            page.session.is_playing = page.is_undecided(item);
        }
    }
}
