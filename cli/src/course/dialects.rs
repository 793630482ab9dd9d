//! Rewrites the Markdown extensions of Obsidian, kramdown and GitHub in the body of a note. They are looked for only in what the
//! parser reports as text, so code, formulas and addresses stay as they are. Prose keeps its line numbers.

use super::markdown::{Edit, Markdown, edited, line_end, regex};
use pulldown_cmark::{Event, LinkType, Tag};
use regex_lite::Regex;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::LazyLock;

static URL: LazyLock<Regex> = LazyLock::new(|| regex(r#"^https?://[^\s<>()\[\]|]*[^\s<>()\[\]|.,;:!?"'*_]"#));
static BLOCK_ID: LazyLock<Regex> = LazyLock::new(|| regex(r"(?m)\A ?\^[A-Za-z0-9-]{3,}[ \t]*$"));
static ABBREVIATION: LazyLock<Regex> = LazyLock::new(|| regex(r"^\*\[[^\]\n]+\]:"));

pub fn rewrite(body: &str) -> String {
    // A footnote moves to the end, so its own text is rewritten first.
    with_footnotes(&with_inline_markup(body))
}

/// A character of prose.
struct Character {
    value: char,
    at: usize,
    /// The number of the element that directly contains it. A pair of delimiters must be in the same one.
    parent: usize,
    is_in_link: bool,
}

/// Returns the characters of a body's text events, without those that are escaped or part of an address.
fn prose(body: &str, markdown: &Markdown) -> Vec<Character> {
    let mut characters = Vec::new();
    let mut parents = Vec::new();
    let mut link_end = 0;
    let mut literal_end = 0;
    for (number, (event, range)) in markdown.events().enumerate() {
        match event {
            Event::Start(tag) => {
                parents.push(number);
                match tag {
                    Tag::CodeBlock(_)
                    | Tag::Image { .. }
                    | Tag::Link {
                        link_type: LinkType::Autolink | LinkType::Email | LinkType::WikiLink { .. },
                        ..
                    } => {
                        literal_end = literal_end.max(range.end);
                    }
                    Tag::Link { .. } => link_end = range.end,
                    _ => {}
                }
            }
            Event::End(_) => _ = parents.pop(),
            Event::Text(text) if range.start >= literal_end => {
                let parent = parents.last().copied().unwrap_or_default();
                for (offset, value) in body[range.clone()].char_indices() {
                    let at = range.start + offset;
                    let is_tag = text.as_bytes().get(offset) == Some(&1);
                    if !is_tag && !body[..at].ends_with('\\') {
                        characters.push(Character { value, at, parent, is_in_link: at < link_end });
                    }
                }
            }
            _ => {}
        }
    }
    characters
}

/// Rewrites tasks, highlights and bare URLs, and drops block ids and the definitions of abbreviations.
fn with_inline_markup(body: &str) -> String {
    let markdown = Markdown::new(body);
    let mut edits: Vec<Edit> =
        markdown.events().filter_map(|(event, range)| task_box(&event, range)).collect();
    // The offset of the `==` that is still open, by its parent.
    let mut highlights = BTreeMap::new();
    let mut end = 0;
    for Character { value, at, parent, is_in_link } in prose(body, &markdown) {
        if at < end {
            continue;
        }
        let (before, rest) = body.split_at(at);
        let starts_line = before.is_empty() || before.ends_with('\n');
        let mut replace = |length: usize, text: String| {
            end = at + length;
            edits.push(Edit { range: at..end, text });
        };
        match value {
            'h' if !is_in_link
                && (starts_line || before.ends_with([' ', '\t']))
                && let Some(url) = URL.find(rest) =>
            {
                replace(url.len(), format!("<{}>", url.as_str()));
            }
            ' ' | '^'
                if (value == ' ' || starts_line)
                    && rest.trim_start_matches(' ').starts_with('^')
                    && let Some(id) = BLOCK_ID.find(&body[at..line_end(body, at)]) =>
            {
                replace(id.len(), String::new());
            }
            '*' if starts_line && ABBREVIATION.is_match(&body[at..line_end(body, at)]) => {
                replace(line_end(body, at) - at, String::new())
            }
            '=' => {
                // Any other equals sign shows that the pair is notation.
                let opening = highlights.remove(&parent);
                let Some(after) =
                    rest.strip_prefix("==").filter(|after| !after.starts_with('=') && !before.ends_with('='))
                else {
                    continue;
                };
                end = at + 2;
                let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
                match opening {
                    Some(start) if !before.ends_with(char::is_whitespace) && !after.starts_with(is_word) => {
                        edits.extend(
                            [start, at].map(|mark| Edit { range: mark..mark + 2, text: "__".to_owned() }),
                        );
                    }
                    _ if !before.ends_with(is_word) && !after.starts_with(char::is_whitespace) => {
                        highlights.insert(parent, at);
                    }
                    _ => {}
                }
            }
            _ => {}
        }
    }
    edited(body, edits)
}

fn task_box(event: &Event<'_>, range: Range<usize>) -> Option<Edit> {
    let Event::TaskListMarker(is_done) = event else { return None };
    Some(Edit {
        range: range.end - "[ ]".len()..range.end,
        text: if *is_done { "☑" } else { "☐" }.to_owned(),
    })
}

/// Turns each `^[text]` on one line into a reference, and appends its definition.
fn with_footnotes(body: &str) -> String {
    /// A footnote whose closing bracket is still to come.
    struct Open {
        start: usize,
        line_end: usize,
        parent: usize,
        brackets: usize,
    }
    let mut edits = Vec::new();
    let mut definitions = String::new();
    let mut open: Option<Open> = None;
    for Character { value, at, parent, .. } in prose(body, &Markdown::new(body)) {
        open = open.filter(|footnote| at < footnote.line_end);
        match (&mut open, value) {
            (None, '[') if body[..at].ends_with('^') && !body[..at].ends_with("\\^") => {
                open = Some(Open { start: at - 1, line_end: line_end(body, at), parent, brackets: 1 });
            }
            (Some(footnote), '[') if footnote.parent == parent => footnote.brackets += 1,
            (Some(footnote), ']') if footnote.parent == parent => footnote.brackets -= 1,
            _ => {}
        }
        if let Some(Open { start, .. }) = open.take_if(|footnote| footnote.brackets == 0)
            && at > start + 2
        {
            let label = format!("[^inline-{}]", edits.len());
            definitions.extend(["\n\n", &label, ": ", &body[start + 2..at], "\n"]);
            edits.push(Edit { range: start..at + 1, text: label });
        }
    }
    edited(body, edits) + &definitions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn extensions_become_markdown() {
        for (theirs, ours) in [
            ("is ==not== so, ==**a** b==.", "is __not__ so, __**a** b__."),
            ("==if $a = b$\nholds==", "__if $a = b$\nholds__"),
            ("Text. ^id-1\n\n^table\n", "Text.\n\n\n"),
            ("a^[See [[b]].] c", "a[^inline-0] c\n\n[^inline-0]: See [[b]].\n"),
            (
                "It holds $20.^[An ==aside== [1].]",
                "It holds $20.[^inline-0]\n\n[^inline-0]: An __aside__ [1].\n",
            ),
            ("- [ ] a\n  - [x] see https://example.org/a_b.", "- ☐ a\n  - ☑ see <https://example.org/a_b>."),
            ("1. [ ] a\n2. [X] b", "1. ☐ a\n2. ☑ b"),
            ("in [1, 5), see https://example.org/?a==b==", "in [1, 5), see <https://example.org/?a==b==>"),
            ("RPC\n\n*[RPC]: Remote procedure call\n", "RPC\n\n\n"),
            ("<details>\n==a==\n</details>\n", "<details>\n__a__\n</details>\n"),
            ("```ask\n==a== or `==b==`?\n```", "```ask\n__a__ or `==b==`?\n```"),
        ] {
            assert_eq!(rewrite(theirs), ours);
        }
    }

    #[test]
    fn notation_and_code_are_unchanged() {
        for text in [
            "a==b or c==d",
            "a == b == c",
            "`==a==` 2 ^n",
            "$x^[1]$ and $(a)==(b)==(c)$",
            r"\( (a)==(b)==(c)^[1] \)",
            "$$\nx^[1]\n+ y ^abc\n$$",
            r"\==a== \^[b]",
            "A\n=====",
            "[at https://example.org](https://example.org)",
            "[a]\n\n[a]: https://example.org",
            "<img src=\"a.png\" alt=\"from https://example.org\">",
            "```rust\n# a ^abc\n```",
        ] {
            assert_eq!(rewrite(text), text);
        }
    }
}
