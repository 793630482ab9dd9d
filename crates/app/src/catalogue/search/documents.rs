//! What the search can find.

use crate::lecture::{Bookmark, LectureKey, LectureRoute};
use crate::{ListEntry, Progress, Route, Section};
use lesson::construction::Construction;
use lesson::{Answer, Catalogue, Entry, Item, Lesson, PracticeRole, decks};
use std::cell::OnceCell;
use text::{say, terms};

pub(super) struct Document {
    /// Its words count more than the text's.
    pub heading: String,
    pub text: String,
    pub target: Target,
}

pub(super) enum Target {
    Answer(&'static Answer),
    Lesson(Entry),
    /// A paragraph, and the stop that shows it. Finding that parses the lesson, so it is done only for a hit.
    Passage(Entry, &'static str, OnceCell<usize>),
    Page(ListEntry),
}

impl Document {
    /// An answer is written for a question, so it outranks a paragraph with the same words. A starting point explains little.
    pub fn weight(&self) -> f32 {
        match &self.target {
            Target::Answer(_) => 2.5,
            Target::Page(entry) if !matches!(entry.route, Route::Section(_) | Route::Lab(_)) => 0.7,
            _ => 1.0,
        }
    }

    pub fn is_answer(&self) -> bool {
        matches!(self.target, Target::Answer(_))
    }

    pub fn lesson(&self) -> Option<Entry> {
        match self.target {
            Target::Lesson(entry) | Target::Passage(entry, ..) => Some(entry),
            Target::Answer(_) | Target::Page(_) => None,
        }
    }

    pub fn list_entry(&self, catalogue: Catalogue) -> ListEntry {
        match &self.target {
            Target::Answer(answer) => {
                ListEntry::new(answer.question, answer.text, Route::Section(Section::Answer(answer.slug)))
            }
            Target::Lesson(entry) => ListEntry::of(*entry),
            Target::Passage(entry, passage, stop) => {
                let lesson = || catalogue.parse(entry.slug, entry.source()).ok();
                let stop = stop.get_or_init(|| lesson().map_or(0, |lesson| stop_of(&lesson, passage)));
                ListEntry {
                    summary: say("search-quote", &[("text", (*passage).into())]),
                    route: Route::of_entry(*entry, *stop),
                    ..ListEntry::of(*entry)
                }
            }
            Target::Page(entry) => entry.clone(),
        }
    }
}

/// Returns the first stop that shows a paragraph. The introduction is at stop 0.
fn stop_of(lesson: &Lesson, passage: &str) -> usize {
    let mut stop = 0;
    for part in &lesson.parts {
        for item in &part.items {
            if matches!(item, Item::Prose(block) if block.plain() == passage) {
                return stop;
            }
            stop += item.stop_count();
        }
        stop += 1;
    }
    0
}

pub(super) fn all(catalogue: Catalogue) -> Vec<Document> {
    let answers = catalogue.answers().map(|answer| Document {
        heading: answer.question.to_owned(),
        text: [answer.wordings, answer.text].join(" "),
        target: Target::Answer(answer),
    });
    let pages = pages(catalogue).into_iter().map(|entry| Document {
        heading: entry.title.clone(),
        text: entry.summary.clone(),
        target: Target::Page(entry),
    });
    answers.chain(pages).chain(catalogue.lessons().flat_map(of_lesson)).collect()
}

fn of_lesson(entry: Entry) -> impl Iterator<Item = Document> {
    let deck = decks().iter().find(|deck| deck.key == entry.deck).map_or("", |deck| deck.by);
    let details: Vec<&str> = [entry.summary, entry.chapter, deck].into_iter().chain(entry.scenes()).collect();
    let whole =
        Document { heading: entry.title.to_owned(), text: details.join(" "), target: Target::Lesson(entry) };
    let passages = entry.passages().map(move |(part, passage)| Document {
        heading: String::new(),
        text: [part, passage].join(" "),
        target: Target::Passage(entry, passage, OnceCell::new()),
    });
    std::iter::once(whole).chain(passages)
}

fn pages(catalogue: Catalogue) -> Vec<ListEntry> {
    let progress = Progress::default();
    let section =
        |section: Section, summary: String| ListEntry::new(section.title(), summary, Route::Section(section));
    let mut pages = vec![
        section(Section::Rules, say("rules-lead", &[])),
        section(Section::Lectures(LectureRoute::List), say("search-lectures", &[])),
        section(Section::Practice(PracticeRole::Acceptor, 1), say("practice-lead", &[])),
        section(Section::Reach(Vec::new()), say("home-reach", &[])),
        ListEntry::new(say("lab-title", &[]), say("lab-lead", &[]), Route::Lab(None)),
    ];
    if catalogue.offers_introduction() {
        let start = LectureRoute::Slide(LectureKey::introduction(), Bookmark::default());
        let route = Route::Section(Section::Lectures(start));
        pages.push(ListEntry::new(say("introduction-title", &[]), say("introduction-lead", &[]), route));
    }
    for deck in catalogue.decks() {
        let summary = format!("{} {}: {}", Construction::of(deck).summary, deck.by, deck.title);
        pages.push(section(Section::Deck(deck), summary));
    }
    for term in terms() {
        let title = say("search-term", &[("term", term.name().into())]);
        pages.push(ListEntry::new(
            title,
            term.meaning(),
            Route::Section(Section::Glossary(term.key.to_owned())),
        ));
    }
    pages.extend(progress.starting_points(catalogue).into_iter().flat_map(|group| group.starts));
    pages
}
