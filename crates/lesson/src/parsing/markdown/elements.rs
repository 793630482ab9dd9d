//! Converts HTML elements into blocks and inlines: tables, preformatted text, anchors and emphasis.

use super::{DEPTH_MAX, Reader};
use crate::ReferenceSyntax;
use crate::parsing::html::{self, Element, Tag};
use crate::prose::{Alignment, Block, Cell, Inline, TextStyle};
use std::ops::Range;

/// The most rows or columns that one cell may span.
const SPAN_MAX: usize = 50;

/// A tag of a table's structure, such as `<td>`, with the source up to the next one. HTML needs no closing tags for these.
struct TablePart<'a> {
    tag: Tag,
    content: &'a str,
}

impl TablePart<'_> {
    fn opens(&self, names: &[&str]) -> bool {
        !self.tag.is_closing && names.contains(&self.tag.name.as_str())
    }
}

impl Reader<'_, '_> {
    /// Reads an element. One that is a block goes into [`Reader::blocks_within`].
    pub(super) fn element(
        &mut self,
        element: Element,
        opening: &Tag,
        source: &str,
        range: &Range<usize>,
        depth: usize,
    ) -> Inline {
        let inner = html::content(source, opening);
        let earlier_blocks = self.blocks_within.len();
        let mut content = || self.html_inlines(inner, range, depth);
        let blocks = match element {
            _ if depth > DEPTH_MAX => return Inline::Text(source.to_owned()),
            Element::Strong => return Inline::Strong(content()),
            Element::Emphasis => return Inline::Emphasis(content()),
            Element::Struck => return Inline::Styled(TextStyle::Struck, content()),
            Element::Sub => return Inline::Styled(TextStyle::Subscript, content()),
            Element::Sup => return Inline::Styled(TextStyle::Superscript, content()),
            Element::Code => return Inline::Code(html::code_text(inner)),
            Element::Anchor => return self.anchor(opening, inner, range, depth),
            Element::Pre => vec![Block::Code(html::code_text(inner).trim_matches('\n').to_owned() + "\n")],
            Element::Table => self.html_table(inner, range, depth),
        };
        // A fold within a cell follows its table.
        self.blocks_within.splice(earlier_blocks..earlier_blocks, blocks);
        Inline::Text(String::new())
    }

    fn anchor(&mut self, tag: &Tag, inner: &str, range: &Range<usize>, depth: usize) -> Inline {
        self.found.loose_ids.extend(tag.id().map(str::to_owned));
        let content = self.html_inlines(inner, range, depth);
        match tag.attribute("href") {
            _ if content.is_empty() => Inline::Text(String::new()),
            Some(to) => self.link(to, false, ReferenceSyntax::Html, content, range),
            None => Inline::Styled(TextStyle::Plain, content),
        }
    }

    /// Reads an element's content as one line of text.
    fn html_inlines(&mut self, html: &str, range: &Range<usize>, depth: usize) -> Vec<Inline> {
        let lines =
            with_visible_layout(html).replace("</p>", "<br>").replace("<li>", "• ").replace("</li>", "<br>");
        let is_dropped = |tag: &Tag| tag.is_layout() || tag.is("ul") || tag.is("ol");
        let line = html::without_tags(&lines, &lines, is_dropped)
            .split_ascii_whitespace()
            .collect::<Vec<_>>()
            .join(" ");
        // The leading space keeps a text such as `- 1` or `> 3` from starting a block.
        let blocks = self.nested(&format!("&#32;{}", line.trim_end_matches("<br>")), range, depth);
        let mut content = Vec::new();
        for block in blocks {
            match block {
                Block::Paragraph(inlines) => content.extend(inlines),
                Block::Code(code) => {
                    let lines = code.lines().flat_map(|line| [Inline::Break, Inline::Code(line.to_owned())]);
                    content.extend(lines.skip(1));
                }
                other => self.blocks_within.push(other),
            }
        }
        if let Some(Inline::Text(first)) = content.first_mut() {
            *first = first.trim_start_matches(' ').to_owned();
        }
        content.retain(|inline| *inline != Inline::Text(String::new()));
        content
    }

    /// Returns the caption, if there is one, and the table. A cell that spans several leaves the others empty.
    fn html_table(&mut self, inner: &str, range: &Range<usize>, depth: usize) -> Vec<Block> {
        let mut blocks = Vec::new();
        let mut rows: Vec<Vec<Cell>> = Vec::new();
        // For each column, the number of rows that earlier cells fill.
        let mut filled: Vec<usize> = Vec::new();
        let (start, parts) = table_parts(inner);
        // As in a browser, text outside the cells stands before the table.
        let is_outside = |part: &&TablePart<'_>| !part.opens(&["td", "th", "caption"]);
        for text in [start].into_iter().chain(parts.iter().filter(is_outside).map(|part| part.content)) {
            blocks.extend(
                (!text.trim().is_empty()).then(|| Block::Paragraph(self.html_inlines(text, range, depth))),
            );
        }
        for TablePart { tag, content } in
            parts.into_iter().filter(|part| part.opens(&["tr", "td", "th", "caption"]))
        {
            if tag.is("caption") {
                blocks.push(Block::Paragraph(vec![Inline::Strong(self.html_inlines(content, range, depth))]));
                continue;
            }
            if tag.is("tr") || rows.is_empty() {
                rows.push(Vec::new());
            }
            if tag.is("tr") {
                continue;
            }
            let row_count = rows.len();
            let row = &mut rows[row_count - 1];
            let column = (row.len()..filled.len()).find(|&column| filled[column] < row_count);
            let column = column.unwrap_or(row.len().max(filled.len()));
            let span =
                |name| tag.attribute(name).and_then(|span| span.parse().ok()).unwrap_or(1).clamp(1, SPAN_MAX);
            let end = column + span("colspan");
            row.resize(end, empty_cell());
            let content = self.html_inlines(&without_markdown_emphasis(content), range, depth);
            row[column] = Cell { alignment: alignment(&tag), content };
            filled.resize(filled.len().max(end), 0);
            filled[column..end].fill(row_count - 1 + span("rowspan"));
            // Short rows are padded, so a few kilobytes can make more cells than a page can draw.
            if row_count * filled.len() > inner.len() {
                return vec![Block::Code(inner.to_owned())];
            }
        }
        rows.retain(|row| !row.is_empty());
        for row in &mut rows {
            row.resize(filled.len(), empty_cell());
        }
        blocks.push(if rows.is_empty() { Block::Code(inner.to_owned()) } else { Block::Table(rows) });
        blocks
    }
}

/// In HTML, `2*f*n` is a product. Markdown resumes only after a blank line, and formulas and addresses need their own text.
fn without_markdown_emphasis(cell: &str) -> String {
    if cell.trim().contains("\n\n") || cell.contains(['$', '\\', '`', '<', '[']) {
        return cell.to_owned();
    }
    cell.replace('*', "&#42;").replace('_', "&#95;")
}

/// Keeps the lines and the indentation of preformatted text, when other white space is collapsed.
fn with_visible_layout(source: &str) -> String {
    let mut text = source.to_owned();
    let mut elements = html::elements(&html::tags(source).collect::<Vec<_>>());
    elements.sort_by_cached_key(|(_, range)| range.start);
    let mut end = source.len();
    for (element, range) in elements.into_iter().rev() {
        if matches!(element, Element::Pre) && range.end <= end {
            end = range.start;
            text.replace_range(
                range.clone(),
                &source[range].replace('\n', "<br>").replace("  ", "&nbsp;&nbsp;"),
            );
        }
    }
    text
}

/// Splits a table's content into the text before its first tag, and its parts. A table within a cell stays in that cell.
fn table_parts(inner: &str) -> (&str, Vec<TablePart<'_>>) {
    const STRUCTURE: [&str; 9] = ["tr", "td", "th", "caption", "thead", "tbody", "tfoot", "colgroup", "col"];
    let mut nesting = 0;
    let mut own = Vec::new();
    for tag in html::tags(inner) {
        if tag.is("table") {
            nesting += if tag.is_closing { -1 } else { 1 };
        } else if nesting == 0 && STRUCTURE.contains(&tag.name.as_str()) {
            own.push(tag);
        }
    }
    let ends: Vec<usize> = own.iter().skip(1).map(|next| next.range.start).chain([inner.len()]).collect();
    let start = &inner[..own.first().map_or(0, |first| first.range.start)];
    let part = |(tag, end): (Tag, usize)| TablePart {
        content: inner.get(tag.range.end..end).unwrap_or_default(),
        tag,
    };
    (start, own.into_iter().zip(ends).map(part).collect())
}

fn alignment(cell: &Tag) -> Alignment {
    let style = cell.attribute("style").and_then(|style| style.split_once("text-align:"));
    match cell.attribute("align").or(style.map(|(_, value)| value.trim_start())) {
        Some(value) if value.starts_with("center") => Alignment::Centre,
        Some(value) if value.starts_with("right") => Alignment::Right,
        _ => Alignment::Left,
    }
}

fn empty_cell() -> Cell {
    Cell { alignment: Alignment::Left, content: Vec::new() }
}
