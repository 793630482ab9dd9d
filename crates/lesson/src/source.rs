//! Source text with positions, so that every error has a line and a column.

use std::fmt;
use std::ops::Range;
use text::{Arg, say};

/// An error in a lesson, with its position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonError {
    /// The line, counted from 1.
    pub line: usize,
    /// The column, counted from 1 in characters.
    pub column: usize,
    /// The message for the author.
    pub message: String,
}

impl fmt::Display for LessonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.line, self.column, self.message)
    }
}

impl std::error::Error for LessonError {}

/// A position in a lesson's source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// The line, counted from 1.
    pub line: usize,
    /// The column, counted from 1 in characters.
    pub column: usize,
}

impl Place {
    /// Creates an error at this position from a message in the catalogue.
    pub(super) fn error(self, key: &str, args: &[(&str, Arg)]) -> LessonError {
        LessonError { line: self.line, column: self.column, message: say(key, args) }
    }
}

/// A span of a lesson's source.
#[derive(Clone, Copy, Debug)]
pub(super) struct Span<'a> {
    /// The source text.
    pub text: &'a str,
    /// The position of the first character.
    pub place: Place,
}

impl<'a> Span<'a> {
    /// Whether this is the keyword, in any letter case.
    pub fn is(self, keyword: &str) -> bool {
        self.text.eq_ignore_ascii_case(keyword)
    }

    /// Returns the items of a list that is separated by spaces, commas or semicolons, with or without brackets.
    pub fn items(self) -> impl Iterator<Item = Span<'a>> {
        let items = self.text.split(|c: char| c.is_whitespace() || ",;[]{}".contains(c));
        items.filter(|item| !item.is_empty()).map(move |item| self.part(item))
    }

    /// Splits around the last occurrence of a keyword.
    pub fn rsplit_at_word(self, keyword: &str) -> Option<(Self, Self)> {
        let word = self.text.split_whitespace().rfind(|word| word.eq_ignore_ascii_case(keyword))?;
        let at = word.as_ptr().addr() - self.text.as_ptr().addr();
        Some((self.part(&self.text[..at]).trim(), self.part(&self.text[at + word.len()..]).trim()))
    }

    /// Creates the span for a byte range of the source.
    pub fn within(source: &'a str, range: Range<usize>) -> Self {
        let start = Place { line: 1, column: 1 };
        let whole = Span { text: source, place: start };
        whole.part(&source[range])
    }

    /// Returns a subspan. `part` must be a slice of this span's text, because its address determines its position.
    pub fn part(self, part: &'a str) -> Self {
        let before = &self.text[..part.as_ptr().addr() - self.text.as_ptr().addr()];
        let place = match before.rsplit_once('\n') {
            None => Place { column: self.place.column + before.chars().count(), ..self.place },
            Some((lines, line)) => Place {
                line: self.place.line + lines.matches('\n').count() + 1,
                column: 1 + line.chars().count(),
            },
        };
        Span { text: part, place }
    }

    /// Trims whitespace from both ends.
    pub fn trim(self) -> Self {
        self.part(self.text.trim())
    }

    /// Removes a trailing comment, which starts at a `#` surrounded by whitespace.
    pub fn without_comment(self) -> Self {
        let is_comment = |&(at, _): &(usize, &str)| {
            let is_boundary = |c: Option<char>| c.is_none_or(char::is_whitespace);
            is_boundary(self.text[..at].chars().next_back())
                && is_boundary(self.text[at + 1..].chars().next())
        };
        let end = self.text.match_indices('#').find(is_comment);
        self.part(&self.text[..end.map_or(self.text.len(), |(at, _)| at)])
    }

    /// Returns a span for each line.
    pub fn lines(self) -> impl Iterator<Item = Span<'a>> {
        self.text.lines().enumerate().map(move |(index, text)| {
            let column = if index == 0 { self.place.column } else { 1 };
            Span { text, place: Place { line: self.place.line + index, column } }
        })
    }

    /// Splits at the first separator and trims both sides.
    pub fn split_once(self, separator: &str) -> Option<(Self, Self)> {
        let (before, after) = self.text.split_once(separator)?;
        Some((self.part(before).trim(), self.part(after).trim()))
    }

    /// Splits off the first word and trims the rest. Either may be empty.
    pub fn word(self) -> (Self, Self) {
        let text = self.trim();
        let end = text.text.find(char::is_whitespace).unwrap_or(text.text.len());
        let (word, rest) = text.text.split_at(end);
        (text.part(word), text.part(rest).trim())
    }

    /// Splits at the last separator and trims both sides.
    pub fn rsplit_once(self, separator: &str) -> Option<(Self, Self)> {
        let (before, after) = self.text.rsplit_once(separator)?;
        Some((self.part(before).trim(), self.part(after).trim()))
    }

    /// Removes a prefix, ignoring ASCII case, and trims the rest.
    pub fn strip_prefix(self, prefix: &str) -> Option<Self> {
        let (start, rest) = self.text.split_at_checked(prefix.len())?;
        start.eq_ignore_ascii_case(prefix).then(|| self.part(rest).trim())
    }

    /// Removes a suffix and trims the rest.
    pub fn strip_suffix(self, suffix: &str) -> Option<Self> {
        self.text.strip_suffix(suffix).map(|rest| self.part(rest).trim())
    }

    /// Splits at the last unmatched `open` character and trims both sides.
    pub fn split_before_open(self, open: char, close: char) -> Option<(Self, Self)> {
        let mut closed = 0_usize;
        for (at, c) in self.text.char_indices().rev() {
            if c == close {
                closed += 1;
            } else if c == open {
                let Some(left) = closed.checked_sub(1) else {
                    let after = at + c.len_utf8();
                    return Some((self.part(&self.text[..at]).trim(), self.part(&self.text[after..]).trim()));
                };
                closed = left;
            }
        }
        None
    }

    /// Splits at each separator outside parentheses, brackets and braces, and trims the pieces.
    pub fn split(self, separator: char) -> Vec<Self> {
        let mut pieces = Vec::new();
        let mut start = 0;
        let mut depth = 0_usize;
        for (at, c) in self.text.char_indices() {
            match c {
                '(' | '[' | '{' => depth += 1,
                ')' | ']' | '}' => depth = depth.saturating_sub(1),
                _ if c == separator && depth == 0 => {
                    pieces.push(self.part(&self.text[start..at]).trim());
                    start = at + c.len_utf8();
                }
                _ => {}
            }
        }
        pieces.push(self.part(&self.text[start..]).trim());
        pieces
    }

    /// Parses a positive integer.
    pub fn number(self) -> Result<u32, LessonError> {
        // Far below `u32::MAX`, so that counting up from it cannot overflow.
        const MAX: u32 = 999_999;
        let number = self.text.parse().ok().filter(|number| (1..=MAX).contains(number));
        number.ok_or_else(|| self.error("lesson-number", &[("text", self.text.into()), ("max", MAX.into())]))
    }

    /// Creates an error at the start of this span.
    pub fn error(self, key: &str, args: &[(&str, Arg)]) -> LessonError {
        self.place.error(key, args)
    }

    /// Creates an error at the start of this span that quotes its text.
    pub fn quoting_error(self, key: &str) -> LessonError {
        self.error(key, &[("text", self.text.into())])
    }
}
