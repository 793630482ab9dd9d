//! Finds the directives and template brackets that Paxoscope does not interpret.

use super::{Sign, quoted};
use crate::course::dialects::PREFORMATTED;
use paxoscope::lesson::SourceInfo;
use paxoscope::lesson::public::formulas;
use paxoscope::lesson::public::markdown::{Markdown, line_end, line_start, regex};
use regex_lite::Regex;
use std::ops::Range;
use std::sync::LazyLock;

static DIRECTIVE: LazyLock<Regex> = LazyLock::new(|| {
    let forms = [
        // Template brackets. `{#id}` is ours.
        r"\{\{|\{%|\{::|\{/\*|\{#(?:[\s-]|(?:if|each) |[^{}]*#\})|<%[\s#*=_-]",
        // Blocks and comments of Pandoc, MkDocs, reStructuredText, MyST and remark.
        r"^(?:[ \t>]|[-*+] |\d+[.)] )*:::+ *[^:\s]",
        r#"^[ \t>]*(?:!!!|\?\?\?\+?|///) [a-z][\w -]*?(?: ".*"| \|.*)? *$|^ *--8<--|^ *\?\?\? *$"#,
        r"^ *\.\. [\w-]+::|^[ \t>]*% ",
        r"^ *(?:```|~~~)+ *\{(?:[\w=-]|.*hidden)",
        // Quarto's conditions on a heading or a span, and Vue's on an element.
        r"\{[^{}\n]*\b(?:when-|unless-|content-hidden|visibility=)|<[^<>\n]* v-(?:if|show)=",
        // TeX, the C preprocessor and AsciiDoc.
        r"\\iffalse\b|\\begin\{comment\}|^ *#ifn?def\b|^ifn?def::",
    ];
    regex(&format!("(?m){}", forms.join("|")))
});

/// These hide text although they are in a formula, or look like one.
static CONDITION_IN_TEX: LazyLock<Regex> = LazyLock::new(|| regex(r"\$if\([\w.-]+\)\$|\\begin\{comment\}"));

/// Jekyll evaluates these even in code.
static LIQUID_BLOCK: LazyLock<Regex> =
    LazyLock::new(|| regex(r"\{%-?\s*(?:#|(?:if|unless|case|for|capture|comment|assign|liquid)\b)"));

/// `interpreted` has the directives that have a meaning here, and the text that they mark as literal.
pub fn unknown_directives(source: &str, interpreted: &[Range<usize>], is_jekyll_page: bool) -> Vec<Sign> {
    let (front_matter, body) = SourceInfo::split(source);
    let code = Markdown::new(&body).code();
    let preformatted: Vec<_> = PREFORMATTED.find_iter(&body).map(|found| found.range()).collect();
    let formulas = formulas(&body);
    let covers = |ranges: &[Range<usize>], at: usize| ranges.iter().any(|range| range.contains(&at));
    let is_code = |at: usize| {
        let opens_fence =
            body[at..].trim_start().starts_with(['`', '~']) && !code.contains(at.saturating_sub(1));
        code.contains(at) && !opens_fence || covers(&preformatted, at)
    };
    let starts = |pattern: &'static Regex| pattern.find_iter(&body).map(|found| found.start());
    let in_text = starts(&DIRECTIVE).filter(|&at| !covers(&formulas, at) && !is_ordinary_text(&body, at));
    let outside_code = in_text.chain(starts(&CONDITION_IN_TEX)).filter(|&at| !is_code(at));
    outside_code
        .chain(starts(&LIQUID_BLOCK).filter(|_| is_jekyll_page))
        .filter(|at| !covers(interpreted, front_matter.len() + at))
        .map(|at| not_interpreted(source, front_matter.len() + at))
        .collect()
}

/// Whether the text at an offset only looks like a directive.
fn is_ordinary_text(body: &str, at: usize) -> bool {
    // Notes on quorums are full of sets of sets, such as {{A, B}, {B, C}} and {{x}}.
    static SET_OF_SETS: LazyLock<Regex> = LazyLock::new(|| {
        regex(
            r"^\{\{+ ?(?:[^\s{}<%#/!][^{}\n]*)?\} ?[,;∪]|^\{\{(?:[^\s{},:|]{1,3}|[^\s{},:|]+(?:, ?[^\s{},:|]+)+)?\}\}",
        )
    });
    let (before, rest) = body.split_at(at);
    // Pandoc's title block, or a percentage that a line break has divided.
    let is_percent_sign = rest.starts_with("% ")
        && (before.lines().count() < 3 && before.lines().all(|line| line.starts_with('%'))
            || before.trim_end_matches('\n').len() + 1 == at
                && before.trim_end().ends_with(char::is_numeric));
    let is_lone_brace = rest.starts_with("{%") && !rest.contains("%}");
    is_percent_sign
        || is_lone_brace
        || before.ends_with('\\')
        || SET_OF_SETS.is_match(&body[at..line_end(body, at)])
}

/// Finds the conditions of preprocessors, which are written as comments. Removing those leaves the text between them.
pub fn conditional_comments(source: &str) -> Vec<Sign> {
    static CONDITION: LazyLock<Regex> =
        LazyLock::new(|| regex(r"(?s)<!-- *[@#]?if(?:n?def)?\b[^\n>]*-->.*?<!-- *[@#]?end ?if\b"));
    let code = Markdown::new(source).marked_code();
    let starts = CONDITION.find_iter(source).map(|found| found.start());
    starts.filter(|&at| !code.contains(at)).map(|at| not_interpreted(source, at)).collect()
}

fn not_interpreted(source: &str, at: usize) -> Sign {
    let directive = quoted(&source[at..line_end(source, at)]);
    Sign::at(source, line_start(source, at), format!("Paxoscope does not interpret {directive}."))
}
