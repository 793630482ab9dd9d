//! Finds the comments in formulas.

use super::markdown::{Markdown, regex};
use pulldown_cmark::{CodeBlockKind, Event, Tag};
use regex_lite::Regex;
use std::ops::Range;
use std::sync::LazyLock;

/// Returns the text after each `%`. The sign itself stays, because it also joins two lines.
pub fn comments(body: &str) -> Vec<Range<usize>> {
    static TOKEN: LazyLock<Regex> = LazyLock::new(|| regex(r"\\text\w*\{[^{}\n]*\}|\\.|%(.+)"));
    if !body.contains('%') {
        return Vec::new();
    }
    let mut comments = Vec::new();
    for formula in formulas(body) {
        // mdBook doubles the backslashes of a formula's delimiters, and of its `\%`.
        let is_doubled = [r"\\(", r"\\["].iter().any(|opening| body[..formula.start].ends_with(opening));
        let tex = &body[formula.clone()];
        let tex = if is_doubled { tex.replace(r"\\%", "...") } else { tex.to_owned() };
        let found = TOKEN.captures_iter(&tex).filter_map(|token| token.get(1));
        comments.extend(found.map(|comment| formula.start + comment.start()..formula.start + comment.end()));
    }
    comments
}

/// Returns the TeX of each formula, without its delimiters.
pub fn formulas(body: &str) -> Vec<Range<usize>> {
    // A stray brace, a dollar sign or a blank line keeps the parser from recognizing a formula. It would then be shown as text.
    static DISPLAYED: LazyLock<Regex> = LazyLock::new(|| {
        regex(
            r"(?ms)^[> \t]*(?:\$\$([^$\n]*\n.*?)\$\$|\\\[[ \t]*(\n.*?)\\\]|\\begin\{[a-z*]+\}(.*?)^[> \t]*\\end\{)|\$\$[^\n]*?\$\$",
        )
    });
    let markdown = Markdown::new(body);
    let mut formulas = Vec::new();
    for (event, range) in markdown.events() {
        let written = &body[range.clone()];
        let delimiter_length = match event {
            Event::InlineMath(_) => 1,
            Event::DisplayMath(_) => 2,
            // The lesson parser masks `\(…\)` and `\[…\]` as links.
            Event::Start(Tag::Link { .. }) if written.starts_with(r"\\") => 3,
            Event::Start(Tag::Link { .. }) if written.starts_with('\\') => 2,
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if &*info == "math" => 0,
            _ => continue,
        };
        formulas.push(range.start + delimiter_length..range.end - delimiter_length);
    }
    let code = markdown.marked_code();
    let mut from = 0;
    while let Some(found) = DISPLAYED.captures_at(body, from) {
        let whole = found.get(0).expect("a match");
        let tex = found.iter().skip(1).flatten().next().map(|tex| tex.range());
        // The end of one formula is not the start of another.
        let is_formula = !code.contains(whole.start())
            && tex.as_ref().is_none_or(|tex| {
                !formulas.iter().any(|known| known.start < whole.start() && tex.start <= known.end + 2)
            });
        from = if is_formula { whole.end() } else { body.ceil_char_boundary(whole.start() + 1) };
        formulas.extend(tex.filter(|_| is_formula));
    }
    formulas
}
