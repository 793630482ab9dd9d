//! Only an explicit choice gives up the first try at a question or task.

use super::{Scoring, Studied, Study};
use crate::feature::Claim;
use crate::homework::responses::Answer;
use crate::lesson::task::Graded;
use crate::{Effect, LessonPage, Playback, Request};
use text::say;

impl Studied<'_> {
    /// Holds back a step that would reveal the answer.
    pub(crate) fn claim(self, request: &Request) -> Claim {
        match request {
            Request::Playback(Playback::Play) if self.page.session.is_playing => Claim::NONE,
            Request::Playback(Playback::Tick) => Claim::Take(vec![Effect::Pause]),
            Request::Playback(
                Playback::Step | Playback::Play | Playback::RunTo(_) | Playback::RunToTyped(_),
            ) => Claim::Take(vec![Effect::Pause, Effect::Notify(self.skip_reminder())]),
            _ => Claim::NONE,
        }
    }

    /// The open question or task, if it counts and the student has neither tried nor skipped it.
    pub(crate) fn point_at_stake(self) -> Option<Graded> {
        let page = Some(self.page).filter(|page| self.scoring.counts(page))?;
        let question = page.open_question().map(|(item, _)| item);
        let item =
            question.or_else(|| self.task().filter(|task| task.status.is_open()).map(|task| task.item))?;
        page.played.graded_in(page.at().part).find(|place| place.item == item && self.is_untried(*place))
    }

    pub(super) fn is_untried(self, place: Graded) -> bool {
        let played = &self.page.played;
        let has_result = |position| self.study.scores.has_result(&played.lesson.slug, position);
        self.scoring.counts(self.page) && !played.position(place).is_some_and(has_result)
    }

    /// The notice for a step that was held back.
    pub fn skip_reminder(self) -> String {
        say(if self.page.open_question().is_some() { "skip-question" } else { "skip-task" }, &[])
    }

    /// Describes what must happen before the next step.
    pub(crate) fn describe_point_at_stake(self) -> String {
        say(if self.page.open_question().is_some() { "next-your-answer" } else { "next-your-move" }, &[])
    }
}

impl Study {
    /// Records a miss for the point at stake.
    pub(crate) fn skip(&mut self, page: &LessonPage, scoring: Scoring) {
        if let Some(place) = self.at(page, scoring).point_at_stake() {
            self.record(place, Answer::Skipped, false, page, scoring);
        }
    }
}
