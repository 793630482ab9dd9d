//! The lists on the catalogue's pages. Each parses only the lessons that it shows, unlike [`Catalogue::home`].

use super::home::{count, deck_view, matching_entry, reading};
use super::search::Search;
use crate::app::{Chapter, DeckView, HomeEntry, Progress, Reading, Route, StartGroup};
use crate::lesson::{Catalogue, Deck, Entry};

/// The lessons of the site's own course.
#[derive(Clone, Debug, PartialEq)]
pub struct SyllabusView {
    /// The lessons in order. Consecutive lessons with the same `chapter` form one chapter.
    pub chapters: Vec<Chapter>,
    /// The number of finished lessons and the total number of lessons.
    pub read: (u32, u32),
    /// The route to the furthest stop of the first unfinished lesson.
    pub next: Option<Route>,
    /// Whether the student has begun any lesson.
    pub is_begun: bool,
}

impl Catalogue {
    /// Lists the course of a site that has one.
    pub fn syllabus_view(self, progress: &Progress) -> Option<SyllabusView> {
        let entries: Vec<Entry> = self.syllabus()?.order.iter().filter_map(|slug| self.find(slug)).collect();
        let reached = |entry: &Entry| progress.lessons.get(entry.slug).copied().unwrap_or_default();
        let everything = Search::new("");
        let mut chapters: Vec<Chapter> = Vec::new();
        for entry in &entries {
            let lesson = HomeEntry {
                reading: Some(reading(reached(entry))),
                ..matching_entry(*entry, None, &everything)?
            };
            // A built-in lesson's chapter belongs to its deck, so the lesson joins the chapter before it.
            match chapters.last_mut().filter(|last| !entry.is_own() || last.title == entry.chapter) {
                Some(chapter) => chapter.lessons.push(lesson),
                None => chapters.push(Chapter {
                    title: if entry.is_own() { entry.chapter } else { "" },
                    lessons: vec![lesson],
                }),
            }
        }
        let next = entries.iter().find(|entry| !reached(entry).is_done);
        Some(SyllabusView {
            chapters,
            read: (count(entries.iter().filter(|entry| reached(entry).is_done)), count(entries.iter())),
            next: next.map(|entry| Route::Lesson { slug: entry.slug.to_owned(), stop: reached(entry).stop }),
            is_begun: entries.iter().any(|entry| reading(reached(entry)) != Reading::New),
        })
    }

    /// Lists the built-in lessons of a deck, or with `None` those that follow no deck.
    pub fn deck_lessons(self, deck: Option<&'static Deck>, progress: &Progress) -> DeckView {
        deck_view(deck, self.offered(), progress, &Search::new(""))
    }

    /// Returns the number of finished lessons and the total number of lessons in [`Self::deck_lessons`].
    pub fn deck_progress(self, deck: Option<&Deck>, progress: &Progress) -> (u32, u32) {
        let lessons: Vec<Entry> =
            self.offered().filter(|entry| entry.deck == deck.map_or("none", |deck| deck.key)).collect();
        let is_done =
            |entry: &&Entry| progress.lessons.get(entry.slug).is_some_and(|reached| reached.is_done);
        (count(lessons.iter().filter(is_done)), count(lessons.iter()))
    }

    /// Lists the sandbox scenarios, by group.
    pub fn scenario_groups(self) -> Vec<StartGroup> {
        self.start_groups(&Search::new(""))
    }
}
