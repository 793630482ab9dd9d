//! Asks missed questions and tasks again, each at its place in its lesson.

use super::path::PATH;
use crate::app::lesson::task::Graded;
use crate::app::{AppState, Page, Section};
use crate::share::Route;
use crate::text::say;

/// A review in progress.
#[derive(Clone, Debug)]
pub(in crate::app) struct Review {
    /// The lesson and position of each remaining question or task. The first is on screen.
    queue: Vec<(&'static str, usize)>,
    /// Whether the review began in a lesson, and returns to its end.
    is_of_lesson: bool,
}

impl AppState {
    pub(super) fn start_review(&mut self) {
        let open = self.page.shown_lesson().map(|page| page.course.lesson.slug.clone());
        let slugs = PATH.iter().map(|it| it.slug).filter(|slug| open.as_deref().is_none_or(|it| it == *slug));
        let queue =
            slugs.flat_map(|slug| self.scores().missed_in(slug).map(move |index| (slug, index))).collect();
        self.open_review(Review { queue, is_of_lesson: open.is_some() });
    }

    /// Opens the review's first item with its answer cleared, or else ends the review.
    fn open_review(&mut self, mut review: Review) {
        self.extension_mut().review = None;
        while let Some(&(slug, index)) = review.queue.first() {
            if let Some(place) = self.shelf.load(slug).and_then(|course| course.graded().nth(index)) {
                self.go(&Route::Lesson { slug: slug.to_owned(), stop: place.start });
                if let Page::Lesson(page) = &mut self.page {
                    page.answers.remove(&(place.part, place.item));
                    page.go(place.start);
                }
                self.extension_mut().review = Some(review);
                return;
            }
            review.queue.remove(0);
        }
        match &mut self.page {
            Page::Lesson(page) if review.is_of_lesson => page.go(usize::MAX),
            _ => self.open_section(Section::Learn),
        }
    }

    /// The item under review, if the page is still at it.
    fn reviewed(&self) -> Option<Graded> {
        let (&(slug, index), page) =
            self.extension().review.as_ref()?.queue.first().zip(self.page.shown_lesson())?;
        let place = page.course.graded().nth(index).filter(|_| page.course.lesson.slug == slug)?;
        (page.at().part == place.part && page.stop >= place.start).then_some(place)
    }

    /// The number of questions and tasks that the review has left, including the current one.
    pub fn review_left(&self) -> Option<usize> {
        self.reviewed().and(self.extension().review.as_ref()).map(|review| review.queue.len())
    }

    /// Whether the item under review has been answered, solved or shown.
    fn is_reviewed(&self) -> bool {
        self.reviewed().zip(self.page.shown_lesson()).is_some_and(|(place, page)| {
            match page.course.task(place) {
                Some(_) => page.stop >= place.end || self.task().is_some_and(|task| task.status.is_reached()),
                None => page.is_revealed(place.item),
            }
        })
    }

    /// Moves on to the next missed item if the current one is finished. Returns whether it did.
    pub(in crate::app) fn continue_review(&mut self) -> bool {
        let Some(mut review) = self.extension().review.clone().filter(|_| self.is_reviewed()) else {
            return false;
        };
        review.queue.remove(0);
        self.open_review(review);
        true
    }

    pub(in crate::app) fn describe_review_step(&self) -> Option<String> {
        let left = self.review_left().filter(|_| self.is_reviewed())?;
        Some(say(if left > 1 { "next-review" } else { "next-review-end" }, &[]))
    }

    /// Ends the review when the user goes elsewhere. Watching a consequence in the sandbox does not.
    pub(in crate::app) fn update_review(&mut self) {
        let is_watching = matches!(&self.page, Page::Sandbox(sandbox) if sandbox.origin.is_some());
        if self.extension().review.is_some() && !is_watching && self.reviewed().is_none() {
            self.extension_mut().review = None;
        }
    }
}
