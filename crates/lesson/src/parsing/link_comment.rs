//! Comments in the form of a link definition: `[//]: # (text)`.
//!
//! Authors put parentheses and quotes inside them, which Markdown does not allow. Its parser would publish those as text.

use super::mask::has_lesson_block;

/// Keeps a file of unclosed titles from taking quadratic time.
const LINES_MAX: usize = 200;

/// Splits a definition into its label and the text from its destination on.
fn split_label(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix('[')?;
    let (label, rest) = text.split_at(text.find(['[', ']', '\n'])?);
    Some((label, rest.strip_prefix("]:")?.trim_start_matches([' ', '\t'])))
}

/// Whether `text`, which follows `before`, starts with such a comment.
pub(super) fn starts(before: &str, text: &str) -> bool {
    let Some((label, destination)) = split_label(text) else { return false };
    let has_usual_label = label == "//" || label.eq_ignore_ascii_case("comment");
    let is_footnote = label.starts_with('^');
    let leads_nowhere = ["<>", "#(", "# (", "# \"", "# '"].iter().any(|start| destination.starts_with(start));
    let earlier_lines = before.trim_end_matches([' ', '\t', '>', '-', '*']);
    let starts_line = earlier_lines.is_empty() || earlier_lines.ends_with('\n');
    has_usual_label || (starts_line && leads_nowhere && !is_footnote)
}

/// The comment's length. Its title may start on the next line and may span several. If several lines could end it,
/// the last one does. A title that is never closed ends with its first line.
pub(super) fn length(text: &str) -> usize {
    let first_line = text.find('\n').unwrap_or(text.len());
    let destination = split_label(text).map_or("", |(_, rest)| rest);
    let after_destination = destination.trim_start_matches(|c: char| !c.is_whitespace() && c != '(');
    let rest = after_destination.trim_start_matches([' ', '\t']);
    let title = rest.strip_prefix('\n').unwrap_or(rest).trim_start_matches([' ', '\t']);
    title_length(title).map_or(first_line, |length| text.len() - title.len() + length)
}

fn title_length(title: &str) -> Option<usize> {
    let opener = title.chars().next().filter(|c| "(\"'".contains(*c))?;
    let is_quoted = opener != '(';
    let closer = if is_quoted { opener } else { ')' };
    let mut opening_marks = 0;
    let mut closing_marks = 0;
    let mut position = 0;
    let mut end = None;
    // The first line that ends with the closer, in case the parentheses never balance.
    let mut fallback = None;
    let mut is_first_paragraph = true;
    for line in title.split('\n').take(LINES_MAX) {
        let ends_paragraph = line.starts_with("```") || line.trim_matches([' ', '\t', '>']).is_empty();
        let starts_part = line.starts_with("## ") && (!is_first_paragraph || end.is_some());
        if has_lesson_block(line) || starts_part || (ends_paragraph && end.is_some()) {
            break;
        }
        is_first_paragraph &= !ends_paragraph;
        position += line.len();
        opening_marks += line.matches(opener).count();
        closing_marks += line.matches(closer).count();
        let ends_with_closer = line.trim_end().ends_with(closer);
        let could_end = if end.is_some() {
            // A spare closer shows that the earlier one was a smiley, a list's marker or an inner quote.
            let has_spare_closer =
                if is_quoted { closing_marks % 2 == 1 } else { closing_marks > opening_marks };
            ends_with_closer && has_spare_closer
        } else if is_quoted {
            ends_with_closer && closing_marks >= 2
        } else {
            closing_marks >= opening_marks
        };
        if could_end {
            end = Some(position);
            (opening_marks, closing_marks) = (0, 0);
        }
        fallback = fallback.or(ends_with_closer.then_some(position));
        position += 1;
    }
    end.or(fallback)
}

/// Whether the author may have meant the comment to end elsewhere.
pub(super) fn has_unclear_end(comment: &str) -> bool {
    let closers = [')', '"', '\''];
    let could_end_earlier = comment.lines().rev().skip(1).any(|line| line.trim_end().ends_with(closers));
    // After a forgotten closer, the comment takes the following paragraphs up to one that happens to end with it.
    let spans_paragraphs = comment.lines().any(|line| line.trim_matches([' ', '\t', '>']).is_empty());
    let destination = split_label(comment).map_or("", |(_, rest)| rest);
    let has_title = destination.trim_start_matches(['#', '<', '>', ' ']).starts_with(['(', '"', '\'']);
    let is_open = has_title && !comment.trim_end().ends_with(closers);
    could_end_earlier || spans_paragraphs || is_open
}
