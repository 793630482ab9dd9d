//! Reads the elements whose content is parsed again as Markdown: `<details>`, callouts and HTML blocks.

use super::{DEPTH_MAX, Reader};
use crate::parsing::html;
use crate::parsing::mask::{HIDDEN, has_lesson_block, mask};
use crate::prose::{Block, Inline};
use crate::source::Span;
use std::ops::Range;

impl Reader<'_, '_> {
    /// Reads a `<details>` element into [`Reader::blocks_within`].
    pub(super) fn details(&mut self, source: &str, range: &Range<usize>, depth: usize) {
        if !source.to_lowercase().contains("</details") {
            self.found.warnings.push(self.at(range).error("lesson-open-details", &[]));
        }
        let (summary, content) = html::summary_and_content(source);
        let fold = Block::Fold(
            self.label(&summary, range, depth),
            self.fold_content(|reader| reader.nested(&content, range, depth)),
        );
        self.blocks_within.push(fold);
    }

    /// Reads a quotation that starts with `[!note] Title`. A minus sign after the bracket folds it.
    pub(super) fn callout(&mut self, range: &Range<usize>, depth: usize) -> Option<Block> {
        let first = self.body[range.clone()].lines().next()?;
        let (kind, rest) =
            first.trim_start().strip_prefix('>')?.trim_start().strip_prefix("[!")?.split_once(']')?;
        let initial = kind.get(..1).filter(|letter| *letter != "[")?;
        self.skip();
        let title = match rest.trim_start_matches(['-', '+']).trim() {
            "" => initial.to_uppercase() + &kind[1..].to_lowercase(),
            title => title.to_owned(),
        };
        let title = self.label(&title, range, depth);
        let text = &self.unquoted(range)[first.len()..];
        if rest.starts_with('-') {
            return Some(Block::Fold(title, self.fold_content(|reader| reader.nested(text, range, depth))));
        }
        let mut content = self.nested(text, range, depth);
        content.insert(0, Block::Paragraph(vec![Inline::Strong(title)]));
        Some(Block::Quote(content))
    }

    /// Reads an HTML block. The elements that we know are kept, its layout is dropped, and other tags stay text.
    pub(super) fn html_block(&mut self, range: &Range<usize>, depth: usize) -> Vec<Block> {
        self.warn_about_tags(range);
        let source = &self.body[range.clone()];
        let masked = &self.masked[range.clone()];
        let is_dropped = |tag: &html::Tag| tag.is_layout() || tag.is("br");
        if has_lesson_block(source)
            || !(masked.contains(HIDDEN) || html::tags(masked).any(|tag| is_dropped(&tag)))
        {
            return vec![Block::Paragraph(vec![Inline::Text(self.verbatim(range).trim().to_owned())])];
        }
        self.skip();
        let mut text = String::new();
        let mut start = 0;
        for line in masked.split_inclusive('\n') {
            let kept = html::without_tags(&source[start..start + line.len()], line, is_dropped);
            let kept = kept.trim_start_matches([' ', '\t', '>']);
            // A tag at the start of a line would open another HTML block.
            if kept.starts_with('<') && !mask(kept).starts_with(HIDDEN) {
                text.push('\\');
            }
            text.push_str(kept);
            start += line.len();
        }
        self.nested(&text, range, depth)
    }

    /// Warns once about each kind of tag that is shown as text.
    pub(super) fn warn_about_tags(&mut self, range: &Range<usize>) {
        const KINDS_MAX: usize = 20;
        for tag in html::tags(&self.masked[range.clone()]).filter(|tag| tag.is_markup() && !tag.is_layout()) {
            let name = tag.name;
            if self.found.tags.len() < KINDS_MAX && !self.found.tags.contains(&name) {
                let place = self.at(&(range.start + tag.range.start..range.end));
                self.found.warnings.push(place.error("lesson-html", &[("tag", name.as_str().into())]));
                self.found.tags.push(name);
            }
        }
    }

    /// Returns an element's source without the marks of the quotations around it.
    pub(super) fn unquoted(&self, range: &Range<usize>) -> String {
        fn strip(line: &str) -> &str {
            line.trim_start().strip_prefix('>').map_or(line, |rest| rest.strip_prefix(' ').unwrap_or(rest))
        }
        let mut lines = self.body[range.clone()].split_inclusive('\n');
        let first = lines.next();
        first
            .into_iter()
            .chain(lines.map(|line| (0..self.quotes).fold(line, |line, _| strip(line))))
            .collect()
    }

    fn label(&mut self, text: &str, range: &Range<usize>, depth: usize) -> Vec<Inline> {
        match self.nested(text, range, depth).pop() {
            Some(Block::Paragraph(content) | Block::Heading(_, content)) => content,
            Some(_) => vec![Inline::Text(text.to_owned())],
            None => Vec::new(),
        }
    }

    /// Parses text that was taken from `range`. It can use the link definitions and footnotes of the text around it.
    pub(super) fn nested(&mut self, text: &str, range: &Range<usize>, depth: usize) -> Vec<Block> {
        if depth > DEPTH_MAX {
            return vec![Block::Code(text.to_owned())];
        }
        let mut source = text.to_owned();
        let mut labels = Vec::new();
        for (label, _) in text.split('[').skip(1).filter_map(|rest| rest.split_once(']')) {
            if labels.contains(&label) {
                continue;
            }
            if let Some(definition) = self.events.reference_definitions().get(label) {
                source.extend(["\n\n", &self.body[definition.span.clone()]]);
            } else if label.starts_with('^') && self.masked.contains(&format!("[{label}]:")) {
                source.extend(["\n\n[", label, "]:"]);
            }
            labels.push(label);
        }
        let masked = mask(&source);
        let body = Span { text: &source, place: self.at(range).place };
        let mut reader = Reader::new(body, &masked, self.catalogue, self.found);
        let blocks = reader.blocks(depth);
        self.error = self.error.take().or(reader.error);
        blocks
    }
}
