//! The links and pictures in a lesson, which a course folder must supply.

use super::parsing::markdown::{self, Findings, Piece, is_safe};
use super::parsing::structure::Fence;
use super::parsing::{comments, front, yaml};
use super::source::Span;
use super::{Catalogue, Place};

/// A link or a picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reference {
    /// The destination, as written.
    pub to: String,
    /// Whether it is written as a picture, `![…](…)`.
    pub is_picture: bool,
    /// The position in the source.
    pub place: Place,
    pub syntax: ReferenceSyntax,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReferenceSyntax {
    Markdown,
    /// `[[note]]` or `![[picture.png]]`
    Wiki,
    /// `<img src="picture.png">`
    Html,
}

/// Returns the links and pictures in a lesson's prose, questions and tasks, in order.
pub fn references(source: &str) -> Vec<Reference> {
    let mut references = survey(source).references;
    references.retain(|reference| is_safe(&reference.to));
    references
}

/// Reads a lesson's prose, including that of its questions and tasks.
pub(super) fn survey(source: &str) -> Findings {
    let source = front::normalize(source);
    let body = Span::within(&source, yaml::read(&source).map_or(0, |(_, end)| end)..source.len());
    let text = comments::remove(body, &mut Vec::new());
    let mut found = Findings::default();
    for piece in
        markdown::parse(Span { text: &text, ..body }, Catalogue::default(), &mut found).unwrap_or_default()
    {
        if let Piece::Fence(content, Fence::Ask | Fence::Task) = piece {
            for line in content.lines() {
                markdown::parse(line.trim(), Catalogue::default(), &mut found).ok();
            }
        }
    }
    found.references.sort_by_cached_key(|reference| reference.place.line);
    found
}
