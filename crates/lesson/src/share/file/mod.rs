//! Run files: a run with all its branches as human-readable JSON. See `docs/reference/files.md` for the format.

pub(crate) mod encoding;
pub(crate) mod json;
pub(crate) mod lint;
pub(crate) mod schema;

use super::migration::{mark_for, read_stored};
use super::{Run, RunError};
use json::{Document, NotJson, as_list, as_number, compact, parse};
use protocol::errata::Corrections;
use protocol::saturating_u32;
use protocol::{ConfigError, Setup};
use schema::{
    BadMember, cluster_json, member, optional, read_cluster, read_event, read_schedule, read_terms,
    schedule_json, short_text, terms_json, write_event,
};
use serde_json::{Value as Json, json};
use sim::MomentId;
use std::rc::Rc;

/// The maximum size of an imported file, in bytes.
pub const FILE_MAX: usize = 16_000_000;

/// The maximum number of events in a file.
pub const EVENTS_MAX: usize = 200_000;

/// The maximum length of a moment's name, in characters.
pub const MOMENT_NAME_MAX: usize = 80;

/// The maximum number of named moments in a file. Each becomes a button on the page.
pub const NAMES_MAX: usize = 1_000;

/// The format version that is written, and the highest that can be read.
const VERSION: u32 = 1;

/// The member that holds the format version.
pub(super) const VERSION_KEY: &str = "paxoscope";

/// An error from parsing a run file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.words())]
pub enum FileError {
    /// The size in bytes exceeds [`FILE_MAX`].
    TooLarge(usize),
    /// The number of events exceeds [`EVENTS_MAX`].
    TooManyEvents(usize),
    /// The number of named moments exceeds [`NAMES_MAX`].
    TooManyNames(usize),
    /// The number of characters in a moment's name exceeds [`MOMENT_NAME_MAX`].
    LongName(usize),
    /// The file is not valid JSON.
    NotJson(NotJson),
    /// The file is JSON but not a Paxoscope run.
    NotOurs,
    /// The file has this newer format version.
    Newer(u32),
    /// A member is missing or invalid.
    Member {
        /// The number of the event that contains the member, from 1; `None` if it is outside any event.
        event: Option<u32>,
        /// The invalid member.
        bad: BadMember,
    },
    /// The cluster configuration is invalid.
    Cluster(ConfigError),
    /// The run cannot be replayed.
    Run(RunError),
    /// The file has so many JSON values that parsing it would exhaust the memory.
    TooDense,
}

/// Refuses a file that is too dense to parse.
pub(super) fn check_density(text: &str) -> Result<(), FileError> {
    if json::is_too_dense(text) { Err(FileError::TooDense) } else { Ok(()) }
}

impl From<BadMember> for FileError {
    fn from(bad: BadMember) -> Self {
        FileError::Member { event: None, bad }
    }
}

/// Marks a drop as a copy that a script has left out of a broadcast.
const UNSENT_KEY: &str = "unsent";

pub(super) fn with_mark(mut event: Json, is_unsent: bool) -> Json {
    if is_unsent {
        event[UNSENT_KEY] = true.into();
    }
    event
}

pub(super) fn is_unsent(event: &Json) -> bool {
    event["event"] == "drop" && event[UNSENT_KEY] == true
}

/// Serializes a run as JSON. The output is byte-identical on every platform.
pub fn write_file(run: &Run) -> String {
    let event = |(id, (parent, event)): (u32, &(MomentId, _))| {
        let json = write_event(json!({ "id": id, "parent": parent.0 }), &run.setup, event);
        compact(&with_mark(json, run.unsent.contains(&MomentId(id))))
    };
    let name = |(moment, name): &(MomentId, String)| compact(&json!({ "moment": moment.0, "name": name }));
    header(run)
        .member("schedule", &run.schedule.as_ref().map(schedule_json))
        .lines("events", (1..).zip(&run.events).map(event))
        .lines("names", run.names.iter().map(name))
        .member("cursor", &run.cursor.0)
        .member("end", &run.end.0)
        .finish()
}

/// Returns the members that every run file starts with.
pub(super) fn header(run: &Run) -> Document {
    let document = Document::default().member(VERSION_KEY, &VERSION);
    let document = match mark_for(run) {
        Corrections::Unmarked => document,
        Corrections::First => document.member("corrected", &true),
        Corrections::Second => document.member("corrected", &2),
    };
    document.member("cluster", &cluster_json(&run.setup)).member("terms", &terms_json(run.terms))
}

/// Parses a run file and replays every event, so [`Run::history`] will not fail on the result.
pub fn parse_file(text: &str) -> Result<Run, FileError> {
    if text.len() > FILE_MAX {
        return Err(FileError::TooLarge(text.len()));
    }
    check_density(text)?;
    let json = parse(text).map_err(FileError::NotJson)?;
    match json.get(VERSION_KEY).and_then(as_number::<u32>) {
        Some(VERSION) => {}
        Some(newer) if newer > VERSION => return Err(FileError::Newer(newer)),
        None if json.get(VERSION_KEY).is_some_and(|version| version.is_string() || version.is_number()) => {
            let found = Some(compact(&json[VERSION_KEY]).chars().take(60).collect());
            return Err(BadMember { key: VERSION_KEY, found }.into());
        }
        _ => return Err(FileError::NotOurs),
    }
    let listed = read_setup(&json)?;
    let mark = optional(&json, "corrected", read_mark)?.unwrap_or(Corrections::Unmarked);
    let run = read_stored(&listed, mark, |setup| read_run(&json, setup))?;
    run.history().map_err(FileError::Run)?;
    Ok(run)
}

fn read_mark(json: &Json) -> Option<Corrections> {
    match json.as_bool() {
        Some(false) => Some(Corrections::Unmarked),
        Some(true) => Some(Corrections::First),
        None => (as_number::<u32>(json)? == 2).then_some(Corrections::Second),
    }
}

fn read_run(json: &Json, setup: Setup) -> Result<Run, FileError> {
    let events = read_events(json, &setup)?;
    let last = MomentId(saturating_u32(events.len()));
    let moment = |value: &Json| as_number(value).map(MomentId);
    let cursor = optional(json, "cursor", moment)?;
    let end = optional(json, "end", moment)?.or(cursor).unwrap_or(last);
    let terms = read_terms(json)?;
    let listed = (1..).map(MomentId).zip(member(json, "events", as_list)?);
    Ok(Run {
        unsent: listed.filter(|(_, event)| is_unsent(event)).map(|(id, _)| id).collect(),
        schedule: optional(json, "schedule", Some)?.map(read_schedule).transpose()?,
        names: read_names(json)?,
        cursor: cursor.unwrap_or(end),
        end,
        ..Run::new(Rc::new(setup), terms, events)
    })
}

/// Reads the cluster of a file or a trace, with its nodes in the stored order.
pub(super) fn read_setup(json: &Json) -> Result<Setup, FileError> {
    let setup = read_cluster(member(json, "cluster", Some)?)?;
    setup.cluster().validate().map_err(FileError::Cluster)?;
    Ok(setup)
}

fn read_events(json: &Json, setup: &Setup) -> Result<Vec<(MomentId, sim::Event)>, FileError> {
    let list = member(json, "events", as_list)?;
    if list.len() > EVENTS_MAX {
        return Err(FileError::TooManyEvents(list.len()));
    }
    let read = |(id, event): (u32, &Json)| {
        let bad = |bad| FileError::Member { event: Some(id), bad };
        // Ids only help people to find an event's children, so an id must equal the event's position.
        optional(event, "id", |value| as_number(value).filter(|&number: &u32| number == id)).map_err(bad)?;
        let parent = optional(event, "parent", as_number).map_err(bad)?.unwrap_or(id - 1);
        Ok((MomentId(parent), read_event(event, setup).map_err(bad)?))
    };
    (1..).zip(list).map(read).collect()
}

fn read_names(json: &Json) -> Result<Vec<(MomentId, String)>, FileError> {
    let names = optional(json, "names", as_list)?.unwrap_or_default();
    if names.len() > NAMES_MAX {
        return Err(FileError::TooManyNames(names.len()));
    }
    let read = |name: &Json| {
        let text = member(name, "name", |value| short_text(value, FILE_MAX))?;
        let length = text.chars().count();
        if length > MOMENT_NAME_MAX {
            return Err(FileError::LongName(length));
        }
        Ok((MomentId(member(name, "moment", as_number)?), text))
    };
    names.iter().map(read).collect()
}
