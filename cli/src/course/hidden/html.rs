//! Finds the HTML that a browser would not show, and the Markdown that an attribute list hides.

use super::Passage;
use super::style::{Attributes, StyleSheet};
use html5gum::{DefaultEmitter, Token, Tokenizer};
use paxoscope::lesson::public::markdown::{Markdown, Ranges, line_end, line_start, regex};
use pulldown_cmark::Event;
use regex_lite::Regex;
use std::ops::Range;
use std::sync::LazyLock;

/// Elements that are never shown, and whose content is not HTML.
const RAW_TEXT: &str = "script style";
/// Elements that are hidden even if their end tag is missing.
const NEVER_SHOWN: &str = "noscript script style template";
/// Elements that are hidden, but whose names also occur in notation such as `<head>`.
const HIDDEN_IF_CLOSED: &str = "datalist desc dialog head metadata noembed noframes title";
/// Elements without an end tag.
const VOID: &str = "area br col embed hr img input link meta source track";
/// Elements whose content is often indented.
const CONTAINERS: &str = "article aside blockquote center details div dl figure ol section table ul";
/// Other common elements. Anything else without an end tag is probably notation, as in `<prepare hidden>`.
const COMMON: &str = "dd dt em h1 h2 h3 h4 h5 h6 li p pre span strong td th tr";

fn is_among(name: &str, names: &str) -> bool {
    names.split(' ').any(|other| other == name)
}

struct Tag {
    range: Range<usize>,
    name: String,
    is_closing: bool,
    attributes: Attributes,
}

impl Tag {
    /// Reads the tag that starts at an offset.
    fn at(text: &str, start: usize) -> Option<Self> {
        // In `a<b <div hidden>`, the tokenizer would see one tag.
        static SHAPE: LazyLock<Regex> =
            LazyLock::new(|| regex(r#"^</?[A-Za-z](?:=\s*"[^"]*"|=\s*'[^']*'|[^<>])*>"#));
        let written = SHAPE.find(&text[start..])?.as_str();
        let mut tokens = Tokenizer::new_with_emitter(written, DefaultEmitter::<()>::default()).flatten();
        let lower = |bytes: &[u8]| String::from_utf8_lossy(bytes).to_lowercase();
        let range = start..start + written.len();
        match tokens.find(|token| !matches!(token, Token::Error(_)))? {
            Token::StartTag(tag) => {
                let attributes =
                    tag.attributes.iter().map(|(name, value)| (lower(name), lower(value))).collect();
                Some(Tag { range, name: lower(&tag.name), is_closing: false, attributes })
            }
            Token::EndTag(tag) => {
                Some(Tag { range, name: lower(&tag.name), is_closing: true, attributes: Attributes::new() })
            }
            _ => None,
        }
    }
}

pub fn passages(body: &str) -> Vec<Passage> {
    static INSTRUCTION: LazyLock<Regex> = LazyLock::new(|| regex(r"(?s)<\?\w.*?\?>|<!\[CDATA\[.*?\]\]>"));
    let markdown = Markdown::new(body);
    let tags = tags(body, &markdown);
    let content = |pair: &[Tag]| {
        (pair[0].name == "style" && !pair[0].is_closing)
            .then(|| &body[pair[0].range.end..pair[1].range.start])
    };
    let styles = StyleSheet::new(tags.windows(2).filter_map(content));
    let mut passages: Vec<Passage> = Vec::new();
    for (index, tag) in tags.iter().enumerate() {
        if !tag.is_closing && passages.last().is_none_or(|last| last.range.end <= tag.range.start) {
            passages.extend(hidden_element(body, tag, &tags[index + 1..], &styles));
        }
    }
    let code = markdown.code();
    let instructions = INSTRUCTION.find_iter(body).filter(|found| !code.contains(found.start()));
    passages
        .extend(instructions.map(|found| Passage::closed(found.range(), "markup that browsers do not show")));
    passages.extend(hidden_by_attribute_lists(body, &markdown, &code, &styles));
    passages.extend(indented_comments(body, &markdown, &tags));
    passages
}

/// Finds the comments that only look like indented code, because they are in an HTML element or a definition list.
fn indented_comments(body: &str, markdown: &Markdown, tags: &[Tag]) -> Vec<Passage> {
    static COMMENT: LazyLock<Regex> = LazyLock::new(|| regex(r"(?s)<!--.*?-->|%%.*?%%"));
    let indented_code = markdown.indented_code();
    let is_layout = |at: usize| {
        let containers = tags.iter().filter(|tag| tag.range.start < at && is_among(&tag.name, CONTAINERS));
        let depth: i32 = containers.map(|tag| if tag.is_closing { -1 } else { 1 }).sum();
        let unindented = body[..at].lines().rfind(|line| line.starts_with(|c: char| !c.is_whitespace()));
        depth > 0 || unindented.is_some_and(|line| line.starts_with(':'))
    };
    let comments = COMMENT
        .find_iter(body)
        .filter(|found| indented_code.contains(found.start()) && is_layout(found.start()));
    comments.map(|found| Passage::closed(found.range(), "an indented comment")).collect()
}

/// Returns the tags outside code.
fn tags(body: &str, markdown: &Markdown) -> Vec<Tag> {
    let marked_code = markdown.marked_code();
    let indented_code = markdown.indented_code();
    let lower_case = body.to_ascii_lowercase();
    let mut tags = Vec::new();
    let mut containers = 0_usize;
    // The offset of the end tag of the last script or style sheet.
    let mut raw_text_end = None;
    for (at, _) in body.match_indices('<') {
        let is_code = marked_code.contains(at) || containers == 0 && indented_code.contains(at);
        let is_text = is_code || body[..at].ends_with('\\') || raw_text_end.is_some_and(|end| at < end);
        if is_text && raw_text_end != Some(at) {
            continue;
        }
        let Some(tag) = Tag::at(body, at) else { continue };
        if is_among(&tag.name, CONTAINERS) {
            containers = if tag.is_closing { containers.saturating_sub(1) } else { containers + 1 };
        } else if is_among(&tag.name, RAW_TEXT) && !tag.is_closing {
            raw_text_end = lower_case[tag.range.end..]
                .find(&format!("</{}", tag.name))
                .map(|length| tag.range.end + length);
        }
        tags.push(tag);
    }
    tags
}

/// Returns the element that a tag opens, if it is hidden. `later` holds the tags after it.
fn hidden_element(body: &str, tag: &Tag, later: &[Tag], styles: &StyleSheet) -> Option<Passage> {
    let Tag { name, range, attributes, .. } = tag;
    let is_styled = styles.hides(name, attributes);
    let is_never_shown = is_among(name, NEVER_SHOWN);
    let is_hidden_if_closed = is_among(name, HIDDEN_IF_CLOSED) && !attributes.contains_key("open");
    let is_metadata = name == "meta" && attributes.contains_key("content");
    if !(is_styled || is_never_shown || is_hidden_if_closed || is_metadata) {
        return None;
    }
    let what = format!("a hidden <{name}> element");
    if is_among(name, VOID) {
        return Some(Passage::closed(range.clone(), &what));
    }
    let mut depth = 1;
    let closing = later.iter().filter(|other| other.name == *name).find(|other| {
        depth += if other.is_closing { -1 } else { 1 };
        depth == 0
    });
    if let Some(closing) = closing {
        return Some(Passage::closed(range.start..closing.range.end, &what));
    }
    // Within a sentence, a lone `<script>` is a word.
    let starts_line =
        body[line_start(body, range.start)..range.start].trim_matches([' ', '\t', '>']).is_empty();
    let has_values = attributes.values().any(|value| !value.is_empty());
    let is_html = has_values || is_among(name, CONTAINERS) || is_among(name, COMMON) || starts_line;
    (is_html && (is_styled || is_never_shown)).then(|| Passage::open(range.start, &what))
}

/// Finds what kramdown's `{: .hidden}` or Pandoc's `[text]{.hidden}` applies to.
fn hidden_by_attribute_lists(
    body: &str,
    markdown: &Markdown,
    code: &Ranges,
    styles: &StyleSheet,
) -> Vec<Passage> {
    static LIST: LazyLock<Regex> = LazyLock::new(|| regex(r"\{:([^{}\n]+)\}|\[[^\[\]]*\]\{([^{}\n]+)\}"));
    let elements = markdown.events().filter(|(event, _)| matches!(event, Event::Start(_) | Event::Code(_)));
    let elements: Vec<Range<usize>> = elements.map(|(_, range)| range).collect();
    // kramdown's `{:name: .hidden}` defines a list, to which `{:name}` refers.
    let definitions = LIST.captures_iter(body).filter_map(|found| found.get(1)?.as_str().split_once(": "));
    let hiding_names: Vec<&str> = definitions
        .filter(|(_, list)| styles.hides("", &attribute_list(list)))
        .map(|(name, _)| name)
        .collect();
    let mut passages = Vec::new();
    for found in LIST.captures_iter(body) {
        let list = found.get(0).expect("a match").range();
        let written = found.get(1).or_else(|| found.get(2)).expect("the attributes").as_str();
        let hides = styles.hides("", &attribute_list(written))
            || written.split_whitespace().any(|word| hiding_names.contains(&word));
        if !code.contains(list.start) && hides {
            let range = if found.get(2).is_some() { list } else { subject(body, &elements, list) };
            passages.push(Passage::closed(range, "text that an attribute list hides"));
        }
    }
    passages
}

/// Returns a kramdown attribute list together with what it describes.
fn subject(body: &str, elements: &[Range<usize>], list: Range<usize>) -> Range<usize> {
    let line = line_start(body, list.start)..line_end(body, list.end);
    if body[line.clone()].trim() != &body[list.clone()] {
        // It describes the span that it follows, or else the innermost block that it is in.
        let span = elements.iter().find(|element| element.end == list.start);
        let subject =
            span.or_else(|| elements.iter().rfind(|element| element.contains(&list.start))).unwrap_or(&line);
        return subject.start..subject.end.max(list.end);
    }
    // On a line of its own, it describes the block above it, or else the one below.
    let has_block_above =
        line.start > 0 && !body[line_start(body, line.start - 1)..line.start].trim().is_empty();
    let neighbour = if has_block_above { line.start - 2 } else { line.end + 1 };
    let block = elements.iter().find(|element| element.contains(&neighbour)).unwrap_or(&line);
    block.start.min(list.start)..if has_block_above { list.end } else { block.end.max(list.end) }
}

/// Reads `.class #id key="value"`.
pub fn attribute_list(written: &str) -> Attributes {
    let mut attributes = Tag::at(&format!("<x {written}>"), 0).map_or_default(|tag| tag.attributes);
    for name in attributes.keys().cloned().collect::<Vec<_>>() {
        if let Some(id) = name.strip_prefix('#') {
            attributes.insert("id".to_owned(), id.to_owned());
        } else if name.starts_with('.') {
            attributes.entry("class".to_owned()).or_default().push_str(&name.replace('.', " "));
        }
    }
    attributes
}
