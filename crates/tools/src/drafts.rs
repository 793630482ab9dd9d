//! Operations on lessons that users write. Errors are sentences for the author.

use lesson::LessonError;
use lesson::public::SpeakerNotes;
use lesson::share::{OWN, OWN_LINK, parse_own_link, public_source, write_own_link};
use protocol::saturating_u32;
use sim::History;
use text::{Terms, say};

/// Writes the current branch of a run as a lesson.
pub fn record(title: &str, history: &History, terms: Terms) -> Result<String, String> {
    if history.world().setup().script().is_some() {
        return Err(say("lab-not-a-lesson", &[]));
    }
    let step = |step| say("record-ambiguous", &[("step", saturating_u32(step).into())]);
    lesson::record(title.lines().next().unwrap_or_default(), history, terms).map_err(step)
}

/// Returns a link that contains the lesson.
pub fn link(source: &str) -> Result<String, String> {
    write_own_link(source).ok_or_else(|| say("own-too-long", &[]))
}

/// Returns the encoded lesson within its link, or an empty string if the lesson is too long for a link.
pub fn code(source: &str) -> String {
    write_own_link(source).unwrap_or_default().trim_start_matches(OWN_LINK).to_owned()
}

/// Like [`code`], but without the author's notes and comments.
pub fn public_code(source: &str) -> String {
    code(&public_source(source, SpeakerNotes::Omitted))
}

/// Reverses [`code`].
pub fn source(code: &str) -> Result<String, String> {
    parse_own_link(code).ok_or_else(|| say("own-bad-link", &[]))
}

/// Formats an error as `line:column: message`, followed by the line itself.
pub fn describe(error: &LessonError, source: &str) -> String {
    let line = source.lines().nth(error.line.saturating_sub(1)).unwrap_or_default().trim();
    if line.is_empty() { error.to_string() } else { format!("{error}\n» {line}") }
}

/// Removes faulty lines until the lesson plays. Returns a blank lesson if that fails.
pub fn without_errors(source: &str) -> String {
    const ERRORS_MAX: usize = 100;
    const BLANK: &str =
        "---\ntitle: …\nsummary: …\nproposers: A wants foo\nacceptors: A1 A2 A3\n---\n\n## …\n";
    let mut lines: Vec<&str> = source.lines().collect();
    for _ in 0..ERRORS_MAX {
        let source = lines.join("\n");
        let Err(error) =
            lesson::Catalogue::default().parse(OWN, &source).and_then(|lesson| lesson::run(&lesson))
        else {
            return source;
        };
        // The front matter needs both of its delimiters.
        if lines.get(error.line.wrapping_sub(1)).is_none_or(|line| *line == "---") {
            break;
        }
        lines.remove(error.line - 1);
    }
    BLANK.to_owned()
}
