//! The queue of worker requests.
//!
//! Each request stays in the state until it is answered. `ui/hooks/tools.rs` sends it to the worker and dispatches the
//! reply, or reports that the worker failed. A failure does not affect the open run.

use super::import::Import;
use crate::storage::runs::SavedRun;
use crate::{Effect, ExportFormat, Problem, Session};
use lesson::share::{FILE_MAX, Qr, STATES_MAX};
use scene::causes::Why;
use scene::picture::{Form, Wanted, mermaid_warning};
use std::rc::Rc;
use text::say;
use tools::WorkerRequest;

/// A request for the worker, or an event from it.
#[derive(Clone, Debug, PartialEq)]
pub enum ToolsAction {
    /// Requests a QR code for this text.
    Code(Rc<str>),
    /// Exports the run with this format and title.
    Take(ExportFormat, Rc<str>),
    /// The worker's reply: the request id, and the result or an error message.
    Reply(u32, Result<Rc<str>, Rc<str>>),
    /// The worker failed to start or has stopped.
    Lost,
    /// The worker belongs to a different build.
    Other,
    /// Restarts the worker.
    Again,
    /// The files up to this request id have been passed to the browser.
    Offered(u32),
}

/// Pending worker requests and their results.
#[derive(Clone, Debug, Default)]
pub struct RequestQueue {
    last: u32,
    waiting: Vec<Waiting>,
    finished: Vec<Finished>,
    code: Option<(Rc<str>, Rc<Qr>)>,
    pub(super) import: Option<Import>,
    is_lost: bool,
    calls: u32,
}

/// A pending request.
#[derive(Clone, Debug)]
pub struct Waiting {
    /// The request id.
    pub id: u32,
    /// The serialized request.
    pub request: Rc<str>,
    purpose: Purpose,
}

/// A file for the browser to save.
#[derive(Clone, Debug)]
pub struct Finished {
    /// The request id.
    pub id: u32,
    /// `None` if the page has written the file without the worker.
    pub format: Option<ExportFormat>,
    /// The file name.
    pub name: String,
    /// The file contents.
    pub text: Rc<str>,
}

/// The action to take on a reply.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Purpose {
    /// Show the QR code beside the link.
    Code(Rc<str>),
    /// Save the file under this name.
    Save(ExportFormat, String),
    /// Open the run parsed from this text.
    Open(Rc<str>),
    /// Restore the saved run of the page at this URL.
    Restore(Rc<str>),
}

impl RequestQueue {
    /// The requests to send, in order. Empty while the worker is unavailable.
    pub fn waiting(&self) -> &[Waiting] {
        if self.is_lost { &[] } else { &self.waiting }
    }

    /// The files that are ready for download.
    pub fn finished(&self) -> &[Finished] {
        &self.finished
    }

    /// The number of worker restarts. Pending requests must be resent after each one.
    pub fn calls(&self) -> u32 {
        self.calls
    }

    /// The QR code for a text, if it is ready.
    pub fn code(&self, text: &str) -> Option<&Rc<Qr>> {
        self.code.as_ref().filter(|(of, _)| &**of == text).map(|(_, code)| code)
    }

    /// A status message for the pending work.
    pub fn words(&self) -> Option<String> {
        self.waiting()
            .iter()
            .rev()
            .find_map(|waiting| match &waiting.purpose {
                Purpose::Code(_) => Some(say("tools-code", &[])),
                Purpose::Save(_, name) => Some(say("tools-save", &[("name", name.as_str().into())])),
                Purpose::Open(_) => Some(say("tools-open", &[])),
                Purpose::Restore(_) => None,
            })
            .or_else(|| self.import.as_ref().map(Import::status))
    }

    fn add(&mut self, purpose: Purpose, task: &WorkerRequest<'_>) {
        if self.is_lost {
            // Drop abandoned requests. Only the QR code is still on screen.
            self.waiting.retain(|waiting| matches!(waiting.purpose, Purpose::Code(_)));
            self.restart();
        }
        let id = self.next_id();
        let request = task.write(id).into();
        self.waiting.push(Waiting { id, request, purpose });
    }

    /// Queues a file that needs no conversion for download.
    pub(crate) fn offer(&mut self, name: String, text: Rc<str>) {
        let id = self.next_id();
        self.finished.push(Finished { id, format: None, name, text });
    }

    /// Allocates a request id.
    fn next_id(&mut self) -> u32 {
        self.last += 1;
        self.last
    }

    fn restart(&mut self) {
        self.is_lost = false;
        self.calls += 1;
    }

    fn request_code(&mut self, text: &Rc<str>) {
        let purpose = Purpose::Code(Rc::clone(text));
        let is_pending = self.waiting.iter().any(|waiting| waiting.purpose == purpose);
        if !is_pending && self.code(text).is_none() {
            self.waiting.retain(|waiting| !matches!(waiting.purpose, Purpose::Code(_)));
            self.add(purpose, &WorkerRequest::Code(text));
        }
    }

    fn take(&mut self, id: u32) -> Option<Purpose> {
        let at = self.waiting.iter().position(|waiting| waiting.id == id)?;
        Some(self.waiting.remove(at).purpose)
    }

    /// Exports the log grid or the ballot table at the current step.
    pub(crate) fn export_grid(
        &mut self,
        format: ExportFormat,
        title: &str,
        session: Option<&Session>,
    ) -> Vec<Effect> {
        self.export(format, title, session, |request, at| match request {
            WorkerRequest::Draw(picture) => WorkerRequest::DrawGrid(picture, at),
            other => other,
        })
    }

    /// Exports the answer to a question at the current step.
    pub(crate) fn export_explanation(
        &mut self,
        format: ExportFormat,
        title: &str,
        why: Why,
        session: Option<&Session>,
    ) -> Vec<Effect> {
        self.export(format, title, session, |request, at| match request {
            WorkerRequest::Draw(picture) => WorkerRequest::DrawExplanation(picture, at, why),
            other => other,
        })
    }

    /// Asks the worker for a file. `task` is given the format's request and the current step.
    fn export(
        &mut self,
        format: ExportFormat,
        title: &str,
        session: Option<&Session>,
        task: impl Fn(WorkerRequest<'_>, usize) -> WorkerRequest<'_>,
    ) -> Vec<Effect> {
        let Some(session) = session else { return Vec::new() };
        let run = session.packed(format);
        let lanes = session.lanes.write(session.history.world().setup());
        let task = task(format.request(title, &lanes, &run), session.history.position());
        self.add(Purpose::Save(format, format.file_name(title)), &task);
        vec![Effect::DismissError]
    }

    /// Applies a worker action.
    pub(crate) fn update(&mut self, action: ToolsAction, session: Option<&Session>) -> Vec<Effect> {
        match action {
            ToolsAction::Code(text) => self.request_code(&text),
            ToolsAction::Take(format, title) => return self.export(format, &title, session, |task, _| task),
            ToolsAction::Reply(id, answer) => return self.handle_reply(id, answer, session),
            ToolsAction::Lost => return self.handle_failure(Problem::ToolsLost),
            ToolsAction::Other => return self.handle_failure(Problem::OtherTools),
            ToolsAction::Again => {
                self.restart();
                return vec![Effect::DismissError];
            }
            ToolsAction::Offered(id) => self.finished.retain(|finished| finished.id > id),
        }
        Vec::new()
    }

    /// Imports a run from text, opening it once the worker has parsed it.
    pub(crate) fn open_run(&mut self, text: &str) {
        self.add(Purpose::Open(text.into()), &WorkerRequest::Open(text));
    }

    /// Asks the worker to parse a run saved by an earlier version.
    pub(crate) fn restore_legacy_file(&mut self, address: &str, file: &str) {
        self.add(Purpose::Restore(Rc::from(address)), &WorkerRequest::Open(file));
    }

    fn handle_reply(
        &mut self,
        id: u32,
        answer: Result<Rc<str>, Rc<str>>,
        session: Option<&Session>,
    ) -> Vec<Effect> {
        let Some(purpose) = self.take(id) else { return Vec::new() };
        match (purpose, answer) {
            (Purpose::Code(of), Ok(text)) => {
                self.code = Qr::parse(&text).map(|code| (of, Rc::new(code)));
                Vec::new()
            }
            (Purpose::Save(format, name), Ok(text)) => {
                let states = session.map_or(0, |session| session.history.line().len());
                let is_large = text.len() > FILE_MAX;
                self.finished.push(Finished { id, format: Some(format), name, text: Rc::clone(&text) });
                match format {
                    ExportFormat::Picture(Wanted { form: Form::Mermaid, .. }) => {
                        Vec::from_iter(mermaid_warning(&text).map(Problem::Warning).map(Effect::Fail))
                    }
                    ExportFormat::Itf if is_large || states > STATES_MAX => {
                        vec![Effect::Fail(Problem::LargeTrace)]
                    }
                    ExportFormat::Run if is_large => vec![Effect::Fail(Problem::LargeRunFile)],
                    _ => Vec::new(),
                }
            }
            (Purpose::Open(text), Ok(run)) => self.begin_import(text, &run),
            (Purpose::Restore(address), Ok(run)) => {
                vec![Effect::RestoreRun(SavedRun { address, data: Some(run) })]
            }
            // The run may come from a newer version, so it is left unchanged.
            (Purpose::Restore(_), Err(_)) => Vec::new(),
            (_, Err(message)) => vec![Effect::Fail(Problem::Refused(message.to_string()))],
        }
    }

    /// Handles a worker failure. The page keeps working, and requests wait for a restart.
    fn handle_failure(&mut self, problem: Problem) -> Vec<Effect> {
        self.is_lost = true;
        // Runs saved by an earlier version are retried on the next visit; the user is not waiting for them.
        self.waiting.retain(|waiting| !matches!(waiting.purpose, Purpose::Restore(_)));
        if self.waiting.is_empty() { Vec::new() } else { vec![Effect::Fail(problem)] }
    }

    /// Drops pending requests once the user dismisses the worker failure.
    pub(crate) fn forget_lost_requests(&mut self, problem: Option<&Problem>) {
        if self.is_lost && !matches!(problem, Some(Problem::ToolsLost)) {
            self.waiting.clear();
        }
    }
}
