//! The index of lessons and decks. The build script writes it, so listing lessons does not parse them.

use crate::lesson::{BUILT_IN, BUILT_IN_STARTS, TRANSLATIONS};
use crate::text::{ENGLISH, spoken, words_of};
use std::sync::LazyLock;

/// A built-in lesson or scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The name in URLs, unique among lessons and scenarios.
    pub slug: &'static str,
    /// The title, translated if possible.
    pub title: &'static str,
    /// A one-line description.
    pub summary: &'static str,
    /// The key of the deck that the lesson follows, or `none`.
    pub deck: &'static str,
    /// The lesson's chapter or the scenario's group; empty if there is none.
    pub chapter: &'static str,
    /// Whether this is a scenario, which opens at its end in the sandbox instead of being stepped through.
    pub is_start: bool,
    fails: &'static str,
    /// The key of the lesson's protocol.
    pub protocol: &'static str,
    /// The language tag of the title and summary.
    pub language: &'static str,
    /// The language tag of the text: the current language if there is a translation, and otherwise English.
    pub text_language: &'static str,
}

/// A lecture slide deck.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deck {
    /// The key that identifies the deck in lessons and URLs.
    pub key: &'static str,
    /// The title of the lecture.
    pub title: &'static str,
    /// The author.
    pub by: &'static str,
    /// The number of scenes.
    pub scene_count: u32,
    /// The number of scenes that lessons cover.
    pub covered: u32,
}

static LESSONS: &str = include_str!(concat!(env!("OUT_DIR"), "/lessons.txt"));
static SCENARIOS: &str = include_str!(concat!(env!("OUT_DIR"), "/starts.txt"));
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

/// Returns the lessons in teaching order.
pub fn index() -> impl Iterator<Item = Entry> {
    LESSONS.lines().map(|line| entry(columns(line)))
}

/// Returns the scenarios, ordered by group. Each has its group's key as its chapter.
pub fn starts() -> impl Iterator<Item = Entry> {
    SCENARIOS.lines().map(|line| {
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
    let Some(translation) = words_of(slug) else { return entry };
    let [title, summary, text_language] = self::columns(translation);
    Entry { title, summary, language: spoken(), text_language, ..entry }
}

/// Returns the decks in teaching order.
pub fn decks() -> &'static [Deck] {
    &DECKS
}

/// Splits a line that the build script generated into its columns.
pub(in crate::lesson) fn columns<const N: usize>(line: &'static str) -> [&'static str; N] {
    let mut columns = line.split('\t');
    std::array::from_fn(|_| columns.next().unwrap_or_default())
}

/// Returns the scene ids and the part titles of a lesson.
fn contents(slug: &str) -> [&'static str; 2] {
    let mut rows = include_str!(concat!(env!("OUT_DIR"), "/contents.txt")).lines().map(columns);
    rows.find(|[other, _, _]| *other == slug).map(|[_, scenes, parts]| [scenes, parts]).unwrap_or_default()
}

/// Splits a list at its separators. An empty string has no items.
fn list(text: &'static str, separator: &'static str) -> impl Iterator<Item = &'static str> {
    text.split(separator).filter(|piece| !piece.is_empty())
}

impl Entry {
    /// Finds a lesson or scenario by its slug.
    pub fn find(slug: &str) -> Option<Self> {
        index().chain(starts()).find(|entry| entry.slug == slug)
    }

    /// Returns the keys of the properties that are violated at the end.
    pub fn fails(&self) -> impl Iterator<Item = &'static str> + use<> {
        list(self.fails, ",")
    }

    /// Returns the distinct ids of the scenes that the lesson covers.
    pub fn scenes(&self) -> impl Iterator<Item = &'static str> + use<> {
        list(contents(self.slug)[0], ",")
    }

    /// Returns the titles of the lesson's parts.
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

    /// The number of questions and tasks in the lesson, counted without parsing it.
    pub(crate) fn graded_count(&self) -> usize {
        self.source().unwrap_or_default().lines().filter(|line| ["```ask", "```task"].contains(line)).count()
    }

    /// Returns this entry with a different text language.
    #[must_use]
    pub fn with_text_in(self, tag: &'static str) -> Self {
        Entry { text_language: tag, ..self }
    }

    /// Returns the path of the text relative to the lessons. A translation is in a folder named after its language.
    pub fn path(&self) -> String {
        if self.text_language == ENGLISH {
            return self.slug.to_owned();
        }
        [self.text_language, "/", self.slug].concat()
    }
}

impl Deck {
    /// Returns the ids of the deck's scenes in slide order.
    pub fn scenes(&self) -> impl Iterator<Item = &'static str> + use<> {
        let lines = include_str!(concat!(env!("OUT_DIR"), "/deck_scenes.txt")).lines();
        let key = self.key;
        let line = lines.filter_map(|line| line.split_once('\t')).find(|(deck, _)| *deck == key);
        list(line.map(|(_, scenes)| scenes).unwrap_or_default(), " ")
    }
}
