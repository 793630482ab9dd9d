//! A file with all stored work, for another browser or for one that has cleared its storage.

use super::drafts::Drafts;
use super::runs;
use super::work::Work;
use crate::class::Votes;
use crate::construction::Places;
use crate::lecture::SavedLectures;
use crate::{LabRecord, Progress, Scores};
use protocol::saturating_u32;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::{Value, json};
use text::say;

const VERSION: u32 = 1;
const VERSION_KEY: &str = "paxoscope-backup";

/// The contents of a backup file.
#[derive(Clone, Debug, PartialEq)]
pub struct Backup(Vec<Section>);

/// The work of one kind, in its storage format.
#[derive(Clone, Debug, PartialEq)]
struct Section {
    kind: Work,
    text: String,
    /// The number of drafts, lessons or the like.
    count: usize,
}

/// Turns stored text into a backup's field.
fn field(kind: Work, text: &str) -> Value {
    match kind {
        Work::Drafts => Drafts::parse(text).into_iter().collect(),
        Work::Lectures => SavedLectures::of(text).list().iter().map(|lecture| lecture.source).collect(),
        Work::Runs => text.split_terminator(runs::SEPARATOR).collect(),
        Work::Progress | Work::Scores | Work::Lab | Work::Constructions | Work::Votes => {
            serde_json::from_str(text).unwrap_or_else(|_| json!({}))
        }
    }
}

impl Section {
    fn read(kind: Work, field: &Value) -> serde_json::Result<Self> {
        let (text, count) = match kind {
            Work::Drafts | Work::Lectures => {
                let sources: Vec<String> =
                    Vec::<&str>::deserialize(field)?.into_iter().map(Drafts::storable).collect();
                (Drafts::parse("").append(sources.iter().map(String::as_str)).write(), sources.len())
            }
            Work::Runs => {
                let runs = Vec::<&str>::deserialize(field)?;
                (runs.join(runs::SEPARATOR), runs.len())
            }
            Work::Progress => (field.to_string(), Progress::deserialize(field)?.lessons.iter().count()),
            Work::Scores => {
                (field.to_string(), usize::from(Scores::deserialize(field)? != Scores::default()))
            }
            Work::Lab => (field.to_string(), usize::from(LabRecord::deserialize(field)?.has_code())),
            Work::Constructions => (field.to_string(), Places::deserialize(field)?.len()),
            Work::Votes => (field.to_string(), Votes::deserialize(field)?.len()),
        };
        Ok(Section { kind, text, count })
    }
}

impl Backup {
    /// Writes a backup file, given the stored text of each kind of work.
    pub(super) fn write(text_of: impl Fn(Work) -> String) -> String {
        let mut file = json!({ VERSION_KEY: VERSION });
        for kind in Work::all() {
            file[<&str>::from(kind)] = field(kind, &text_of(kind));
        }
        format!("{file:#}")
    }

    /// Each kind of work that the file holds, with its stored text.
    pub(super) fn contents(&self) -> impl Iterator<Item = (Work, &str)> {
        self.0.iter().map(|section| (section.kind, section.text.as_str()))
    }

    /// Whether a file is meant to be a backup.
    pub fn is_meant(text: &str) -> bool {
        #[derive(Deserialize)]
        struct Probe {
            #[serde(rename = "paxoscope-backup")]
            _version: IgnoredAny,
        }
        const KEY: &str = "\"paxoscope-backup\"";
        // A truncated file is not JSON, but still starts with the key.
        let start = text.trim_start_matches(['{', ' ', '\t', '\r', '\n']);
        start.starts_with(KEY) || text.contains(KEY) && serde_json::from_str::<Probe>(text).is_ok()
    }

    /// The offset of the lectures in a backup's file. They come last.
    pub(super) fn lectures_start(text: &str) -> Option<usize> {
        const KEY: &str = "\"lectures\":";
        // A lesson may have the same name, but its answers are not strings.
        let lists_strings = |&at: &usize| {
            text[at + KEY.len()..]
                .trim_start()
                .strip_prefix('[')
                .is_some_and(|list| list.trim_start().starts_with('"'))
        };
        text.rmatch_indices(KEY).map(|(at, _)| at).find(lists_strings).filter(|_| Self::is_meant(text))
    }

    pub(super) fn import_notice(&self) -> String {
        let describe = |section: &Section| {
            let work: &str = section.kind.into();
            say("backup-contents", &[("work", work.into()), ("count", saturating_u32(section.count).into())])
        };
        let contents: Vec<String> = self.0.iter().filter(|section| section.count > 0).map(describe).collect();
        if contents.is_empty() {
            return say("backup-empty", &[]);
        }
        say("backup-imported", &[("contents", contents.join(", ").into())])
    }

    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let damaged = |error: serde_json::Error| say("backup-damaged", &[("why", error.to_string().into())]);
        let file: Value = serde_json::from_str(text).map_err(damaged)?;
        if u32::deserialize(&file[VERSION_KEY]).map_err(damaged)? > VERSION {
            return Err(say("backup-newer", &[]));
        }
        let sections =
            Work::all().filter_map(|kind| Some(Section::read(kind, file.get(<&str>::from(kind))?)));
        sections.collect::<Result<_, _>>().map(Backup).map_err(damaged)
    }
}
