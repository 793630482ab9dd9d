//! Converts pulldown-cmark's events into a lesson's blocks. Prose is never an error: unknown HTML and unsafe links become text,
//! and images become links unless the course supplies them.

mod elements;
mod footnotes;
mod inline;
mod nested;

pub(crate) use inline::is_safe;

use super::mask::{OPTIONS, mask, unmask};
use super::structure::{Fence, language, split_id};
use crate::Place;
use crate::prose::{self, Block, Cell, Inline, MathStyle, Rank};
use crate::source::Span;
use crate::{Catalogue, LessonError, Reference};
use protocol::spelling::{Tolerance, suggestion};
use pulldown_cmark::{Alignment, CodeBlockKind, Event, HeadingLevel, OffsetIter, Parser, Tag};
use std::collections::BTreeMap;
use std::ops::Range;

/// What the parser finds besides the content.
#[derive(Default)]
pub(crate) struct Findings {
    pub warnings: Vec<LessonError>,
    pub references: Vec<Reference>,
    /// Each formula's source and position.
    pub formulas: Vec<(String, Place)>,
    /// The text of the heading to which each id leads: that of a `{#id}` or of an HTML anchor.
    pub heading_ids: BTreeMap<String, String>,
    /// The anchors that have no heading yet. One that stands alone belongs to the next, and one in the text to the last.
    loose_ids: Vec<String>,
    last_heading: String,
    /// The HTML tags that have had their warning.
    tags: Vec<String>,
    /// The labels of footnotes, in the order of their first reference.
    cited: Vec<String>,
    footnotes: BTreeMap<String, Vec<Block>>,
    /// The indices in `cited` of the footnotes that belong to a fold.
    folded: Vec<usize>,
}

impl Findings {
    fn attach_loose_ids(&mut self) {
        self.heading_ids.extend(self.loose_ids.drain(..).map(|id| (id, self.last_heading.clone())));
    }
}

/// A top-level piece of a lesson.
pub(crate) enum Piece<'a> {
    /// The heading of a section.
    Heading(Span<'a>, String),
    Fence(Span<'a>, Fence),
    Prose(Block),
}

/// The maximum nesting depth. Deeper markup is shown verbatim.
const DEPTH_MAX: usize = 8;

/// Splits a lesson's body into pieces. The only error is a script or question inside a list or quotation.
pub(crate) fn parse<'a>(
    body: Span<'a>,
    catalogue: Catalogue,
    found: &mut Findings,
) -> Result<Vec<Piece<'a>>, LessonError> {
    let masked = mask(body.text);
    let mut reader = Reader::new(body, &masked, catalogue, found);
    let mut pieces = Vec::new();
    while let Some((event, range)) = reader.events.next() {
        reader.rest = reader.at(&(range.start..body.text.len()));
        let cited = reader.found.cited.len();
        let piece = match event {
            Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }) => {
                let title = title_text(&reader.heading(0));
                vec![Piece::Heading(reader.at(&range), title.trim().to_owned())]
            }
            Event::Start(Tag::CodeBlock(kind)) => vec![reader.code(&kind, &range)],
            event => reader.block(event, &range, 0).into_iter().map(Piece::Prose).collect(),
        };
        if !piece.is_empty() {
            reader.found.attach_loose_ids();
        }
        pieces.push((piece, cited..reader.found.cited.len()));
    }
    reader.found.attach_loose_ids();
    // A lesson is read step by step, so a footnote follows the block that first refers to it.
    let mut placed = Vec::new();
    for (mut piece, cited) in pieces {
        for piece in &mut piece {
            if let Piece::Prose(block) = piece {
                reader.fill_footnotes(block);
            }
        }
        let open = cited.filter(|index| !reader.found.folded.contains(index));
        placed.extend(piece.into_iter().chain(open.map(|index| Piece::Prose(reader.footnote(index)))));
    }
    reader.error.map_or(Ok(placed), Err)
}

/// Parses one line of a question. Text such as `1. ballot` or `> 3` does not start a block here.
pub(crate) fn paragraph(text: Span<'_>, catalogue: Catalogue) -> Vec<Inline> {
    let masked = mask(text.text);
    match &Reader::new(text, &masked, catalogue, &mut Findings::default()).blocks(0)[..] {
        [Block::Paragraph(content)] if !text.text.starts_with('#') => content.clone(),
        _ => vec![Inline::Text(text.text.to_owned())],
    }
}

/// Converts a heading to the title of a part, in which formulas keep their dollar signs.
fn title_text(content: &[Inline]) -> String {
    let text = |inline: &Inline| match inline {
        Inline::Math(tex, _) => format!("${}$", tex.trim()),
        Inline::Emphasis(content) | Inline::Strong(content) => title_text(content),
        _ => Inline::plain(std::slice::from_ref(inline)),
    };
    content.iter().map(text).collect()
}

/// Splits the title of a part into text and formulas.
pub fn title_content(title: &str) -> Vec<Inline> {
    let mut content = Vec::new();
    let mut end = 0;
    for (event, range) in Parser::new_ext(&mask(title), OPTIONS).into_offset_iter() {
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
    masked: &'m str,
    found: &'m mut Findings,
    /// The folds, tables and code within the current text. They follow it.
    blocks_within: Vec<Block>,
    /// The number of quotations around the current element.
    quotes: usize,
    error: Option<LessonError>,
}

impl<'a, 'm> Reader<'a, 'm> {
    fn new(body: Span<'a>, masked: &'m str, catalogue: Catalogue, found: &'m mut Findings) -> Self {
        let events = Parser::new_ext(masked, OPTIONS).into_offset_iter();
        Reader {
            body: body.text,
            whole: body,
            rest: body,
            events,
            catalogue,
            masked,
            found,
            blocks_within: Vec::new(),
            quotes: 0,
            error: None,
        }
    }

    fn at(&self, range: &Range<usize>) -> Span<'a> {
        // In a table that exceeds pulldown-cmark's limit on cells, a later event can start earlier.
        let is_ahead = self.body.len() - range.start <= self.rest.text.len();
        (if is_ahead { self.rest } else { self.whole }).part(&self.body[range.clone()])
    }

    fn code(&mut self, kind: &CodeBlockKind<'_>, range: &Range<usize>) -> Piece<'a> {
        let mut text = String::new();
        let mut content = None;
        while let Some((Event::Text(line), range)) = self.events.next() {
            text.push_str(&line);
            content.get_or_insert(range.clone()).end = range.end;
        }
        let language = language(kind);
        if let Ok(fence) = language.parse() {
            return Piece::Fence(self.at(&content.unwrap_or(range.start..range.start)), fence);
        }
        let fences = <Fence as strum::VariantNames>::VARIANTS.iter().copied();
        if let Some(nearest) = suggestion(language, fences, Tolerance::OneEdit) {
            self.found.warnings.push(
                self.at(range)
                    .error("lesson-unknown-fence", &[("text", language.into()), ("nearest", nearest.into())]),
            );
        }
        let hides_script = text
            .lines()
            .any(|line| line.trim().trim_start_matches(['`', '~']) == "run" && line.trim() != "run");
        if hides_script && !["markdown", "md"].contains(&language) {
            self.found.warnings.push(self.at(range).error("lesson-hidden-script", &[]));
        }
        Piece::Prose(Block::Code(text))
    }

    /// Reads the element that `event` starts.
    fn block(&mut self, event: Event<'_>, range: &Range<usize>, depth: usize) -> Vec<Block> {
        let Event::Start(tag) = event else { return vec![Block::Rule] };
        let block = match tag {
            _ if depth > DEPTH_MAX => Block::Paragraph(vec![Inline::Text(self.verbatim(range))]),
            Tag::BlockQuote(_) => {
                self.quotes += 1;
                let block =
                    self.callout(range, depth + 1).unwrap_or_else(|| Block::Quote(self.blocks(depth + 1)));
                self.quotes -= 1;
                block
            }
            Tag::List(first) => Block::List(first, self.children(|reader, _| reader.blocks(depth + 1))),
            Tag::Heading { level: HeadingLevel::H1, .. } => Block::Heading(Rank::Major, self.heading(depth)),
            Tag::Heading { level: HeadingLevel::H2 | HeadingLevel::H3, .. } => {
                Block::Heading(Rank::Normal, self.heading(depth))
            }
            Tag::Heading { .. } => Block::Heading(Rank::Minor, self.heading(depth)),
            Tag::Table(columns) => self.table(&columns, range, depth),
            Tag::HtmlBlock => return self.html_block(range, depth + 1),
            Tag::CodeBlock(kind) => {
                let Piece::Prose(block) = self.code(&kind, range) else {
                    self.error = Some(self.at(range).trim().error("lesson-fence-inside", &[]));
                    return Vec::new();
                };
                block
            }
            Tag::FootnoteDefinition(label) => {
                let blocks = self.blocks(depth + 1);
                self.found.footnotes.entry(label.to_lowercase()).or_default().extend(blocks);
                return Vec::new();
            }
            _ => return self.blocks(depth),
        };
        [block].into_iter().chain(self.blocks_within.drain(..)).collect()
    }

    /// Reads the text of a heading, without its `{#id}`.
    fn heading(&mut self, depth: usize) -> Vec<Inline> {
        let mut content = self.inlines(depth);
        if let Some(Inline::Text(last)) = content.last_mut()
            && let (text, Some(id)) = split_id(&last.clone())
        {
            text.clone_into(last);
            self.found.loose_ids.push(id.to_owned());
        }
        self.found.last_heading = title_text(&content);
        self.found.attach_loose_ids();
        content
    }

    /// Reads each child element, given its index, up to the end of the parent.
    fn children<T>(&mut self, read: impl Fn(&mut Self, usize) -> T) -> Vec<T> {
        let mut children = Vec::new();
        while let Some((Event::Start(_), _)) = self.events.next() {
            children.push(read(self, children.len()));
        }
        children
    }

    fn table(&mut self, columns: &[Alignment], range: &Range<usize>, depth: usize) -> Block {
        let is_too_wide = |row: &Span<'_>| {
            let row = row.text.trim_start_matches([' ', '>']).trim_end().replace("\\|", "_");
            row.trim_start_matches('|').trim_end_matches(['|', ' ']).split('|').count() > columns.len()
        };
        let row = self.at(range).lines().find(is_too_wide);
        self.found.warnings.extend(row.map(|row| row.error("lesson-surplus-cells", &[])));
        let cell = |reader: &mut Self, column: usize| {
            let alignment = match columns.get(column) {
                Some(Alignment::Center) => prose::Alignment::Centre,
                Some(Alignment::Right) => prose::Alignment::Right,
                _ => prose::Alignment::Left,
            };
            Cell { alignment, content: reader.inlines(depth) }
        };
        let rows = self.children(|reader, _| reader.children(cell));
        // Short rows are padded, so a few kilobytes can make more cells than a page can draw.
        if rows.len() * columns.len() > range.len() {
            return Block::Code(self.body[range.clone()].to_owned());
        }
        Block::Table(rows)
    }

    /// Skips to the end of the current element.
    fn skip(&mut self) {
        let mut open = 1;
        while open > 0
            && let Some((event, _)) = self.events.next()
        {
            open += i32::from(matches!(event, Event::Start(_))) - i32::from(matches!(event, Event::End(_)));
        }
    }

    /// Skips to the end of the current element and returns its source.
    fn verbatim(&mut self, range: &Range<usize>) -> String {
        self.skip();
        let source = &self.body[range.clone()];
        if source.contains("\n```") {
            self.found.warnings.push(self.at(range).error("lesson-fence-in-html", &[]));
        }
        source.to_owned()
    }

    /// Reads blocks up to the end of their container. The text of a tight list item becomes a paragraph.
    fn blocks(&mut self, depth: usize) -> Vec<Block> {
        let mut blocks = Vec::new();
        let mut loose = Vec::new();
        while let Some((event, range)) = self.events.next() {
            let is_inline = matches!(
                event,
                Event::Start(
                    Tag::Emphasis | Tag::Strong | Tag::Strikethrough | Tag::Link { .. } | Tag::Image { .. }
                )
            );
            if is_inline || !matches!(event, Event::Start(_) | Event::End(_) | Event::Rule) {
                self.inline(event, &range, depth, &mut loose);
                if !self.blocks_within.is_empty() {
                    end_paragraph(&mut loose, &mut blocks);
                    blocks.append(&mut self.blocks_within);
                }
                continue;
            }
            end_paragraph(&mut loose, &mut blocks);
            if let Event::End(_) = event {
                break;
            }
            blocks.extend(self.block(event, &range, depth));
        }
        blocks
    }
}

/// Moves the text that has been read into a paragraph, unless it is blank.
fn end_paragraph(content: &mut Vec<Inline>, blocks: &mut Vec<Block>) {
    let is_blank = |inline: &Inline| {
        *inline == Inline::Break || matches!(inline, Inline::Text(text) if text.trim_matches(' ').is_empty())
    };
    blocks.extend(
        Some(std::mem::take(content)).filter(|inlines| !inlines.iter().all(is_blank)).map(Block::Paragraph),
    );
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn heading_keeps_its_formulas_and_its_prices() {
        let source = "## *Why* $n \\geq 2f+1$ costs $5 or $10\n";
        let pieces =
            parse(Span::within(source, 0..source.len()), Catalogue::default(), &mut Findings::default())
                .expect("prose");
        let [Piece::Heading(_, title)] = &pieces[..] else { panic!("expected a heading") };
        let text = |text: &str| Inline::Text(text.to_owned());
        let formula = Inline::Math("n \\geq 2f+1".to_owned(), MathStyle::Inline);
        assert_eq!(title_content(title), [text("Why "), formula, text(" costs $5 or $10")]);
    }
}
