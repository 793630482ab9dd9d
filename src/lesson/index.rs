//! The index of lessons and decks. The build script writes it, so listing lessons does not parse them.

use super::{BUILT_IN, BUILT_IN_STARTS, TRANSLATIONS};
use crate::text::{ENGLISH, spoken, words_of};
use std::sync::LazyLock;

/// A built-in lesson or scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Its key in links; no lesson and no start have the same.
    pub slug: &'static str,
    /// Its title.
    pub title: &'static str,
    /// One line about it.
    pub summary: &'static str,
    /// The key of the deck that it follows, or `none`.
    pub deck: &'static str,
    /// The chapter of the deck that it belongs to, or the group of starts; empty for none.
    pub chapter: &'static str,
    /// Whether it is a start: opened at its end in the sandbox, not stepped through.
    pub is_start: bool,
    fails: &'static str,
    /// The key of the lesson's protocol.
    pub protocol: &'static str,
    /// The tag of the language in which its title and its line are.
    pub language: &'static str,
    /// The tag of the language in which its text is: the one that is spoken, if there is a translation.
    pub text_language: &'static str,
}

/// A lecturer's deck of slides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deck {
    /// Its key in lessons and links.
    pub key: &'static str,
    /// Its title.
    pub title: &'static str,
    /// Whose it is.
    pub by: &'static str,
    /// How many scenes it has.
    pub scene_count: u32,
    /// How many of them the lessons cover.
    pub covered: u32,
}

static LESSONS: &str = include_str!(concat!(env!("OUT_DIR"), "/lessons.txt"));
static STARTS: &str = include_str!(concat!(env!("OUT_DIR"), "/starts.txt"));
static DECKS: LazyLock<Vec<Deck>> = LazyLock::new(|| {
    let decks = include_str!(concat!(env!("OUT_DIR"), "/decks.txt"));
    decks
        .lines()
        .map(|line| {
            let [key, title, by, scenes, covered] = columns(line);
            let count = |digits: &str| digits.parse().unwrap_or_default();
            Deck { key, title, by, scene_count: count(scenes), covered: count(covered) }
        })
        .collect()
});

/// The lessons, in the order in which they are taught.
pub fn index() -> impl Iterator<Item = Entry> {
    LESSONS.lines().map(|line| entry(columns(line)))
}

/// The starts, group by group. Each has its group's key as its chapter.
pub fn starts() -> impl Iterator<Item = Entry> {
    STARTS.lines().map(|line| {
        let (group, line) = line.split_once('\t').unwrap_or_default();
        Entry { chapter: group, is_start: true, ..entry(columns(line)) }
    })
}

fn entry(columns: [&'static str; 7]) -> Entry {
    let [slug, deck, chapter, title, summary, fails, protocol] = columns;
    let (language, text_language) = (ENGLISH, ENGLISH);
    let entry = Entry {
        slug,
        title,
        summary,
        deck,
        chapter,
        is_start: false,
        fails,
        protocol,
        language,
        text_language,
    };
    let entry = Entry { chapter: words_of(chapter).unwrap_or(chapter), ..entry };
    let Some(words) = words_of(slug) else { return entry };
    let [title, summary, text_language] = self::columns(words);
    Entry { title, summary, language: spoken(), text_language, ..entry }
}

/// The decks, in the order in which they are taught.
pub fn decks() -> &'static [Deck] {
    &DECKS
}

/// The columns of a line, which the build script has written.
pub(super) fn columns<const N: usize>(line: &'static str) -> [&'static str; N] {
    let mut columns = line.split('\t');
    std::array::from_fn(|_| columns.next().unwrap_or_default())
}

/// The scene ids and the part titles of a lesson.
fn contents(slug: &str) -> [&'static str; 2] {
    let mut rows = include_str!(concat!(env!("OUT_DIR"), "/contents.txt")).lines().map(columns);
    rows.find(|[of, _, _]| *of == slug).map(|[_, scenes, parts]| [scenes, parts]).unwrap_or_default()
}

/// The pieces between separators; none of nothing.
fn list(text: &'static str, separator: &'static str) -> impl Iterator<Item = &'static str> {
    text.split(separator).filter(|piece| !piece.is_empty())
}

impl Entry {
    /// The lesson or start with this name in addresses.
    pub fn find(slug: &str) -> Option<Self> {
        index().chain(starts()).find(|entry| entry.slug == slug)
    }

    /// The properties, by key, that are broken when it ends.
    pub fn fails(&self) -> impl Iterator<Item = &'static str> + use<> {
        list(self.fails, ",")
    }

    /// The ids of the scenes that it covers, each once.
    pub fn scenes(&self) -> impl Iterator<Item = &'static str> + use<> {
        list(contents(self.slug)[0], ",")
    }

    /// The titles of its parts.
    pub fn parts(&self) -> impl Iterator<Item = &'static str> + use<> {
        list(contents(self.slug)[1], " // ")
    }

    /// The Markdown source in [`Entry::text_language`].
    pub(crate) fn source(&self) -> Option<&'static str> {
        let translations = TRANSLATIONS.iter().filter(|(tag, ..)| *tag == self.text_language);
        let english = BUILT_IN.iter().chain(BUILT_IN_STARTS).copied();
        let mut sources = translations.map(|&(_, slug, source)| (slug, source)).chain(english);
        sources.find(|(slug, _)| *slug == self.slug).map(|(_, source)| source)
    }

    /// The same with its text in another language.
    #[must_use]
    pub fn with_text_in(self, tag: &'static str) -> Self {
        Entry { text_language: tag, ..self }
    }

    /// Where its text lies among those of lessons: a translation in a folder of its language.
    pub fn path(&self) -> String {
        if self.text_language == ENGLISH {
            return self.slug.to_owned();
        }
        [self.text_language, "/", self.slug].concat()
    }
}

impl Deck {
    /// The ids of its scenes, in the order of the slides.
    pub fn scenes(&self) -> impl Iterator<Item = &'static str> + use<> {
        let lines = include_str!(concat!(env!("OUT_DIR"), "/deck_scenes.txt")).lines();
        let key = self.key;
        let line = lines.filter_map(|line| line.split_once('\t')).find(|(deck, _)| *deck == key);
        list(line.map(|(_, scenes)| scenes).unwrap_or_default(), " ")
    }
}
