//! Finds the text that Liquid hides or may hide. We evaluate no condition, so every branch of one is left out.

use super::Passage;
use crate::course::markdown::{Edit, Markdown, Ranges, edited, regex};
use regex_lite::Regex;
use std::sync::LazyLock;

/// The tags that decide whether their content is shown.
const BLOCKS: [&str; 8] = ["if", "unless", "case", "for", "tablerow", "ifchanged", "capture", "comment"];
/// The tags that hold text without showing it.
const STATEMENTS: [&str; 3] = ["assign", "liquid", "#"];

/// A block whose end is still to come.
struct Open<'a> {
    name: &'a str,
    start: usize,
    /// The number of blocks with this name that are open.
    depth: usize,
}

/// `applies_to_code` is false outside a Jekyll site, where a tag in code is an example.
pub fn passages(body: &str, applies_to_code: bool) -> Vec<Passage> {
    static TAG: LazyLock<Regex> =
        LazyLock::new(|| regex(r"\{%-?\s*(#|\w+)(?:[^%{]|%+[^%}]|\{+[^%{])*?[%{]*%\}"));
    let code = if applies_to_code { Ranges::default() } else { Markdown::new(body).code() };
    let mut passages = Vec::new();
    let mut open: Option<Open<'_>> = None;
    let mut is_raw = false;
    for found in TAG.captures_iter(body) {
        let range = found.get(0).expect("a match").range();
        let name = found.get(1).expect("a name").as_str();
        if ["raw", "endraw"].contains(&name) {
            is_raw = name == "raw" && !code.contains(range.start);
        }
        // A comment may end within what looks like code, because its own backticks need not match.
        let is_in_comment = open.as_ref().is_some_and(|block| block.name == "comment");
        if !is_in_comment && (is_raw || code.contains(range.start)) {
            continue;
        }
        match &mut open {
            Some(block) if name == block.name => block.depth += 1,
            Some(block) if name.strip_prefix("end") == Some(block.name) => block.depth -= 1,
            None if BLOCKS.contains(&name) => open = Some(Open { name, start: range.start, depth: 1 }),
            None if STATEMENTS.contains(&name) => {
                let what = (name != "#").then(|| format!("the Liquid tag {name}"));
                passages.push(Passage { range: range.clone(), what, is_closed: true });
            }
            _ => {}
        }
        if let Some(Open { name, start, .. }) = open.take_if(|block| block.depth == 0) {
            let what = (name != "comment").then(|| describe(name));
            passages.push(Passage { range: start..range.end, what, is_closed: true });
            is_raw = false;
        }
    }
    passages.extend(open.map(|block| Passage::open(body, block.start, &describe(block.name))));
    passages
}

fn describe(block: &str) -> String {
    format!("the Liquid block from {{% {block} %}} to {{% end{block} %}}")
}

/// Turns the tags around highlighted code into fences, so that nothing in it is taken for a comment.
pub fn with_fenced_highlights(body: &str) -> String {
    static TAG: LazyLock<Regex> = LazyLock::new(|| regex(r"(?m)^\{%-? *(?:end)?highlight\b[^%\n]*%\} *$"));
    let code = Markdown::new(body).code();
    let tags = TAG.find_iter(body).filter(|tag| !code.contains(tag.start()));
    edited(body, tags.map(|tag| Edit { range: tag.range(), text: "```".to_owned() }).collect())
}
