//! Tells the author about text that is published although they may think it private.

use super::diagnostic::{Diagnostic, Severity};
use super::lesson_files::LessonFile;
use super::markdown::{Markdown, division_label, regex};
use paxoscope::lesson::Manuscript;
use regex_lite::Regex;
use std::sync::LazyLock;

static DIRECTIVE: LazyLock<Regex> = LazyLock::new(|| {
    let forms = [
        // Hugo's and Quarto's shortcodes, and the conditions and comments of Go, Jinja and MDX.
        r"\{\{[<%] *[^/ ].*?[>%]\}\}",
        r"\{\{-? *(?:#?(?:if|unless|with|range)\b|/\*).*",
        r"\{(?:/\*|# ).*",
        // MkDocs, reStructuredText and MyST.
        r"^ *(?:!!!|\?\?\?\+?|///|--8<--|%) .*",
        r"^ *\.\. [\w-]+::.*",
        r"^ *(?:```|~~~)+ *\{(?:[\w=-]|.*hidden).*",
        // Quarto's conditions on a heading or a span, and Vue's on an element.
        r"\{[^{}]*\b(?:when-|unless-|content-hidden|visibility=).*?\}",
        r"<[^<>]* v-(?:if|show)=",
        // Pandoc, TeX, the C preprocessor, AsciiDoc and ERB.
        r"\$if\(.*?\)\$|\\iffalse\b|^ *#ifn?def\b.*|^ifn?def::.*|<% .*",
        // The speaker notes of reveal.js.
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
                found
                    .push(not_understood(file, text).at_offset(&source, front_matter.len() + start + offset));
            }
        }
        start += line.len() + 1;
    }
    found
}

/// Warns about the conditions of preprocessors, which are written as comments. Removing those leaves the text between them.
pub fn conditional_comments(file: &LessonFile) -> Vec<Diagnostic> {
    static CONDITION: LazyLock<Regex> =
        LazyLock::new(|| regex(r"(?s)(<!-- *[@#]?if(?:n?def)?\b[^\n>]*-->).*?<!-- *[@#]?end ?if\b"));
    let code = Markdown::new(&file.source).marked_code();
    let openings = CONDITION.captures_iter(&file.source).filter_map(|found| found.get(1));
    let outside_code = openings.filter(|opening| !code.contains(opening.start()));
    outside_code
        .map(|opening| not_understood(file, opening.as_str()).at_offset(&file.source, opening.start()))
        .collect()
}

fn not_understood(file: &LessonFile, directive: &str) -> Diagnostic {
    let directive: String = directive.trim().chars().take(80).collect();
    let message = format!(
        "Paxoscope does not understand {directive}, so the text that it marks is published. Put private text in a comment."
    );
    Diagnostic::new(Severity::Warning, &file.name, message)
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
