//! Finds the speaker notes, the skipped slides and the conditional blocks of remark, Pandoc, Quarto and Sphinx.

use super::Passage;
use super::html::attribute_list;
use super::style::StyleSheet;
use crate::course::markdown::{Markdown, division_label, regex};
use regex_lite::{Captures, Regex};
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
    passages.extend(fenced_divisions(body, &lines));
    passages
}

/// In remark, `---` starts a slide and `--` a further step of one. The notes of either follow `???`.
fn remark(body: &str, lines: &[Line<'_>]) -> Vec<Passage> {
    static PROPERTY: LazyLock<Regex> = LazyLock::new(|| regex(r"^[\w-]+:"));
    let is_separator = |line: &Line<'_>| ["---", "--"].contains(&line.text);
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
        passages.push(Passage::closed(start..end.min(Passage::open(body, start, what).range.end), what));
    }
    passages
}

/// Whether a block's label makes it depend on a profile, a tag or a format. A site is HTML, and knows nothing else.
fn is_conditional(label: &str) -> bool {
    static CONDITION: LazyLock<Regex> = LazyLock::new(|| {
        regex(r#"(?i)\b((?:when|unless)-[\w-]+)\s*=\s*["']?([^\s"'}]*)|^\{?(?:only|ifconfig)\b"#)
    });
    let holds = |found: &Captures<'_>| {
        let [key, value] = [1, 2].map(|group| found.get(group).map_or("", |part| part.as_str()));
        key == "when-format" && value.starts_with("html")
            || key == "unless-format" && ["pdf", "latex"].contains(&value)
    };
    CONDITION.captures_iter(label).any(|found| !holds(&found))
}

/// Finds `::: notes`, `::: {.hidden}` and conditional blocks, up to the matching `:::`.
fn fenced_divisions(body: &str, lines: &[Line<'_>]) -> Vec<Passage> {
    let styles = StyleSheet::new(std::iter::empty());
    let mut passages = Vec::new();
    let (mut start, mut what) = (0, "");
    // The number of open divisions, counted from the hidden one.
    let mut depth = 0;
    for line in lines {
        let Some(label) = division_label(line.text) else { continue };
        if depth > 0 {
            depth += if label.is_empty() { -1 } else { 1 };
            passages.extend((depth == 0).then(|| Passage::closed(start..line.range.end, what)));
            continue;
        }
        let list = label.strip_prefix('{').map_or_else(|| format!(".{label}"), |list| list.replace('}', ""));
        // Pandoc turns speaker notes into this element.
        let is_hidden = styles.hides("aside", &attribute_list(&list));
        if is_hidden || is_conditional(label) {
            what = if is_hidden { "a hidden ::: block" } else { "a conditional ::: block" };
            (start, depth) = (line.range.start, 1);
        }
    }
    passages.extend((depth > 0).then(|| Passage::open(body, start, what)));
    passages
}
