//! Converts pulldown-cmark's events into a lesson's blocks. Prose is never an error: HTML and unsafe links become text,
//! images become links unless the course supplies them, and comments are dropped.

use super::dollars::{mask, unmask};
use super::lint;
use crate::lesson::markup::convert;
use crate::lesson::prose::{self, Block, Cell, Inline, MathStyle};
use crate::lesson::source::Span;
use crate::lesson::{self, Catalogue, LessonError};
use pulldown_cmark::{
    Alignment, CodeBlockKind, Event, HeadingLevel, LinkType, OffsetIter, Options, Parser, Tag,
};
use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};

/// A top-level piece of a lesson.
pub(in crate::lesson) enum Piece<'a> {
    /// The heading of a section.
    Heading(Span<'a>, String),
    Fence(Span<'a>, Fence),
    Prose(Block),
}

/// The fenced blocks that have a meaning in a lesson.
#[derive(Clone, Copy, PartialEq, Eq, strum::EnumString, strum::VariantNames)]
#[strum(serialize_all = "lowercase", ascii_case_insensitive)]
pub(in crate::lesson) enum Fence {
    Run,
    Ask,
    Task,
    Figure,
    Notes,
}

/// The maximum nesting depth. Deeper markup is shown verbatim.
const DEPTH_MAX: usize = 8;
pub(in crate::lesson) const OPTIONS: Options =
    Options::ENABLE_TABLES.union(Options::ENABLE_FOOTNOTES).union(Options::ENABLE_MATH);

/// Splits a lesson's body into pieces. The only error is a script or question inside a list or quotation.
pub(in crate::lesson) fn parse<'a>(
    body: Span<'a>,
    catalogue: Catalogue,
    warnings: &mut Vec<LessonError>,
) -> Result<Vec<Piece<'a>>, LessonError> {
    let masked = mask(body.text, OPTIONS);
    let mut reader = Reader::new(body, &masked, catalogue);
    let mut pieces = Vec::new();
    while let Some((event, range)) = reader.events.next() {
        reader.rest = reader.at(&(range.start..body.text.len()));
        let cited = reader.cited.len();
        let piece = match event {
            Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }) => {
                let title = title_text(&reader.inlines(0));
                Some(Piece::Heading(reader.at(&range), title.trim().to_owned()))
            }
            Event::Start(Tag::CodeBlock(kind)) => Some(reader.code(&kind, &range)),
            event => reader.block(event, &range, 0).map(Piece::Prose),
        };
        pieces.push((piece, cited..reader.cited.len()));
    }
    warnings.append(&mut reader.warnings);
    // A lesson is read step by step, so a footnote follows the block that first refers to it.
    let pieces = pieces
        .into_iter()
        .flat_map(|(piece, cited)| piece.into_iter().chain(cited.map(|it| reader.footnote(it))));
    reader.error.clone().map_or_else(|| Ok(pieces.collect()), Err)
}

/// A top-level block of Markdown.
pub(in crate::lesson) struct Extent {
    /// Its lines, from 1.
    pub lines: RangeInclusive<usize>,
    pub kind: BlockKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::lesson) enum BlockKind {
    /// A heading that starts a part.
    Heading,
    Fence(Fence),
    Prose,
}

/// Returns the lines and kind of each top-level block of a body that starts at `first_line`.
pub(in crate::lesson) fn outline(body: &str, first_line: usize) -> Vec<Extent> {
    let breaks: Vec<usize> = body.match_indices('\n').map(|(at, _)| at).collect();
    let line_of = |offset: usize| first_line + breaks.partition_point(|at| *at < offset);
    let (mut blocks, mut end) = (Vec::new(), 0);
    for (event, range) in Parser::new_ext(&mask(body, OPTIONS), OPTIONS).into_offset_iter() {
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
pub(in crate::lesson) fn language<'a>(kind: &'a CodeBlockKind<'_>) -> &'a str {
    let info = if let CodeBlockKind::Fenced(info) = kind { info } else { "" };
    info.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty()).unwrap_or_default()
}

/// Parses one line of a question. Text such as `1. ballot` or `> 3` does not start a block here.
pub(in crate::lesson) fn paragraph(text: Span<'_>, catalogue: Catalogue) -> Vec<lesson::Inline> {
    let masked = mask(text.text, OPTIONS);
    match &Reader::new(text, &masked, catalogue).blocks(0)[..] {
        [Block::Paragraph(content)] if !text.text.starts_with('#') => convert(content),
        _ => vec![lesson::Inline::Text(text.text.to_owned())],
    }
}

/// Converts a heading to the title of a part, in which formulas keep their dollar signs.
fn title_text(content: &[Inline]) -> String {
    let text = |inline: &Inline| match inline {
        Inline::Math(tex, _) => format!("${}$", tex.trim()),
        Inline::Emphasis(content) | Inline::Strong(content) => title_text(content),
        _ => lesson::Inline::plain(&[inline.into()]),
    };
    content.iter().map(text).collect()
}

/// Splits the title of a part into text and formulas.
#[cfg(any(feature = "ui", test))]
pub(crate) fn title_content(title: &str) -> Vec<Inline> {
    let (mut content, mut end) = (Vec::new(), 0);
    for (event, range) in Parser::new_ext(&mask(title, OPTIONS), OPTIONS).into_offset_iter() {
        if let Event::InlineMath(tex) = event {
            content.push(Inline::Text(title[end..range.start].to_owned()));
            content.push(Inline::Math(unmask(&tex), MathStyle::Inline));
            end = range.end;
        }
    }
    content.push(Inline::Text(title[end..].to_owned()));
    content
}

struct Reader<'a, 'm> {
    body: &'a str,
    whole: Span<'a>,
    /// The body from the current piece on, so that positions are not counted from the start each time.
    rest: Span<'a>,
    events: OffsetIter<'m>,
    catalogue: Catalogue,
    /// The labels of footnotes, in the order of their first reference.
    cited: Vec<String>,
    footnotes: BTreeMap<String, Vec<Block>>,
    warnings: Vec<LessonError>,
    error: Option<LessonError>,
}

impl<'a, 'm> Reader<'a, 'm> {
    fn new(body: Span<'a>, masked: &'m str, catalogue: Catalogue) -> Self {
        let events = Parser::new_ext(masked, OPTIONS).into_offset_iter();
        Reader {
            body: body.text,
            whole: body,
            rest: body,
            events,
            catalogue,
            cited: Vec::new(),
            footnotes: BTreeMap::new(),
            warnings: Vec::new(),
            error: None,
        }
    }

    fn at(&self, range: &Range<usize>) -> Span<'a> {
        // In a table that exceeds pulldown-cmark's limit on cells, a later event can start earlier.
        let is_ahead = self.body.len() - range.start <= self.rest.text.len();
        (if is_ahead { self.rest } else { self.whole }).part(&self.body[range.clone()])
    }

    fn code(&mut self, kind: &CodeBlockKind<'_>, range: &Range<usize>) -> Piece<'a> {
        let (mut text, mut content) = (String::new(), None);
        while let Some((Event::Text(line), range)) = self.events.next() {
            text.push_str(&line);
            content.get_or_insert(range.clone()).end = range.end;
        }
        let language = language(kind);
        if let Ok(fence) = language.parse() {
            return Piece::Fence(self.at(&content.unwrap_or(range.start..range.start)), fence);
        }
        if let Some(&nearest) =
            <Fence as strum::VariantNames>::VARIANTS.iter().find(|it| strsim::osa_distance(it, language) == 1)
        {
            self.warnings.push(
                self.at(range)
                    .error("lesson-unknown-fence", &[("text", language.into()), ("nearest", nearest.into())]),
            );
        }
        let hides_script = text
            .lines()
            .any(|line| line.trim().trim_start_matches(['`', '~']) == "run" && line.trim() != "run");
        if hides_script && !["markdown", "md"].contains(&language) {
            self.warnings.push(self.at(range).error("lesson-hidden-script", &[]));
        }
        Piece::Prose(Block::Code(text))
    }

    /// Reads the block that `event` starts. Returns `None` if nothing is shown in its place.
    fn block(&mut self, event: Event<'_>, range: &Range<usize>, depth: usize) -> Option<Block> {
        let alone = |inline| Block::Paragraph(vec![inline]);
        let Event::Start(tag) = event else { return Some(Block::Rule) };
        Some(match tag {
            _ if depth > DEPTH_MAX => alone(Inline::Text(self.verbatim(range))),
            Tag::BlockQuote(_) => Block::Quote(self.blocks(depth + 1)),
            Tag::List(first) => Block::List(first, self.children(|reader, _| reader.blocks(depth + 1))),
            Tag::Heading { .. } => Block::Heading(self.inlines(depth)),
            Tag::Table(columns) => self.table(&columns, range),
            Tag::HtmlBlock => {
                self.lint_reference(range);
                alone(Inline::Text(
                    Some(without_comments(&self.verbatim(range))).filter(|it| !it.is_empty())?,
                ))
            }
            Tag::CodeBlock(kind) => {
                if let Piece::Prose(block) = self.code(&kind, range) {
                    return Some(block);
                }
                self.error = Some(self.at(range).trim().error("lesson-fence-inside", &[]));
                return None;
            }
            Tag::FootnoteDefinition(label) => {
                let blocks = self.blocks(depth + 1);
                self.footnotes.insert(label.to_lowercase(), blocks);
                return None;
            }
            _ => Block::Paragraph(self.inlines(depth)),
        })
    }

    /// Reads each child element, given its index, up to the end of the parent.
    fn children<T>(&mut self, read: impl Fn(&mut Self, usize) -> T) -> Vec<T> {
        let mut children = Vec::new();
        while let Some((Event::Start(_), _)) = self.events.next() {
            children.push(read(self, children.len()));
        }
        children
    }

    fn table(&mut self, columns: &[Alignment], range: &Range<usize>) -> Block {
        let is_too_wide = |row: &Span<'_>| {
            let row = row.text.trim_start_matches([' ', '>']).trim_end().replace("\\|", "_");
            row.trim_start_matches('|').trim_end_matches(['|', ' ']).split('|').count() > columns.len()
        };
        let row = self.at(range).lines().find(is_too_wide);
        self.warnings.extend(row.map(|row| row.error("lesson-surplus-cells", &[])));
        let cell = |reader: &mut Self, column: usize| {
            let alignment = match columns.get(column) {
                Some(Alignment::Center) => prose::Alignment::Centre,
                Some(Alignment::Right) => prose::Alignment::Right,
                _ => prose::Alignment::Left,
            };
            Cell { alignment, content: reader.inlines(0) }
        };
        let rows = self.children(|reader, _| reader.children(cell));
        // Short rows are padded, so a few kilobytes can make more cells than a page can draw.
        if rows.len() * columns.len() > range.len() {
            return Block::Code(self.body[range.clone()].to_owned());
        }
        Block::Table(rows)
    }

    /// Skips to the end of the current element and returns its source.
    fn verbatim(&mut self, range: &Range<usize>) -> String {
        let mut open = 1;
        while open > 0
            && let Some((event, _)) = self.events.next()
        {
            open += i32::from(matches!(event, Event::Start(_))) - i32::from(matches!(event, Event::End(_)));
        }
        let source = &self.body[range.clone()];
        if without_comments(source).contains("\n```") {
            self.warnings.push(self.at(range).error("lesson-fence-in-html", &[]));
        }
        source.to_owned()
    }

    /// Reads blocks up to the end of their container. The text of a tight list item becomes a paragraph.
    fn blocks(&mut self, depth: usize) -> Vec<Block> {
        let (mut blocks, mut loose) = (Vec::new(), Vec::new());
        while let Some((event, range)) = self.events.next() {
            let is_inline = matches!(
                event,
                Event::Start(Tag::Emphasis | Tag::Strong | Tag::Link { .. } | Tag::Image { .. })
            );
            if is_inline || !matches!(event, Event::Start(_) | Event::End(_) | Event::Rule) {
                self.inline(event, &range, depth, &mut loose);
                continue;
            }
            if !loose.is_empty() {
                blocks.push(Block::Paragraph(std::mem::take(&mut loose)));
            }
            if let Event::End(_) = event {
                break;
            }
            blocks.extend(self.block(event, &range, depth));
        }
        blocks
    }

    fn inlines(&mut self, depth: usize) -> Vec<Inline> {
        let mut content = Vec::new();
        while let Some((event, range)) =
            self.events.next().filter(|(event, _)| !matches!(event, Event::End(_)))
        {
            self.inline(event, &range, depth, &mut content);
        }
        content
    }

    fn inline(&mut self, event: Event<'_>, range: &Range<usize>, depth: usize, content: &mut Vec<Inline>) {
        let text = |text: &str| Inline::Text(unmask(text));
        if matches!(event, Event::Text(_) | Event::InlineHtml(_)) {
            self.lint_reference(range);
        }
        let inline = match event {
            Event::Text(it) => text(&it),
            Event::Html(it) | Event::InlineHtml(it) => text(&without_comments(&it)),
            Event::Code(it) => Inline::Code(unmask(&it)),
            Event::InlineMath(tex) => Inline::Math(unmask(&tex), MathStyle::Inline),
            Event::DisplayMath(tex) => Inline::Math(unmask(&tex), MathStyle::Display),
            Event::HardBreak => Inline::Break,
            Event::FootnoteReference(label) => self.cite(label.to_lowercase()),
            Event::Start(tag) => self.span(tag, range, depth + 1),
            Event::SoftBreak | Event::Rule | Event::End(_) | Event::TaskListMarker(_) => text(" "),
        };
        match (content.last_mut(), &inline) {
            (Some(Inline::Text(before)), Inline::Text(more)) => before.push_str(more),
            _ => content.push(inline),
        }
    }

    fn lint_reference(&mut self, range: &Range<usize>) {
        if let Some((key, path)) = lint::reference(&self.body[range.start..], range.len()) {
            self.warnings.push(self.at(range).error(key, &[("text", path.into())]));
        }
    }

    fn span(&mut self, tag: Tag<'_>, range: &Range<usize>, depth: usize) -> Inline {
        match tag {
            Tag::Emphasis if depth <= DEPTH_MAX => Inline::Emphasis(self.inlines(depth)),
            Tag::Strong if depth <= DEPTH_MAX => Inline::Strong(self.inlines(depth)),
            Tag::Image { dest_url, .. }
                if depth <= DEPTH_MAX && self.catalogue.address(&unmask(&dest_url)).is_some() =>
            {
                let (to, text) = self.destination_and_text(&dest_url, depth);
                Inline::Picture { to, text }
            }
            // `<8@A>` is notation, not an email address.
            Tag::Link { dest_url, link_type, .. } | Tag::Image { dest_url, link_type, .. }
                if depth <= DEPTH_MAX && link_type != LinkType::Email && is_safe(&dest_url) =>
            {
                let (to, text) = self.destination_and_text(&dest_url, depth);
                Inline::Link { to, text }
            }
            _ => Inline::Text(self.verbatim(range)),
        }
    }

    /// Reads the text of a link or picture, which defaults to its destination.
    fn destination_and_text(&mut self, destination: &str, depth: usize) -> (String, Vec<Inline>) {
        let (to, text) = (unmask(destination), self.inlines(depth));
        (to.clone(), if text.is_empty() { vec![Inline::Text(to)] } else { text })
    }

    fn cite(&mut self, label: String) -> Inline {
        let index = self.cited.iter().position(|other| *other == label).unwrap_or(self.cited.len());
        if index == self.cited.len() {
            self.cited.push(label);
        }
        Inline::FootnoteMark(index + 1)
    }

    fn footnote(&self, index: usize) -> Piece<'a> {
        let mut content = vec![Inline::FootnoteMark(index + 1)];
        for block in self.footnotes.get(&self.cited[index]).into_iter().flatten() {
            content.push(Inline::Text(" ".to_owned()));
            content.extend(if let Block::Paragraph(text) = block {
                text.clone()
            } else {
                vec![Inline::Text(lesson::Block::from(block).plain())]
            });
        }
        Piece::Prose(Block::Footnote(content))
    }
}

/// Whether a link is relative or uses the `http`, `https` or `mailto` scheme.
pub(in crate::lesson) fn is_safe(url: &str) -> bool {
    !url.contains(':')
        || ["https://", "http://", "mailto:", "#"].iter().any(|start| url.to_lowercase().starts_with(start))
}

fn without_comments(html: &str) -> String {
    let mut pieces = html.split("<!--");
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces
        .fold(first, |text, piece| text + piece.split_once("-->").map_or(piece, |(_, rest)| rest))
        .trim()
        .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn heading_keeps_its_formulas_and_its_prices() {
        let source = "## *Why* $n \\geq 2f+1$ costs $5 or $10\n";
        let pieces = parse(Span::within(source, 0..source.len()), Catalogue::default(), &mut Vec::new())
            .expect("prose");
        let [Piece::Heading(_, title)] = &pieces[..] else { panic!("expected a heading") };
        let text = |text: &str| Inline::Text(text.to_owned());
        let formula = Inline::Math("n \\geq 2f+1".to_owned(), MathStyle::Inline);
        assert_eq!(title_content(title), [text("Why "), formula, text(" costs $5 or $10")]);
    }
}
