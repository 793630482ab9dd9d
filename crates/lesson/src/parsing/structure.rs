//! Questions about a lesson's body that need only its outline: its blocks, its code and its first heading.

use super::html;
use super::mask::{HIDDEN, OPTIONS, formula, mask, unmask};
use crate::source::Span;
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Parser, Tag, TagEnd};
use std::ops::{Range, RangeInclusive};

/// The fenced blocks that have a meaning in a lesson.
#[derive(Clone, Copy, PartialEq, Eq, strum::EnumString, strum::VariantNames)]
#[strum(serialize_all = "lowercase", ascii_case_insensitive)]
pub(crate) enum Fence {
    Run,
    Ask,
    Task,
    Figure,
    Notes,
}

/// A top-level block of Markdown.
pub(crate) struct Extent {
    /// Its lines, from 1.
    pub lines: RangeInclusive<usize>,
    pub kind: BlockKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BlockKind {
    /// A heading that starts a part.
    Heading,
    Fence(Fence),
    Prose,
}

/// Returns the lines and kind of each top-level block of a body that starts at `first_line`.
pub(crate) fn outline(body: &str, first_line: usize) -> Vec<Extent> {
    let breaks: Vec<usize> = body.match_indices('\n').map(|(at, _)| at).collect();
    let line_of = |offset: usize| first_line + breaks.partition_point(|at| *at < offset);
    let mut blocks = Vec::new();
    let mut end = 0;
    for (event, range) in Parser::new_ext(&mask(body), OPTIONS).into_offset_iter() {
        let kind = match event {
            _ if range.start < end => continue,
            Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }) => BlockKind::Heading,
            Event::Start(Tag::CodeBlock(kind)) => {
                language(&kind).parse().map_or(BlockKind::Prose, BlockKind::Fence)
            }
            _ => BlockKind::Prose,
        };
        end = range.end;
        let last = range.start + body[range.clone()].trim_end().len();
        blocks.push(Extent { lines: line_of(range.start)..=line_of(last), kind });
    }
    blocks
}

/// The first word after a code block's opening fence.
pub(crate) fn language<'a>(kind: &'a CodeBlockKind<'_>) -> &'a str {
    let info = if let CodeBlockKind::Fenced(info) = kind { info } else { "" };
    info.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty()).unwrap_or_default()
}

pub(crate) fn has_script(body: &str) -> bool {
    outline(body, 1).iter().any(|block| block.kind == BlockKind::Fence(Fence::Run))
}

/// Returns the byte ranges of code spans and code blocks. Questions, tasks, speaker notes and a lecture's rewordings
/// count as prose.
pub fn code_ranges(body: &str) -> Vec<Range<usize>> {
    let is_code = |event: &Event<'_>| match event {
        Event::Start(Tag::CodeBlock(kind)) => {
            !matches!(language(kind).parse(), Ok(Fence::Ask | Fence::Task | Fence::Notes))
                && !language(kind).eq_ignore_ascii_case("reword")
        }
        event => matches!(event, Event::Code(_)),
    };
    Parser::new_ext(body, OPTIONS)
        .into_offset_iter()
        .filter(|(event, _)| is_code(event))
        .map(|(_, range)| range)
        .collect()
}

/// Returns the first heading as plain text, unless it only heads a section further down.
pub(super) fn title(body: &str) -> Option<String> {
    let masked = mask(body);
    let mut events = Parser::new_ext(&masked, OPTIONS).into_offset_iter().enumerate();
    let is_title = events.find_map(|(index, (event, _))| match event {
        Event::Start(Tag::Heading { level, .. }) => Some(index == 0 || level == HeadingLevel::H1),
        _ => None,
    })?;
    let mut title = String::new();
    for (_, (event, range)) in events {
        match event {
            Event::End(TagEnd::Heading(_)) => break,
            Event::Text(text) if text.starts_with(&HIDDEN[1..]) && masked[..range.start].ends_with('<') => {
                let hidden = body.get(range.start - 1..=range.end).unwrap_or_default();
                let is_formula = hidden.starts_with('\\');
                title += &if is_formula {
                    formula(hidden).0
                } else {
                    html::without_tags(hidden, hidden, |_| true)
                };
            }
            Event::Text(text) | Event::Code(text) | Event::InlineMath(text) => title.push_str(&unmask(&text)),
            Event::SoftBreak => title.push(' '),
            _ => {}
        }
    }
    Some(split_id(&title).0.trim().to_owned()).filter(|title| is_title && !title.is_empty())
}

/// Splits `Title {#id}` into the title and the id.
pub(super) fn split_id(heading: &str) -> (&str, Option<&str>) {
    let split = heading.strip_suffix('}').and_then(|text| text.rsplit_once("{#"));
    split.map_or((heading, None), |(title, id)| (title.trim_end(), id.split_whitespace().next()))
}

/// Returns the id after the opening fence of a block with this content, as in `ask {#majority}`.
pub(super) fn fence_id<'a>(source: &'a str, content: Span<'_>) -> Option<&'a str> {
    let fence = source.lines().nth(content.place.line.checked_sub(2)?)?;
    split_id(fence.trim_end()).1
}
