//! What the catalogue knows about one lesson file. Each part is parsed when it is first needed.

use super::syllabus::CourseFile;
use crate::parsing::front;
use crate::parsing::outline::{self, Outline};
use std::sync::{LazyLock, OnceLock};
use text::content;

/// A lesson file in the catalogue.
pub(super) struct Listing {
    pub slug: &'static str,
    source: Source,
    file: Option<&'static CourseFile>,
    head: OnceLock<Option<Head>>,
    outline: OnceLock<Outline>,
}

enum Source {
    BuiltIn(&'static content::File),
    Course(&'static str),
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
    pub fn built_in(slug: &'static str, file: &'static content::File) -> Self {
        Listing {
            slug,
            source: Source::BuiltIn(file),
            file: None,
            head: OnceLock::new(),
            outline: OnceLock::new(),
        }
    }

    pub fn in_course(slug: &'static str, text: &'static str, file: Option<&'static CourseFile>) -> Self {
        Listing { slug, source: Source::Course(text), file, head: OnceLock::new(), outline: OnceLock::new() }
    }

    /// Returns `None` until the page has downloaded the lesson.
    fn text(&self) -> Option<&'static str> {
        match self.source {
            Source::BuiltIn(file) => file.read(),
            Source::Course(text) => Some(text),
        }
    }

    /// The Markdown source, or an empty stand-in; see [`content`].
    pub fn source(&self) -> &'static str {
        self.text().unwrap_or_default()
    }

    /// Returns `None` if the front matter is invalid.
    pub fn head(&self) -> Option<&Head> {
        let parse = || {
            let start = match self.source {
                Source::BuiltIn(file) => file.head,
                Source::Course(text) => text,
            };
            let front = front::parse(&front::normalize(start), &mut Vec::new()).ok()?;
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
        static STAND_IN: LazyLock<Outline> = LazyLock::new(Outline::default);
        let Some(text) = self.text() else { return &STAND_IN };
        self.outline.get_or_init(|| {
            outline::parse(text, self.head().map_or("", |head| &head.title)).unwrap_or_default()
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
