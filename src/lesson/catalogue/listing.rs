//! What the catalogue knows about one lesson file. Each part is parsed when it is first needed.

use crate::lesson::parsing::front;
use crate::lesson::{Block, Item, Lesson, Order, Wish, parse_current};
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// A lesson file in the catalogue.
pub(super) struct Listing {
    pub slug: &'static str,
    pub source: &'static str,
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

/// The facts that need the whole lesson.
#[derive(Default)]
pub(super) struct Outline {
    /// The prose before the first part.
    pub intro: String,
    /// The title and prose of each part.
    pub parts: Vec<(String, String)>,
    /// The distinct ids of the scenes that the parts cover.
    pub scenes: Vec<String>,
    /// The keys of the properties whose last expectation is `broken`.
    pub violated: Vec<&'static str>,
    /// The number of questions and tasks.
    pub graded_count: usize,
}

impl Listing {
    pub fn new(slug: &'static str, source: &'static str) -> Self {
        Listing { slug, source, head: OnceLock::new(), outline: OnceLock::new() }
    }

    /// Returns `None` if the front matter is invalid.
    pub fn head(&self) -> Option<&Head> {
        let parse = || {
            let front = front::parse(&front::normalize(self.source), &mut Vec::new()).ok()?;
            Some(Head {
                title: front.title,
                summary: front.summary,
                deck: front.deck.map(|deck| deck.key),
                chapter: front.chapter.unwrap_or_default(),
                protocol: front.setup.key(),
            })
        };
        self.head.get_or_init(parse).as_ref()
    }

    pub fn outline(&self) -> &Outline {
        self.outline
            .get_or_init(|| parse_current(self.slug, self.source).map(Outline::of).unwrap_or_default())
    }
}

impl Outline {
    fn of(lesson: Lesson) -> Self {
        let mut outline = Outline { intro: plain(lesson.intro.iter()), ..Outline::default() };
        let mut holds = BTreeMap::new();
        for part in lesson.parts {
            for line in part.items.iter().flat_map(Item::lines) {
                if let Order::Expect(expectation) = &line.order
                    && let Wish::Property(property, verdict) = expectation.wish
                {
                    holds.insert(property.key(), verdict);
                }
            }
            for scene in part.scenes {
                if !outline.scenes.contains(&scene) {
                    outline.scenes.push(scene);
                }
            }
            outline.graded_count += part.items.iter().filter(|item| item.is_graded()).count();
            let prose =
                part.items.iter().filter_map(|item| if let Item::Prose(it) = item { Some(it) } else { None });
            outline.parts.push((part.title, plain(prose)));
        }
        outline.violated = holds.into_iter().filter(|(_, holds)| !holds).map(|(key, _)| key).collect();
        outline
    }
}

fn plain<'a>(blocks: impl Iterator<Item = &'a Block>) -> String {
    blocks.map(Block::plain).collect::<Vec<_>>().join(" ")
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
