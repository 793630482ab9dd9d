//! The plain data that a script's state and messages consist of.

use crate::Value;
use std::collections::BTreeMap;
use std::fmt;

/// A script's value. Unlike the interpreter's own type, it can always be compared and hashed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
pub enum Data {
    /// `()`, which stands for no value.
    Unit,
    /// `true` or `false`.
    Bool(bool),
    /// An integer.
    Int(i64),
    /// A character.
    Char(char),
    /// A string. Proposed values are strings.
    Text(String),
    /// An array.
    Array(Vec<Data>),
    /// An object map.
    Map(BTreeMap<String, Data>),
}

impl Data {
    /// Returns the data as a value for consensus. Anything but a short string is named by its abbreviated source.
    pub fn to_value(&self) -> Value {
        match self {
            Data::Text(text) if Value::new(text).is_sound() => Value::new(text),
            _ => Value::new(&shortened(&self.to_string(), Value::LENGTH_MAX)),
        }
    }

    /// Empties an array or a string, or sets a number to 0.
    pub(super) fn clear(&mut self) {
        match self {
            Data::Int(number) => *number = 0,
            Data::Text(text) => text.clear(),
            Data::Array(items) => items.clear(),
            _ => {}
        }
    }

    /// The number of values in the data, including itself.
    pub(super) fn size(&self) -> usize {
        1 + match self {
            Data::Array(items) => items.iter().map(Data::size).sum(),
            Data::Map(fields) => fields.iter().map(|(name, value)| name.len() / 32 + value.size()).sum(),
            Data::Text(text) => text.len() / 32,
            _ => 0,
        }
    }
}

/// Returns one line of at most `length` characters.
pub fn shortened(text: &str, length: usize) -> String {
    let line = text.chars().map(|c| if c.is_control() { ' ' } else { c });
    if text.chars().count() > length {
        line.take(length - 1).chain(['…']).collect()
    } else {
        line.collect()
    }
}

/// Writes the data as Rhai source.
impl fmt::Display for Data {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Data::Unit => f.write_str("()"),
            Data::Bool(flag) => write!(f, "{flag}"),
            Data::Int(number) => write!(f, "{number}"),
            Data::Char(c) => write!(f, "{c:?}"),
            Data::Text(text) => write!(f, "{text:?}"),
            Data::Array(items) => {
                write!(f, "[{}]", items.iter().map(Data::to_string).collect::<Vec<_>>().join(", "))
            }
            Data::Map(fields) => {
                let fields = fields.iter().map(|(name, value)| format!("{}: {value}", name.escape_debug()));
                write!(f, "#{{{}}}", fields.collect::<Vec<_>>().join(", "))
            }
        }
    }
}
