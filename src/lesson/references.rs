//! The links and pictures in a lesson, which a course folder must supply.

use super::Place;
use super::parsing::dollars::{mask, unmask};
use super::parsing::markdown::{Fence, OPTIONS, is_safe, language};
use super::parsing::{front, yaml};
use super::source::Span;
use pulldown_cmark::{Event, LinkType, Parser, Tag, TagEnd};

/// A link or a picture.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reference {
    /// The destination, as written.
    pub to: String,
    /// Whether it is written as a picture, `![…](…)`.
    pub is_picture: bool,
    /// The position in the source.
    pub place: Place,
}

/// Returns the links and pictures in a lesson's prose, questions and tasks, in order.
pub fn references(source: &str) -> Vec<Reference> {
    let source = front::normalize(source);
    let start = yaml::read(&source).map_or(0, |(_, end)| end);
    find(Span::within(&source, start..source.len()))
}

fn find(text: Span<'_>) -> Vec<Reference> {
    let (mut found, mut is_in_question) = (Vec::new(), false);
    for (event, range) in Parser::new_ext(&mask(text.text, OPTIONS), OPTIONS).into_offset_iter() {
        let span = || text.part(&text.text[range.clone()]);
        let is_picture = matches!(event, Event::Start(Tag::Image { .. }));
        match event {
            Event::Start(Tag::Link { dest_url, link_type, .. } | Tag::Image { dest_url, link_type, .. })
                if link_type != LinkType::Email && is_safe(&dest_url) =>
            {
                found.push(Reference { to: unmask(&dest_url), is_picture, place: span().place });
            }
            Event::Start(Tag::CodeBlock(kind)) => {
                is_in_question = matches!(language(&kind).parse(), Ok(Fence::Ask | Fence::Task));
            }
            Event::End(TagEnd::CodeBlock) => is_in_question = false,
            Event::Text(_) if is_in_question => {
                found.extend(span().lines().flat_map(|line| find(line.trim())));
            }
            _ => {}
        }
    }
    found
}
