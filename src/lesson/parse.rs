//! Parses a lesson's source text.

use super::markdown::{Fence, Piece};
use super::source::Placed;
use super::{Deck, Item, Lesson, LessonError, Part, ask, figure, front, markdown, syntax};
use crate::text::Notation;

/// The longest lesson, in bytes. A lecture's notes are a tenth of it; more is some other file, dropped by mistake.
const LENGTH_MAX: usize = 100_000;

/// Reads a lesson. Whatever the source holds, the answer is a lesson or what is wrong with it and where.
pub fn parse(slug: &str, source: &str) -> Result<Lesson, LessonError> {
    read(slug, source, &mut Vec::new())
}

/// The parts of a lesson that are ignored or ambiguous, such as unknown keys.
pub fn warnings(source: &str) -> Vec<LessonError> {
    const WARNINGS_MAX: usize = 20;
    let mut warnings = Vec::new();
    drop(read("", source, &mut warnings));
    warnings.sort_by_key(|warning| warning.line);
    warnings.truncate(WARNINGS_MAX);
    warnings
}

/// Whether a file is meant to be a lesson, rather than a run or a trace.
pub fn is_lesson(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}').trim_start();
    text.starts_with("---") || !text.starts_with('{') && text.contains("\n```")
}

fn read(slug: &str, source: &str, warnings: &mut Vec<LessonError>) -> Result<Lesson, LessonError> {
    if source.len() > LENGTH_MAX {
        return Err(Placed::within(source, 0..0).error("lesson-too-long", &[]));
    }
    let source = &source.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
    let front = front::parse(source, warnings)?;
    let notation = Notation { setup: &front.setup, terms: front.terms };
    let untitled =
        || Part { title: front.title.clone(), scenes: Vec::new(), items: Vec::new(), notes: String::new() };
    let (mut intro, mut parts) = (Vec::new(), Vec::new());
    for piece in markdown::parse(Placed::within(source, front.end..source.len()), warnings)? {
        match piece {
            Piece::Heading(place, text) => {
                parts.push(heading(untitled(), place, &text, front.deck, warnings));
            }
            Piece::Prose(block) => match parts.last_mut() {
                Some(part) => part.items.push(Item::Prose(block)),
                None => intro.push(block),
            },
            Piece::Fence(content, fence) => {
                let mut part = parts.pop().unwrap_or_else(untitled);
                match fence {
                    Fence::Run => part.items.push(Item::Run(syntax::parse(&notation, content)?)),
                    Fence::Ask => part.items.push(Item::Ask(ask::parse(&notation, content)?)),
                    Fence::Figure => part.items.push(Item::Figure(figure::parse(content)?)),
                    Fence::Notes => part.notes.extend([content.text.trim(), "\n"]),
                }
                parts.push(part);
            }
        }
    }
    if parts.is_empty() {
        parts.push(untitled());
    }
    let front::Front { title, deck, chapter, summary, setup, terms, beside, .. } = front;
    Ok(Lesson { slug: slug.to_owned(), title, deck, chapter, summary, setup, terms, beside, intro, parts })
}

/// Gives a section its title. Braces at the end hold scenes of the deck or an anchor; otherwise they are text.
fn heading(
    mut part: Part,
    place: Placed<'_>,
    mut text: &str,
    deck: Option<&Deck>,
    warnings: &mut Vec<LessonError>,
) -> Part {
    if let Some((title, braced)) = text.strip_suffix('}').and_then(|text| text.rsplit_once('{')) {
        let ids = braced.split(',').map(str::trim);
        match deck.map(|deck| ids.clone().find(|id| deck.scenes().all(|scene| scene != *id))) {
            _ if braced.starts_with(['#', '.']) => text = title,
            Some(None) => (text, part.scenes) = (title, ids.map(str::to_owned).collect()),
            Some(Some(stray)) => {
                warnings.push(place.error("lesson-unknown-scene", &[("text", stray.into())]));
            }
            None => {}
        }
    }
    if !text.trim().is_empty() {
        text.trim().clone_into(&mut part.title);
    }
    part
}
