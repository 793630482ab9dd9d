//! Finds the speaker notes and the skipped slides of remark, Pandoc and Quarto.

use super::Passage;
use super::html::attribute_list;
use super::style::StyleSheet;
use paxoscope::lesson::public::markdown::{Markdown, regex};
use regex_lite::Regex;
use std::ops::Range;
use std::sync::LazyLock;

/// A line outside fenced code, without its trailing spaces.
struct Line<'a> {
    text: &'a str,
    range: Range<usize>,
}

pub fn passages(body: &str) -> Vec<Passage> {
    let code = Markdown::new(body).marked_code();
    let mut lines = Vec::new();
    let mut start = 0;
    for text in body.split('\n') {
        if !code.contains(start) {
            lines.push(Line { text: text.trim_end(), range: start..start + text.len() });
        }
        start += text.len() + 1;
    }
    let mut passages = remark(body, &lines);
    passages.extend(fenced_divisions(&lines));
    passages
}

/// In remark, `---` starts a slide and `--` a further step of one. The notes of either follow `???`.
fn remark(body: &str, lines: &[Line<'_>]) -> Vec<Passage> {
    static PROPERTY: LazyLock<Regex> = LazyLock::new(|| regex(r"^[\w-]+:"));
    static SCRIPT: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i)\n[`~]{3,} *run\b"));
    let is_separator = |line: &Line<'_>| ["---", "--"].contains(&line.text);
    if !lines.iter().any(is_separator) {
        return Vec::new();
    }
    let mut passages = Vec::new();
    let mut is_excluded = false;
    for slide in lines.split_inclusive(is_separator) {
        let mut properties = slide
            .iter()
            .skip_while(|line| line.text.is_empty())
            .take_while(|line| PROPERTY.is_match(line.text));
        let excludes = is_excluded || properties.any(|line| line.text.replace(' ', "") == "exclude:true");
        is_excluded = excludes && slide.last().is_some_and(|line| line.text == "--");
        let (start, what) = if excludes {
            (slide[0].range.start, "a slide with exclude: true")
        } else if let Some(marker) = slide.iter().find(|line| line.text.trim_start() == "???") {
            (marker.range.start, "the speaker notes from ??? to the end of the slide")
        } else {
            continue;
        };
        let separator = slide.last().filter(|line| is_separator(line));
        let end = separator.map_or(body.len(), |line| line.range.start);
        // A stray marker must not remove a lesson's steps.
        let script = SCRIPT.find_at(body, start).map_or(body.len(), |script| script.start());
        passages.push(Passage::closed(start..end.min(script), what));
    }
    passages
}

/// Finds `::: notes` and `::: {.hidden}`, up to the matching `:::`.
fn fenced_divisions(lines: &[Line<'_>]) -> Vec<Passage> {
    const WHAT: &str = "a hidden ::: block";
    let styles = StyleSheet::new(std::iter::empty());
    let mut passages = Vec::new();
    let mut start = 0;
    // The number of open divisions, counted from the hidden one.
    let mut depth = 0;
    for line in lines {
        let Some(label) = division_label(line.text) else { continue };
        if depth > 0 {
            depth += if label.is_empty() { -1 } else { 1 };
            passages.extend((depth == 0).then(|| Passage::closed(start..line.range.end, WHAT)));
            continue;
        }
        let list = label.strip_prefix('{').map_or_else(|| format!(".{label}"), |list| list.replace('}', ""));
        // Pandoc turns speaker notes into this element.
        if styles.hides("aside", &attribute_list(&list)) {
            (start, depth) = (line.range.start, 1);
        }
    }
    passages.extend((depth > 0).then(|| Passage::open(start, WHAT)));
    passages
}

/// Returns what follows the colons of a `:::` line, which may be in a quotation or start a list item. It is empty at a block's end.
fn division_label(line: &str) -> Option<&str> {
    static MARKERS: LazyLock<Regex> = LazyLock::new(|| regex(r"^(?:[ \t>]|[-*+][ \t]|\d+[.)][ \t])*:::"));
    Some(line[MARKERS.find(line)?.end()..].trim_matches([':', ' ', '\t']))
}
