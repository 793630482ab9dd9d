//! A student's name and number.

use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

/// The name and number that a student has entered.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Student {
    /// The full name.
    pub name: String,
    /// The university's number or user name for the student.
    pub number: String,
}

impl Student {
    /// The longest name or number, in characters.
    pub const LENGTH_MAX: usize = 100;

    /// Creates a student. Surrounding spaces are dropped.
    pub fn new(name: &str, number: &str) -> Self {
        let tidy = |text: &str| text.trim().chars().take(Self::LENGTH_MAX).collect();
        Student { name: tidy(name), number: tidy(number) }
    }

    pub(crate) fn is_complete(&self) -> bool {
        !self.name.is_empty() && !self.id().is_empty()
    }

    pub(crate) fn is_empty(&self) -> bool {
        *self == Student::default()
    }

    /// The number without case, spaces and punctuation, which people type inconsistently.
    pub fn id(&self) -> String {
        self.number.nfkc().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
    }

    /// The seed of the student's own final test. Hand-in files depend on it, so it must never change.
    pub fn test_seed(&self) -> Option<u32> {
        let id = self.id();
        (!id.is_empty()).then(|| super::responses::checksum([&id]))
    }
}
