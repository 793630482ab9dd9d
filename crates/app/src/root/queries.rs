//! Answers the questions that involve more than one feature, or a feature and the screen.

use crate::checker::challenges::ChallengeRun;
use crate::class::follow::ShownSlide;
use crate::construction::{AttemptView, BeatView, Places};
use crate::course::Studied;
use crate::lecture::Clip;
use crate::lecture::player::Player;
use crate::node_view::{PossibleView, say_of_observer};
use crate::{
    Announcement, AppState, ChallengeView, Context, DuelHint, FindingView, Focus, LabView, LessonPage,
    OptionOrder, Page, Request, Score, TaskView, TimeTab, TimeView, TourStop, VerdictsView, WhatIfView,
};
use check::Experiment;
use lesson::{Block, Entry};
use protocol::NodeId;
use protocol::script::LabStage;
use scene::{RoundRow, own_knowledge, who_knows};
use sim::{Distribution, History, Restrictions};
use std::rc::Rc;

impl AppState {
    pub fn context(&self) -> Context<'_> {
        Context {
            page: &self.page,
            guess: self.guess.as_ref(),
            catalogue: self.catalogue,
            presentation: self.presentation,
            is_writing: self.is_writing(),
            is_in_what_if: self.is_in_what_if(),
        }
    }

    pub fn shows_article(&self) -> bool {
        self.context().shows_article()
    }

    pub fn shows_cluster(&self) -> bool {
        self.context().shows_cluster()
    }

    pub fn is_in_what_if(&self) -> bool {
        self.origin.is_some()
    }

    /// Whether the question's screen covers the run.
    pub fn is_asking_what_if(&self) -> bool {
        self.what_if.is_asking()
    }

    pub fn what_if_view(&self) -> Option<WhatIfView> {
        self.what_if.view(self.locale)
    }

    /// The pending request for the worker that searches for a run that a change breaks, and its id.
    pub fn what_if_search(&self) -> Option<(u32, Rc<str>)> {
        self.what_if.search.request()
    }

    /// The lecture that is being shown, even during a detour from it.
    pub fn player(&self) -> Option<&Player> {
        self.lectures.player()
    }

    /// Like [`Self::player`], but only while the page is the item's own.
    pub fn shown_lecture(&self) -> Option<&Player> {
        self.lectures.shown(self.context())
    }

    /// The beat of a construction that is on the screen.
    pub fn beat(&self) -> Option<BeatView> {
        self.lectures.beat_view(self.context())
    }

    /// *Break it yourself*, while its sandbox is open.
    pub fn attempt(&self) -> Option<AttemptView> {
        self.lectures.attempt_view(self.context())
    }

    pub fn construction_places(&self) -> &Places {
        &self.lectures.places
    }

    pub fn clips(&self) -> Vec<Clip> {
        self.lectures.clips(self.context())
    }

    /// The stage, if the lab is open.
    pub fn lab_stage(&self) -> Option<LabStage> {
        self.page.script().map(|config| config.program().stage())
    }

    /// The student's work on the open lesson.
    pub fn studied(&self) -> Option<Studied<'_>> {
        Some(self.study.at(self.page.shown_lesson()?, self.context().into()))
    }

    /// Returns the task at the current stop, if there is one.
    pub fn task(&self) -> Option<TaskView> {
        self.studied()?.task()
    }

    /// The order in which options are shown. Those of the question under review are shuffled, so that none keeps its place.
    pub fn option_order(&self) -> OptionOrder {
        self.studied().map_or_default(Studied::option_order)
    }

    /// Whether the student is at a question or task that counts, and has neither tried nor skipped it.
    pub fn has_point_at_stake(&self) -> bool {
        // A lecturer steps through a vote or a detour without answering.
        self.class().is_none()
            && !self.is_in_what_if()
            && self.studied().and_then(Studied::point_at_stake).is_some()
    }

    /// The index in this part of the current question: one that awaits an answer or that the last step answered.
    pub fn current_question(&self) -> Option<usize> {
        self.page.shown_lesson()?.current_question()
    }

    pub fn active_challenge(&self) -> Option<ChallengeRun<'_>> {
        self.checker.challenge_in(self.session()?)
    }

    /// The moves that are forbidden now.
    pub fn restrictions(&self) -> Restrictions {
        let of_task = self.page.shown_lesson().and_then(LessonPage::task_restrictions);
        of_task.or_else(|| self.active_challenge().map(ChallengeRun::restrictions)).unwrap_or_default()
    }

    /// The current tour hint, or `None` if the tour is not active.
    pub fn tour(&self) -> Option<TourStop> {
        self.page
            .toured_lesson()
            .filter(|_| self.is_touring && !self.presentation.is_seen() && self.observer().is_none())
            .map(LessonPage::tour_stop)
    }

    pub fn duel_hint(&self) -> Option<DuelHint> {
        DuelHint::at(self.layout(), self.context())
            .filter(|_| !self.progress.reads_tables && self.observer().is_none())
    }

    pub fn shows_class_panel(&self) -> bool {
        let is_first_item = self.player().is_none_or(|player| player.place.item == 0);
        self.class().is_some_and(|class| class.shows_panel(is_first_item, self.context()))
    }

    /// What the class must know about the slide.
    pub(super) fn shown_slide(&self) -> ShownSlide {
        let is_presented = self.presentation.is_on;
        ShownSlide {
            address: self.address(),
            locale: self.locale,
            player: self.shown_lecture().cloned(),
            index: self.slide_and_count().0,
            has_card: is_presented && self.slide().card.is_some(),
            ends_feedback: is_presented && self.ends_feedback(),
            consequence_end: self.consequence_end,
        }
    }

    /// Returns the part of the page that the reader needs to see now.
    pub fn lesson_focus(&self) -> Focus {
        self.page
            .lesson()
            .map_or(Focus::Stage, |page| page.focus(self.task(), self.current_question(), &self.narration()))
    }

    /// The node whose view is shown.
    pub fn observer(&self) -> Option<NodeId> {
        self.node_view.observer()
    }

    /// Whether the user has asked for a node's view. A lesson's text describes the whole run, so it is then left out.
    pub fn is_blind(&self) -> bool {
        self.observer().is_some() && !self.node_view.is_scripted
    }

    /// The history that the stage shows: the open run's, or a node's view of it.
    pub fn shown_history(&self) -> Option<&History> {
        self.session().map(|session| self.node_view.history().unwrap_or(&session.history))
    }

    /// Says "As P₂ sees it", in a node's view.
    pub fn view_title(&self) -> Option<String> {
        say_of_observer(&self.view()?, "view-title")
    }

    /// Says who knows of the chosen value or, in a node's view, what that node knows.
    pub fn knowledge_words(&self) -> String {
        let words = if self.observer().is_some() { own_knowledge } else { who_knows };
        self.shown_history().zip(self.view()).map_or_default(|(history, view)| words(history, &view))
    }

    pub fn own_events(&self) -> Vec<String> {
        self.view().map_or_default(|view| self.node_view.events(&view))
    }

    pub fn possible_view(&self) -> Option<PossibleView> {
        self.node_view.possible_view(&self.view()?, self.session()?.history.world())
    }

    /// The pending request for the worker that searches for what could be true, and its id.
    pub fn possible_runs_request(&self) -> Option<(u32, Rc<str>)> {
        self.node_view.search.request()
    }

    /// Returns the announcements for the current moment: the step and narration, then the question.
    pub fn announcements(&self) -> Vec<Announcement> {
        let verdicts = self.lab.verdicts(&self.page);
        let mut announcements = self.context().announcements(self.describe_step(), self.studied(), verdicts);
        if let Some(first) = announcements.first_mut().filter(|_| self.is_blind()) {
            *first = (self.shown_history().map(History::cursor), self.describe_step());
        }
        let conclusion = self.possible_view().and_then(PossibleView::conclusion);
        announcements.extend(self.view_title().into_iter().chain(conclusion).map(|text| (None, text)));
        announcements
    }

    /// Returns the rows of the round bar.
    pub fn round_rows(&self) -> Vec<RoundRow> {
        let shown = self.session().zip(self.view()).filter(|_| self.observer().is_none());
        let Some((session, view)) = shown else { return Vec::new() };
        // A state that is shown during an animation has had no request.
        let mut bar = self.round_bar.clone();
        bar.follow(Some(session), false);
        bar.rows.view(&session.history, &view)
    }

    /// Says how many steps the last change of settings kept, and lists those that it skipped.
    pub fn replay_report(&self) -> Option<(String, Vec<String>)> {
        self.reconfiguration.as_ref()?.report(self.session()?)
    }

    /// The class as it is stored, in JSON.
    pub fn saved_class(&self, now: u64) -> Option<String> {
        self.class().map(|class| class.saved(now))
    }

    /// Whether the page has no script to follow, so that only the page keys move through the lecture.
    pub(crate) fn is_improvising(&self) -> bool {
        let is_scripted = self.page.shown_lesson().is_some_and(LessonPage::follows_script);
        // A class's vote leads through its wrong answer by itself.
        let is_led = self.is_at_consequence_end() && self.class().is_some_and(|class| class.is_on_detour());
        self.player().is_some()
            && self.session().is_some()
            && !is_scripted
            && !is_led
            && !self.is_asking_what_if()
    }

    /// The effective settings of the space–time panel. A presentation shows a picture, whichever tab was open.
    pub fn time_in_sight(&self) -> TimeView {
        let mut time = self.time;
        if self.presentation.is_seen() {
            time.is_open = true;
            // The specification counts as a picture.
            if time.tab != TimeTab::Spec {
                time.tab = TimeTab::Diagram;
            }
        }
        time
    }

    /// Returns the narration at this moment. It is empty when off the lesson's path.
    pub fn narration(&self) -> Vec<&Block> {
        match &self.page {
            Page::Lesson(page) if page.follows_script() && !self.is_blind() => {
                match page.story_with(self.context().pacing()) {
                    (_, false) if page.has_passed_question() => Vec::new(),
                    (story, _) => story,
                }
            }
            _ => Vec::new(),
        }
    }

    /// The heading of the open lesson's part, unless it states something that has yet to happen.
    pub fn part_heading(&self) -> Option<&str> {
        let cited = self.shown_lecture().map(|player| &player.item().material);
        self.page.shown_lesson().filter(|_| !self.is_blind())?.due_heading(cited, self.catalogue)
    }

    /// The part's heading, or the lesson's title while that waits.
    pub fn shown_heading(&self) -> Option<&str> {
        self.part_heading().or_else(|| Some(self.page.shown_lesson()?.played.title(self.catalogue)))
    }

    /// The stop at which the narration was new, if steps have been taken since. It describes the picture as it was then.
    pub fn narration_origin(&self) -> Option<usize> {
        let page = self.page.shown_lesson()?;
        let (_, is_new) = page.story_with(self.context().pacing());
        let origin = page.story_origin();
        (!is_new && page.played.run.stops[origin].events < page.at().events).then_some(origin)
    }

    /// Returns the lesson that a step forward or back would open, if any.
    pub fn neighbour(&self, is_ahead: bool) -> Option<Entry> {
        self.context().neighbour(is_ahead)
    }

    /// The lab's left pane, if the lab is open.
    pub fn lab_view(&self) -> Option<LabView> {
        self.lab.view(self.context())
    }

    /// The lines in the editor that the last steps ran. Empty if the run is of an earlier text.
    pub fn lab_lines(&self) -> Vec<u32> {
        self.lab.lines(&self.page, self.step_group())
    }

    /// The verdicts of the latest check, if the lab is open.
    pub fn lab_verdicts(&self) -> Option<VerdictsView> {
        self.lab.verdicts(&self.page)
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

    /// Returns the view models of all challenges.
    pub fn challenges(&self) -> Vec<ChallengeView> {
        ChallengeView::all(self.active_challenge(), &self.progress)
    }

    /// The score in the open lesson, if it belongs to a course and has questions or tasks.
    pub fn lesson_score(&self) -> Option<Score> {
        self.studied()?.score()
    }

    pub fn first_lesson_score(&self) -> Option<Score> {
        self.studied()?.first_score()
    }

    /// The number of questions and tasks that the review has left, including the current one.
    pub fn review_left(&self) -> Option<usize> {
        self.studied()?.review_left()
    }

    pub fn pending_lectures(&self) -> Vec<String> {
        self.lectures.pending(self.context())
    }

    pub fn measured(&self) -> &[Distribution] {
        self.context().measurement().map_or(&[], |page| self.measuring.results(page))
    }

    pub fn measurement_omits_moves(&self) -> bool {
        self.context().measurement().is_some_and(|page| self.measuring.omits_moves(page))
    }
}
