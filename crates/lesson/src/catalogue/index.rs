//! The index of lessons and scenarios.

use super::library::{LESSONS, SCENARIOS, TRANSLATIONS};
use super::listing::Listing;
use super::site::Catalogue;
use text::{ENGLISH, current_language, phrase};

/// A lesson or scenario in the catalogue.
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
    listing: &'static Listing,
    is_own: bool,
    /// The key of the lesson's protocol.
    pub protocol: &'static str,
    /// The language tag of the title and summary. It is empty, like that of the text, for a course's own lesson.
    pub language: &'static str,
    /// The language tag of the text: the current language if there is a translation, and otherwise English.
    pub text_language: &'static str,
}

fn find(listings: &'static [Listing], slug: &str) -> Option<&'static Listing> {
    listings.iter().find(|listing| listing.slug == slug)
}

fn translation(tag: &str, slug: &str) -> Option<&'static Listing> {
    TRANSLATIONS.iter().find(|(listing, own)| (*own, listing.slug) == (tag, slug)).map(|(listing, _)| listing)
}

impl Catalogue {
    /// Returns the lessons in teaching order: the course's own, and then the built-in ones that the site includes.
    pub fn lessons(self) -> impl Iterator<Item = Entry> {
        let is_listed = move |listing: &&Listing| {
            !self.replaces(listing) && self.syllabus().is_none_or(|course| course.lists(listing.slug))
        };
        self.own.iter().map(Entry::of).chain(LESSONS.iter().filter(is_listed).map(Entry::built_in))
    }

    /// Returns the built-in lessons that the site offers in their usual place.
    pub fn offered(self) -> impl Iterator<Item = Entry> {
        self.lessons().filter(move |entry| !entry.is_own() && self.offers(entry.slug))
    }

    /// Returns the scenarios, ordered by group. Each has its group's key as its chapter.
    pub fn scenarios(self) -> impl Iterator<Item = Entry> {
        SCENARIOS.iter().filter(move |(scenario, _)| !self.replaces(scenario)).map(Entry::scenario)
    }

    /// Finds a lesson or scenario by its slug. It also finds the built-in lessons that a course leaves out, so that
    /// links to them keep working.
    pub fn find(self, slug: &str) -> Option<Entry> {
        let scenario = || SCENARIOS.iter().find(|(listing, _)| listing.slug == slug);
        (find(self.own, slug).map(Entry::of))
            .or_else(|| find(&LESSONS, slug).map(Entry::built_in))
            .or_else(|| scenario().map(Entry::scenario))
    }

    /// A course's lesson replaces the built-in one with its name.
    fn replaces(self, listing: &Listing) -> bool {
        find(self.own, listing.slug).is_some()
    }
}

impl Entry {
    fn of(listing: &'static Listing) -> Self {
        let head = listing.head();
        Entry {
            slug: listing.slug,
            title: head.map_or(listing.slug, |head| &head.title),
            summary: head.map_or("", |head| &head.summary),
            deck: head.and_then(|head| head.deck).unwrap_or("none"),
            chapter: head.map_or("", |head| &head.chapter),
            is_start: false,
            listing,
            is_own: true,
            protocol: head.map_or("", |head| head.protocol),
            language: "",
            text_language: "",
        }
    }

    fn built_in(listing: &'static Listing) -> Self {
        let entry = Entry::of(listing);
        let chapter = phrase(entry.chapter).unwrap_or(entry.chapter);
        let entry = Entry { chapter, is_own: false, language: ENGLISH, text_language: ENGLISH, ..entry };
        let language = current_language();
        if let Some(head) = translation(language, entry.slug).and_then(Listing::head) {
            return Entry {
                title: &head.title,
                summary: &head.summary,
                language,
                text_language: language,
                ..entry
            };
        }
        match phrase(entry.slug).and_then(|words| words.split_once('\t')) {
            Some((title, summary)) => Entry { title, summary, language, ..entry },
            None => entry,
        }
    }

    fn scenario((listing, group): &'static (Listing, &'static str)) -> Self {
        Entry { chapter: group, is_start: true, ..Entry::built_in(listing) }
    }

    /// Whether the lesson comes from a course folder.
    pub fn is_own(&self) -> bool {
        self.is_own
    }

    /// Returns the keys of the properties that are violated at the end.
    pub fn fails(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.text().outline().violated.iter().copied()
    }

    /// Returns the distinct ids of the scenes that the lesson covers.
    pub fn scenes(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.text().outline().scenes.iter().map(String::as_str)
    }

    /// Returns the titles of the lesson's parts.
    pub fn parts(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.text().outline().parts.iter().map(String::as_str)
    }

    /// Returns each block of prose, after the title of its part. The introduction's is empty.
    pub fn passages(&self) -> impl Iterator<Item = (&'static str, &'static str)> + use<> {
        let outline = self.text().outline();
        outline
            .passages
            .iter()
            .map(|(part, prose)| (part.map_or("", |part| &outline.parts[part]), prose.as_str()))
    }

    /// The file in [`Entry::text_language`].
    fn text(&self) -> &'static Listing {
        translation(self.text_language, self.slug).unwrap_or(self.listing)
    }

    /// The Markdown source in [`Entry::text_language`].
    pub fn source(&self) -> &'static str {
        self.text().source()
    }

    /// The number of questions and tasks in the lesson.
    pub fn graded_count(&self) -> usize {
        self.text().outline().graded_ids.len()
    }

    /// The id that the author has given the question or task at this position.
    pub fn graded_id(&self, position: usize) -> Option<&'static str> {
        self.text().outline().graded_ids.get(position)?.as_deref()
    }

    /// Returns the path of the text relative to the lessons. A translation is in a folder named after its language.
    pub fn path(&self) -> String {
        if ["", ENGLISH].contains(&self.text_language) {
            return self.slug.to_owned();
        }
        [self.text_language, "/", self.slug].concat()
    }
}
