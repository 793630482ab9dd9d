//! Hides from the Markdown parser the syntax that it would misread. Byte offsets are preserved.
//!
//! An HTML element that we convert, or a formula in `\(…\)` becomes an autolink of the same length. The parser reports
//! that as one element, and the reader then looks at the source.

use super::html;
use super::structure::{Fence, split_id};
use crate::prose::MathStyle;
use pulldown_cmark::{Event, Options, Parser, Tag};
use std::ops::Range;

pub(crate) const OPTIONS: Options = Options::ENABLE_TABLES
    .union(Options::ENABLE_FOOTNOTES)
    .union(Options::ENABLE_MATH)
    .union(Options::ENABLE_STRIKETHROUGH)
    .union(Options::ENABLE_WIKILINKS);

/// Placeholders that Markdown treats as ordinary text.
const DOLLAR: &str = "\u{1}";
const NEWLINE: &str = "\u{2}";

/// The start of an autolink that hides other syntax.
pub(super) const HIDDEN: &str = "<px:";

pub(crate) fn mask(source: &str) -> String {
    let mut text = if source.contains('$') { mask_dollars(source) } else { source.to_owned() };
    if !source.contains(['<', '\\']) {
        return text;
    }
    let is_literal = |event: &Event<'_>| {
        matches!(
            event,
            Event::Start(Tag::CodeBlock(_)) | Event::Code(_) | Event::InlineMath(_) | Event::DisplayMath(_)
        )
    };
    // Markdown finds no code in an HTML block, but the content of a fold is read as Markdown.
    let untagged = text.replace('<', "(");
    let events = Parser::new_ext(&untagged, OPTIONS).into_offset_iter();
    let literal: Vec<_> = events.filter(|(event, _)| is_literal(event)).map(|(_, range)| range).collect();
    let is_live = |at: usize| !covers(&literal, at) && !source[..at].ends_with('\\');
    let all_tags: Vec<_> = html::tags(source).collect();
    let tags: Vec<_> = all_tags.iter().filter(|tag| is_live(tag.range.start)).collect();
    let mut hidden = folds(source, &tags);
    // Markdown may take the rest of a table or of preformatted text for code, so the end need not be live.
    let elements = html::elements(&all_tags).into_iter().filter(|(_, range)| is_live(range.start));
    hidden.extend(
        elements.filter(|(kind, range)| can_hide(*kind, &source[range.clone()])).map(|(_, range)| range),
    );
    hidden.extend(tags.iter().filter(|tag| tag.picture().is_some()).map(|tag| tag.range.clone()));
    let backslashes = source.match_indices('\\').map(|(at, _)| at).filter(|at| is_live(*at));
    hidden.extend(backslashes.filter_map(|at| Some(at..at + formula_length(source, at)?)));
    hidden.sort_by_cached_key(|range| range.start);
    let mut end = 0;
    for range in hidden {
        if range.start >= end {
            end = range.end;
            let filling = "x".repeat(range.len() - HIDDEN.len() - 1);
            text.replace_range(range, &[HIDDEN, &filling, ">"].concat());
        }
    }
    text
}

/// Whether one of some sorted ranges contains an offset.
pub(super) fn covers(ranges: &[Range<usize>], at: usize) -> bool {
    ranges.get(ranges.partition_point(|range| range.end <= at)).is_some_and(|range| range.contains(&at))
}

/// Returns the outermost `<details>` elements. One that holds a script or a question stays open, so that its steps remain.
fn folds(source: &str, tags: &[&html::Tag]) -> Vec<Range<usize>> {
    let mut folds = Vec::new();
    let mut open = Vec::new();
    for tag in tags.iter().filter(|tag| tag.is("details")) {
        if !tag.is_closing {
            open.push(tag.range.start);
        } else if let Some(start) = open.pop().filter(|_| open.is_empty()) {
            folds.push(start..tag.range.end);
        }
    }
    folds.extend(open.first().map(|&start| start..source.len()));
    folds.retain(|range| !has_lesson_block(&source[range.clone()]));
    folds
}

/// An inline element ends with its paragraph, and no element may swallow a script or a question.
fn can_hide(element: html::Element, source: &str) -> bool {
    const INLINE_LENGTH_MAX: usize = 2_000;
    let is_inline = || {
        source.len() <= INLINE_LENGTH_MAX && !["\n\n", "\n#", "\n|"].iter().any(|end| source.contains(end))
    };
    (element.is_block() || is_inline()) && !has_lesson_block(source)
}

/// Whether a line opens one of the fenced blocks that have a meaning in a lesson.
pub(super) fn has_lesson_block(text: &str) -> bool {
    let mut fences = text.lines().filter(|line| line.starts_with("```") || line.starts_with("~~~"));
    fences.any(|line| {
        let (language, _) = split_id(line.trim_matches(['`', '~', ' ']));
        language.parse::<Fence>().is_ok()
    })
}

/// Returns the length of a formula in `\(…\)` or `\[…\]` that starts at an offset. mdBook doubles the backslashes.
fn formula_length(source: &str, at: usize) -> Option<usize> {
    const LENGTH_MAX: usize = 2_000;
    let rest = &source[at..source.floor_char_boundary(at + LENGTH_MAX)];
    let delimiters = [(r"\(", r"\)"), (r"\[", r"\]"), (r"\\(", r"\\)"), (r"\\[", r"\\]")];
    let (open, close) = delimiters.into_iter().find(|(open, _)| rest.starts_with(open))?;
    let (tex, _) = rest[open.len()..].split_once(close)?;
    // These are also Markdown's escapes for plain brackets, as in `\[1\]` or `\(see above\)`.
    let unescaped =
        [r"\[", r"\]", r"\_", r"\*"].iter().fold(tex.to_owned(), |tex, escape| tex.replace(escape, ""));
    let has_operator = unescaped.contains(['\\', '^', '_', '=', '<', '>', '+', '|']);
    let is_aside = open == r"\(" && is_aside(&unescaped);
    let is_math = has_operator && !is_aside
        || open.len() == 3
        || tex.starts_with([' ', '\n'])
        || open.ends_with('(') && !is_aside && !is_prose(tex) && !source[..at].ends_with(char::is_alphabetic);
    let is_one_block = !["\n\n", "\n#", "`", "~~~"].iter().any(|boundary| tex.contains(boundary));
    (is_math && is_one_block && !tex.trim().is_empty()).then(|| open.len() + tex.len() + close.len())
}

/// Words that formulas use without a backslash.
const FUNCTIONS: [&str; 4] = ["log", "ln", "max", "min"];

/// Whether TeX would lose some of a text: what follows `%`, or the spaces around a word, as in `f + 1 nodes`.
fn is_aside(text: &str) -> bool {
    let tokens: Vec<&str> = text.split_whitespace().collect();
    let is_operand = |token: &str| token.chars().all(char::is_alphanumeric);
    let is_word = |token: &str| {
        token.chars().all(char::is_alphabetic) && is_prose(token) && !FUNCTIONS.contains(&token)
    };
    let has_words = tokens
        .windows(2)
        .any(|pair| pair.iter().all(|it| is_operand(it)) && pair.iter().any(|it| is_word(it)));
    let is_tex = text.contains(['\\', '^', '_', '{']);
    text.contains(r"\(") || !is_tex && (has_words || text.contains(['%', '&']))
}

/// Whether a text without operators has a word, an abbreviation, a year or a unit. A name such as `maxBal` is a variable.
fn is_prose(text: &str) -> bool {
    let is_variable = |word: &str| {
        let has_hump = (1..=2).contains(&word.chars().filter(|c| c.is_uppercase()).count());
        word.starts_with(char::is_lowercase) && has_hump
    };
    let is_function = |word: &str| FUNCTIONS.contains(&word) && !text.ends_with(word);
    // Two letters on their own are a product. Beside other text they are a word, as in `10ms` or `no-op`.
    let shortest = if text.chars().all(|c| c.is_ascii_alphabetic()) { 3 } else { 2 };
    let is_word = |word: &str| word.chars().count() >= shortest && !is_variable(word) && !is_function(word);
    let has_year = text.split(|c: char| !c.is_ascii_digit()).any(|number| number.len() == 4);
    text.split(|c: char| !c.is_alphabetic()).any(is_word) || text.ends_with(['.', '!', '?', '%']) || has_year
}

/// Returns the TeX and the style of a hidden formula.
pub(super) fn formula(source: &str) -> (String, MathStyle) {
    let width = if source.starts_with(r"\\") { 3 } else { 2 };
    let tex = source.get(width..source.len().saturating_sub(width)).unwrap_or_default().trim();
    let style = if source.ends_with(']') { MathStyle::Display } else { MathStyle::Inline };
    // With doubled delimiters, the author also escapes the formula for Markdown.
    let escapes = [(r"\\\\", r"\\"), (r"\\{", r"\{"), (r"\\}", r"\}"), (r"\_", "_"), (r"\*", "*")];
    (
        escapes.iter().filter(|_| width == 3).fold(tex.to_owned(), |tex, (from, to)| tex.replace(from, to)),
        style,
    )
}

/// Decides which dollar signs delimit math.
fn mask_dollars(source: &str) -> String {
    let mut text = source.to_owned();
    let mut code = Vec::new();
    for (event, range) in Parser::new_ext(source, OPTIONS).into_offset_iter() {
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
        .filter(|at| !code.iter().any(|code_range| code_range.contains(at)))
        .collect();
    for &[start, end] in marks.as_chunks().0 {
        let formula = &source[start..end];
        if !["\n\n", "\n#", "```", "~~~"].iter().any(|boundary| formula.contains(boundary)) {
            text.replace_range(start..end, &formula.replace('\n', NEWLINE));
        }
    }
    text
}

pub(super) fn unmask(text: &str) -> String {
    text.replace(DOLLAR, "$").replace(NEWLINE, "\n")
}
