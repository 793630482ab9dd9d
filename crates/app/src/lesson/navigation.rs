//! Navigation between lessons: stepping past the end of one opens the next.

use crate::{Context, Page, Route, Section};
use lesson::{Entry, Item};
use lesson::{PATH, RAFT_PATH};

impl Context<'_> {
    /// Whether the next step leads from the last lesson of the course to its test.
    pub fn ends_course(self) -> bool {
        let (Page::Lesson(page), [.., last]) = (self.page, PATH) else { return false };
        page.played.lesson.slug == last.slug
            && page.stop == page.played.last_stop()
            && page.is_on_path()
            && !page.is_to_be_told()
            && !self.presentation.is_framed
            && !self.catalogue.is_in_course(last.slug)
    }

    /// Returns the lesson that a step would open: the next one at the end of a lesson. In presentation mode, stepping
    /// back from the beginning opens the previous one, so that a presenter with only a remote can undo an extra press.
    ///
    /// Returns `None` when embedded, because the host page controls navigation.
    pub fn neighbour(self, is_ahead: bool) -> Option<Entry> {
        let Page::Lesson(page) = self.page else { return None };
        let is_at_edge = if is_ahead {
            page.stop == page.played.last_stop() && !page.is_to_be_told()
        } else {
            page.stop == 0 && !page.is_told && self.presentation.is_on
        };
        if !is_at_edge || !page.is_on_path() || self.presentation.is_framed || is_ahead && self.ends_course()
        {
            return None;
        }
        let slug = &page.played.lesson.slug;
        // The decks, which follow in the catalogue, start again from the basics.
        if is_ahead
            && RAFT_PATH.last().is_some_and(|listing| listing.slug == slug)
            && !self.catalogue.is_in_course(slug)
        {
            return None;
        }
        self.catalogue.neighbour(slug, is_ahead)
    }

    /// Whether the open lesson or prediction links to this run from a wrong answer.
    pub(crate) fn is_consequence(&self, route: &Route) -> bool {
        let items = self.page.shown_lesson().into_iter().flat_map(|page| &page.part().items);
        let choices =
            items.flat_map(|item| if let Item::Ask(question) = item { &question.choices[..] } else { &[] });
        let predicted = self.guess.and_then(|guess| guess.consequence.as_ref());
        let mut addresses = choices.map(|choice| &choice.consequence.address).chain(predicted);
        matches!(route, Route::Run(_))
            && addresses.any(|address| address.parse::<Route>().as_ref() == Ok(route))
    }

    /// The page that lists the course: the home page of a site with its own, and otherwise Learn Paxos.
    pub fn course_section(&self) -> Section {
        let catalogue = self.catalogue;
        let lesson = self.page.shown_lesson();
        let is_own = lesson
            .map_or(catalogue.syllabus().is_some(), |page| catalogue.is_in_course(&page.played.lesson.slug));
        if is_own { Section::Front } else { Section::LEARN }
    }
}
