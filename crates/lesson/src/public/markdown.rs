//! Finds the parts of a body with the Markdown parser, and edits them without changing the numbers of the lines.

use crate::parsing::mask::{OPTIONS, mask};
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};
use regex_lite::{Captures, Regex};
use std::ops::Range;
use std::sync::LazyLock;

/// What the parser sees in place of each byte of an HTML tag.
pub const TAG_FILLER: char = '\u{1}';

/// A body, prepared so that the parser also finds the Markdown within HTML, questions, tasks and speaker notes, as the lesson
/// parser does. Byte offsets are those of the body.
pub struct Markdown(String);

/// A replacement for a range of a text.
pub struct Edit {
    pub range: Range<usize>,
    pub text: String,
}

pub fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("a valid expression")
}

impl Markdown {
    pub fn new(body: &str) -> Self {
        static TAG: LazyLock<Regex> = LazyLock::new(|| regex(r"</?[A-Za-z](?:[^<>`$\n]|\n[^<>`$\n])*>"));
        static PROSE_FENCE: LazyLock<Regex> =
            LazyLock::new(|| regex(r"(?i)^[`~]{3,} *(?:ask|task|notes|reword)\b"));
        let untagged = TAG.replace_all(body, |found: &Captures<'_>| {
            let tag = found.get(0).expect("a match");
            // A link definition may have its address in angle brackets.
            if body[..tag.start()].trim_end().ends_with("]:") {
                return tag.as_str().to_owned();
            }
            // The end of a fold also ends its last paragraph. Any other tag becomes text without a meaning.
            let is_end_of_fold =
                tag.as_str().eq_ignore_ascii_case("</details>") && body[tag.end()..].starts_with('\n');
            filled(tag.as_str(), if is_end_of_fold { ' ' } else { TAG_FILLER })
        });
        let mut text = untagged.to_string();
        for (event, range) in Parser::new(&untagged).into_offset_iter() {
            let block = &untagged[range.clone()];
            if matches!(event, Event::Start(Tag::CodeBlock(_))) && PROSE_FENCE.is_match(block) {
                let opening = block.lines().next().unwrap_or_default();
                let content_end = block.trim_end().trim_end_matches(['`', '~']).len().max(opening.len());
                let fenceless = [
                    &filled(opening, ' '),
                    &block[opening.len()..content_end],
                    &filled(&block[content_end..], ' '),
                ];
                text.replace_range(range, &fenceless.concat());
            }
        }
        Markdown(mask(&text))
    }

    pub fn parser(&self) -> Parser<'_> {
        Parser::new_ext(&self.0, OPTIONS | Options::ENABLE_TASKLISTS)
    }

    pub fn events(&self) -> impl Iterator<Item = (Event<'_>, Range<usize>)> {
        self.parser().into_offset_iter()
    }

    /// The code spans and the fenced code blocks.
    pub fn marked_code(&self) -> Ranges {
        self.ranges(|event| {
            matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))))
        })
    }

    /// The indented code blocks. Within HTML, they may be mere layout.
    pub fn indented_code(&self) -> Ranges {
        self.ranges(|event| matches!(event, Event::Start(Tag::CodeBlock(CodeBlockKind::Indented))))
    }

    pub fn code(&self) -> Ranges {
        self.ranges(|event| matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(_))))
    }

    fn ranges(&self, is_wanted: impl Fn(&Event<'_>) -> bool) -> Ranges {
        self.events().filter(|(event, _)| is_wanted(event)).map(|(_, range)| range).collect()
    }
}

/// Sorted ranges that do not overlap.
#[derive(Default)]
pub struct Ranges(Vec<Range<usize>>);

impl FromIterator<Range<usize>> for Ranges {
    fn from_iter<I: IntoIterator<Item = Range<usize>>>(ranges: I) -> Self {
        Ranges(ranges.into_iter().collect())
    }
}

impl Ranges {
    pub fn contains(&self, at: usize) -> bool {
        self.0.get(self.0.partition_point(|range| range.end <= at)).is_some_and(|range| range.contains(&at))
    }
}

/// Replaces every byte but the line breaks.
fn filled(text: &str, filler: char) -> String {
    text.bytes().map(|byte| if byte == b'\n' { '\n' } else { filler }).collect()
}

/// The offset of the start of the line that contains an offset.
pub fn line_start(text: &str, at: usize) -> usize {
    text[..at].rfind('\n').map_or(0, |newline| newline + 1)
}

/// The offset of the end of the line that contains an offset, before its line break.
pub fn line_end(text: &str, at: usize) -> usize {
    text[at..].find('\n').map_or(text.len(), |length| at + length)
}

/// Makes edits. One that starts within an earlier one is skipped.
pub fn edited(text: &str, mut edits: Vec<Edit>) -> String {
    edits.sort_by_cached_key(|edit| edit.range.start);
    let mut result = String::new();
    let mut end = 0;
    for edit in edits {
        if edit.range.start >= end {
            result.extend([&text[end..edit.range.start], &edit.text]);
            end = edit.range.end;
        }
    }
    result + &text[end..]
}

/// Removes ranges, which may overlap, but keeps their line breaks.
pub fn without(text: &str, mut ranges: Vec<Range<usize>>) -> String {
    ranges.sort_by_cached_key(|range| range.start);
    let mut result = String::new();
    let mut end = 0;
    for range in ranges {
        if range.end > end {
            let start = range.start.max(end);
            // A blank line would end a quotation, and with it a folded callout.
            let before = &text[line_start(text, start)..start];
            let prefix: String = before.chars().take_while(|c| "> \t".contains(*c)).take(32).collect();
            let removed = &text[start..range.end];
            let breaks = format!("\n{prefix}").repeat(removed.matches('\n').count());
            let breaks =
                if removed.ends_with('\n') { &breaks[..breaks.len() - prefix.len()] } else { &breaks };
            result.extend([&text[end..start], breaks]);
            end = range.end;
        }
    }
    result + &text[end..]
}
