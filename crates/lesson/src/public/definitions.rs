//! Removes the footnotes and link definitions that no visible text refers to.

use super::markdown::{Markdown, regex, without};
use pulldown_cmark::{Event, Tag};
use regex_lite::Regex;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::LazyLock;

/// A definition, or a reference to one.
struct Labelled {
    /// The text between the brackets, in lower case.
    label: String,
    range: Range<usize>,
}

impl Labelled {
    fn new(label: &str, range: Range<usize>) -> Self {
        let words = label.split_whitespace().filter(|word| *word != ">");
        Labelled { label: words.collect::<Vec<_>>().join(" ").to_lowercase(), range }
    }
}

pub fn without_unused(mut body: String) -> String {
    // The parser reports only the first link definition of each label, so a removal can uncover another.
    loop {
        let unused = unused(&body);
        let shorter = without(&body, unused);
        if shorter.len() >= body.len() {
            return body;
        }
        body = shorter;
    }
}

fn unused(body: &str) -> Vec<Range<usize>> {
    static BRACKETS: LazyLock<Regex> = LazyLock::new(|| regex(r"\[((?:\\.|[^\[\]\\])+)\]"));
    static COMMENT: LazyLock<Regex> = LazyLock::new(|| regex(r#"(?m)^\[([^\[\]\n]+)\]: \S+ ["'(].*["')]$"#));
    let markdown = Markdown::new(body);
    let parser = markdown.parser();
    let links = parser.reference_definitions().iter();
    let mut unused: Vec<Labelled> =
        links.map(|(label, link)| Labelled::new(label, link.span.clone())).collect();
    for (event, range) in markdown.events() {
        if let Event::Start(Tag::FootnoteDefinition(label)) = event {
            unused.push(Labelled::new(&format!("^{label}"), range));
        }
    }
    // References are found in the text, because those in folds and callouts are resolved only when these are parsed again.
    let code = markdown.marked_code();
    let is_definition = |range: &Range<usize>| {
        body[range.end..].starts_with(':')
            && body[..range.start].trim_end_matches([' ', '>']).chars().next_back().is_none_or(|c| c == '\n')
    };
    let references: Vec<Labelled> = BRACKETS
        .find_iter(body)
        .filter(|found| !code.contains(found.start()) && !is_definition(&found.range()))
        .map(|found| Labelled::new(&body[found.start() + 1..found.end() - 1], found.range()))
        .collect();
    // A footnote that is shown can cite another.
    loop {
        let is_shown = |reference: &&Labelled| {
            unused.iter().all(|definition| !definition.range.contains(&reference.range.start))
        };
        let cited: BTreeSet<&str> =
            references.iter().filter(is_shown).map(|reference| &*reference.label).collect();
        let count = unused.len();
        unused.retain(|definition| !cited.contains(&*definition.label));
        if unused.len() == count {
            break;
        }
    }
    // Comments such as `[_]: # (text)` share one label. Finding them together saves a parse for each.
    let labels: BTreeSet<&str> = unused.iter().map(|definition| &*definition.label).collect();
    let comments = COMMENT
        .captures_iter(body)
        .map(|found| Labelled::new(&found[1], found.get(0).expect("a match").range()));
    let comments =
        comments.filter(|comment| labels.contains(&*comment.label) && !code.contains(comment.range.start));
    comments
        .map(|comment| comment.range)
        .chain(unused.iter().map(|definition| definition.range.clone()))
        .collect()
}
