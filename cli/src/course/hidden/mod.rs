//! Removes the text that the author's own tool would not show. A site contains the source of each lesson, so whatever stays here is
//! public. Lines keep their numbers.
//!
//! These rules do not grow. `signs/` stops at whatever else may hide text.

mod html;
mod mdbook;
mod slides;
mod style;

use super::diagnostic::{Diagnostic, Severity};
use super::generator::Generator;
use super::lesson_files::LessonFile;
use super::signs::Sign;
use paxoscope::lesson::SourceInfo;
use paxoscope::lesson::public::markdown::{Edit, Markdown, edited, regex, without};
use regex_lite::Regex;
use std::ops::Range;
use std::sync::LazyLock;

/// Each unclosed comment takes another parse.
const OPEN_COMMENTS_MAX: usize = 50;

/// A passage that is left out.
struct Passage {
    range: Range<usize>,
    /// What the passage is, as in "a hidden ::: block".
    what: String,
    /// Without an end it is only a sign, because we would have to guess how much it hides.
    is_closed: bool,
}

impl Passage {
    fn closed(range: Range<usize>, what: &str) -> Self {
        Passage { range, what: what.to_owned(), is_closed: true }
    }

    fn open(start: usize, what: &str) -> Self {
        Passage { range: start..start, what: what.to_owned(), is_closed: false }
    }
}

/// Removes a file's hidden text, and names the passages that the author may not think of as hidden.
pub fn remove(file: &mut LessonFile, generator: &Generator, diagnostics: &mut Vec<Diagnostic>) {
    let (front_matter, body) = SourceInfo::split(&file.source);
    let body = if file.source_info.is_note { with_fenced_highlights(&body) } else { body };
    let mut report = Report { file, lines_before: front_matter.matches('\n').count(), diagnostics };
    let body = report.remove_comments(body);
    let body = report.remove(&body, html::passages(&body));
    let mut body = report.remove(&body, slides::passages(&body));
    if let Some(prefixes) = generator.hidden_lines(&file.path) {
        body = mdbook::without_hidden_lines(&body, prefixes);
    }
    file.set_source(front_matter + &body);
}

/// Turns Jekyll's tags around highlighted code into fences, so that nothing in it is taken for a comment.
fn with_fenced_highlights(body: &str) -> String {
    static TAG: LazyLock<Regex> = LazyLock::new(|| regex(r"(?m)^\{%-? *(?:end)?highlight\b[^%\n]*%\} *$"));
    let code = Markdown::new(body).code();
    let tags = TAG.find_iter(body).filter(|tag| !code.contains(tag.start()));
    edited(body, tags.map(|tag| Edit { range: tag.range(), text: "```".to_owned() }).collect())
}

struct Report<'a> {
    file: &'a mut LessonFile,
    /// The number of lines before the body.
    lines_before: usize,
    diagnostics: &'a mut Vec<Diagnostic>,
}

impl Report<'_> {
    /// The start of a comment that is never closed is a sign, and becomes text.
    fn remove_comments(&mut self, mut body: String) -> String {
        for _ in 0..OPEN_COMMENTS_MAX {
            let mut warnings = Vec::new();
            let public = SourceInfo::without_comments(&body, &mut warnings);
            let mut unclosed = None;
            for warning in warnings {
                let at = offset(&body, warning.line, warning.column);
                if body[at..].starts_with('[') {
                    self.add_sign(
                        warning.line,
                        "It is unclear where this comment ends. Use <!-- … --> instead.",
                    );
                } else {
                    self.add_sign(
                        warning.line,
                        "This comment is never closed, or only by a later mark. Close it, or put a backslash before it.",
                    );
                    unclosed = unclosed.or(Some(at));
                }
            }
            let Some(at) = unclosed else { return public };
            body.insert(at, '\\');
        }
        SourceInfo::without_comments(&body, &mut Vec::new())
    }

    fn remove(&mut self, body: &str, passages: Vec<Passage>) -> String {
        for Passage { range, what, is_closed } in &passages {
            let before = &body[..range.start];
            let line = before.matches('\n').count() + 1;
            let column = before.chars().rev().take_while(|c| *c != '\n').count() + 1;
            if *is_closed {
                let note = Diagnostic::new(Severity::Note, &self.file.name, format!("Left out: {what}."));
                self.diagnostics.push(note.at(self.lines_before + line, column));
            } else {
                self.add_sign(line, &format!("This starts {what} that is never closed."));
            }
        }
        without(body, passages.into_iter().map(|passage| passage.range).collect())
    }

    fn add_sign(&mut self, line: usize, message: &str) {
        self.file.signs.push(Sign { line: self.lines_before + line, message: message.to_owned() });
    }
}

/// The byte offset of a line and column, which count from 1.
fn offset(text: &str, line: usize, column: usize) -> usize {
    let start: usize = text.split_inclusive('\n').take(line - 1).map(str::len).sum();
    start + text[start..].chars().take(column - 1).map(char::len_utf8).sum::<usize>()
}
