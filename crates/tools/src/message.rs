//! Messages between the page and its worker. Both come from one build, so the format needs no version.

use super::breaking::BreakingPlan;
use super::frame;
use check::spec::TlcFile;
use protocol::NodeId;
use scene::causes::Why;
use scene::picture::Wanted;
use serde::{Deserialize, Serialize};
use text::{ENGLISH, content, current_language, language_files, set_language};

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
    /// Runs the standard check of a packed run's cluster.
    StandardCheck(&'a str),
    /// Checks the student's code in a packed run.
    CodeCheck(&'a str),
    /// Draws the log grid or the ballot table at this step.
    DrawGrid(Picture<'a>, usize),
    /// Draws the answer to a question at this step.
    DrawExplanation(Picture<'a>, usize, Why),
    /// Makes calls of the student's code for the stage.
    Calls(&'a str),
    /// Plays the runs of the measurement with this code.
    Measure(&'a str),
    /// Searches for a run that breaks under the changes of this packed replay.
    Break(BreakingPlan, &'a str),
    /// Searches for runs that this node cannot tell from this packed run.
    PossibleRuns(NodeId, &'a str),
}

/// The parameters of an exhaustive search.
#[derive(Clone, Debug, PartialEq)]
pub struct Check<'a> {
    /// The position on the run's current branch to search from; 0 is the initial state.
    pub at: usize,
    /// Whether the steps before that position count against the bounds.
    pub is_hint: bool,
    /// The bounds, as formatted by [`Bounds::write`](check::Bounds::write).
    pub bounds: &'a str,
    /// The goals, separated by semicolons; empty for all properties of the protocol.
    pub goals: &'a str,
    /// The packed run.
    pub run: &'a str,
}

/// An export format for a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Writing {
    /// A run file, which the page can reopen.
    File,
    /// An ITF trace of the current branch, for Apalache and Quint.
    Itf,
    /// A log of the current branch with vector clocks, for `ShiViz`.
    ShiViz,
    /// A JSON list of the current branch's events.
    Events,
    /// A file of the TLA+ model for the run's cluster.
    Tlc(TlcFile),
}

/// The parameters of an exported picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture<'a> {
    /// The view, file format and theme.
    pub wanted: Wanted,
    /// The lanes of the diagram, as formatted by [`Lanes::write`](scene::Lanes::write).
    pub lanes: &'a str,
    /// The title. Only its first line is used.
    pub title: &'a str,
    /// The packed run.
    pub run: &'a str,
}

/// A reply from the worker to the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply<'a> {
    /// The worker has started.
    Ready,
    /// The request with this id succeeded, with this result.
    Done(u32, &'a str),
    /// The request with this id failed, with this error message.
    Failed(u32, &'a str),
    /// The request with this id is still running, with this progress report.
    Progress(u32, &'a str),
}

#[derive(Serialize, Deserialize)]
enum RequestKind {
    Code,
    Open,
    Write(Writing),
    Draw(Wanted),
    Check { at: usize, is_hint: bool },
    StandardCheck,
    CodeCheck,
    DrawGrid(Wanted, usize),
    DrawExplanation(Wanted, usize, Why),
    Calls,
    Measure,
    Break(BreakingPlan),
    PossibleRuns(u8),
}

#[derive(Serialize, Deserialize)]
enum ReplyKind {
    Ready,
    Done(u32),
    Failed(u32),
    Progress(u32),
}

#[derive(Serialize, Deserialize)]
struct SetLanguage {
    tag: String,
    /// The files of the language. Their texts follow the header.
    paths: Vec<String>,
}

impl<'a> WorkerRequest<'a> {
    /// Encodes the task. The reply repeats its `id`.
    pub fn write(&self, id: u32) -> String {
        let drawing = |picture: &Picture<'a>| {
            [picture.lanes, picture.title.lines().next().unwrap_or_default(), picture.run]
        };
        let (kind, texts): (_, &[&str]) = match *self {
            WorkerRequest::StandardCheck(run) => (RequestKind::StandardCheck, &[run]),
            WorkerRequest::CodeCheck(run) => (RequestKind::CodeCheck, &[run]),
            WorkerRequest::Calls(calls) => (RequestKind::Calls, &[calls]),
            WorkerRequest::Measure(code) => (RequestKind::Measure, &[code]),
            WorkerRequest::Break(plan, replay) => (RequestKind::Break(plan), &[replay]),
            WorkerRequest::PossibleRuns(node, run) => (RequestKind::PossibleRuns(node.0), &[run]),
            WorkerRequest::DrawGrid(ref picture, at) => {
                (RequestKind::DrawGrid(picture.wanted, at), &drawing(picture))
            }
            WorkerRequest::DrawExplanation(ref picture, at, why) => {
                (RequestKind::DrawExplanation(picture.wanted, at, why), &drawing(picture))
            }
            WorkerRequest::Code(text) => (RequestKind::Code, &[text]),
            WorkerRequest::Open(text) => (RequestKind::Open, &[text]),
            WorkerRequest::Write(writing, run) => (RequestKind::Write(writing), &[run]),
            WorkerRequest::Draw(ref picture) => (RequestKind::Draw(picture.wanted), &drawing(picture)),
            WorkerRequest::Check(Check { at, is_hint, bounds, goals, run }) => {
                (RequestKind::Check { at, is_hint }, &[bounds, goals, run])
            }
        };
        frame::write(&(id, kind), texts)
    }

    /// Decodes a message: its id, and its task if that is well formed.
    pub fn parse(message: &'a str) -> Option<(u32, Option<Self>)> {
        let ((id, kind), texts) = frame::parse(message)?;
        let task = match (kind, &texts[..]) {
            (RequestKind::StandardCheck, [run]) => WorkerRequest::StandardCheck(run),
            (RequestKind::CodeCheck, [run]) => WorkerRequest::CodeCheck(run),
            (RequestKind::Calls, [calls]) => WorkerRequest::Calls(calls),
            (RequestKind::Measure, [code]) => WorkerRequest::Measure(code),
            (RequestKind::Break(plan), [replay]) => WorkerRequest::Break(plan, replay),
            (RequestKind::PossibleRuns(node), [run]) => WorkerRequest::PossibleRuns(NodeId(node), run),
            (RequestKind::DrawGrid(wanted, at), [lanes, title, run]) => {
                WorkerRequest::DrawGrid(Picture { wanted, lanes, title, run }, at)
            }
            (RequestKind::DrawExplanation(wanted, at, why), [lanes, title, run]) => {
                WorkerRequest::DrawExplanation(Picture { wanted, lanes, title, run }, at, why)
            }
            (RequestKind::Code, [text]) => WorkerRequest::Code(text),
            (RequestKind::Open, [text]) => WorkerRequest::Open(text),
            (RequestKind::Write(writing), [run]) => WorkerRequest::Write(writing, run),
            (RequestKind::Draw(wanted), [lanes, title, run]) => {
                WorkerRequest::Draw(Picture { wanted, lanes, title, run })
            }
            (RequestKind::Check { at, is_hint }, [bounds, goals, run]) => {
                WorkerRequest::Check(Check { at, is_hint, bounds, goals, run })
            }
            _ => return Some((id, None)),
        };
        Some((id, Some(task)))
    }
}

/// Encodes a request to switch to the current language. It includes the messages, because the worker has only the English ones.
pub fn write_locale() -> String {
    let files = language_files().filter(|_| current_language() != ENGLISH);
    let (paths, texts): (_, Vec<&str>) =
        files.filter_map(|file| Some((file.path.to_owned(), file.peek()?))).unzip();
    frame::write(&SetLanguage { tag: current_language().to_owned(), paths }, &texts)
}

/// Switches the language if the request came from [`write_locale`].
pub fn apply_locale(request: &str) -> bool {
    let Some((SetLanguage { tag, paths }, texts)) = frame::parse(request) else { return false };
    for (path, text) in paths.iter().zip(texts) {
        content::supply(path, text);
    }
    set_language(&tag)
}

/// Encodes a reply.
pub fn write_reply(reply: Reply<'_>) -> String {
    let (kind, text) = match reply {
        Reply::Ready => (ReplyKind::Ready, ""),
        Reply::Done(id, text) => (ReplyKind::Done(id), text),
        Reply::Failed(id, text) => (ReplyKind::Failed(id), text),
        Reply::Progress(id, text) => (ReplyKind::Progress(id), text),
    };
    frame::write(&kind, &[text])
}

/// Decodes a reply.
pub fn parse_reply(reply: &str) -> Option<Reply<'_>> {
    let (kind, texts) = frame::parse(reply)?;
    let text = texts.first()?;
    Some(match kind {
        ReplyKind::Ready => Reply::Ready,
        ReplyKind::Done(id) => Reply::Done(id, text),
        ReplyKind::Failed(id) => Reply::Failed(id, text),
        ReplyKind::Progress(id) => Reply::Progress(id, text),
    })
}
