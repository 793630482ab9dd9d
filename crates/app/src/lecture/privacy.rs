//! The address bar has a lecture without its notes, because lecturers pass on whatever is there. In their own browser,
//! that address leads back to the whole lecture.

use super::Lectures;
use super::address::{LectureKey, LectureRoute};
use super::player::Player;
use crate::{Context, PresenterReport};
use lesson::Catalogue;
use lesson::share::OWN;
use text::say;
use tools::drafts;

impl Player {
    /// The address that a tab keeps for a reload. It has the notes, and does not depend on what the browser has saved.
    pub(crate) fn private_address(&self) -> String {
        let key = self.lecture.key_with_notes.as_ref().unwrap_or(&self.lecture.key);
        self.route().with_key(key.clone()).to_string()
    }

    /// Whether the lecture is part of Paxoscope, and so has nothing private.
    pub(crate) fn is_built_in(&self, catalogue: Catalogue) -> bool {
        match &self.lecture.key {
            LectureKey::Named(name) => {
                catalogue.syllabus().is_none_or(|course| course.lecture(name).is_none())
            }
            LectureKey::Construction(_) => true,
            LectureKey::Saved(_) | LectureKey::Linked(_) => false,
        }
    }
}

impl Context<'_> {
    /// Tells the speaker window why notes are missing. The text is empty if none are.
    pub fn why_no_notes(&self, player: Option<&Player>, report: &PresenterReport) -> String {
        let lesson = self.page.lesson().map(|page| &page.played);
        let name =
            player.map(|player| player.lecture.key.to_string()).or(lesson.map(|it| it.lesson.slug.clone()));
        let file = self.catalogue.syllabus().zip(name).and_then(|(course, name)| course.files.get(&name));
        let is_link_without_notes = match player {
            Some(Player { lecture, .. }) => {
                let has_notes = lecture.file.items.iter().any(|item| !item.notes.is_empty());
                matches!(lecture.key, LectureKey::Linked(_)) && !has_notes
            }
            // A link leaves the block of each note empty.
            None => lesson.is_some_and(|it| {
                it.lesson.slug == OWN && it.lesson.parts.iter().any(|part| part.notes == "\n")
            }),
        };
        if file.is_some_and(|file| file.lacks_notes) {
            say("speaker-notes-not-published", &[])
        } else if is_link_without_notes {
            say("speaker-notes-not-linked", &[])
        } else if report.notes.is_empty() {
            say("speaker-no-notes", &[])
        } else {
            String::new()
        }
    }
}

impl Lectures {
    /// Returns a route as the address bar shows it.
    pub(crate) fn public_route(&self, route: LectureRoute) -> LectureRoute {
        // The outline of a saved lecture is its editor, whose address has only an id.
        let is_editor = matches!(route, LectureRoute::Outline(LectureKey::Saved(_)));
        let lecture = self.open.as_ref().filter(|open| route.key() == Some(&open.key) && !is_editor);
        match lecture.and_then(|lecture| lecture.public_key.clone()) {
            Some(key) => route.with_key(key),
            None => route,
        }
    }

    /// Reverses [`Self::public_route`], if this browser has the lecture.
    pub(crate) fn own_route(&self, route: LectureRoute) -> LectureRoute {
        let Some(LectureKey::Linked(code)) = route.key() else { return route };
        let open = self.open.as_ref().filter(|open| open.public_key.as_ref() == route.key());
        let saved =
            || self.saved.list().into_iter().find(|saved| drafts::public_code(saved.source) == **code);
        match open.map(|open| open.key.clone()).or_else(|| Some(LectureKey::Saved(saved()?.id))) {
            Some(key) => route.with_key(key),
            None => route,
        }
    }
}
