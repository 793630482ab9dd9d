//! Recognizes the few HTML tags that notes use for folds, pictures and layout. No tag is ever passed on to the page.

use std::ops::Range;

/// Tags that only arrange their content.
const LAYOUT: [&str; 7] = ["p", "div", "center", "figure", "figcaption", "picture", "source"];

/// Other common tags. Anything else in angle brackets is probably notation, as in `<prepare n>`.
const KNOWN: &str = "audio b blockquote code del details em embed font h1 h2 h3 h4 i iframe kbd mark object ol pre script span \
    strong style svg table u ul video";

pub(super) struct Tag<'a> {
    pub range: Range<usize>,
    /// The text between the angle brackets.
    text: &'a str,
}

pub(super) fn tags(source: &str) -> impl Iterator<Item = Tag<'_>> {
    const LENGTH_MAX: usize = 1_000;
    source.match_indices('<').filter_map(|(start, _)| {
        let rest = &source[start + 1..source.floor_char_boundary(start + LENGTH_MAX)];
        let mut is_quoted = false;
        let length = rest.find(|c| {
            is_quoted ^= c == '"';
            !is_quoted && "<>".contains(c)
        })?;
        let is_tag = rest.trim_start_matches('/').starts_with(|c: char| c.is_ascii_alphabetic());
        (is_tag && rest[length..].starts_with('>'))
            .then(|| Tag { range: start..start + length + 2, text: &rest[..length] })
    })
}

impl<'a> Tag<'a> {
    pub fn name(&self) -> &'a str {
        self.text.trim_matches('/').split_whitespace().next().unwrap_or_default()
    }

    pub fn is(&self, name: &str) -> bool {
        self.name().eq_ignore_ascii_case(name)
    }

    pub fn is_closing(&self) -> bool {
        self.text.starts_with('/')
    }

    /// Whether dropping the tag loses nothing but layout.
    pub fn is_layout(&self) -> bool {
        LAYOUT.iter().any(|name| self.is(name)) && !self.hides_content()
    }

    fn hides_content(&self) -> bool {
        self.text.contains("hidden") || self.text.replace(' ', "").contains("display:none")
    }

    /// Whether the author expects this tag to be rendered.
    pub fn is_markup(&self) -> bool {
        !self.is_closing()
            && (KNOWN.split(' ').any(|name| self.is(name))
                || self.text.contains("=\"")
                || self.hides_content())
    }

    /// The file of an `<img>` tag.
    pub fn picture(&self) -> Option<&'a str> {
        self.is("img").then(|| self.attribute("src"))?.filter(|path| path.contains('.'))
    }

    pub fn attribute(&self, name: &str) -> Option<&'a str> {
        let mut rest = self.text;
        loop {
            let (before, after) = rest.split_once('=')?;
            let after = after.trim_start();
            let value;
            (value, rest) = match after.chars().next()? {
                quote @ ('"' | '\'') => after[1..].split_once(quote)?,
                _ => after.split_once(char::is_whitespace).unwrap_or((after.trim_end_matches('/'), "")),
            };
            if before.split_whitespace().last()?.eq_ignore_ascii_case(name) {
                return Some(value);
            }
        }
    }
}

/// Splits a `<details>` element into the text of its summary and its content. The content keeps its line numbers.
pub(super) fn summary_and_content(element: &str) -> (String, String) {
    let all: Vec<_> = tags(element).collect();
    let start = all.first().map_or(0, |tag| tag.range.end);
    let closing =
        all.last().filter(|tag| tag.is("details") && tag.is_closing() && tag.range.end == element.len());
    let end = closing.map_or(element.len(), |tag| tag.range.start).max(start);
    let mut own = all
        .iter()
        .filter(|tag| tag.range.start >= start)
        .take_while(|tag| !tag.is("details"))
        .filter(|tag| tag.is("summary"));
    let summary = own.next().zip(own.next()).map(|(open, close)| open.range.start..close.range.end);
    let summary = summary.filter(|range| range.end <= end).unwrap_or(start..start);
    let label = &element[summary.clone()];
    let content = [&element[start..summary.start], &line_breaks(label), &element[summary.end..end]].concat();
    let label = without_tags(label, label, |tag| {
        tag.is("summary") || tag.is_closing() || tag.is_markup() || tag.is_layout()
    });
    (label.split_whitespace().collect::<Vec<_>>().join(" "), unindented(&content))
}

/// Removes some of the tags that `masked` shows from the same places in `source`.
pub(super) fn without_tags(source: &str, masked: &str, is_dropped: impl Fn(&Tag<'_>) -> bool) -> String {
    let (mut text, mut end) = (String::new(), 0);
    for Tag { range, .. } in tags(masked).filter(is_dropped) {
        if let Some(before) = source.get(end..range.start) {
            text.extend([before, &line_breaks(&source[range.clone()])]);
            end = range.end;
        }
    }
    text + &source[end..]
}

fn line_breaks(text: &str) -> String {
    text.matches('\n').collect()
}

/// Removes the indentation that all lines after the first share, so that indented HTML does not become a code block.
pub(super) fn unindented(text: &str) -> String {
    let indent = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let shared = text.lines().skip(1).filter(|line| !line.trim().is_empty()).map(indent).min().unwrap_or(0);
    let lines = text.trim_start_matches([' ', '\t']).lines().map(|line| &line[indent(line).min(shared)..]);
    lines.collect::<Vec<_>>().join("\n")
}
