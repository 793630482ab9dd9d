//! User-facing messages for import errors.
//!
//! The page parses links and clusters, and the worker parses files and traces. Each formats its own errors.

use super::{
    BadMember, ClusterError, EVENTS_MAX, FILE_MAX, FileError, LINK_MAX, LinkError, LinkTooLong, NAMES_MAX,
    NotJson, RunError, STATES_MAX, TraceError,
};
use protocol::ConfigError;
use text::Label as _;
use text::{Arg, has, say};

pub use text::quote::shortened;

/// The localized message for an invalid timing.
pub fn timing_error_words(error: &sim::TimingError) -> String {
    say(error.key(), &[("text", error.text.as_str().into())])
}

/// Returns the message arguments for an actual length and its limit.
fn lengths(length: usize, max: usize) -> [(&'static str, Arg); 2] {
    [("length", length.to_string().into()), ("max", max.to_string().into())]
}

impl LinkError {
    /// The localized error message.
    pub fn words(self) -> String {
        match self {
            LinkError::TooLong(length) => say("problem-link-long", &lengths(length, LINK_MAX)),
            LinkError::Damaged => say("problem-link-damaged", &[]),
            LinkError::Newer => say("problem-link-newer", &[]),
            LinkError::Cluster(error) => config_message(error),
            LinkError::Run(error) => error.words(),
        }
    }
}

impl FileError {
    /// The localized error message.
    pub fn words(&self) -> String {
        match self {
            FileError::TooLarge(bytes) => too_large_words(*bytes),
            FileError::TooManyEvents(count) => say("problem-file-events", &lengths(*count, EVENTS_MAX)),
            FileError::TooManyNames(count) => say("problem-file-names", &lengths(*count, NAMES_MAX)),
            FileError::LongName(length) => {
                say("problem-file-long-name", &lengths(*length, super::MOMENT_NAME_MAX))
            }
            FileError::NotJson(NotJson { line, column }) => {
                let args = [("line", Arg::from(line.to_string())), ("column", column.to_string().into())];
                say("problem-file-json", &args)
            }
            FileError::TooDense => say("problem-file-too-dense", &[]),
            FileError::NotOurs => say("problem-file-not-ours", &[]),
            FileError::Newer(version) => {
                say("problem-file-newer", &[("version", version.to_string().into())])
            }
            FileError::Member {
                bad: BadMember { key: super::file::VERSION_KEY, found: Some(found) },
                ..
            } => say("problem-file-version", &[("found", found.as_str().into())]),
            FileError::Member { event, bad } => member_message(*event, bad),
            FileError::Cluster(error) => config_message(*error),
            FileError::Run(error) => error.words(),
        }
    }
}

impl TraceError {
    /// The localized error message.
    pub fn words(&self) -> String {
        let at = |key: &str, index: usize| say(key, &[("index", index.to_string().into())]);
        match self {
            TraceError::TooLarge(bytes) => too_large_words(*bytes),
            TraceError::TooManyStates(count) => say("problem-trace-states", &lengths(*count, STATES_MAX)),
            TraceError::NotJson(place) => FileError::NotJson(*place).words(),
            TraceError::NotItf => say("problem-trace-not-itf", &[]),
            TraceError::Cluster(error) => error.words(),
            TraceError::Unknown(index) => at("problem-trace-unknown", *index),
            TraceError::Unexplained(0) => say("problem-trace-start", &[]),
            TraceError::Unexplained(index) => at("problem-trace-unexplained", *index),
            TraceError::TooHard(index) => at("problem-trace-too-hard", *index),
            TraceError::Run(error) => error.words(),
        }
    }
}

fn member_message(event: Option<u32>, bad: &BadMember) -> String {
    // Events are numbered from 1, so 0 means that the member is outside any event.
    let mut args = vec![("event", event.unwrap_or(0).into()), ("key", Arg::from(bad.key))];
    match &bad.found {
        Some(found) => {
            args.push(("found", shortened(found).into()));
            say("problem-file-member", &args)
        }
        None => say("problem-file-missing", &args),
    }
}

impl RunError {
    /// The localized error message.
    pub fn words(self) -> String {
        let event = |event: u32| ("event", Arg::from(event.to_string()));
        match self {
            RunError::NotEnabled { moment, why } => {
                let why = why.label();
                say("problem-run-refused", &[event(moment), ("why", why.into())])
            }
            RunError::Parent(moment) => say("problem-run-parent", &[event(moment)]),
            RunError::Moment(moment) => say("problem-run-moment", &[("moment", moment.to_string().into())]),
            RunError::TooLarge(moment) => say("problem-run-too-large", &[event(moment)]),
        }
    }
}

impl ClusterError {
    /// The localized error message.
    pub fn words(&self) -> String {
        match self {
            ClusterError::Protocol(name) => say("problem-protocol", &[("name", shortened(name).into())]),
            ClusterError::Setting(name) => say("problem-setting", &[("name", shortened(name).into())]),
            ClusterError::Value { setting, value } => {
                let key = if setting == "operations" { "problem-operations" } else { "problem-value" };
                say(key, &[("setting", setting.as_str().into()), ("value", shortened(value).into())])
            }
            ClusterError::OutOfRange { setting, least, most } => {
                let [least, most] = [least, most].map(|bound| bound.to_string().into());
                say(
                    "problem-range",
                    &[("setting", setting.as_str().into()), ("least", least), ("most", most)],
                )
            }
            ClusterError::Config(error) => config_message(*error),
        }
    }
}

fn config_message(error: ConfigError) -> String {
    let count = |key: &str, count: usize| say(key, &[("count", count.to_string().into())]);
    match error {
        ConfigError::Proposers(found) => count("config-proposers", found),
        ConfigError::Acceptors(found) => count("config-acceptors", found),
        ConfigError::Learners(found) => count("config-learners", found),
        ConfigError::Members(found) => count("config-members", found),
        ConfigError::Quorum(quorum) => say("config-quorum", &[("quorum", quorum.into())]),
        ConfigError::Names => say("config-names", &[]),
        ConfigError::FirstNumber => say("config-first-number", &[]),
        ConfigError::Value => say("config-value", &[]),
        ConfigError::Switches(key) if has(&format!("config-conflict-{key}")) => {
            say(&format!("config-conflict-{key}"), &[])
        }
        ConfigError::Switches(key) => {
            let label_key = format!("cluster-{key}");
            // Fall back to the setting's key in URLs if the catalogue has no label for it.
            let setting = if has(&label_key) { say(&label_key, &[]) } else { key.to_owned() };
            say("config-switches", &[("setting", setting.into())])
        }
    }
}

impl LinkTooLong {
    /// The localized error message.
    pub fn words(self) -> String {
        say("problem-link-too-long", &lengths(self.length, LINK_MAX))
    }
}

/// The warning for an exported run file that is larger than [`FILE_MAX`].
pub fn file_warning() -> String {
    say("export-file-unreadable", &[("megabytes", (FILE_MAX / 1_000_000).to_string().into())])
}

/// The error message for a file larger than [`FILE_MAX`]. The size in megabytes is rounded up so that it exceeds the
/// limit.
pub fn too_large_words(bytes: usize) -> String {
    let megabytes = |bytes: usize| bytes.div_ceil(1_000_000);
    say("problem-file-large", &lengths(megabytes(bytes), megabytes(FILE_MAX)))
}
