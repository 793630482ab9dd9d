//! Tells the author about text that is published although they may think it private.

use super::diagnostic::{Diagnostic, Severity};
use super::lesson_files::LessonFile;
use super::markdown::{Markdown, division_label, regex};
use paxoscope::lesson::Manuscript;
use regex_lite::Regex;
use std::sync::LazyLock;

/// The directives of Hugo and Quarto, MkDocs, reStructuredText, MyST, Quarto's spans, and reveal.js's speaker notes.
static DIRECTIVE: LazyLock<Regex> = LazyLock::new(|| {
    let forms = [
        r"\{\{[<%] *[^/ ].*?[>%]\}\}",
        r"^ *(?:!!!|\?\?\?\+?|///|--8<--) .*",
        r"^ *\.\. [\w-]+::.*",
        r"^ *(?:```|~~~)+ *\{[\w-].*",
        r"\]\{[^}]*\b(?:when|unless)-.*?\}",
        r"^Notes?:$",
    ];
    regex(&format!("(?m){}", forms.join("|")))
});
static NOTES_BLOCK: LazyLock<Regex> = LazyLock::new(|| regex(r"(?im)^ {0,3}[`~]{3,} *(?:reword +)?notes\b"));

/// Warns about each directive that is left in a file. The author's own tool may have used it to hide text.
pub fn unknown_directives(file: &LessonFile) -> Vec<Diagnostic> {
    let (front_matter, body) = Manuscript::split(&file.source);
    let source = front_matter.clone() + &body;
    let code = Markdown::new(&body).marked_code();
    let mut found = Vec::new();
    let mut start: usize = 0;
    for line in body.split('\n') {
        let is_division = division_label(line).is_some_and(|label| !label.is_empty());
        let directive = DIRECTIVE.find(line.trim_end()).map(|it| (it.start(), it.as_str()));
        if let Some((offset, text)) = is_division.then_some((0, line)).or(directive) {
            let opens_fence =
                text.trim_start().starts_with(['`', '~']) && !code.contains(start.saturating_sub(1));
            if opens_fence || !code.contains(start + offset) {
                let text: String = text.trim().chars().take(80).collect();
                let message = format!(
                    "Paxoscope does not understand {text}, so it and the text that it marks are published. Put private text \
                     in a comment."
                );
                let warning = Diagnostic::new(Severity::Warning, &file.name, message);
                found.push(warning.at_offset(&source, front_matter.len() + start + offset));
            }
        }
        start += line.len() + 1;
    }
    found
}

/// Says that a file's speaker notes are part of the site.
pub fn speaker_notes(file: &LessonFile) -> Option<Diagnostic> {
    let first = NOTES_BLOCK.find(&file.source)?;
    let remedy = if file.manuscript.is_lecture {
        "publish the file that Share downloads without your notes"
    } else {
        "put them in a comment"
    };
    let message = format!(
        "The speaker notes ({}) become public, because students can open the speaker window too. To keep them private, {remedy}.",
        NOTES_BLOCK.find_iter(&file.source).count()
    );
    Some(Diagnostic::new(Severity::Note, &file.name, message).at_offset(&file.source, first.start()))
}
