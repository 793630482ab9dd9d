//! What the catalogue knows about one lesson file. Each part is parsed when it is first needed.

use super::syllabus::CourseFile;
use crate::lesson::parsing::front;
use crate::lesson::parsing::outline::{self, Outline};
use std::sync::OnceLock;

/// A lesson file in the catalogue.
pub(super) struct Listing {
    pub slug: &'static str,
    pub source: &'static str,
    file: Option<&'static CourseFile>,
    head: OnceLock<Option<Head>>,
    outline: OnceLock<Outline>,
}

/// The front matter, which is enough to list a lesson.
pub(super) struct Head {
    pub title: String,
    pub summary: String,
    pub deck: Option<&'static str>,
    pub chapter: String,
    pub protocol: &'static str,
}

impl Listing {
    pub fn new(slug: &'static str, source: &'static str) -> Self {
        Listing { slug, source, file: None, head: OnceLock::new(), outline: OnceLock::new() }
    }

    pub fn in_course(self, file: Option<&'static CourseFile>) -> Self {
        Listing { file, ..self }
    }

    /// Returns `None` if the front matter is invalid.
    pub fn head(&self) -> Option<&Head> {
        let parse = || {
            let front = front::parse(&front::normalize(self.source), &mut Vec::new()).ok()?;
            Some(Head {
                title: front
                    .title
                    .unwrap_or_else(|| self.file.map_or(self.slug, |file| &file.name).to_owned()),
                summary: front.summary,
                deck: front.deck.map(|deck| deck.key),
                chapter: front
                    .chapter
                    .or_else(|| self.file.map(|file| file.chapter.clone()))
                    .unwrap_or_default(),
                protocol: front.setup.key(),
            })
        };
        self.head.get_or_init(parse).as_ref()
    }

    pub fn outline(&self) -> &Outline {
        self.outline.get_or_init(|| {
            outline::parse(self.source, self.head().map_or("", |head| &head.title)).unwrap_or_default()
        })
    }
}

impl PartialEq for Listing {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Eq for Listing {}

impl std::fmt::Debug for Listing {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.slug)
    }
}
