//! Messages between the page and its worker. Both run the same module, so the format needs no version.

use super::frame;
use crate::check::spec::TlcFile;
use crate::picture::Wanted;
use crate::text::{speak, spoken};
use serde::{Deserialize, Serialize};

/// The version that the worker reports when it is ready.
pub const BUILD: &str = env!("CARGO_PKG_VERSION");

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

/// The parameters of an exhaustive search.
#[derive(Clone, Debug, PartialEq)]
pub struct Check<'a> {
    /// The position on the run's current branch to search from; 0 is the initial state.
    pub at: usize,
    /// Whether the steps before that position count against the bounds.
    pub is_hint: bool,
    /// The bounds, as formatted by [`Bounds::write`](crate::check::Bounds::write).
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
    /// The lanes of the diagram, as formatted by [`Lanes::write`](crate::scene::Lanes::write).
    pub lanes: &'a str,
    /// The title. Only its first line is used.
    pub title: &'a str,
    /// The packed run.
    pub run: &'a str,
}

/// A reply from the worker to the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply<'a> {
    /// The worker has started and has this build version.
    Ready(&'a str),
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
    Lesson,
    Sound,
    OwnLink,
    OwnSource,
    Record,
    Write(Writing),
    Draw(Wanted),
    Check { at: usize, is_hint: bool },
    StandardCheck,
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
}

/// Encodes a request. The reply repeats its `id`.
pub fn write_request(id: u32, request: &WorkerRequest<'_>) -> String {
    let (kind, texts): (_, &[&str]) = match *request {
        WorkerRequest::Code(text) => (RequestKind::Code, &[text]),
        WorkerRequest::Open(text) => (RequestKind::Open, &[text]),
        WorkerRequest::Lesson(text) => (RequestKind::Lesson, &[text]),
        WorkerRequest::Sound(text) => (RequestKind::Sound, &[text]),
        WorkerRequest::OwnLink(text) => (RequestKind::OwnLink, &[text]),
        WorkerRequest::OwnSource(text) => (RequestKind::OwnSource, &[text]),
        WorkerRequest::Record(title, run) => (RequestKind::Record, &[title, run]),
        WorkerRequest::Write(writing, run) => (RequestKind::Write(writing), &[run]),
        WorkerRequest::Draw(Picture { wanted, lanes, title, run }) => {
            (RequestKind::Draw(wanted), &[lanes, title.lines().next().unwrap_or_default(), run])
        }
        WorkerRequest::Check(Check { at, is_hint, bounds, goals, run }) => {
            (RequestKind::Check { at, is_hint }, &[bounds, goals, run])
        }
    };
    frame::write(&(id, kind), texts)
}

/// Decodes a request: its id, and its body if that is well formed.
pub fn parse_request(request: &str) -> Option<(u32, Option<WorkerRequest<'_>>)> {
    let ((id, kind), texts) = frame::parse(request)?;
    let request = match (kind, &texts[..]) {
        (RequestKind::Code, [text]) => WorkerRequest::Code(text),
        (RequestKind::Open, [text]) => WorkerRequest::Open(text),
        (RequestKind::Lesson, [text]) => WorkerRequest::Lesson(text),
        (RequestKind::Sound, [text]) => WorkerRequest::Sound(text),
        (RequestKind::OwnLink, [text]) => WorkerRequest::OwnLink(text),
        (RequestKind::OwnSource, [text]) => WorkerRequest::OwnSource(text),
        (RequestKind::Record, [title, run]) => WorkerRequest::Record(title, run),
        (RequestKind::Write(writing), [run]) => WorkerRequest::Write(writing, run),
        (RequestKind::Draw(wanted), [lanes, title, run]) => {
            WorkerRequest::Draw(Picture { wanted, lanes, title, run })
        }
        (RequestKind::Check { at, is_hint }, [bounds, goals, run]) => {
            WorkerRequest::Check(Check { at, is_hint, bounds, goals, run })
        }
        _ => return Some((id, None)),
    };
    Some((id, Some(request)))
}

/// Encodes a request for the standard check of a packed run's cluster.
pub(crate) fn write_standard_check(id: u32, run: &str) -> String {
    frame::write(&(id, RequestKind::StandardCheck), &[run])
}

/// Decodes the output of [`write_standard_check`].
pub(super) fn parse_standard_check(request: &str) -> Option<(u32, &str)> {
    let ((id, RequestKind::StandardCheck), texts) = frame::parse(request)? else { return None };
    Some((id, texts.first()?))
}

/// Encodes a request to switch to the current language.
pub fn write_locale() -> String {
    frame::write(&SetLanguage { tag: spoken().to_owned() }, &[])
}

/// Switches the language if the request came from [`write_locale`].
pub fn apply_locale(request: &str) -> bool {
    frame::parse(request).is_some_and(|(SetLanguage { tag }, _)| speak(&tag))
}

/// Encodes a reply.
pub fn write_reply(reply: Reply<'_>) -> String {
    let (kind, text) = match reply {
        Reply::Ready(build) => (ReplyKind::Ready, build),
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
        ReplyKind::Ready => Reply::Ready(text),
        ReplyKind::Done(id) => Reply::Done(id, text),
        ReplyKind::Failed(id) => Reply::Failed(id, text),
        ReplyKind::Progress(id) => Reply::Progress(id, text),
    })
}
