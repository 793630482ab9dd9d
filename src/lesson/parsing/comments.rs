//! Removes the author's comments from a lesson's body. The remaining text keeps its line numbers.

use super::mask::{covers, has_lesson_block};
use super::structure::code_ranges;
use crate::lesson::LessonError;
use crate::lesson::source::Span;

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
    /// The comment that a text starts with.
    fn of(text: &str) -> Option<Self> {
        let openings = [
            ("<!--", Syntax::Html),
            ("%%", Syntax::Obsidian),
            ("{::comment}", Syntax::Kramdown),
            ("[//]: ", Syntax::Definition),
            ("[comment]: ", Syntax::Definition),
        ];
        let liquid =
            text.strip_prefix("{%").filter(|tag| tag.trim_start_matches(['-', ' ']).starts_with("comment"));
        openings
            .into_iter()
            .find(|(opening, _)| text.starts_with(opening))
            .map(|it| it.1)
            .or(liquid.map(|_| Syntax::Liquid))
    }

    /// The length of the comment, if it is closed.
    fn length(self, text: &str) -> Option<usize> {
        let past = |from: usize, mark: &str| Some(from + text[from..].find(mark)? + mark.len());
        match self {
            Syntax::Html => past(2, "-->"),
            Syntax::Obsidian => past(2, "%%"),
            Syntax::Liquid => past(past(2, "endcomment")?, "%}"),
            Syntax::Kramdown => past(past(2, "{:/")?, "}"),
            Syntax::Definition => Some(definition_length(text)),
        }
    }
}

/// The length of a link definition, whose title may start on the next line and may span several. A title that is never
/// closed ends with its first line.
fn definition_length(text: &str) -> usize {
    /// Keeps a file of unclosed titles from taking quadratic time.
    const LINES_MAX: usize = 200;
    let first_line = text.find('\n').unwrap_or(text.len());
    let destination = text[..first_line].split_once(": ").map_or("", |(_, rest)| rest.trim_start());
    let after_destination = destination.trim_start_matches(|c: char| !c.is_whitespace() && c != '(');
    let rest = text[first_line - after_destination.len()..].trim_start_matches(' ');
    let title = rest.strip_prefix('\n').unwrap_or(rest).trim_start_matches([' ', '\t']);
    let Some(opener) = title.chars().next().filter(|c| "(\"'".contains(*c)) else { return first_line };
    let closer = if opener == '(' { ')' } else { opener };
    let mut end = text.len() - title.len();
    let mut opening_marks = 0;
    let mut closing_marks = 0;
    // The first line that ends with the closer, in case the parentheses never balance.
    let mut fallback = None;
    for line in title
        .split('\n')
        .take(LINES_MAX)
        .take_while(|line| !has_lesson_block(line) && !line.starts_with("## "))
    {
        end += line.len();
        opening_marks += line.matches(opener).count();
        closing_marks += line.matches(closer).count();
        let ends_with_closer = line.trim_end().ends_with(closer);
        if (opener == '(' && closing_marks >= opening_marks)
            || (opener != '(' && closing_marks >= 2 && ends_with_closer)
        {
            return end;
        }
        fallback = fallback.or(ends_with_closer.then_some(end));
        end += 1;
    }
    fallback.unwrap_or(first_line)
}

pub(in crate::lesson) fn remove(body: Span<'_>, warnings: &mut Vec<LessonError>) -> String {
    let source = body.text;
    let (mut text, mut end) = (String::new(), 0);
    // The code in the source from `code_start` on.
    let (mut code, mut code_start, mut parses) = (None, 0, 0);
    for (at, _) in source.match_indices(['<', '%', '{', '[']) {
        let (before, rest) = source.split_at(at);
        let Some(syntax) = Syntax::of(rest).filter(|_| at >= end && !before.ends_with('\\')) else {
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
