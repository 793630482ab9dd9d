//! Cluster settings as text keys and values. Lessons, URLs, files and the sandbox form all use this representation, so
//! they need no code for a new protocol's settings.

use super::{ConfigError, Set, Value, is_plain};

/// An error from changing a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, thiserror::Error)]
pub enum SettingError {
    /// The protocol has no such setting.
    #[error("unknown setting")]
    Unknown,
    /// The value is invalid for this setting.
    #[error("invalid value for this setting")]
    Bad,
}

/// A node's name and optional initial value, written in settings as `S1 wants foo`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    /// The node's name.
    pub name: String,
    /// The value that the node is configured to propose, if any.
    pub wants: Option<Value>,
}

/// The options of a boolean setting.
pub(super) const NO_YES: [&str; 2] = ["no", "yes"];

impl Member {
    /// Creates members named with `letter` and a number from 1. The first members get the given initial values.
    pub fn numbered(letter: char, count: usize, initial_values: &[Option<&str>]) -> Vec<Member> {
        let initial_value = |index: usize| initial_values.get(index).copied().flatten().map(Value::new);
        (0..count)
            .map(|index| Member { name: format!("{letter}{}", index + 1), wants: initial_value(index) })
            .collect()
    }

    /// Parses a list such as `S1 wants foo; S2; S3 wants bar`.
    pub fn parse_list(text: &str) -> Result<Vec<Member>, SettingError> {
        text.split(';').map(|entry| Member::parse(entry.trim())).collect()
    }

    fn parse(entry: &str) -> Result<Member, SettingError> {
        const WANTS: &str = " wants ";
        let (name, value) = (entry.to_ascii_lowercase().find(WANTS))
            .map_or((entry, None), |at| (&entry[..at], Some(&entry[at + WANTS.len()..])));
        let name = name.trim();
        let wants = value.map(|value| Value::new(value.trim()));
        if super::is_name(name) {
            Ok(Member { name: name.to_owned(), wants })
        } else {
            Err(SettingError::Bad)
        }
    }

    /// Formats members in the syntax of [`Member::parse_list`].
    pub fn write_list(members: &[Member]) -> String {
        let entry = |member: &Member| match &member.wants {
            Some(value) => format!("{} wants {value}", member.name),
            None => member.name.clone(),
        };
        members.iter().map(entry).collect::<Vec<_>>().join("; ")
    }

    /// Validates the number of members, their names and their values.
    pub fn check(members: &[Member], count: std::ops::RangeInclusive<usize>) -> Result<(), ConfigError> {
        if !count.contains(&members.len()) {
            return Err(ConfigError::Members(members.len()));
        }
        let names: Set<&str> = members.iter().map(|member| member.name.as_str()).collect();
        if names.len() != members.len() || !names.iter().all(|name| is_plain(name)) {
            return Err(ConfigError::Names);
        }
        let is_sound = |value: &Value| {
            // A value that contains the separator could not be parsed back.
            value.is_sound() && !value.as_str().contains(';')
        };
        let values = members.iter().filter_map(|member| member.wants.as_ref());
        if values.clone().all(is_sound) { Ok(()) } else { Err(ConfigError::Value) }
    }
}

/// Returns the index of a value among a setting's options. Letter case is ignored, and YAML's booleans mean `yes` and `no`.
pub(super) fn option(options: &[&str], value: &str) -> Result<usize, SettingError> {
    let value = value.to_ascii_lowercase();
    let boolean = match &*value {
        "true" | "on" => "yes",
        "false" | "off" => "no",
        other => other,
    };
    options.iter().position(|option| [&*value, boolean].contains(option)).ok_or(SettingError::Bad)
}

/// Whether a quorum's size is given as the keyword for its default.
pub(super) fn is_majority(value: &str) -> bool {
    value.eq_ignore_ascii_case("majority")
}
