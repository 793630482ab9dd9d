//! Signs that another tool hides text which Paxoscope would publish. We do not follow such rules. A file with a sign reaches
//! no student until `course.toml` calls it private or public.
//!
//! The list is fixed: another generator's configuration, a directive, a key about publishing, `Note:` on a slide, and a
//! comment that is never closed.

mod directives;
mod generators;
mod keys;
mod slides;
#[cfg(test)]
mod tests;

pub use directives::{conditional_comments, unknown_directives};
pub use generators::{Configuration, configurations};
pub use keys::unknown_keys;
pub use slides::speaker_notes;

use super::CourseFolder;
use super::diagnostic::{Diagnostic, Severity};
use super::lesson_files::LessonFile;
use super::settings::FILE;

/// A sign in a Markdown file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Sign {
    /// The line, from 1.
    pub line: usize,
    pub message: String,
}

impl Sign {
    /// `offset` is a byte offset in `text`, which has the file's line numbers.
    pub fn at(text: &str, offset: usize, message: String) -> Self {
        Sign { line: text[..offset].matches('\n').count() + 1, message }
    }
}

fn quoted(text: &str) -> String {
    const LENGTH_MAX: usize = 60;
    format!("`{}`", text.trim().chars().take(LENGTH_MAX).collect::<String>())
}

impl CourseFolder {
    /// Whether the author has yet to say if a file may be published.
    pub(super) fn is_undecided(&self, file: &LessonFile) -> bool {
        let has_sign = !file.signs.is_empty() || self.configurations.iter().any(|it| it.governs(&file.path));
        has_sign && !file.is_declared_public
    }

    /// Names every sign, and then the remedies. Returns `None` if no file is undecided.
    pub fn signs(&self) -> Option<String> {
        let undecided: Vec<&LessonFile> = self.files.iter().filter(|file| self.is_undecided(file)).collect();
        let governs_any = |it: &&Configuration| undecided.iter().any(|file| it.governs(&file.path));
        let mut found: Vec<Diagnostic> =
            self.configurations.iter().filter(governs_any).map(Configuration::diagnostic).collect();
        for file in &undecided {
            let diagnostic = |sign: &Sign| {
                Diagnostic::new(Severity::Error, &file.name, sign.message.clone()).at(sign.line, 1)
            };
            found.extend(file.signs.iter().map(diagnostic));
        }
        let lines: Vec<String> = found.iter().map(ToString::to_string).collect();
        // A JSON string is also a TOML string.
        let paths: Vec<String> =
            undecided.iter().map(|file| serde_json::json!(file.path).to_string()).collect();
        let example = paths.first()?;
        Some(format!(
            "{}\n\nThese files may have text that another tool hides, so students do not get them yet:\n  {}\n\
             Remove the cause, or list each file or its folder at the top of {FILE}:\n  \
             private = [{example}]  leaves it out\n  \
             public = [{example}]   publishes it, including the text in doubt",
            lines.join("\n"),
            paths.join(", ")
        ))
    }
}
