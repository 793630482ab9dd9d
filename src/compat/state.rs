//! The released methods of [`AppState`] that only ask one feature.

use crate::app::{
    AppState, ChallengeOutcome, ChallengeView, FindingView, LabRecord, LabView, Request, Score, VerdictsView,
};
use crate::check::Experiment;
use crate::lesson::Entry;
use crate::scene;
use crate::sim::Distribution;
use std::rc::Rc;

impl AppState {
    /// Returns the lesson that a step forward or back would open, if any.
    pub fn neighbour(&self, is_ahead: bool) -> Option<Entry> {
        self.context().neighbour(is_ahead)
    }

    /// The student's saved work.
    pub fn lab_record(&self) -> &Rc<LabRecord> {
        self.lab().record()
    }

    /// The lab's pending worker request and its id.
    pub fn lab_request(&self) -> Option<(u32, Rc<str>)> {
        self.lab().request()
    }

    /// The number of times the lab's worker has been replaced.
    pub fn lab_worker_generation(&self) -> u32 {
        self.lab().worker_generation()
    }

    #[doc(hidden)]
    pub fn lab_report_count(&self) -> u32 {
        self.lab().report_count()
    }

    /// The lab's name and the stage's title, if the lab is open.
    pub fn lab_trail(&self) -> Option<Vec<String>> {
        self.lab().trail(&self.page)
    }

    /// The lab's left pane, if the lab is open.
    pub fn lab_view(&self) -> Option<LabView> {
        self.lab().view(self.context())
    }

    /// The lines in the editor that the last steps ran. Empty if the run is of an earlier text.
    pub fn lab_lines(&self) -> Vec<u32> {
        self.lab().lines(&self.page, self.step_group())
    }

    /// The verdicts of the latest check, if the lab is open.
    pub fn lab_verdicts(&self) -> Option<VerdictsView> {
        self.lab().verdicts(&self.page)
    }

    /// Returns the result of the last search, if it ran on the current cluster.
    pub fn finding(&self) -> Option<FindingView> {
        self.checker.finding_in(self.session()?)
    }

    /// The experiment that the sandbox was opened for, as long as its cluster is unchanged.
    pub fn experiment(&self) -> Option<&'static Experiment> {
        self.checker.experiment_in(self.session()?)
    }

    /// Returns the requests that continue a search until two values are chosen, if it stopped at an invariant.
    pub fn continue_search_requests(&self) -> Option<Vec<Request>> {
        self.checker.continuation(self.session()?)
    }

    /// The outcome of the challenge in progress, if it has one.
    pub fn challenge_outcome(&self) -> Option<ChallengeOutcome> {
        self.active_challenge()?.outcome(&self.progress)
    }

    /// Returns the view models of all challenges.
    pub fn challenges(&self) -> Vec<ChallengeView> {
        ChallengeView::all(self.active_challenge(), &self.progress)
    }

    /// The score in the open lesson, if it belongs to a course and has questions or tasks.
    pub fn lesson_score(&self) -> Option<Score> {
        self.studied()?.score()
    }

    #[doc(hidden)]
    pub fn first_lesson_score(&self) -> Option<Score> {
        self.studied()?.first_score()
    }

    /// The number of questions and tasks that the review has left, including the current one.
    pub fn review_left(&self) -> Option<usize> {
        self.studied()?.review_left()
    }

    /// The number of events replayed so far, while an import waits for [`crate::app::Transfer::ContinueImport`].
    pub fn import_progress(&self) -> Option<usize> {
        self.requests().import_progress()
    }

    #[doc(hidden)]
    pub fn pending_lectures(&self) -> Vec<String> {
        self.lectures().pending(self.context())
    }

    #[doc(hidden)]
    pub fn measured(&self) -> &[Distribution] {
        self.context().measurement().map_or(&[], |page| self.measuring().results(page))
    }

    #[doc(hidden)]
    pub fn measurement_request(&self) -> Option<(u32, Rc<str>)> {
        self.measuring().request()
    }

    #[doc(hidden)]
    pub fn measurement_omits_moves(&self) -> bool {
        self.context().measurement().is_some_and(|page| self.measuring().omits_moves(page))
    }

    /// The number of slots that a presented log grid needs: as many as the lesson's part uses, or in the sandbox as many as
    /// are in use. It is 0 for a part whose grid stays empty.
    #[deprecated(note = "a slide sizes its grid by itself")]
    pub fn presented_slots(&self) -> usize {
        let now = self.session().map_or(0, |session| scene::slots_used(session.history.world()));
        let Some(page) = self.page.shown_lesson() else { return now.max(1) };
        now.max(scene::slots_used(&page.course.history.moment(page.part_end()).world))
    }
}
