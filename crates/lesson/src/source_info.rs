//! A lesson file as the command sees it when it publishes a course.
//!
//! The command resolves each of the file's references from its own folder, and the parser looks the results up in the
//! syllabus.

use super::lecture::is_lecture;
use super::parsing::{comments, front, structure, yaml};
use super::references::survey;
use super::source::Span;
use super::{LessonError, Reference};
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default)]
pub struct SourceInfo {
    /// The front matter, including the keys of other tools. The items of a list are joined with semicolons.
    pub metadata: BTreeMap<String, String>,
    /// Whether the file has neither a cluster nor a script.
    pub is_note: bool,
    pub is_lecture: bool,
    /// All links and pictures, whatever their scheme.
    pub references: Vec<Reference>,
    /// The text of each heading that ends with `{#id}`, by its id.
    pub heading_ids: BTreeMap<String, String>,
}

impl SourceInfo {
    /// Splits a source into its front matter, which may be empty, and its body. Both have `\n` as their line ending.
    pub fn split(source: &str) -> (String, String) {
        let mut front_matter = front::normalize(source);
        let body = front_matter.split_off(yaml::read(&front_matter).map_or(0, |(_, end)| end));
        (front_matter, body)
    }

    /// Removes the comments from a body, and warns about those that are never closed. Lines keep their numbers.
    pub fn without_comments(body: &str, warnings: &mut Vec<LessonError>) -> String {
        comments::remove(Span::within(body, 0..body.len()), warnings)
    }

    pub fn read(source: &str) -> Self {
        let source = front::normalize(source);
        let (pairs, end) = yaml::read(&source).unwrap_or_default();
        let body = comments::remove(Span::within(&source, end..source.len()), &mut Vec::new());
        let front = front::parse(&source, &mut Vec::new()).ok();
        let found = survey(&source);
        let has_nodes = pairs.iter().any(|pair| ["proposers", "acceptors", "servers"].contains(&&*pair.key));
        SourceInfo {
            is_lecture: is_lecture(&source),
            metadata: pairs.into_iter().filter_map(|pair| Some((pair.key, pair.value?))).collect(),
            is_note: front
                .as_ref()
                .map_or_else(|| !has_nodes && !structure::has_script(&body), |front| front.is_note),
            references: found.references,
            heading_ids: found.heading_ids,
        }
    }
}
