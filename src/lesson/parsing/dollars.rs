//! Decides which dollar signs delimit math, before Markdown is parsed. Byte offsets are preserved.

use pulldown_cmark::{Event, Options, Parser, Tag};

/// Placeholders that Markdown treats as ordinary text.
const DOLLAR: &str = "\u{1}";
const NEWLINE: &str = "\u{2}";

pub(in crate::lesson) fn mask(source: &str, options: Options) -> String {
    let mut text = source.to_owned();
    let mut code = Vec::new();
    for (event, range) in Parser::new_ext(source, options).into_offset_iter() {
        match event {
            // As in Pandoc, `$10–$20` is money.
            Event::InlineMath(_) if source[range.end..].starts_with(|c: char| c.is_ascii_digit()) => {
                text.replace_range(range.clone(), &source[range].replace('$', DOLLAR));
            }
            Event::Start(Tag::CodeBlock(_) | Tag::BlockQuote(_)) | Event::Code(_) => code.push(range),
            _ => {}
        }
    }
    // A line of a displayed formula may start with `+` or `=`, which would start a list or underline a heading.
    let marks: Vec<_> = source
        .match_indices("$$")
        .map(|(at, _)| at)
        .filter(|at| !code.iter().any(|it| it.contains(at)))
        .collect();
    for &[start, end] in marks.as_chunks().0 {
        let formula = &source[start..end];
        if !["\n\n", "\n#", "```", "~~~"].iter().any(|it| formula.contains(it)) {
            text.replace_range(start..end, &formula.replace('\n', NEWLINE));
        }
    }
    text
}

pub(in crate::lesson) fn unmask(text: &str) -> String {
    text.replace(DOLLAR, "$").replace(NEWLINE, "\n")
}
