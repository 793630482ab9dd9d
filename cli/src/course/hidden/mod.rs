//! Removes the text that the author's own tool would not show. A site contains the source of each lesson, so whatever stays here is
//! public. Lines keep their numbers.

mod definitions;
mod html;
mod liquid;
mod mdbook;
mod slides;
mod style;
mod tex;

use super::diagnostic::{Diagnostic, Severity};
use super::generator::Generator;
use super::lesson_files::LessonFile;
use super::markdown::{regex, without};
use paxoscope::lesson::Manuscript;
use regex_lite::Regex;
use std::ops::Range;
use std::sync::LazyLock;

/// A passage that is left out.
struct Passage {
    range: Range<usize>,
    /// What the passage is, as in "a Liquid condition". The author is not told about a comment.
    what: Option<String>,
    /// Whether its end is marked. Otherwise it takes the rest of the text.
    is_closed: bool,
}

impl Passage {
    fn closed(range: Range<usize>, what: &str) -> Self {
        Passage { range, what: Some(what.to_owned()), is_closed: true }
    }

    /// A passage whose end is missing. As with a comment, a stray marker must not remove a lesson's steps.
    fn open(body: &str, start: usize, what: &str) -> Self {
        static SCRIPT: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i)\n[`~]{3,} *run\b"));
        let end = SCRIPT.find_at(body, start).map_or(body.len(), |script| script.start());
        Passage { range: start..end, what: Some(what.to_owned()), is_closed: false }
    }
}

/// Returns a file's source without its hidden text, and names the passages that the author may not think of as hidden.
pub fn remove(file: &LessonFile, generator: &Generator, diagnostics: &mut Vec<Diagnostic>) -> String {
    let (front_matter, body) = Manuscript::split(&file.source);
    let mut report = Report { file, lines_before: front_matter.matches('\n').count(), diagnostics };
    // Jekyll evaluates Liquid before it reads anything else.
    let body = report.remove(&body, liquid::passages(&body, generator.uses_liquid(&file.path)));
    let body = if file.manuscript.is_note { liquid::with_fenced_highlights(&body) } else { body };
    let mut warnings = Vec::new();
    let body = Manuscript::without_comments(&body, &mut warnings);
    for warning in warnings {
        report.add(Severity::Warning, warning.message, warning.line, warning.column);
    }
    let body = report.remove(&body, html::passages(&body));
    let mut body = report.remove(&body, slides::passages(&body));
    if let Some(prefixes) = generator.hidden_lines(&file.path) {
        body = mdbook::without_hidden_lines(&body, prefixes);
    }
    let body = without(&body, tex::comments(&body));
    // This comes last, because a citation in hidden text does not count.
    front_matter + &definitions::without_unused(body)
}

struct Report<'a> {
    file: &'a LessonFile,
    /// The number of lines before the body.
    lines_before: usize,
    diagnostics: &'a mut Vec<Diagnostic>,
}

impl Report<'_> {
    fn remove(&mut self, body: &str, passages: Vec<Passage>) -> String {
        for Passage { range, what, is_closed } in &passages {
            let Some(what) = what else { continue };
            let before = &body[..range.start];
            let line = before.matches('\n').count() + 1;
            let column = before.chars().rev().take_while(|c| *c != '\n').count() + 1;
            if *is_closed {
                self.add(Severity::Note, format!("Left out: {what}."), line, column);
            } else {
                self.add(
                    Severity::Warning,
                    format!("Left out: {what}, and all text after it, because it has no end."),
                    line,
                    column,
                );
            }
        }
        without(body, passages.into_iter().map(|passage| passage.range).collect())
    }

    fn add(&mut self, severity: Severity, message: String, line: usize, column: usize) {
        self.diagnostics
            .push(Diagnostic::new(severity, &self.file.name, message).at(self.lines_before + line, column));
    }
}
