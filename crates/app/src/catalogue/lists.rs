//! The lists of lessons. Each parses only the lessons that it shows.

use super::entry::reading;
use crate::{Chapter, ListEntry, Progress, Reading, Route};
use lesson::{Catalogue, Deck, Entry};
use protocol::saturating_u32;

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

impl Progress {
    /// Lists the course of a site that has one.
    pub fn syllabus_view(&self, catalogue: Catalogue) -> Option<SyllabusView> {
        let entries: Vec<Entry> =
            catalogue.syllabus()?.order.iter().filter_map(|slug| catalogue.find(slug)).collect();
        let reached = |entry: &Entry| self.lessons.get(entry.slug).copied().unwrap_or_default();
        let mut chapters: Vec<Chapter> = Vec::new();
        for entry in &entries {
            let lesson = ListEntry::with_progress(*entry, self);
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
            read: count_finished(&entries, self),
            next: next.map(|entry| Route::of_entry(*entry, reached(entry).stop)),
            is_begun: entries.iter().any(|entry| reading(reached(entry)) != Reading::New),
        })
    }

    /// Returns the number of a deck's lessons that are finished, and the number that the site offers.
    pub fn deck_progress(&self, catalogue: Catalogue, deck: &Deck) -> (u32, u32) {
        count_finished(&catalogue.offered().filter(|entry| entry.deck == deck.key).collect::<Vec<_>>(), self)
    }

    /// Lists the built-in lessons that belong neither to a deck nor to the course.
    pub fn other_lessons(&self, catalogue: Catalogue) -> Vec<Chapter> {
        let course = [self.learning_path(catalogue), self.raft_path(catalogue)];
        let is_in_course = |entry: &Entry| course.iter().flatten().any(|lesson| lesson.entry == *entry);
        let mut chapters: Vec<Chapter> = Vec::new();
        for entry in catalogue.offered().filter(|entry| entry.deck == "none" && !is_in_course(entry)) {
            let lesson = ListEntry::with_progress(entry, self);
            match chapters.iter_mut().find(|chapter| chapter.title == entry.chapter) {
                Some(chapter) => chapter.lessons.push(lesson),
                None => chapters.push(Chapter { title: entry.chapter, lessons: vec![lesson] }),
            }
        }
        chapters
    }

    /// The title and route of the lesson to resume.
    pub fn resume(&self, catalogue: Catalogue) -> Option<(&'static str, Route)> {
        let (slug, stop) = self.latest.as_ref()?;
        let lesson = catalogue.find(slug).filter(|entry| !entry.is_start)?;
        let is_done = self.lessons.get(slug).is_some_and(|reached| reached.is_done);
        (!is_done && *stop > 0).then(|| (lesson.title, Route::of_entry(lesson, *stop)))
    }
}

fn count_finished(entries: &[Entry], progress: &Progress) -> (u32, u32) {
    let is_done = |entry: &&Entry| progress.lessons.get(entry.slug).is_some_and(|reached| reached.is_done);
    (saturating_u32(entries.iter().filter(is_done).count()), saturating_u32(entries.len()))
}
