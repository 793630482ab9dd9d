//! Only an explicit choice gives up the first try at a question or task.

use crate::app::homework::responses::Answer;
use crate::app::lesson::task::Graded;
use crate::app::{AppState, Playback, Quiz, Request, TaskAction};
use crate::text::say;

impl AppState {
    /// Like [`Self::handle`], for the user's input. A step that would reveal the answer to an untried question or task only
    /// reminds the student of it.
    #[doc(hidden)]
    pub fn handle_input(&mut self, request: impl Into<Request>) {
        let request = request.into();
        let is_playing = self.session().is_some_and(|session| session.is_playing);
        let goes_on = match &request {
            Request::Playback(Playback::Play) => !is_playing,
            Request::Playback(playback) => {
                matches!(
                    playback,
                    Playback::Step | Playback::Tick | Playback::RunTo(_) | Playback::RunToTyped(_)
                )
            }
            _ => false,
        };
        if !goes_on || !self.has_point_at_stake() {
            return self.handle(request);
        }
        self.pause();
        if request != Playback::Tick.into() {
            self.extension_mut().notice = self.skip_reminder();
        }
    }

    /// Whether the student is at a question or task that counts, and has neither tried nor skipped it.
    #[doc(hidden)]
    pub fn has_point_at_stake(&self) -> bool {
        self.point_at_stake().is_some()
    }

    fn point_at_stake(&self) -> Option<Graded> {
        let page = self.recorded_lesson()?;
        // A lecturer steps through a vote or a detour without answering.
        if self.extension().class.is_some() || self.is_in_what_if() {
            return None;
        }
        let question = page.open_question().map(|(item, _)| item);
        let item = question.or_else(|| self.open_task())?;
        page.course.graded_in(page.at().part).find(|place| place.item == item && self.is_untried(*place))
    }

    /// The current task, unless it is solved or the student has jumped into its solution.
    fn open_task(&self) -> Option<usize> {
        self.task().filter(|task| task.status.is_open()).map(|task| task.item)
    }

    pub(in crate::app) fn is_untried(&self, place: Graded) -> bool {
        self.recorded_lesson().is_some_and(|page| {
            let has_result = |position| self.scores().has_result(&page.course.lesson.slug, position);
            !page.course.position(place).is_some_and(has_result)
        })
    }

    /// Chooses between two messages by the kind of item that is at stake.
    fn say_about_stake(&self, question: &str, task: &str) -> Option<String> {
        let place = self.point_at_stake()?;
        let is_task = self.recorded_lesson()?.course.task(place).is_some();
        Some(say(if is_task { task } else { question }, &[]))
    }

    /// The notice for a step that was held back.
    pub(crate) fn skip_reminder(&self) -> Option<String> {
        self.say_about_stake("skip-question", "skip-task")
    }

    /// Describes what must happen before the next step.
    pub(in crate::app) fn describe_point_at_stake(&self) -> Option<String> {
        self.say_about_stake("next-your-answer", "next-your-move")
    }

    /// Records a miss for *Skip* or *Show me*. Returns the request that shows the answer, and any other request unchanged.
    pub(in crate::app) fn give_up_point(&mut self, request: Request) -> Request {
        let (skipped, next) = match request {
            Request::Quiz(Quiz::Skip) if self.has_point_at_stake() => {
                (self.point_at_stake(), Playback::Step.into())
            }
            Request::Task(TaskAction::Show) => (self.untried_task(), request),
            _ => return request,
        };
        if let Some(place) = skipped {
            self.record(place, Answer::Skipped, false);
        }
        next
    }

    /// The current task, if *Show me* would give up its first try.
    fn untried_task(&self) -> Option<Graded> {
        self.task().filter(|task| task.is_at_stake).and(self.recorded_lesson()?.task())
    }
}
