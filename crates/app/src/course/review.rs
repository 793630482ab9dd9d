//! Asks missed questions and tasks again, each at its place in its lesson.

use super::{Studied, Study};
use crate::lesson::cache::Library;
use crate::lesson::task::Graded;
use crate::{Context, Effect, LessonPage, Page, Route};
use sim::SeededRng;
use text::say;

/// A review in progress.
#[derive(Clone, Debug)]
pub(crate) struct Review {
    /// The lesson and position of each remaining question or task. The first is on screen.
    queue: Vec<(&'static str, usize)>,
    /// Whether the review began in a lesson, and returns to its end.
    is_of_lesson: bool,
}

/// The question whose options are shuffled, with the seed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OptionOrder(Option<(usize, u64)>);

impl OptionOrder {
    /// Returns the indices of a question's options in the order in which they are shown.
    pub fn of(self, item: usize, count: usize) -> Vec<usize> {
        let mut order: Vec<usize> = (0..count).collect();
        if let Some((_, seed)) = self.0.filter(|(shuffled, _)| *shuffled == item) {
            // Sattolo's algorithm moves every element.
            let mut rng = SeededRng::for_exercise(u32::try_from(seed).unwrap_or(0));
            (1..count).rev().for_each(|end| order.swap(end, rng.within(0..=end - 1)));
        }
        order
    }
}

impl Study {
    pub(super) fn start_review(&mut self, context: Context<'_>, library: &mut Library<'_>) -> Vec<Effect> {
        let open = context.page.shown_lesson().map(|page| &page.played);
        let due = |slug: &'static str| -> Vec<usize> {
            match open {
                // A lesson's review includes the items that the student has jumped over.
                Some(played) => (0..played.graded().count())
                    .filter(|&index| !self.scores().has_passed(slug, index))
                    .collect(),
                None => self.scores().missed_in(slug).collect(),
            }
        };
        let catalogue = context.catalogue;
        let lessons: Vec<_> = match open {
            Some(played) => catalogue
                .find(&played.lesson.slug)
                .filter(|listing| catalogue.is_scored(listing.slug))
                .into_iter()
                .collect(),
            None => catalogue.homework().collect(),
        };
        let queue = lessons
            .iter()
            .flat_map(|listing| due(listing.slug).into_iter().map(|index| (listing.slug, index)))
            .collect();
        let review = Review { queue, is_of_lesson: open.is_some() };
        self.reviews += 1;
        self.open_review(review, context, library)
    }

    /// Opens the review's first item with its answer cleared, or else ends the review.
    fn open_review(
        &mut self,
        mut review: Review,
        context: Context<'_>,
        library: &mut Library<'_>,
    ) -> Vec<Effect> {
        while let Some(&(slug, index)) = review.queue.first() {
            if let Some(place) = library.load(slug).and_then(|played| played.graded().nth(index)) {
                self.review = Some(review);
                let route = Route::Lesson { slug: slug.to_owned(), stop: place.start };
                return vec![
                    Effect::OpenRoute(route),
                    Effect::ForgetAnswer(place),
                    Effect::ShowStop(place.start),
                ];
            }
            review.queue.remove(0);
        }
        self.review = None;
        match context.page {
            Page::Lesson(page) if review.is_of_lesson => vec![Effect::ShowStop(page.played.last_stop())],
            _ => vec![Effect::OpenRoute(Route::Section(context.course_section()))],
        }
    }

    /// The item under review, if the page is still at it.
    fn reviewed(&self, page: &LessonPage) -> Option<Graded> {
        let &(slug, index) = self.review.as_ref()?.queue.first()?;
        let place = page.played.graded().nth(index).filter(|_| page.played.lesson.slug == slug)?;
        (page.at().part == place.part && page.stop >= place.start).then_some(place)
    }

    /// Moves on to the next missed item if the current one is finished.
    pub(crate) fn continue_review(
        &mut self,
        context: Context<'_>,
        library: &mut Library<'_>,
    ) -> Option<Vec<Effect>> {
        let is_finished = self.at(context.page.shown_lesson()?, context.into()).is_reviewed();
        let mut review = self.review.take_if(|_| is_finished)?;
        review.queue.remove(0);
        Some(self.open_review(review, context, library))
    }

    /// Ends the review when the user goes elsewhere. Watching a consequence in the sandbox does not.
    pub(crate) fn follow_review(&mut self, page: &Page) {
        let is_watching = matches!(page, Page::Sandbox(sandbox) if sandbox.origin.is_some());
        if !is_watching && page.shown_lesson().and_then(|page| self.reviewed(page)).is_none() {
            self.review = None;
        }
    }
}

impl Studied<'_> {
    pub(crate) fn option_order(self) -> OptionOrder {
        OptionOrder(
            self.study.reviewed(self.page).map(|place| (place.item, self.study.reviews + place.start as u64)),
        )
    }

    /// The number of questions and tasks that the review has left, including the current one.
    pub fn review_left(self) -> Option<usize> {
        self.study.reviewed(self.page).and(self.study.review.as_ref()).map(|review| review.queue.len())
    }

    /// Whether the item under review has been answered, solved or shown.
    fn is_reviewed(self) -> bool {
        let page = self.page;
        self.study.reviewed(page).is_some_and(|place| match page.played.task(place) {
            Some(_) => page.stop >= place.end || self.task().is_some_and(|task| task.status.is_reached()),
            None => page.is_revealed(place.item),
        })
    }

    pub(crate) fn describe_review_step(self) -> Option<String> {
        let left = self.review_left().filter(|_| self.is_reviewed())?;
        Some(say(if left > 1 { "next-review" } else { "next-review-end" }, &[]))
    }
}
