//! The lines of a `run` block: commands, expectations and `given` states.

use super::command::Command;
use super::expect::Expectation;
use super::synonyms::first_word;
use super::{expect, given, syntax};
use crate::LessonError;
use crate::source::{Place, Span};
use text::Notation;

/// A line of a `run` block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The position in the source.
    pub place: Place,
    /// The parsed instruction.
    pub order: Order,
}

impl Line {
    /// The number of stops that the line adds to its lesson.
    pub(crate) fn stop_count(&self) -> usize {
        match &self.order {
            Order::Do(commands) if self.order.is_step() => commands.len(),
            _ => 0,
        }
    }
}

/// The instruction on one line of a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// Runs commands in sequence, one for each node that the line lists.
    Do(Vec<Command>),
    /// Asserts a condition on the current state.
    Expect(Expectation),
    /// Decides the most recent question at this point.
    Answer,
}

impl Order {
    pub(crate) fn starts_group(&self) -> bool {
        matches!(self, Order::Do(commands) if commands[..] == [Command::Together])
    }

    /// Whether the reader steps through this line.
    pub(crate) fn is_step(&self) -> bool {
        !self.starts_group()
            && matches!(self, Order::Do(commands) if !matches!(commands[..], [Command::Given(_)]))
    }
}

/// The lines of a script that are not blank or comments.
fn instructions(block: Span<'_>) -> impl Iterator<Item = Span<'_>> {
    let lines = block.lines().map(|line| line.without_comment().trim());
    lines.filter(|line| !line.text.is_empty() && !line.text.starts_with('#') && !line.text.starts_with("//"))
}

/// Writes a script without its comments. It needs the cluster to tell a value such as `#1` from a comment.
pub(crate) fn without_comments(notation: Option<&Notation<'_>>, block: Span<'_>) -> String {
    let is_valid = |line| notation.is_some_and(|notation| parse_line(notation, line).is_ok());
    let mut script = String::new();
    for line in instructions(block) {
        let (code, _) =
            line.split_once(" #").filter(|_| !is_given(notation, line) && !is_valid(line)).unzip();
        script.extend([code.unwrap_or(line).text, "\n"]);
    }
    script
}

fn is_given(notation: Option<&Notation<'_>>, line: Span<'_>) -> bool {
    let (word, _) = line.word();
    word.is("given") && notation.is_some_and(|notation| notation.setup.node_named(word.text).is_none())
}

/// Parses the content of a `run` block.
pub(crate) fn parse(notation: &Notation<'_>, block: Span<'_>) -> Result<Vec<Line>, LessonError> {
    let lines: Vec<_> = instructions(block).collect();
    let is_given = |line: &Span<'_>| is_given(Some(notation), *line);
    lines
        .chunk_by(|a, b| is_given(a) && is_given(b))
        .map(|group| match group[0] {
            line if is_given(&line) => {
                let events = given::parse(notation, line.place, group.iter().map(|line| line.word().1))?
                    .events(line.place)?;
                Ok(Line { place: line.place, order: Order::Do(vec![Command::Given(events)]) })
            }
            // A value may contain `#1`, so ` #` starts a comment only if the whole line does not parse.
            line => parse_line(notation, line).or_else(|error| {
                line.split_once(" #").map_or(Err(error), |(code, _)| parse_line(notation, code))
            }),
        })
        .collect()
}

fn parse_line(notation: &Notation<'_>, text: Span<'_>) -> Result<Line, LessonError> {
    let order = match text.word() {
        (word, rest) if first_word(notation, word) == "expect" => {
            Order::Expect(expect::parse(notation, rest)?)
        }
        _ if text.is("answer") => Order::Answer,
        _ if text.is("together") => Order::Do(vec![Command::Together]),
        (word, rest) if first_word(notation, word) == "wait" && rest.word().0.is("until") => {
            Order::Do(vec![Command::Clock(expect::claim::time::wait_until(notation, rest.word().1)?)])
        }
        _ => Order::Do(syntax::commands(notation, text)?),
    };
    Ok(Line { place: text.place, order })
}
