//! Removes the author's comments from a lesson's body. The remaining text keeps its line numbers.

use super::link_comment;
use super::mask::{covers, has_lesson_block};
use super::structure::code_ranges;
use crate::LessonError;
use crate::source::Span;

/// Each comment that contains code needs another parse. After so many, comments are removed from code too.
const PARSES_MAX: usize = 50;

#[derive(Clone, Copy, PartialEq)]
enum Syntax {
    Html,
    Obsidian,
    Liquid,
    Kramdown,
    /// A link definition that nothing refers to: `[//]: # (text)`.
    Definition,
}

impl Syntax {
    /// The comment that `text` starts with.
    fn of(before: &str, text: &str) -> Option<Self> {
        if link_comment::starts(before, text) {
            return Some(Syntax::Definition);
        }
        let openings = [("<!--", Syntax::Html), ("%%", Syntax::Obsidian), ("{::comment}", Syntax::Kramdown)];
        let liquid =
            text.strip_prefix("{%").filter(|tag| tag.trim_start_matches(['-', ' ']).starts_with("comment"));
        openings
            .into_iter()
            .find(|(opening, _)| text.starts_with(opening))
            .map(|(_, syntax)| syntax)
            .or(liquid.map(|_| Syntax::Liquid))
    }

    /// Whether a comment seems to end at a mark that was not meant for it, such as a later arrow or a `%%` in code.
    fn seems_unclosed(self, comment: &str, after: &str) -> bool {
        let ends_within_line = after.lines().next().is_some_and(|rest| !rest.trim().is_empty());
        let has_paragraphs = comment.contains("\n\n");
        match self {
            Syntax::Html => has_paragraphs && (ends_within_line || comment[2..].contains("<!--")),
            Syntax::Obsidian => ends_within_line && (has_paragraphs || comment.ends_with("\n%%")),
            Syntax::Liquid | Syntax::Kramdown | Syntax::Definition => false,
        }
    }

    /// The length of the comment, if it is closed.
    fn length(self, text: &str) -> Option<usize> {
        let past = |from: usize, mark: &str| Some(from + text[from..].find(mark)? + mark.len());
        match self {
            Syntax::Html => past(2, "-->"),
            Syntax::Obsidian => past(2, "%%"),
            Syntax::Liquid => past(past(2, "endcomment")?, "%}"),
            Syntax::Kramdown => past(past(2, "{:/")?, "}"),
            Syntax::Definition => Some(link_comment::length(text)),
        }
    }
}

pub(crate) fn remove(body: Span<'_>, warnings: &mut Vec<LessonError>) -> String {
    let source = body.text;
    let mut text = String::new();
    let mut end = 0;
    // The code in the source from `code_start` on.
    let mut code = None;
    let mut code_start = 0;
    let mut parses = 0;
    for (at, _) in source.match_indices(['<', '%', '{', '[']) {
        let (before, rest) = source.split_at(at);
        let Some(syntax) = Syntax::of(before, rest).filter(|_| at >= end && !before.ends_with('\\')) else {
            continue;
        };
        if parses < PARSES_MAX
            && covers(code.get_or_insert_with(|| code_ranges(&source[code_start..])), at - code_start)
        {
            continue;
        }
        let length = syntax.length(rest).unwrap_or_else(|| {
            warnings.push(body.part(rest).error("lesson-open-comment", &[]));
            // A stray marker must not remove a lesson's steps.
            let lines = rest.split_inclusive('\n').take_while(|line| !has_lesson_block(line));
            let open: usize = lines.map(str::len).sum();
            if open == rest.len() { open } else { rest[..open].find("\n## ").unwrap_or(open - 1) }
        });
        let comment = &rest[..length];
        if syntax == Syntax::Definition && link_comment::has_unclear_end(comment) {
            warnings.push(body.part(rest).error("lesson-unclear-comment", &[]));
        }
        if syntax.seems_unclosed(comment, &rest[length..]) {
            warnings.push(body.part(rest).error("lesson-runaway-comment", &[]));
        }
        text.push_str(&source[end..at]);
        if comment.contains('\n') {
            // A blank line would end a quotation, and with it a folded callout.
            let line = before.rsplit('\n').next().unwrap_or_default();
            let prefix: String = line.chars().take_while(|c| "> \t".contains(*c)).take(32).collect();
            text.push_str(&["\n", &prefix].concat().repeat(comment.matches('\n').count()));
        }
        end = at + length;
        if comment.contains('`') || comment.contains("~~~") {
            (code, code_start, parses) = (None, end, parses + 1);
        }
    }
    text + &source[end..]
}
