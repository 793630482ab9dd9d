//! Updates the state that follows from other state, once after every request.

use crate::class::Classroom;
use crate::course::Studied;
use crate::lecture::Lectures;
use crate::lesson::cache::Library;
use crate::lesson::task::Mover;
use crate::measurement::Measuring;
use crate::playback::advance::Advance;
use crate::sandbox::guided_duel::follow_guided_duel;
use crate::{AppState, DialogKind, Jump, Page, Playback, Request, Simulation};

/// What the derived state must know about the request.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "each has a different reader")]
pub(super) struct Gesture {
    /// Where the run stood before it.
    origin: Option<Advance>,
    mover: Mover,
    takes_steps: bool,
    is_step: bool,
    is_back: bool,
    is_from_round_bar: bool,
    is_from_checker: bool,
}

impl Gesture {
    pub(super) fn of(request: &Request, origin: Option<Advance>) -> Self {
        Gesture {
            mover: request.mover(),
            takes_steps: request.takes_steps(),
            is_step: matches!(request, Request::Playback(Playback::Step | Playback::Tick)),
            is_from_round_bar: matches!(request, Request::Simulation(Simulation::Messages(..))),
            is_from_checker: matches!(request, Request::Check(_)),
            ..Gesture::without_steps(request, origin)
        }
    }

    /// For a request that a mode has given another meaning.
    pub(super) fn without_steps(request: &Request, origin: Option<Advance>) -> Self {
        Gesture { origin, is_back: *request == Jump::Back.into(), ..Gesture::default() }
    }
}

impl AppState {
    /// Each phase reads what the earlier ones have written.
    pub(super) fn update_derived(&mut self, gesture: Gesture) {
        self.settle_page();
        self.judge_run(&gesture);
        self.update_pictures(gesture);
        self.publish_place();
    }

    /// These may replace the page, its run or its words.
    fn settle_page(&mut self) {
        self.end_stranded_what_if();
        let effects = self.with_library(Lectures::follow);
        self.perform(effects);
        let catalogue = self.catalogue;
        let is_sharing = self.dialog == Some(DialogKind::Share);
        let effects = self.lab.follow(&mut self.page, is_sharing, catalogue);
        self.perform(effects);
        self.page.translate(&mut Library::new(catalogue, &mut self.lesson_cache));
        self.apply_terms();
    }

    /// A solved task may move the cursor back to its end, and its point may finish the lesson, so the task comes first.
    fn judge_run(&mut self, gesture: &Gesture) {
        let origin = gesture.origin.as_ref().map(|origin| origin.to);
        self.with_lesson(|study, page, scoring| study.follow_task(page, scoring, gesture.mover, origin));
        self.study.follow_review(&self.page);
        self.update_prediction(gesture.is_step);
        self.record_progress();
        self.follow_tour();
        if self.layout.is_duel_guided {
            follow_guided_duel(&mut self.page);
        }
        let solution = self.checker.follow(&self.page);
        self.perform(solution.filter(|_| !gesture.is_from_checker));
    }

    /// The slides come last, because their number depends on the caption of the recorded steps.
    fn update_pictures(&mut self, gesture: Gesture) {
        self.round_bar.follow(self.page.session(), gesture.is_from_round_bar);
        self.follow_node_view();
        self.follow_why();
        self.time.is_large = self.presentation.is_seen();
        self.time.follow_page(&self.page);
        self.record_advance(gesture.origin, gesture.takes_steps);
        self.follow_slides(gesture.is_back);
    }

    /// Tells the lecture, the phones and the workers where the user is. The phones' link includes the lecture's bookmark.
    fn publish_place(&mut self) {
        if self.player().is_some() {
            let (slide, _) = self.slide_and_count();
            self.with_context(|lectures: &mut Lectures, context| lectures.bookmark(slide, context));
        }
        if self.class().is_some() && !self.is_in_what_if() {
            let slide = self.shown_slide();
            let hands =
                self.with_context(|classroom: &mut Classroom, context| classroom.follow(&slide, context));
            self.perform(hands);
        }
        self.with_context(Measuring::follow);
        self.what_if.follow();
        self.requests.forget_lost_requests(self.problem.as_ref());
    }

    /// The tour starts with the first lesson, unless it has been taken.
    fn follow_tour(&mut self) {
        let Some(page) = self.page.toured_lesson().filter(|_| !self.progress.has_toured) else { return };
        if page.session.history.position() == 0 {
            self.is_touring = true;
        } else if self.is_touring && page.ends_tour() {
            self.set_tour(false);
        }
    }

    fn record_progress(&mut self) {
        if let Page::Lesson(page) = &self.page
            && !page.played.is_excerpt()
        {
            let goal = match self.studied().and_then(Studied::score) {
                // Full marks finish a lesson, wherever the last point was earned.
                Some(score) => score.is_complete().then_some(0),
                None if self.shows_article() => Some(0),
                None => Some(page.played.last_stop()),
            };
            self.progress.record(&page.played.lesson.slug, page.stop, goal);
        }
    }
}
