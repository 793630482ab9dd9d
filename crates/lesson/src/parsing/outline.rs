//! Parses what the catalogue shows and searches. It skips most scripts and questions, which take three quarters of the time.

use super::file::split_heading;
use super::markdown::{self, Findings, Piece};
use super::structure::{Fence, fence_id};
use super::{comments, front, task};
use crate::script::line;
use crate::source::Span;
use crate::{Catalogue, Condition, LessonError, Line, Order};
use std::collections::BTreeMap;
use text::Notation;

#[derive(Default)]
pub(crate) struct Outline {
    /// The titles of the parts.
    pub parts: Vec<String>,
    /// The blocks of prose, each with the index of its part. The introduction has none.
    pub passages: Vec<(Option<usize>, String)>,
    /// The distinct ids of the scenes that the parts cover.
    pub scenes: Vec<String>,
    /// The keys of the properties whose last expectation is `broken`.
    pub violated: Vec<&'static str>,
    /// An entry for each question and task, with the id that its author has given it.
    pub graded_ids: Vec<Option<String>>,
}

pub(crate) fn parse(source: &str, lesson_title: &str) -> Result<Outline, LessonError> {
    let source = front::normalize(source);
    let warnings = &mut Vec::new();
    let front = front::parse(&source, warnings)?;
    let notation = Notation { setup: &front.setup, terms: front.terms };
    let mut outline = Outline::default();
    let mut holds = BTreeMap::new();
    let body = Span::within(&source, front.end..source.len());
    let text = comments::remove(body, warnings);
    for piece in
        markdown::parse(Span { text: &text, ..body }, Catalogue::default(), &mut Findings::default())?
    {
        match piece {
            Piece::Heading(place, text) => {
                let (title, scenes) = split_heading(place, &text, front.deck, warnings);
                outline.parts.push(title.unwrap_or(lesson_title).to_owned());
                for scene in scenes {
                    if !outline.scenes.contains(&scene) {
                        outline.scenes.push(scene);
                    }
                }
            }
            Piece::Prose(block) => outline.passages.push((outline.parts.len().checked_sub(1), block.plain())),
            Piece::Fence(content, fence) => {
                if outline.parts.is_empty() {
                    outline.parts.push(lesson_title.to_owned());
                }
                match fence {
                    Fence::Run => holds.extend(content.lines().filter_map(|line| verdict(&notation, line))),
                    Fence::Task if !task::has_goal(content) => {}
                    Fence::Ask | Fence::Task => {
                        outline.graded_ids.push(fence_id(&source, content).map(str::to_owned));
                    }
                    Fence::Figure | Fence::Notes => {}
                }
            }
        }
    }
    outline.violated = holds.into_iter().filter(|(_, holds)| !holds).map(|(key, _)| key).collect();
    Ok(outline)
}

/// Returns the key of the property that a line is about, and whether the line expects it to hold.
fn verdict(notation: &Notation<'_>, text: Span<'_>) -> Option<(&'static str, bool)> {
    // Such a line has three words, and neither a field nor a message.
    let words = text.text.split_whitespace().take_while(|word| !word.starts_with('#'));
    if words.clone().count() != 3 || words.clone().any(|word| word.contains([':', '=', '>'])) {
        return None;
    }
    match &line::parse(notation, text).ok()?[..] {
        [Line { order: Order::Expect(expectation), .. }] => match expectation.condition {
            Condition::Property(property, holds) => Some((property.key(), holds)),
            _ => None,
        },
        _ => None,
    }
}
