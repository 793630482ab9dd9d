//! Rewrites the Markdown extensions of Obsidian, kramdown and mdBook in a note. Prose keeps its line numbers.

use super::generator::Generator;
use paxoscope::lesson::code_ranges;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};
use regex_lite::{Captures, Regex};
use std::sync::LazyLock;

/// The extensions of a line. The last two, a block's id and the definition of an abbreviation, are dropped.
static EXTENSION: LazyLock<Regex> = LazyLock::new(|| {
    let patterns = [
        r"\B==(?<highlight>[^\s=](?:[^=\n]*[^\s=])?)==\B",
        r"\^\[(?<footnote>(?:[^\[\]\n]|\[\[?[^\[\]\n]*\]\]?)+)\]",
        r"^(?<bullet>[ \t>]*[-*+] )\[(?<tick>[ xX])\] ",
        r#"(?<space>^|[ \t])(?<url>https?://[^\s<>()\[\]|]*[^\s<>()\[\]|.,;:!?"'*_])"#,
        r"(?:^| )\^[A-Za-z0-9-]{3,}[ \t]*$",
        r"^\*\[[^\]\n]+\]:.*$",
    ];
    Regex::new(&format!("(?mR){}", patterns.join("|"))).expect("a valid expression")
});

pub fn rewrite(source: &str, generator: &Generator) -> String {
    let options =
        Options::ENABLE_YAML_STYLE_METADATA_BLOCKS | Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS;
    let source = source.trim_start_matches('\u{feff}');
    let (front_matter, body) = match Parser::new_ext(source, options).into_offset_iter().next() {
        Some((Event::Start(Tag::MetadataBlock(_)), range)) => source.split_at(range.end),
        _ => ("", source),
    };
    [front_matter, &rewrite_body(body, generator)].concat()
}

fn rewrite_body(source: &str, generator: &Generator) -> String {
    let source = without_invisible_text(&without_hidden_lines(source, generator));
    let (code, mut footnotes) = (code_ranges(&source), Vec::new());
    let rewrite = |found: &Captures<'_>| {
        let whole = found.get(0).expect("a match");
        let before = source[..whole.start()].rsplit('\n').next().unwrap_or_default();
        let is_in_formula = before.matches('$').count() % 2 == 1 && found.name("footnote").is_some();
        let is_in_link =
            before.matches('[').count() > before.matches(']').count() && found.name("url").is_some();
        if is_in_formula
            || is_in_link
            || before.ends_with('\\')
            || code.iter().any(|it| it.contains(&whole.start()))
        {
            whole.as_str().to_owned()
        } else if let Some(text) = found.name("highlight") {
            format!("__{}__", text.as_str())
        } else if let Some(tick) = found.name("tick") {
            [&found["bullet"], if tick.as_str() == " " { "☐ " } else { "☑ " }].concat()
        } else if let Some(url) = found.name("url") {
            format!("{}<{}>", &found["space"], url.as_str())
        } else if let Some(text) = found.name("footnote") {
            let label = format!("[^inline-{}]", footnotes.len());
            footnotes.push(format!("\n\n{label}: {}\n", text.as_str()));
            label
        } else {
            String::new()
        }
    };
    let text = EXTENSION.replace_all(&source, rewrite).into_owned();
    text + &footnotes.concat()
}

/// Removes what no reader would see, although the site would contain it: TeX comments in displayed formulas, and footnotes
/// that nothing cites.
fn without_invisible_text(source: &str) -> String {
    static TEX_COMMENT: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"(?m)(^|\s)%[^%\n$]*$").expect("a valid expression"));
    let (mut text, mut end, folded) = (String::new(), 0, source.to_lowercase());
    for (event, range) in
        Parser::new_ext(source, Options::ENABLE_FOOTNOTES | Options::ENABLE_MATH).into_offset_iter()
    {
        let written = &source[range.clone()];
        let kept = match event {
            _ if range.start < end => continue,
            Event::DisplayMath(_) => TEX_COMMENT.replace_all(written, "$1{}").into_owned(),
            Event::Start(Tag::FootnoteDefinition(label))
                if folded.matches(&format!("[^{}]", label.to_lowercase())).count() == 1
                    && !["%%", "-->", "<!--"].iter().any(|marker| written.contains(marker)) =>
            {
                written.matches('\n').collect()
            }
            _ => continue,
        };
        text.extend([&source[end..range.start], &kept]);
        end = range.end;
    }
    text + &source[end..]
}

/// Removes the lines that mdBook hides in code blocks. As many empty lines follow the block.
fn without_hidden_lines(source: &str, generator: &Generator) -> String {
    let (mut text, mut end) = (String::new(), 0);
    for (event, range) in Parser::new(source).into_offset_iter() {
        let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event else { continue };
        let language = info.split([',', ' ']).next().unwrap_or_default();
        let Some(prefix) = generator.hidden_lines.get(language) else { continue };
        // In Rust, `#[…]` and `#![…]` are attributes.
        let is_hidden = |line: &&str| {
            let rest = line.trim_start().strip_prefix(prefix);
            rest.is_some_and(|rest| language != "rust" || rest.starts_with(char::is_whitespace))
        };
        let (hidden, shown): (Vec<_>, Vec<_>) =
            source[range.clone()].split_inclusive('\n').partition(is_hidden);
        text.extend([&source[end..range.start], &shown.concat(), &"\n".repeat(hidden.len())]);
        end = range.end;
    }
    text + &source[end..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn extensions_become_markdown() {
        for (theirs, ours) in [
            ("is ==not== so, ==**a** b==.", "is __not__ so, __**a** b__."),
            ("Text. ^id-1\r\n\r\n^table\r\n", "Text.\r\n\r\n\r\n"),
            ("a^[See [[b]].] c", "a[^inline-0] c\n\n[^inline-0]: See [[b]].\n"),
            ("- [ ] a\n  - [x] see https://example.org/a_b.", "- ☐ a\n  - ☑ see <https://example.org/a_b>."),
            ("$$\nx \\% y % SECRET\n% SECRET\n$$", "$$\nx \\% y {}\n{}\n$$"),
            ("a[^A]\n\n[^a]: b\n\n[^c]: SECRET\n", "a[^A]\n\n[^a]: b\n\n\n"),
            ("RPC\n\n*[RPC]: Remote procedure call\n", "RPC\n\n\n"),
        ] {
            assert_eq!(rewrite(theirs, &Generator::default()), ours);
        }
    }

    #[test]
    fn notation_and_code_are_unchanged() {
        for text in [
            "a==b or c==d",
            "a == b == c",
            "`==a==` 2 ^n",
            "$x^[1]$",
            "A\n=====",
            "[at https://example.org](https://example.org)",
            "$$n % 2$$",
            "---\nsummary: see https://example.org\n---\n",
            "```rust\n# a ^abc\n```",
        ] {
            assert_eq!(rewrite(text, &Generator::default()), text);
        }
    }
}
