//! Removes the lines that mdBook hides in code blocks.

use paxoscope::lesson::public::markdown::{Edit, Markdown, edited};
use pulldown_cmark::{CodeBlockKind, Event, Tag};
use std::collections::BTreeMap;

/// `prefixes` marks the hidden lines, by language. As many empty lines follow the block.
pub fn without_hidden_lines(body: &str, prefixes: &BTreeMap<String, String>) -> String {
    let mut edits = Vec::new();
    for (event, range) in Markdown::new(body).events() {
        let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event else { continue };
        let mut words = info.split([',', ' ', '\t']);
        let language = words.next().unwrap_or_default();
        let own_prefix = words.find_map(|word| word.strip_prefix("hidelines="));
        let Some(prefix) = own_prefix.or(prefixes.get(language).map(String::as_str)) else { continue };
        // In Rust, `#[…]` and `#![…]` are attributes.
        let is_hidden = |line: &&str| {
            let rest = [line.trim_start(), line.trim_start_matches([' ', '\t', '>'])]
                .into_iter()
                .find_map(|line| line.strip_prefix(prefix));
            rest.is_some_and(|rest| {
                prefix != "#" || language != "rust" || rest.starts_with(char::is_whitespace)
            })
        };
        let (hidden, shown): (Vec<_>, Vec<_>) =
            body[range.clone()].split_inclusive('\n').partition(is_hidden);
        edits.push(Edit { range, text: shown.concat() + &"\n".repeat(hidden.len()) });
    }
    edited(body, edits)
}
