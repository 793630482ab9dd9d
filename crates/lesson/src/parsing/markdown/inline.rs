//! Reads inline content: emphasis, formulas, links and pictures.

use super::{DEPTH_MAX, Reader};
use crate::catalogue::syllabus::Destination;
use crate::parsing::mask::{HIDDEN, formula, unmask};
use crate::parsing::{html, lint};
use crate::prose::{Inline, MathStyle, TextStyle};
use crate::{Reference, ReferenceSyntax};
use pulldown_cmark::{Event, LinkType, Tag};
use std::ops::Range;

impl Reader<'_, '_> {
    pub(super) fn inlines(&mut self, depth: usize) -> Vec<Inline> {
        let mut content = Vec::new();
        while let Some((event, range)) =
            self.events.next().filter(|(event, _)| !matches!(event, Event::End(_)))
        {
            self.inline(event, &range, depth, &mut content);
        }
        content
    }

    pub(super) fn inline(
        &mut self,
        event: Event<'_>,
        range: &Range<usize>,
        depth: usize,
        content: &mut Vec<Inline>,
    ) {
        let text = |text: &str| Inline::Text(unmask(text));
        // A stray backtick or dollar sign can enclose something that was hidden.
        let masked = &self.masked[range.clone()];
        let source = &self.body[range.clone()];
        let inline = match event {
            Event::Code(_) | Event::InlineMath(_) | Event::DisplayMath(_) | Event::InlineHtml(_)
                if masked.contains(HIDDEN) =>
            {
                text(source)
            }
            Event::Text(plain) => {
                if let Some(path) = lint::path_with_spaces(&self.body[range.start..], range.len()) {
                    self.found
                        .warnings
                        .push(self.at(range).error("lesson-path-with-spaces", &[("text", path.into())]));
                }
                if lint::is_heading_without_space(self.body, range.start) {
                    self.found.warnings.push(self.at(range).error("lesson-heading-space", &[]));
                }
                text(&plain)
            }
            Event::Html(markup) | Event::InlineHtml(markup) => {
                self.tag(range).unwrap_or_else(|| text(&markup))
            }
            Event::Code(code) => Inline::Code(unmask(&code)),
            Event::InlineMath(tex) => Inline::Math(unmask(&tex), MathStyle::Inline),
            Event::DisplayMath(tex) => Inline::Math(unmask(&tex), MathStyle::Display),
            Event::HardBreak => Inline::Break,
            Event::FootnoteReference(label) => self.cite(label.to_lowercase()),
            // Single tildes mean "about".
            Event::Start(Tag::Strikethrough) if !source.starts_with("~~") && depth < DEPTH_MAX => {
                [text("~")]
                    .into_iter()
                    .chain(self.inlines(depth + 1))
                    .for_each(|child| append(content, child));
                text("~")
            }
            Event::Start(_) if masked.starts_with(HIDDEN) && !source.starts_with(HIDDEN) => {
                self.hidden(range, depth + 1)
            }
            Event::Start(tag) => self.span(tag, range, depth + 1),
            Event::SoftBreak | Event::Rule | Event::End(_) | Event::TaskListMarker(_) => text(" "),
        };
        if let Inline::Math(tex, _) = &inline {
            self.found.formulas.push((tex.clone(), self.at(range).place));
        }
        append(content, inline);
    }

    /// Reads `<br>`. Other tags that were not hidden stay text.
    fn tag(&mut self, range: &Range<usize>) -> Option<Inline> {
        self.warn_about_tags(range);
        html::tags(&self.body[range.clone()]).next()?.is("br").then_some(Inline::Break)
    }

    /// Reads a formula or an HTML element that was hidden from the Markdown parser.
    fn hidden(&mut self, range: &Range<usize>, depth: usize) -> Inline {
        self.skip();
        let source = self.unquoted(range);
        if source.starts_with('\\') {
            let (tex, style) = formula(&source);
            return Inline::Math(tex, style);
        }
        let tag = html::tags(&source).next();
        if let Some((tag, element)) = tag.as_ref().and_then(|tag| Some((tag, tag.name.parse().ok()?))) {
            return self.element(element, tag, &source, range, depth);
        }
        let Some((to, alt)) = tag.as_ref().and_then(|tag| Some((tag.picture()?, tag.attribute("alt"))))
        else {
            self.details(&source, range, depth);
            return Inline::Text(String::new());
        };
        let text = alt.filter(|alt| !alt.is_empty()).map(|alt| Inline::Text(alt.to_owned()));
        self.link(to, true, ReferenceSyntax::Html, text.into_iter().collect(), range)
    }

    fn span(&mut self, tag: Tag<'_>, range: &Range<usize>, depth: usize) -> Inline {
        let is_picture = matches!(tag, Tag::Image { .. });
        match tag {
            _ if depth > DEPTH_MAX => Inline::Text(self.verbatim(range)),
            Tag::Emphasis => Inline::Emphasis(self.inlines(depth)),
            Tag::Strong => Inline::Strong(self.inlines(depth)),
            Tag::Strikethrough => Inline::Styled(TextStyle::Struck, self.inlines(depth)),
            Tag::Link { link_type: LinkType::WikiLink { .. }, .. }
            | Tag::Image { link_type: LinkType::WikiLink { .. }, .. } => self.wikilink(is_picture, range),
            // `<8@A>` is notation, not an email address.
            Tag::Link { dest_url, link_type, .. } | Tag::Image { dest_url, link_type, .. }
                if link_type != LinkType::Email =>
            {
                // Markdown takes the backslash in a Windows path such as `..\..\a.png` for an escape.
                let written = self.body[range.clone()]
                    .rsplit_once("](")
                    .map(|(_, path)| path.trim_matches(['<', '>', ')']));
                let to = written
                    .filter(|path| path.contains("\\..\\"))
                    .map_or_else(|| unmask(&dest_url), str::to_owned);
                let text = self.inlines(depth);
                self.link(&to, is_picture, ReferenceSyntax::Markdown, text, range)
            }
            _ => Inline::Text(self.verbatim(range)),
        }
    }

    /// Reads `[[note#heading|label]]` or `![[picture.png|width]]`.
    fn wikilink(&mut self, is_picture: bool, range: &Range<usize>) -> Inline {
        let source = self.verbatim(range);
        let inner =
            source.trim_start_matches('!').strip_prefix("[[").and_then(|rest| rest.strip_suffix("]]"));
        // `[[1, 2], [3]]` is a list of lists.
        let Some(inner) = inner.filter(|contents| !contents.contains(['[', ']'])) else {
            return Inline::Text(source);
        };
        let mut fields = inner.split('|').map(|field| field.trim_end_matches('\\').trim());
        let to = fields.next().unwrap_or_default();
        let label =
            fields.find(|field| !is_picture || !field.chars().all(|c| c.is_ascii_digit() || c == 'x'));
        let name = to.split("#^").next().unwrap_or(to).trim_start_matches('#').replace('#', " › ");
        self.link(
            to,
            is_picture,
            ReferenceSyntax::Wiki,
            vec![Inline::Text(label.map_or(name, str::to_owned))],
            range,
        )
    }

    /// Records a reference, and returns what the course makes of it. The text defaults to the destination.
    pub(super) fn link(
        &mut self,
        to: &str,
        is_picture: bool,
        syntax: ReferenceSyntax,
        mut text: Vec<Inline>,
        range: &Range<usize>,
    ) -> Inline {
        let source = self.at(range);
        self.found.references.push(Reference { to: to.to_owned(), is_picture, place: source.place, syntax });
        if text.is_empty() {
            text.push(Inline::Text(to.to_owned()));
        }
        match self.catalogue.destination(to) {
            Some(Destination::Picture(to)) if is_picture => Inline::Picture { to, text },
            Some(Destination::Picture(to) | Destination::Link(to)) => Inline::Link { to, text },
            Some(Destination::Missing) => Inline::Styled(TextStyle::Plain, text),
            None if is_picture && self.catalogue.keeps_unknown_pictures => {
                Inline::Picture { to: to.to_owned(), text }
            }
            None if syntax != ReferenceSyntax::Wiki && is_safe(to) => {
                Inline::Link { to: to.to_owned(), text }
            }
            None => Inline::Text(source.text.to_owned()),
        }
    }
}

fn append(content: &mut Vec<Inline>, inline: Inline) {
    match (content.last_mut(), &inline) {
        (Some(Inline::Text(before)), Inline::Text(more)) => before.push_str(more),
        _ => content.push(inline),
    }
}

/// Whether a link is relative or uses the `http`, `https` or `mailto` scheme.
pub(crate) fn is_safe(url: &str) -> bool {
    !url.split('#').next().unwrap_or_default().contains(':')
        || ["https://", "http://", "mailto:"].iter().any(|start| url.to_lowercase().starts_with(start))
}
