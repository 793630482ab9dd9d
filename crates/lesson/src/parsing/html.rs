//! Recognizes the few HTML tags that notes use for folds, pictures, tables, code, links and layout. No tag is ever passed on to the page.

use html5gum::{DefaultEmitter, Token, Tokenizer};
use regex_lite::{Captures, Regex};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::LazyLock;

/// Tags that only arrange their content.
const LAYOUT: [&str; 7] = ["p", "div", "center", "figure", "figcaption", "picture", "source"];

/// Other common tags. Anything else in angle brackets is probably notation, as in `<prepare n>`.
const KNOWN: &str = "audio b blockquote code del details em embed font h1 h2 h3 h4 i iframe kbd mark object ol pre script span \
    strong style svg table u ul video";

/// The elements that become part of our own tree, apart from folds and pictures.
#[derive(Clone, Copy, PartialEq, Eq, strum::EnumString)]
#[strum(serialize_all = "lowercase")]
pub(super) enum Element {
    Table,
    Pre,
    /// A link, or the target of one.
    #[strum(serialize = "a", serialize = "span")]
    Anchor,
    #[strum(serialize = "b", serialize = "strong")]
    Strong,
    #[strum(serialize = "i", serialize = "em")]
    Emphasis,
    #[strum(serialize = "code", serialize = "kbd", serialize = "tt")]
    Code,
    #[strum(serialize = "del", serialize = "s", serialize = "strike")]
    Struck,
    Sub,
    Sup,
}

impl Element {
    pub fn is_block(self) -> bool {
        matches!(self, Element::Table | Element::Pre)
    }
}

/// Pairs each opening tag with its closing one. A tag without one is notation, as in `<a>`, unless it is an empty anchor.
pub(super) fn elements(tags: &[Tag]) -> Vec<(Element, Range<usize>)> {
    let mut elements = Vec::new();
    let mut open: BTreeMap<&str, Vec<&Tag>> = BTreeMap::new();
    for tag in tags {
        let Ok(element) = tag.name.parse() else { continue };
        let unclosed = open.entry(&tag.name).or_default();
        if !tag.is_closing {
            unclosed.push(tag);
        } else if let Some(opening) = unclosed.pop().filter(|opening| !opening.hides_content()) {
            elements.push((element, opening.range.start..tag.range.end));
        }
    }
    let targets = open.remove("a").into_iter().flatten().filter(|tag| tag.id().is_some());
    elements.extend(targets.map(|tag| (Element::Anchor, tag.range.clone())));
    elements
}

/// Returns what stands between an element's opening tag and its closing one.
pub(super) fn content<'a>(element: &'a str, opening: &Tag) -> &'a str {
    let rest = &element[opening.range.end..];
    rest.rsplit_once("</").map_or(rest, |(content, _)| content)
}

fn tokens(html: &str) -> impl Iterator<Item = Token<usize>> {
    Tokenizer::new_with_emitter(html, DefaultEmitter::<usize>::new_with_span()).flatten()
}

/// Returns code as it is shown: without markup, and with its character references decoded.
pub(super) fn code_text(html: &str) -> String {
    let lines = ["<br>", "<br/>", "<br />"].iter().fold(html.to_owned(), |html, tag| html.replace(tag, "\n"));
    let lines = with_plain_indices(&lines);
    let is_closed =
        |tag: &Tag| tag.name.parse::<Element>().is_ok() && html.contains(&format!("</{}>", tag.name));
    let text = without_tags(&lines, &lines, is_closed).replace('<', "&lt;");
    let strings = tokens(&text).filter_map(|token| match token {
        Token::String(text) => Some(String::from_utf8_lossy(&text).into_owned()),
        _ => None,
    });
    strings.collect()
}

/// Writes `2<sup>n</sup>` as `2^n`, and `v<sub>i+1</sub>` as `v_(i+1)`.
fn with_plain_indices(html: &str) -> String {
    static INDEX: LazyLock<Regex> =
        LazyLock::new(|| Regex::new("<(sup|sub)>([^<]+)</su[pb]>").expect("the pattern is valid"));
    let plain = |found: &Captures<'_>| {
        let (mark, index) = (if &found[1] == "sup" { '^' } else { '_' }, &found[2]);
        if index.chars().all(char::is_alphanumeric) {
            format!("{mark}{index}")
        } else {
            format!("{mark}({index})")
        }
    };
    INDEX.replace_all(html, plain).into_owned()
}

pub(super) struct Tag {
    pub range: Range<usize>,
    /// The name, in lower case.
    pub name: String,
    pub is_closing: bool,
    attributes: Vec<(String, String)>,
    /// Whether a value is in quotes, which distinguishes HTML from notation such as `<prepare n=5>`.
    has_quotes: bool,
}

/// Finds the tags in Markdown. Each `<` is tried separately, because most are comparisons or notation.
pub(super) fn tags(source: &str) -> impl Iterator<Item = Tag> {
    source.match_indices('<').filter_map(|(start, _)| Tag::at(source, start))
}

impl Tag {
    fn at(source: &str, start: usize) -> Option<Self> {
        const LENGTH_MAX: usize = 1_000;
        /// The limit on `<` within values. It keeps the time linear.
        const BRACKETS_MAX: usize = 4;
        let rest = &source[start..source.floor_char_boundary(start + LENGTH_MAX)];
        let rest = rest.match_indices('<').nth(BRACKETS_MAX + 1).map_or(rest, |(end, _)| &rest[..end]);
        let token = tokens(rest).find(|token| !matches!(token, Token::Error(_)))?;
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let (name, span, attributes) = match &token {
            Token::StartTag(tag) => (
                &tag.name,
                tag.span,
                tag.attributes.iter().map(|(name, value)| (text(name), text(value))).collect(),
            ),
            Token::EndTag(tag) => (&tag.name, tag.span, Vec::new()),
            _ => return None,
        };
        let written = rest.get(..span.end).filter(|_| span.start == 0)?;
        let tag = Tag {
            range: start..start + written.len(),
            name: text(name),
            is_closing: matches!(token, Token::EndTag(_)),
            attributes,
            has_quotes: written.contains("=\"") || written.contains("='"),
        };
        // In `a<b <details>`, a browser would see one tag.
        let is_stray = tag.name.contains('<') || tag.attributes.iter().any(|(name, _)| name.contains('<'));
        (!is_stray).then_some(tag)
    }

    pub fn is(&self, name: &str) -> bool {
        self.name == name
    }

    /// Whether dropping the tag loses nothing but layout.
    pub fn is_layout(&self) -> bool {
        LAYOUT.contains(&&*self.name) && !self.hides_content()
    }

    fn hides_content(&self) -> bool {
        self.attributes.iter().any(|(name, value)| {
            name == "hidden" || value.contains("hidden") || value.replace(' ', "").contains("display:none")
        })
    }

    /// Whether the author expects this tag to be rendered.
    pub fn is_markup(&self) -> bool {
        let is_known = KNOWN.split(' ').any(|name| self.is(name)) || self.attribute("href").is_some();
        !self.is_closing && (is_known || self.has_quotes || self.hides_content())
    }

    /// The file of an `<img>` tag.
    pub fn picture(&self) -> Option<&str> {
        self.is("img").then(|| self.attribute("src"))?.filter(|path| path.contains('.'))
    }

    /// The name by which a link can lead to this tag.
    pub fn id(&self) -> Option<&str> {
        self.attribute("id").or(self.attribute("name"))
    }

    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(other, _)| other == name).map(|(_, value)| &**value)
    }
}

/// Splits a `<details>` element into the text of its summary and its content. The content keeps its line numbers.
pub(super) fn summary_and_content(element: &str) -> (String, String) {
    let all: Vec<_> = tags(element).collect();
    let start = all.first().map_or(0, |tag| tag.range.end);
    let closing =
        all.last().filter(|tag| tag.is("details") && tag.is_closing && tag.range.end == element.len());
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
        tag.is("summary") || tag.is_closing || tag.is_markup() || tag.is_layout()
    });
    (label.split_whitespace().collect::<Vec<_>>().join(" "), unindented(&content))
}

/// Removes some of the tags that `masked` shows from the same places in `source`.
pub(super) fn without_tags(source: &str, masked: &str, is_dropped: impl Fn(&Tag) -> bool) -> String {
    let mut text = String::new();
    let mut end = 0;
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
