//! Removes from a lesson or lecture what only its author should read. Every link and every published site goes through this.

mod definitions;
pub mod markdown;
mod tex;

pub use tex::formulas;

use super::lecture::{Lecture, is_lecture};
use super::parsing::mask::OPTIONS;
use super::parsing::structure::{Fence, language};
use super::parsing::{comments, front, yaml};
use super::script::line;
use super::source::Span;
use markdown::{Edit, edited, without};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use text::Notation;

/// Whether a copy has the speaker notes, and a lecture's notes for preparation. No copy has comments.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SpeakerNotes {
    /// For students.
    #[default]
    Omitted,
    /// For the lecturer.
    Included,
}

/// Returns a source without its private text. It plays like the original, with the same step and item numbers.
pub(crate) fn without_private_text(source: &str, notes: SpeakerNotes) -> String {
    let source = front::normalize(source);
    let (pairs, end) = yaml::read(&source).unwrap_or_default();
    let head = &source[..end];
    let body = without_comments(&source[end..]);
    if is_lecture(&source) {
        return definitions::without_unused(public_lecture(&[head, &body].concat(), notes).to_string());
    }
    let front = front::parse(&source, &mut Vec::new()).ok();
    let notation = front.as_ref().map(|front| Notation { setup: &front.setup, terms: front.terms });
    // A footnote or link that only the notes use goes with them.
    let body = definitions::without_unused(with_public_blocks(&body, notation.as_ref(), notes));
    let known = front.as_ref().map_or("", |front| &front.known);
    let has_only_known_entries = pairs.len() == known.lines().count() && !head.contains(['#', '%', '<', '{']);
    if has_only_known_entries { [head, &body].concat() } else { format!("---\n{known}---\n{body}") }
}

/// Whether a lesson or lecture has speaker notes or notes for preparation.
pub fn has_speaker_notes(source: &str) -> bool {
    without_private_text(source, SpeakerNotes::Omitted)
        != without_private_text(source, SpeakerNotes::Included)
}

fn without_comments(text: &str) -> String {
    let text = comments::remove(Span::within(text, 0..text.len()), &mut Vec::new());
    let text = without(&text, tex::comments(&text));
    // This comes last, because a citation in a comment does not count.
    definitions::without_unused(text)
}

/// Nothing remains of a lecture that cannot be read, because its notes could be anywhere.
fn public_lecture(source: &str, notes: SpeakerNotes) -> Lecture {
    let mut lecture = Lecture::parse(source).unwrap_or_default();
    lecture.title = without_comments(&lecture.title);
    lecture.summary = without_comments(&lecture.summary);
    lecture.other_keys = lecture.terms.map_or_default(|terms| format!("terms: {}\n", terms.key()));
    if notes == SpeakerNotes::Omitted {
        lecture.guide.clear();
    }
    for item in &mut lecture.items {
        item.show.remove_comments();
        item.text = with_public_blocks(&item.text, None, notes);
        if notes == SpeakerNotes::Omitted {
            item.notes.clear();
            item.rewordings.retain(|rewording| !rewording.target.text.to_lowercase().starts_with("notes"));
        }
    }
    lecture
}

/// Removes the comments from scripts and figures, and perhaps the speaker notes. An empty `notes` block stays, because it
/// can begin a part or divide a text.
fn with_public_blocks(body: &str, notation: Option<&Notation<'_>>, notes: SpeakerNotes) -> String {
    let mut edits = Vec::new();
    let mut fence = None;
    // Markdown finds no blocks within HTML, but the lesson parser does.
    let untagged = body.replace('<', "(");
    for (event, range) in Parser::new_ext(&untagged, OPTIONS).into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(kind)) => fence = language(&kind).parse().ok(),
            Event::End(TagEnd::CodeBlock) => fence = None,
            Event::Text(_) => {
                let content = Span::within(&body[range.clone()], 0..range.len());
                let text = match fence {
                    Some(Fence::Run) => line::without_comments(notation, content),
                    Some(Fence::Figure) => format!("{}\n", content.without_comment().text.trim_end()),
                    Some(Fence::Notes) if notes == SpeakerNotes::Omitted => String::new(),
                    _ => continue,
                };
                // An indented line must not pass its indentation on to the closing fence.
                let is_indented = !body[..range.start].ends_with('\n');
                edits.push(Edit {
                    range,
                    text: if text.is_empty() && is_indented { "\n".into() } else { text },
                });
            }
            _ => {}
        }
    }
    edited(body, edits)
}
