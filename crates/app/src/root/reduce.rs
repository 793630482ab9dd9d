//! The reducer, through which every change to the application state passes.

use super::derived::Gesture;
use super::modes::{MODES, Mode, Source};
use crate::course::{Scoring, Study};
use crate::feature::Claim;
use crate::homework::HandIn;
use crate::lab::import_code;
use crate::lecture::{LectureAction, Lectures};
use crate::lesson::cache::Library;
use crate::measurement::Measuring;
use crate::what_if::WhatIf;
use crate::{
    AppState, Backup, Context, Effect, LessonPage, Page, Playback, PresentationAction, Problem, Quiz,
    Request, TimeChange, Transfer, ViewChange,
};
use std::rc::Rc;
use text::say;

impl AppState {
    /// Handles a request. One that fails sets a [`Problem`] and changes nothing else.
    pub fn handle(&mut self, request: impl Into<Request>) {
        self.handle_from(Source::Program, request.into());
    }

    /// Like [`Self::handle`], for the user's input. A step that would reveal the answer to an untried question or task only
    /// reminds the student of it.
    pub fn handle_input(&mut self, request: impl Into<Request>) {
        self.handle_from(Source::User, request.into());
    }

    fn handle_from(&mut self, source: Source, request: Request) {
        // These two stand for an ordinary step.
        let (source, request) = match request {
            Request::Lecture(LectureAction::Turn(direction)) if self.is_improvising() => {
                (Source::PageKey, self.lectures.page_key(direction, self.context()))
            }
            Request::Lecture(LectureAction::Turn(direction)) => (Source::PageKey, direction.step()),
            Request::Quiz(Quiz::Skip) if self.has_point_at_stake() => {
                self.with_lesson(|study, page, scoring| study.skip(page, scoring));
                (Source::Program, Playback::Step.into())
            }
            request => (source, request),
        };
        let gesture = self.dispatch(source, request);
        self.update_derived(gesture);
    }

    /// Gives a request to the first mode that wants it, or else to the feature that it names.
    pub(super) fn dispatch(&mut self, source: Source, request: Request) -> Gesture {
        self.dismiss_messages(&request);
        for mode in MODES {
            match self.claim(mode, source, &request) {
                Claim::Pass(effects) => self.perform(effects),
                Claim::Take(effects) => {
                    // A lecture's next item may go on with the same run, and a node's view takes steps itself.
                    let gesture = if matches!(mode, Mode::Lecture | Mode::NodeView) {
                        Gesture::of(&request, self.standing())
                    } else {
                        Gesture::without_steps(&request, self.standing())
                    };
                    self.perform(effects);
                    return gesture;
                }
            }
        }
        let gesture = Gesture::of(&request, self.standing());
        self.update_feature(request);
        gesture
    }

    fn dismiss_messages(&mut self, request: &Request) {
        if request.dismisses_error() {
            self.problem = None;
        }
        if request.dismisses_error() || *request == ViewChange::Close.into() {
            self.notice = None;
        }
        if request.dismisses_error() || matches!(request, Request::Layout(_) | Request::Presentation(_)) {
            self.key_hint = None;
        }
    }

    fn update_feature(&mut self, request: Request) {
        let catalogue = self.catalogue;
        let effects = match request {
            Request::Check(action) => self.checker.update(action, &mut self.page),
            Request::StandardCheck => self.checker.run_preset(&self.page),
            Request::Class(action) => {
                let shows_panel = self.shows_class_panel();
                return self.classroom.update(action, shows_panel);
            }
            Request::Course(action) => {
                let lab = Rc::clone(self.lab.record());
                self.with_library(|study: &mut Study, context, library| {
                    study.update(action, &lab, context, library)
                })
            }
            Request::Lab(action) => self.lab.update(action, &mut self.page, catalogue),
            Request::Lecture(action) => self.send(Lectures::update, action),
            Request::Measurement(action) => self.send(Measuring::update, action),
            Request::Presentation(PresentationAction::NextView) if self.leads_with_diagram() => {
                return self.switch_first_view();
            }
            Request::Presentation(action) => self.presentation.update(action),
            Request::Task(action) => {
                return self.with_lesson(|study, page, scoring| study.update_task(action, page, scoring));
            }
            Request::Time(change) => {
                if matches!(change, TimeChange::Show(_)) {
                    self.layout.wants_grid = Some(false);
                }
                return self.time.update(change, self.page.session_mut());
            }
            Request::Tools(action) => self.requests.update(action, self.page.session()),
            Request::Transfer(transfer) => self.transfer(transfer),
            Request::WhatIf(action) => self.send(WhatIf::update, action),
            // The root itself owns the page, its run and its layout.
            Request::NodeView(action) => return self.update_node_view(action),
            Request::Navigation(navigation) => return self.navigate(navigation),
            Request::Playback(playback) => return self.control_playback(playback),
            Request::Jump(jump) => return self.jump(jump),
            Request::Simulation(simulation) => return self.simulate(simulation),
            Request::Runs(action) => self.page.change_runs(&action),
            Request::Clock(action) => return self.act_on_clock(action),
            Request::Quiz(quiz) => return self.handle_quiz(quiz),
            Request::Author(action) => return self.handle_editor_action(&action),
            Request::Editor(action) => return self.handle_caret_action(action),
            Request::View(change) => return self.change_view(change),
            Request::Layout(change) => return self.change_layout(change),
            Request::Preference(change) => return self.change_preference(change),
        };
        self.perform(effects);
    }

    fn send<F: Default, A>(
        &mut self,
        update: fn(&mut F, A, Context<'_>) -> Vec<Effect>,
        action: A,
    ) -> Vec<Effect>
    where
        Self: AsMut<F>,
    {
        self.with_context(|feature, context| update(feature, action, context))
    }

    /// Lets a feature read the screen while it changes itself. Rust needs it to be out of the state for that time.
    pub(crate) fn with_context<F: Default, R>(&mut self, update: impl FnOnce(&mut F, Context<'_>) -> R) -> R
    where
        Self: AsMut<F>,
    {
        let mut feature = std::mem::take(self.as_mut());
        let result = update(&mut feature, self.context());
        *self.as_mut() = feature;
        result
    }

    /// Like [`Self::with_context`], for a feature that also loads lessons.
    pub(crate) fn with_library<F: Default, R>(
        &mut self,
        update: impl FnOnce(&mut F, Context<'_>, &mut Library<'_>) -> R,
    ) -> R
    where
        Self: AsMut<F>,
    {
        let mut cache = std::mem::take(&mut self.lesson_cache);
        let mut library = Library::new(self.catalogue, &mut cache);
        let result = self.with_context(|feature, context| update(feature, context, &mut library));
        self.lesson_cache = cache;
        result
    }

    /// Lends the open lesson, if there is one, to the course.
    pub(crate) fn with_lesson(&mut self, update: impl FnOnce(&mut Study, &mut LessonPage, Scoring)) {
        let scoring = Scoring::from(self.context());
        if let Page::Lesson(page) = &mut self.page {
            update(&mut self.study, page, scoring);
        }
    }

    pub(crate) fn handle_quiz(&mut self, quiz: Quiz) {
        match quiz {
            Quiz::Answer { item, choice } => {
                self.with_lesson(|study, page, scoring| study.answer(item, choice, page, scoring));
            }

            Quiz::Hands { item: Some(item), choice, by } => {
                if let Page::Lesson(page) = &mut self.page {
                    page.count_hands(item, choice, by);
                }
            }
            Quiz::Hands { item: None, choice, by } => self.count_prediction_hands(choice, by),
            Quiz::TogglePrediction => self.toggle_prediction(),
            Quiz::Skip => {}
        }
    }

    fn transfer(&mut self, transfer: Transfer) -> Vec<Effect> {
        match transfer {
            Transfer::Import(text) => self.open_text(&text),
            Transfer::ImportFile { name, text } if name.to_lowercase().ends_with(".rhai") => {
                import_code(&name, &text, self.lab_stage())
            }
            Transfer::ImportFile { name, text } => {
                let effects = self.open_text(&text);
                if self.author.source == text {
                    self.editor.file_name = Some(name);
                }
                effects
            }
            Transfer::ExportBackup(stored) => vec![self.export_backup(&stored)],
            Transfer::Stored(kind, stored) => self.follow_storage(kind, stored),
            Transfer::DeleteRuns => {
                self.saved = crate::Saved::default();
                Vec::new()
            }
            Transfer::StorageRefused(kinds) => {
                self.note_refusals(kinds);
                Vec::new()
            }
            Transfer::ContinueImport => self.requests.continue_import(),
            Transfer::ExportExplanation(format, title, why) => {
                self.requests.export_explanation(format, &title, why, self.page.session())
            }
            Transfer::ExportGrid(format, title) => {
                self.requests.export_grid(format, &title, self.page.session())
            }
        }
    }

    /// Gives a file to the feature that reads it.
    fn open_text(&mut self, text: &str) -> Vec<Effect> {
        if Backup::is_meant(text) {
            self.import_backup(text);
        } else if HandIn::is_meant(text) {
            self.problem = Some(Problem::Refused(say("hand-in-not-opened", &[])));
        } else if lesson::is_lecture(text) {
            return self.lectures.import(text);
        } else if lesson::is_lesson(text) {
            self.import_lesson(text, None);
        } else {
            self.requests.open_run(text);
        }
        Vec::new()
    }
}
