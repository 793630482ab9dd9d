//! Messages between the page and its worker. Both run the same module, so the format needs no version.

use super::frame;
use crate::check::spec::TlcFile;
use crate::picture::Wanted;
use crate::text::{speak, spoken};
use serde::{Deserialize, Serialize};

/// The version that the worker reports when it is ready.
pub const BUILD: &str = env!("CARGO_PKG_VERSION");

/// Something that the tools are asked for.
#[derive(Clone, Debug, PartialEq)]
pub enum WorkerRequest<'a> {
    /// The QR code of a text.
    Code(&'a str),
    /// A packed run as a file.
    Write(Writing, &'a str),
    /// A picture.
    Draw(Picture<'a>),
    /// The run in a text that somebody brought.
    Open(&'a str),
    /// A search through every schedule.
    Check(Check<'a>),
    /// A packed run's line as a lesson's file, under this title.
    Record(&'a str, &'a str),
    /// A lesson's file, read and played.
    Lesson(&'a str),
    /// What can be played of a lesson's file that has mistakes.
    Sound(&'a str),
    /// The link to a lesson's file.
    OwnLink(&'a str),
    /// The lesson's file in the code of a link.
    OwnSource(&'a str),
}

/// A search through every schedule.
#[derive(Clone, Debug, PartialEq)]
pub struct Check<'a> {
    /// From which place of the run's line; 0 is the start.
    pub at: usize,
    /// Whether what the run has used up of the bounds until there counts.
    pub is_hint: bool,
    /// The bounds, as [`Bounds::write`](crate::check::Bounds::write) has them.
    pub bounds: &'a str,
    /// The goals, separated by semicolons; empty for all properties of the protocol.
    pub goals: &'a str,
    /// The run, packed.
    pub run: &'a str,
}

/// In which way a run is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Writing {
    /// As this page reads it again.
    File,
    /// The states of its line, for Apalache and Quint.
    Itf,
    /// The line with vector clocks, for `ShiViz`.
    ShiViz,
    /// The line, event by event.
    Events,
    /// The specification of its cluster.
    Tlc(TlcFile),
}

/// A picture of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture<'a> {
    /// What is wanted.
    pub wanted: Wanted,
    /// The lanes of the diagram, as [`Lanes::write`](crate::scene::Lanes::write) has them.
    pub lanes: &'a str,
    /// What the run is called; what follows a line break is not part of it.
    pub title: &'a str,
    /// The run, packed.
    pub run: &'a str,
}

/// What the tools say.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply<'a> {
    /// They have started, and are of this build.
    Ready(&'a str),
    /// What was asked for.
    Done(u32, &'a str),
    /// Why it can't be done.
    Failed(u32, &'a str),
    /// How far it has come.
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

/// Decodes what [`write_standard_check`] wrote.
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
