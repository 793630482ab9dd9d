//! The home page: the catalogue of decks, lessons and scenarios, with reading progress and search results.

use super::search::Search;
use crate::app::storage::progress::Reached;
use crate::app::{Progress, Route};
use crate::lesson::{Catalogue, Deck, Entry, decks};
use crate::protocol::saturating_u32;
use crate::text::{current_language, say};

/// The contents of the home page.
#[derive(Clone, Debug, PartialEq)]
pub struct Home {
    /// The title and route of the lesson to resume, if the user left one unfinished.
    pub resume: Option<(&'static str, Route)>,
    /// The decks, followed by the lessons that belong to no deck. A search omits decks with no matches.
    pub decks: Vec<DeckView>,
    /// The sandbox scenarios, by group. A search omits those that do not match.
    pub starts: Vec<StartGroup>,
    /// The number of lessons and scenarios that match, or `None` if there is no query.
    pub found: Option<(u32, u32)>,
}

/// The slug of the lesson that a first visit begins with.
pub const FIRST_LESSON: &str = "first-minute";

/// A group of related scenarios.
#[derive(Clone, Debug, PartialEq)]
pub struct StartGroup {
    /// The group's catalogue key, without the `starts-` prefix.
    pub key: &'static str,
    /// The scenarios in this group.
    pub starts: Vec<HomeEntry>,
}

/// The key of the group of clusters that have no prepared run.
const CLUSTER_GROUP: &str = "by-hand";

/// The clusters in that group, as pairs of a key and a URL query.
const CLUSTERS: [(&str, &str); 6] = [
    ("two-proposers", "proposers=foo:1,bar:2&acceptors=3&learners=1"),
    ("five-acceptors", "proposers=foo:1,bar:2&acceptors=5&learners=2&rejections=answered"),
    ("told-by-proposer", "proposers=foo:8,bar:9&acceptors=3&learners=3&learning=proposer"),
    ("servers", SERVERS),
    ("crowd", "proposers=foo:1,bar:2,baz:3&acceptors=9&learners=1&eager=yes"),
    ("split-quorums", "proposers=foo:1,bar:2&acceptors=4&learners=1&quorums=2,2"),
];

/// A deck and its lessons.
#[derive(Clone, Debug, PartialEq)]
pub struct DeckView {
    /// The deck, or `None` for the lessons that follow no deck.
    pub deck: Option<&'static Deck>,
    /// The deck's chapters, in lesson order.
    pub chapters: Vec<Chapter>,
}

/// A group of related lessons.
#[derive(Clone, Debug, PartialEq)]
pub struct Chapter {
    /// The chapter's title, or an empty string for lessons outside any chapter.
    pub title: &'static str,
    /// The chapter's lessons, in order.
    pub lessons: Vec<HomeEntry>,
}

/// A lesson or scenario in the catalogue.
#[derive(Clone, Debug, PartialEq)]
pub struct HomeEntry {
    /// The displayed title.
    pub title: String,
    /// A one-line summary.
    pub summary: String,
    /// The route that opens the entry.
    pub route: Route,
    /// The reading progress, or `None` for a scenario.
    pub reading: Option<Reading>,
    /// Descriptions of the violations in its final state.
    pub fails: Vec<String>,
    /// The heading of the section that matched the search, if the match is in neither the title nor the summary.
    pub part: Option<&'static str>,
    /// The language tags of the title and summary, and of the body text.
    pub languages: [&'static str; 2],
}

/// The user's progress through a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    /// Not started.
    New,
    /// Started but not finished.
    Begun,
    /// Finished.
    Done,
}

impl Home {
    /// Returns the entries, with matches in the title first and matches in the prose last. The site's own course comes before
    /// the rest.
    pub fn ranked(&self, catalogue: Catalogue, query: &str) -> Vec<&HomeEntry> {
        let search = Search::new(query);
        let mut entries: Vec<_> = self.entries().collect();
        entries.sort_by_cached_key(|entry| {
            let is_in_course = entry.route.slug().is_some_and(|slug| catalogue.is_in_course(slug));
            (
                !is_in_course,
                !search.is_in(&[&entry.title]),
                !search.is_in(&[&entry.title, &entry.summary]),
                entry.part.is_some(),
            )
        });
        entries
    }

    /// Returns all listed lessons and scenarios, in order.
    pub fn entries(&self) -> impl Iterator<Item = &HomeEntry> {
        let lessons = self.decks.iter().flat_map(DeckView::lessons);
        lessons.chain(self.starts.iter().flat_map(|group| &group.starts))
    }
}

impl DeckView {
    /// Returns the lessons of all chapters, in order.
    pub fn lessons(&self) -> impl Iterator<Item = &HomeEntry> {
        self.chapters.iter().flat_map(|chapter| &chapter.lessons)
    }

    /// Returns the number of finished lessons and the total number of lessons.
    pub fn read(&self) -> (u32, u32) {
        let done = self.lessons().filter(|lesson| lesson.reading == Some(Reading::Done));
        (count(done), count(self.lessons()))
    }
}

impl Catalogue {
    /// Builds the home page for the given progress and search query. An empty query matches everything.
    pub fn home(self, progress: &Progress, query: &str) -> Home {
        let search = Search::new(query);
        let decks = decks()
            .iter()
            .map(Some)
            .chain([None])
            .map(|deck| deck_view(deck, self.lessons(), progress, &search));
        // A deck without lessons is still listed, except in search results.
        let is_shown =
            |view: &DeckView| !view.chapters.is_empty() || (search.is_for_all() && view.deck.is_some());
        let mut home = Home {
            resume: self.resume(progress),
            decks: decks.filter(is_shown).collect(),
            starts: self.start_groups(&search),
            found: None,
        };
        if !search.is_for_all() {
            let lessons = count(home.decks.iter().flat_map(DeckView::lessons));
            home.found = Some((lessons, count(home.entries()) - lessons));
        }
        home
    }

    /// The title and route of the lesson to resume.
    pub fn resume(self, progress: &Progress) -> Option<(&'static str, Route)> {
        let (slug, stop) = progress.latest.as_ref()?;
        let lesson = self.find(slug).filter(|entry| !entry.is_start)?;
        let is_done = progress.lessons.get(slug).is_some_and(|reached| reached.is_done);
        let route = Route::Lesson { slug: slug.clone(), stop: *stop };
        (!is_done && *stop > 0).then_some((lesson.title, route))
    }

    pub(super) fn start_groups(self, search: &Search) -> Vec<StartGroup> {
        let mut groups: Vec<StartGroup> = Vec::new();
        let prepared =
            self.scenarios().filter_map(|entry| Some((entry.chapter, matching_entry(entry, None, search)?)));
        let clusters = CLUSTERS.into_iter().filter_map(|(key, query)| {
            let entry = HomeEntry {
                title: say(&format!("start-{key}"), &[]),
                summary: say(&format!("start-{key}-summary"), &[]),
                route: format!("sandbox?{query}").parse::<Route>().ok()?,
                reading: None,
                fails: Vec::new(),
                part: None,
                languages: [current_language(); 2],
            };
            search.is_in(&[&entry.title, &entry.summary]).then_some((CLUSTER_GROUP, entry))
        });
        for (key, entry) in prepared.chain(clusters) {
            match groups.iter_mut().find(|group| group.key == key) {
                Some(group) => group.starts.push(entry),
                None => groups.push(StartGroup { key, starts: vec![entry] }),
            }
        }
        groups
    }
}

pub(super) fn count<T>(items: impl Iterator<Item = T>) -> u32 {
    saturating_u32(items.count())
}

pub(super) fn deck_view(
    deck: Option<&'static Deck>,
    entries: impl Iterator<Item = Entry>,
    progress: &Progress,
    search: &Search,
) -> DeckView {
    let key = deck.map_or("none", |deck| deck.key);
    let mut view = DeckView { deck, chapters: Vec::new() };
    for entry in entries.filter(|entry| entry.deck == key) {
        let Some(mut lesson) = matching_entry(entry, deck, search) else { continue };
        lesson.reading = Some(reading(progress.lessons.get(entry.slug).copied().unwrap_or_default()));
        match view.chapters.iter_mut().find(|chapter| chapter.title == entry.chapter) {
            Some(chapter) => chapter.lessons.push(lesson),
            None => view.chapters.push(Chapter { title: entry.chapter, lessons: vec![lesson] }),
        }
    }
    view
}

/// Returns the catalogue entry for a lesson or scenario, if it matches the search.
pub(super) fn matching_entry(entry: Entry, deck: Option<&Deck>, search: &Search) -> Option<HomeEntry> {
    let part = search.finds(entry, deck)?.part;
    let slug = entry.slug.to_owned();
    // The property's name is the text before the colon.
    let name = |key: &str| {
        let text = say(&format!("property-{key}"), &[]);
        text.split(':').next().unwrap_or_default().to_owned()
    };
    Some(HomeEntry {
        title: entry.title.to_owned(),
        summary: entry.summary.to_owned(),
        route: if entry.is_start { Route::Start { slug } } else { Route::Lesson { slug, stop: 0 } },
        reading: None,
        fails: entry.fails().map(name).collect(),
        part,
        languages: [entry.language, entry.text_language],
    })
}

pub(in crate::app) fn reading(reached: Reached) -> Reading {
    match reached {
        Reached { is_done: true, .. } => Reading::Done,
        Reached { stop: 0, .. } => Reading::New,
        Reached { .. } => Reading::Begun,
    }
}

/// Five servers that are each proposer and acceptor, with ballots written round.server.
pub(crate) const SERVERS: &str =
    "protocol=attempt-4-continued&servers=S1%20wants%20X;S2;S3;S4;S5%20wants%20Y&notation=round.server";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_cluster_is_listed() {
        let home = Catalogue::default().home(&Progress::default(), "");
        let clusters =
            home.starts.iter().find(|group| group.key == CLUSTER_GROUP).expect("the cluster group exists");
        assert_eq!(clusters.starts.len(), CLUSTERS.len());
    }
}
