//! Errors and warnings about the files of a course.

use paxoscope::protocol::spelling::{self, Tolerance};
use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    /// The course cannot be published.
    Error,
    Warning,
    /// Something that the author has asked for.
    Note,
}

/// A message about a file. It prints like a compiler's, so that editors can jump to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    pub severity: Severity,
    file: String,
    /// The line and column, from 1.
    position: Option<(usize, usize)>,
    message: String,
}

const LEFT_OUT: &str = "Not published: ";

impl Diagnostic {
    pub fn new(severity: Severity, file: &str, message: String) -> Self {
        Diagnostic { severity, file: file.to_owned(), position: None, message }
    }

    /// Says why a file is not published.
    pub fn left_out(severity: Severity, file: &str, reason: &str) -> Self {
        Diagnostic::new(severity, file, format!("{LEFT_OUT}{}.", reason.trim_end_matches('.')))
    }

    /// The reason that was given to [`Diagnostic::left_out`].
    pub fn reason_left_out(&self) -> Option<&str> {
        self.message.strip_prefix(LEFT_OUT)?.strip_suffix('.')
    }

    pub fn file(&self) -> &str {
        &self.file
    }

    pub fn at(self, line: usize, column: usize) -> Self {
        Diagnostic { position: Some((line, column)), ..self }
    }

    /// Sets the position to a byte offset in the file's text.
    pub fn at_offset(self, text: &str, offset: usize) -> Self {
        let before = &text[..text.floor_char_boundary(offset)];
        let column = before.rsplit('\n').next().unwrap_or_default().chars().count() + 1;
        self.at(before.matches('\n').count() + 1, column)
    }
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let position = self.position.map_or_default(|(line, column)| format!(":{line}:{column}"));
        let label = match self.severity {
            Severity::Error => "",
            Severity::Warning => "warning: ",
            Severity::Note => "note: ",
        };
        write!(f, "{}{position}: {label}{}", self.file, self.message)
    }
}

/// Returns a sentence that suggests the name closest to a misspelt one, or an empty string.
pub fn suggestion<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> String {
    let nearest = spelling::suggestion(name, known, Tolerance::Loose);
    nearest.map_or_default(|other| format!(" Did you mean \"{other}\"?"))
}
