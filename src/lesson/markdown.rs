//! Converts pulldown-cmark's events into a lesson's blocks. Raw HTML, images and unsafe links are errors, so a lesson
//! reaches the page only as text.

use super::source::Placed;
use super::{Block, Inline, LessonError};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, LinkType, OffsetIter, Options, Parser, Tag};
use std::ops::Range;

/// What a lesson's body consists of, in order.
pub(super) enum Piece<'a> {
    /// A heading: a part begins.
    Heading(Placed<'a>, String),
    /// A fenced block in a language: `run`, `ask` or `figure`.
    Fence(Placed<'a>, String),
    /// Prose.
    Prose(Block),
}

/// How deep lists and quotations may nest: more is a mistake, and would exhaust the stack.
const DEPTH_MAX: usize = 8;

/// Reads the source from this byte on.
pub(super) fn parse(source: &str, start: usize) -> Result<Vec<Piece<'_>>, LessonError> {
    let body = Placed::within(source, start..source.len());
    let events = Parser::new_ext(body.text, Options::ENABLE_TABLES).into_offset_iter();
    let mut reader = Reader { body: body.text, rest: body, events };
    let mut pieces = Vec::new();
    while let Some((event, range)) = reader.events.next() {
        reader.rest = reader.at(&(range.start..body.text.len()));
        pieces.push(match event {
            Event::Start(Tag::Heading { level, .. }) => reader.heading(level, &range)?,
            Event::Start(Tag::CodeBlock(kind)) => reader.code(&kind, &range)?,
            Event::Start(tag) => Piece::Prose(reader.block(&tag, &range, 0)?),
            _ => return Err(reader.error(&range, "lesson-markdown")),
        });
    }
    Ok(pieces)
}

/// Reads text that must be a single paragraph.
pub(super) fn paragraph(text: Placed<'_>) -> Result<Vec<Inline>, LessonError> {
    let mut pieces = parse(text.text, 0).unwrap_or_default();
    match (pieces.pop(), pieces.is_empty()) {
        (Some(Piece::Prose(Block::Paragraph(content))), true) => Ok(content),
        _ => Err(text.complaint("lesson-paragraph")),
    }
}

struct Reader<'a> {
    body: &'a str,
    /// The body from the current top-level block on. Lines are counted from here, which keeps parsing linear.
    rest: Placed<'a>,
    events: OffsetIter<'a>,
}

impl<'a> Reader<'a> {
    fn at(&self, range: &Range<usize>) -> Placed<'a> {
        self.rest.part(&self.body[range.clone()])
    }

    fn error(&self, range: &Range<usize>, key: &str) -> LessonError {
        self.at(range).trim().error(key, &[])
    }

    fn heading(&mut self, level: HeadingLevel, range: &Range<usize>) -> Result<Piece<'a>, LessonError> {
        let heading = self.at(range);
        let is_underlined = heading.text.trim_end().contains('\n');
        if level != HeadingLevel::H2 || is_underlined {
            return Err(self.error(range, "lesson-heading"));
        }
        Ok(Piece::Heading(heading, Inline::plain(&self.inlines(0)?).trim().to_owned()))
    }

    fn code(&mut self, kind: &CodeBlockKind<'_>, range: &Range<usize>) -> Result<Piece<'a>, LessonError> {
        let CodeBlockKind::Fenced(info) = kind else { return Err(self.error(range, "lesson-markdown")) };
        let (mut text, mut content) = (String::new(), None);
        while let Some((Event::Text(line), range)) = self.events.next() {
            text.push_str(&line);
            content.get_or_insert(range.clone()).end = range.end;
        }
        Ok(match info.trim() {
            "" | "text" => Piece::Prose(Block::Code(text)),
            language => {
                Piece::Fence(self.at(&content.unwrap_or(range.start..range.start)), language.to_owned())
            }
        })
    }

    fn block(&mut self, tag: &Tag<'_>, range: &Range<usize>, depth: usize) -> Result<Block, LessonError> {
        if depth > DEPTH_MAX {
            return Err(self.error(range, "lesson-too-deep"));
        }
        match tag {
            Tag::Paragraph => Ok(Block::Paragraph(self.inlines(depth)?)),
            Tag::BlockQuote(_) => Ok(Block::Quote(self.blocks(depth + 1)?)),
            Tag::List(first) => {
                let mut items = Vec::new();
                while let Some((Event::Start(_), _)) = self.events.next() {
                    items.push(self.blocks(depth + 1)?);
                }
                Ok(Block::List(*first, items))
            }
            Tag::CodeBlock(kind) => match self.code(kind, range)? {
                Piece::Prose(block) => Ok(block),
                _ => Err(self.error(range, "lesson-fence-inside")),
            },
            Tag::HtmlBlock => Err(self.error(range, "lesson-html")),
            _ => Err(self.error(range, "lesson-markdown")),
        }
    }

    fn blocks(&mut self, depth: usize) -> Result<Vec<Block>, LessonError> {
        let (mut blocks, mut loose) = (Vec::new(), Vec::new());
        while let Some((event, range)) = self.events.next() {
            match event {
                Event::End(_) => break,
                Event::Start(
                    tag @ (Tag::Paragraph
                    | Tag::BlockQuote(_)
                    | Tag::List(_)
                    | Tag::CodeBlock(_)
                    | Tag::HtmlBlock),
                ) => {
                    close(&mut loose, &mut blocks);
                    blocks.push(self.block(&tag, &range, depth)?);
                }
                event => self.inline(event, &range, depth, &mut loose)?,
            }
        }
        close(&mut loose, &mut blocks);
        Ok(blocks)
    }

    fn inlines(&mut self, depth: usize) -> Result<Vec<Inline>, LessonError> {
        let mut content = Vec::new();
        while let Some((event, range)) = self.events.next() {
            if let Event::End(_) = event {
                break;
            }
            self.inline(event, &range, depth, &mut content)?;
        }
        Ok(content)
    }

    fn inline(
        &mut self,
        event: Event<'_>,
        range: &Range<usize>,
        depth: usize,
        content: &mut Vec<Inline>,
    ) -> Result<(), LessonError> {
        if depth > DEPTH_MAX {
            return Err(self.error(range, "lesson-too-deep"));
        }
        let inline = match event {
            Event::Text(text) => Inline::Text(text.into_string()),
            Event::SoftBreak | Event::HardBreak => Inline::Text(" ".to_owned()),
            Event::Code(text) => Inline::Code(text.into_string()),
            Event::Start(Tag::Emphasis) => Inline::Emphasis(self.inlines(depth + 1)?),
            Event::Start(Tag::Strong) => Inline::Strong(self.inlines(depth + 1)?),
            // `<8@A>` is notation, not an email address.
            Event::Start(Tag::Link { link_type: LinkType::Email, .. }) => {
                Inline::Text(format!("<{}>", Inline::plain(&self.inlines(depth)?)))
            }
            Event::Start(Tag::Link { dest_url, .. }) => {
                let to = dest_url.into_string();
                if !["https://", "http://", "#"].iter().any(|&start| to.starts_with(start)) {
                    return Err(self.at(range).error("lesson-link", &[("text", to.into())]));
                }
                Inline::Link { to, text: self.inlines(depth + 1)? }
            }
            Event::Html(_) | Event::InlineHtml(_) => return Err(self.error(range, "lesson-html")),
            _ => return Err(self.error(range, "lesson-markdown")),
        };
        match (content.last_mut(), &inline) {
            (Some(Inline::Text(before)), Inline::Text(more)) => before.push_str(more),
            _ => content.push(inline),
        }
        Ok(())
    }
}

/// Ends the paragraph of a tight list item, for which the parser emits no tags.
fn close(loose: &mut Vec<Inline>, blocks: &mut Vec<Block>) {
    if !loose.is_empty() {
        blocks.push(Block::Paragraph(std::mem::take(loose)));
    }
}
