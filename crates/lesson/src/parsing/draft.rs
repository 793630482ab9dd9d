//! The text of a question or task, which may span several lines and end with facts in braces.

use super::markdown;
use crate::script::expect;
use crate::source::{Place, Span};
use crate::{Catalogue, Expectation, Inline, LessonError};
use text::Notation;

/// Text that may span several lines.
#[derive(Default)]
pub(crate) struct Draft<'a> {
    pub lines: Vec<Span<'a>>,
}

impl<'a> Draft<'a> {
    /// Removes and returns the facts in braces at the end of the text.
    pub fn take_facts(&mut self) -> Option<Span<'a>> {
        let is_alone = self.lines.len() == 1;
        let last = self.lines.last_mut()?;
        let (text, facts) = last.strip_suffix("}")?.split_before_open('{', '}')?;
        // A set such as `{top, mid}` is text. Every expectation contains an operator or two consecutive words.
        let is_set = !facts.text.contains([':', '='])
            && facts.split(',').iter().all(|fact| fact.word().1.text.is_empty());
        if is_set || (is_alone && text.text.trim().is_empty() && !facts.text.contains([':', '='])) {
            return None;
        }
        *last = text;
        Some(facts)
    }

    /// The text as one line.
    pub fn joined(&self) -> String {
        let lines: Vec<&str> = self.lines.iter().map(|line| line.text).collect();
        lines.join(" ").trim().to_owned()
    }

    pub fn read(&self, block: Span<'_>, catalogue: Catalogue) -> Result<Vec<Inline>, LessonError> {
        let place: Place = self.lines.first().map_or(block.place, |line| line.place);
        match self.joined().as_str() {
            "" => Err(place.error("lesson-paragraph", &[])),
            text => Ok(markdown::paragraph(Span { text, place }, catalogue)),
        }
    }
}

/// Parses expectations that are separated by semicolons.
pub(super) fn facts(notation: &Notation<'_>, text: Span<'_>) -> Result<Vec<Expectation>, LessonError> {
    text.split(';').into_iter().map(|fact| expect::parse(notation, fact)).collect()
}
