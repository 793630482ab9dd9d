//! Sends the student's code to the worker, and shows the runs that fail.

use super::{Lab, LabTab};
use crate::{Effect, Page, Problem};
use check::lab::{Grade, LabReport, Requirement, diagnose};
use lesson::share::{Run, parse_packed, write_packed};
use protocol::Setup;
use protocol::script::{Config, limits};
use sim::History;
use std::rc::Rc;
use text::Terms;
use tools::{WorkerRequest, lab::parse_report};

/// The state of the latest check.
#[derive(Clone, Debug, Default)]
pub(super) struct Checks {
    /// The id of the latest request.
    id: u32,
    /// The request, while the check is running.
    request: Option<Rc<str>>,
    /// The number of times the worker has been replaced.
    generation: u32,
    /// The checked code and its verdicts.
    latest: Option<(Config, Rc<LabReport<Rc<Failure>>>)>,
    /// The requirement whose failing run is on the stage, and its first wrong step.
    shown: Option<(Requirement, usize)>,
    /// Whether a failure has been shown, or the student has moved on to another run.
    has_shown: bool,
    /// The number of reports that the worker has sent about the latest request.
    reports: u32,
}

/// A failing run.
#[derive(Debug)]
pub(super) struct Failure {
    packed: String,
    pub history: History,
}

impl Checks {
    pub fn has_report(&self) -> bool {
        self.latest.is_some()
    }

    pub fn is_running(&self) -> bool {
        self.request.is_some()
    }

    pub fn latest(&self) -> Option<(&Config, &LabReport<Rc<Failure>>)> {
        self.latest.as_ref().map(|(config, report)| (config, &**report))
    }

    pub fn shown(&self) -> Option<Requirement> {
        self.shown.map(|(requirement, _)| requirement)
    }

    /// Records that the stage no longer shows a failing run, and that the running check must not replace what it shows.
    pub fn leave_run(&mut self) {
        (self.shown, self.has_shown) = (None, true);
    }

    /// Stops a running check by replacing its worker. The verdicts so far stay.
    pub fn cancel(&mut self) {
        if self.request.take().is_some() {
            self.generation += 1;
            if let Some((_, report)) = &mut self.latest {
                Rc::make_mut(report).cancel();
            }
        }
    }

    /// Drops the verdicts if they are about other code.
    pub fn forget_unless(&mut self, config: &Config) {
        self.cancel();
        self.leave_run();
        self.latest.take_if(|(checked, _)| checked.program() != config.program());
    }
}

impl Lab {
    /// The lab's pending worker request and its id.
    pub fn request(&self) -> Option<(u32, Rc<str>)> {
        let checks = &self.checks;
        checks.request.clone().map(|request| (checks.id, request))
    }

    /// The number of times the lab's worker has been replaced.
    pub fn worker_generation(&self) -> u32 {
        self.checks.generation
    }

    /// Changes whenever the lab's worker shows a sign of life.
    pub fn report_count(&self) -> u32 {
        self.checks.reports
    }

    pub(super) fn begin_check(&mut self, config: Config, page: &mut Page) -> Vec<Effect> {
        if config.program().source().len() > limits::SOURCE {
            return vec![Effect::Fail(Problem::CodeTooLong)];
        }
        let setup = Setup::Script(config.clone());
        let run = write_packed(&Run::of_line(&History::new(Rc::new(setup)), Terms::Standard, None));

        page.with_session(|session| session.selection = None);

        self.checks.cancel();
        let id = self.checks.id + 1;
        let generation = self.checks.generation;
        let request = Some(WorkerRequest::CodeCheck(&run).write(id).into());
        let latest = Some((config, Rc::new(LabReport::pending())));
        self.checks = Checks {
            id,
            request,
            generation,
            latest,
            shown: self.checks.shown,
            has_shown: false,
            reports: 0,
        };
        self.tab = LabTab::Verdicts;
        vec![Effect::Pause]
    }

    pub(super) fn handle_failure(&mut self, id: u32, message: &str) -> Vec<Effect> {
        if self.request().is_none_or(|(pending, _)| pending != id) {
            return Vec::new();
        }
        self.checks.cancel();
        vec![Effect::Fail(Problem::Refused(message.into()))]
    }

    pub(super) fn handle_report(&mut self, id: u32, text: &str, page: &mut Page) -> Vec<Effect> {
        let checks = &mut self.checks;
        let Some((config, report)) =
            checks.latest.as_mut().filter(|_| checks.request.is_some() && checks.id == id)
        else {
            return Vec::new();
        };
        checks.reports += 1;
        // Every report repeats the failures found so far.
        let unpack = |packed: &String| {
            let known =
                report.failures().map(|(_, failure)| failure).find(|failure| failure.packed == *packed);
            let unpacked = || {
                Some(Rc::new(Failure {
                    history: parse_packed(packed).ok()?.history().ok()?,
                    packed: packed.clone(),
                }))
            };
            known.cloned().or_else(unpacked)
        };
        let Some(latest) = parse_report(text).and_then(|latest| latest.map(unpack)) else {
            return self.handle_failure(id, &text::say("lab-too-slow", &[]));
        };
        let stage = config.program().stage();
        let grade = latest.grade();
        let has_failed = latest.failures().next().is_some();
        let first =
            latest.failures().next().map(|(requirement, _)| requirement).filter(|_| !checks.has_shown);
        *report = Rc::new(latest);
        if grade.is_some() {
            // A new worker frees the search's memory.
            (checks.request, checks.generation) = (None, checks.generation + 1);
        }
        // Code that passed an earlier version's check may fail this one.
        if (grade.is_some() || has_failed) && self.editor(page).is_some_and(|editor| editor.is_own) {
            self.record_mut().work_mut(stage).passed = grade == Some(Grade::Safe);
        }
        let Some(requirement) = first else {
            return Vec::new();
        };
        let effects = self.show_failure(requirement, page);
        page.with_session(|session| {
            session.is_playing = session.history.position() > 0;
            session.seek(0);
        });
        effects
    }

    /// Puts a failing run on the stage, at its first wrong step.
    pub(super) fn show_failure(&mut self, requirement: Requirement, page: &mut Page) -> Vec<Effect> {
        let checks = &mut self.checks;
        let Some(mut history) = checks
            .latest()
            .and_then(|(_, report)| report.failure(requirement))
            .map(|failure| failure.history.clone())
        else {
            return Vec::new();
        };
        let step = diagnose(requirement, &history).step;
        (checks.shown, checks.has_shown) = (Some((requirement, step)), true);
        history.seek(step);
        self.replay_schedule(history, page)
    }

    /// Whether playback has reached a failing run's first wrong step, or its end.
    pub(crate) fn is_at_stop(&self, history: &History) -> bool {
        let wrong = self.checks.shown.and_then(|(_, step)| self.replayed_position(step, history));
        wrong.is_some_and(|wrong| [wrong, history.line().len() - 1].contains(&history.position()))
    }
}
