//! The title and heading of the current page.

use super::platform::document::site_catalogue;
use app::lecture::LectureRoute;
use app::{AppState, Page, Sandbox, Section};
use text::Label as _;
use text::say;

/// Identifies a page for the browser's history. A lecture has one entry, and so has a detour.
#[derive(Clone, PartialEq)]
pub enum HistoryEntry {
    WhatIf,
    Lecture,
    Page { key: &'static str, slug: String },
}

pub fn history_entry(state: &AppState) -> HistoryEntry {
    let awaits_lecture = matches!(state.page.section(), Some(Section::Lectures(LectureRoute::Slide(..))));
    if state.is_in_what_if() {
        HistoryEntry::WhatIf
    } else if state.shown_lecture().is_some() || awaits_lecture {
        HistoryEntry::Lecture
    } else {
        HistoryEntry::Page { key: page_key(state), slug: slug(state) }
    }
}

pub fn page_key(state: &AppState) -> &'static str {
    match &state.page {
        Page::Section(Section::Lectures(_)) => "lectures",
        Page::Section(Section::Glossary(_)) => "glossary",
        Page::Section(_) => "home",
        Page::Lesson(_) => "lesson",
        Page::Sandbox(_) if state.page.is_lab() => "lab",
        Page::Sandbox(_) => "sandbox",
    }
}

/// Returns a key that changes whenever screen readers should announce a new page.
pub fn page_identity(state: &AppState) -> String {
    let term = if let Page::Section(Section::Glossary(term)) = &state.page { term } else { "" };
    let detour = if state.is_asking_what_if() { "what-if" } else { "" };
    let (page, slug) =
        state.shown_lecture().map_or_else(|| (page_key(state), slug(state)), |_| ("lecture", String::new()));
    [page, detour, &slug, term, if shows_presentation(state) { " " } else { "" }].concat()
}

/// Returns the banner's breadcrumb trail: the deck or the sandbox, then the lesson.
pub fn trail(state: &AppState) -> Vec<String> {
    match &state.page {
        _ if let Some(player) = state.shown_lecture() => {
            let mut trail = vec![player.lecture.title().to_owned(), player.item().title.clone()];
            trail.dedup();
            trail
        }
        Page::Section(_) if let Some(lecture) = state.lectures.open(state.context()) => {
            vec![say("lectures-title", &[]), lecture.title().to_owned()]
        }
        Page::Section(Section::Front) => Vec::new(),
        Page::Section(section) => vec![section.title()],
        Page::Lesson(page) => {
            let lesson = &page.played.lesson;
            let deck = lesson.deck.filter(|_| !site_catalogue().is_in_course(&lesson.slug));
            let deck = deck.map(|deck| deck.name().to_owned());
            deck.into_iter().chain([page.played.title(site_catalogue()).to_owned()]).collect()
        }
        Page::Sandbox(_) if let Some(question) = state.what_if.title() => vec![question],
        Page::Sandbox(_) if state.page.is_lab() => state.lab.trail(&state.page).unwrap_or_default(),
        Page::Sandbox(Sandbox { start: Some(start), .. }) => {
            vec![say("nav-sandbox", &[]), start.title(site_catalogue()).to_owned()]
        }
        Page::Sandbox(sandbox) => {
            let protocol = sandbox.session.history.world().setup().label();
            vec![say("nav-sandbox", &[]), protocol]
        }
    }
}

/// Returns a run's top-level heading. The panel shows a scenario's name, which must not be announced twice.
pub fn heading(state: &AppState) -> String {
    if matches!(&state.page, Page::Sandbox(sandbox) if sandbox.start.is_some()) {
        return say("nav-sandbox", &[]);
    }
    trail(state).pop().unwrap_or_default()
}

pub fn title(state: &AppState) -> String {
    match trail(state).last() {
        Some(last) => format!("{last} · {}", site_name()),
        None => site_name().to_owned(),
    }
}

pub fn site_name() -> &'static str {
    site_catalogue().syllabus().map_or("Paxoscope", |syllabus| &syllabus.title)
}

/// Whether the page is shown in presentation mode.
pub fn shows_presentation(state: &AppState) -> bool {
    state.presentation.is_seen() && state.session().is_some()
        || state.presentation.is_on && state.page.section().is_some_and(Section::has_steps)
}

fn slug(state: &AppState) -> String {
    match &state.page {
        Page::Sandbox(_) if let Some(stage) = state.lab_stage() => stage.key().to_owned(),
        Page::Section(section) => section.page_address(),
        _ => state.page.route().slug().unwrap_or_default().to_owned(),
    }
}
