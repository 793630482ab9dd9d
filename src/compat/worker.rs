//! The released forms of the worker's requests and reports, which are subsets of `Task` and `SearchReport`.

use crate::check::SearchProgress;
use crate::tools::{Check, Picture, SearchReport, SearchState, Task, Writing};

/// A request from the page to the worker.
#[derive(Clone, Debug, PartialEq)]
pub enum WorkerRequest<'a> {
    /// Generates the QR code of a text.
    Code(&'a str),
    /// Exports a packed run in the given format.
    Write(Writing, &'a str),
    /// Draws a picture of a run.
    Draw(Picture<'a>),
    /// Imports a run from a file, trace or link that the user supplied.
    Open(&'a str),
    /// Runs the model checker.
    Check(Check<'a>),
    /// Records a packed run's current branch as a lesson file. The fields are the title and the run.
    Record(&'a str, &'a str),
    /// Parses and plays a lesson file.
    Lesson(&'a str),
    /// Plays a lesson file after removing its faulty lines.
    Sound(&'a str),
    /// Encodes a lesson file as a link.
    OwnLink(&'a str),
    /// Decodes a lesson file from the code in its link.
    OwnSource(&'a str),
}

/// Encodes a request. The reply repeats its `id`.
pub fn write_request(id: u32, request: &WorkerRequest<'_>) -> String {
    let task = match request.clone() {
        WorkerRequest::Code(text) => Task::Code(text),
        WorkerRequest::Write(writing, run) => Task::Write(writing, run),
        WorkerRequest::Draw(picture) => Task::Draw(picture),
        WorkerRequest::Open(text) => Task::Open(text),
        WorkerRequest::Check(check) => Task::Check(check),
        WorkerRequest::Record(title, run) => Task::Record(title, run),
        WorkerRequest::Lesson(source) => Task::Lesson(source),
        WorkerRequest::Sound(source) => Task::Sound(source),
        WorkerRequest::OwnLink(source) => Task::OwnLink(source),
        WorkerRequest::OwnSource(code) => Task::OwnSource(code),
    };
    task.write(id)
}

/// Decodes a request: its id, and its body if that is well formed.
pub fn parse_request(request: &str) -> Option<(u32, Option<WorkerRequest<'_>>)> {
    let (id, task) = Task::parse(request)?;
    Some((id, task.and_then(released)))
}

fn released(task: Task<'_>) -> Option<WorkerRequest<'_>> {
    Some(match task {
        Task::Code(text) => WorkerRequest::Code(text),
        Task::Write(writing, run) => WorkerRequest::Write(writing, run),
        Task::Draw(picture) => WorkerRequest::Draw(picture),
        Task::Open(text) => WorkerRequest::Open(text),
        Task::Check(check) => WorkerRequest::Check(check),
        Task::Record(title, run) => WorkerRequest::Record(title, run),
        Task::Lesson(source) => WorkerRequest::Lesson(source),
        Task::Sound(source) => WorkerRequest::Sound(source),
        Task::OwnLink(source) => WorkerRequest::OwnLink(source),
        Task::OwnSource(code) => WorkerRequest::OwnSource(code),
        Task::StandardCheck(_)
        | Task::CodeCheck(_)
        | Task::Calls(_)
        | Task::Measure(_)
        | Task::Break(..)
        | Task::DrawGrid(..)
        | Task::DrawExplanation(..) => return None,
    })
}

/// A progress or final report of a search.
#[derive(Clone, Debug, PartialEq)]
pub struct Report<'a> {
    /// The status of the search.
    pub state: SearchState,
    /// The search's statistics so far.
    pub progress: SearchProgress,
    /// The elapsed time, in milliseconds.
    pub ms: u32,
    /// The packed run that reaches the goal; empty if none was found.
    pub run: &'a str,
}

/// Encodes a report.
pub fn write_report(report: &Report<'_>) -> String {
    let Report { state, progress, ms, run } = report.clone();
    SearchReport { state, progress, ms, coverage: None, sample: None, is_inaccurate: false }.write(run)
}

/// Decodes a report.
pub fn parse_report(text: &str) -> Option<Report<'_>> {
    let (SearchReport { state, progress, ms, .. }, run) = SearchReport::parse(text)?;
    Some(Report { state, progress, ms, run })
}
