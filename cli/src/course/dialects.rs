//! Rewrites the Markdown extensions of Obsidian, kramdown and GitHub in the body of a note. They are looked for only in what the
//! parser reports as text, so code, formulas and addresses stay as they are. Prose keeps its line numbers.

use paxoscope::lesson::public::markdown::{Edit, Markdown, Ranges, TAG_FILLER, edited, line_end, regex};
use pulldown_cmark::{Event, LinkType, Tag};
use regex_lite::Regex;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::LazyLock;

static URL: LazyLock<Regex> = LazyLock::new(|| {
    const PARENTHESES: &str = r"\([^\s<>()]*\)";
    regex(&format!(
        r#"^https?://(?:[^\s<>()\[\]|]|{PARENTHESES})*(?:[^\s<>()\[\]|.,;:!?"'*_]|{PARENTHESES})"#
    ))
});
/// A block id such as `^claim`, or the definition of an abbreviation, up to the end of its line.
static DROPPED: LazyLock<Regex> =
    LazyLock::new(|| regex(r"^(?: ?\^[A-Za-z0-9-]{3,}[ \t]*|\*\[[^\]]+\]:.*)$"));
/// Code that is marked up as HTML, which the parser reports as text.
pub static PREFORMATTED: LazyLock<Regex> = LazyLock::new(|| regex(r"(?is)<pre\b.*?</pre>|<code\b.*?</code>"));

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
    let preformatted: Ranges = PREFORMATTED.find_iter(body).map(|found| found.range()).collect();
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
                    let is_tag = text.as_bytes().get(offset) == Some(&(TAG_FILLER as u8));
                    if !is_tag && !preformatted.contains(at) && !body[..at].ends_with('\\') {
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
    let mut highlights = Highlights::default();
    let mut end = 0;
    for character in prose(body, &markdown) {
        if character.at < end {
            continue;
        }
        if character.value == '=' {
            end = highlights.read(body, &character, &mut edits);
        } else if let Some(edit) = replacement(body, &character) {
            end = edit.range.end;
            edits.push(edit);
        }
    }
    edited(body, edits)
}

/// Returns the edit for a bare URL, a block id or the definition of an abbreviation that starts at a character.
fn replacement(body: &str, character: &Character) -> Option<Edit> {
    let (before, rest) = body.split_at(character.at);
    let starts_line = before.is_empty() || before.ends_with('\n');
    let starts_word = starts_line || before.ends_with([' ', '\t']);
    let line = || &rest[..line_end(rest, 0)];
    let replace = |old: &str, text| Some(Edit { range: character.at..character.at + old.len(), text });
    if rest.starts_with("http") && starts_word && !character.is_in_link {
        let url = URL.find(line())?.as_str();
        replace(url, format!("<{url}>"))
    } else if rest.starts_with(" ^") || starts_line && rest.starts_with(['^', '*']) {
        replace(DROPPED.find(line())?.as_str(), String::new())
    } else {
        None
    }
}

/// The offset of each `==` that is still open, by its parent.
#[derive(Default)]
struct Highlights(BTreeMap<usize, usize>);

impl Highlights {
    /// Reads an equals sign, which may open or close a highlight. Returns the offset after what it has read.
    fn read(&mut self, body: &str, sign: &Character, edits: &mut Vec<Edit>) -> usize {
        const MARK: &str = "==";
        // Any other equals sign shows that the open mark was notation.
        let opening = self.0.remove(&sign.parent);
        let (before, rest) = body.split_at(sign.at);
        let is_alone = |after: &&str| !after.starts_with('=') && !before.ends_with('=');
        let Some(after) = rest.strip_prefix(MARK).filter(is_alone) else { return sign.at + 1 };
        let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
        let can_open = !before.ends_with(is_word) && !after.starts_with(char::is_whitespace);
        let can_close = !before.ends_with(char::is_whitespace) && !after.starts_with(is_word);
        if let Some(start) = opening.filter(|_| can_close) {
            edits.extend(
                [start, sign.at].map(|at| Edit { range: at..at + MARK.len(), text: "__".to_owned() }),
            );
        } else if can_open {
            self.0.insert(sign.parent, sign.at);
        }
        sign.at + MARK.len()
    }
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
            ("at https://example.org/Paxos_(algorithm).", "at <https://example.org/Paxos_(algorithm)>."),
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
            "<pre>\n==a== x^[1]\n</pre> <code>==a==</code>",
            "[at https://example.org](https://example.org)",
            "[a]\n\n[a]: https://example.org",
            "<img src=\"a.png\" alt=\"from https://example.org\">",
            "```rust\n# a ^abc\n```",
        ] {
            assert_eq!(rewrite(text), text);
        }
    }
}
