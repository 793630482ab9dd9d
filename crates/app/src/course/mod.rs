//! The self-study course: its lessons, the student's scores, the review of missed questions, and the final test.

pub(super) mod exam;
pub(super) mod path;
mod attempt;
mod recording;
mod remarking;
pub(super) mod review;
pub(super) mod scores;
mod skipping;

use super::homework::{Student, write_hand_in};
use super::lesson::cache::Library;
use super::{Context, Effect, LabRecord, LessonPage, PresentationState, Scores};
use attempt::Attempt;
use lesson::{Catalogue, PracticeRole};
use review::Review;
use std::rc::Rc;

/// A request about the course.
#[derive(Clone, Debug, PartialEq)]
pub enum CourseAction {
    /// Asks the missed questions and tasks of the open lesson again, or else those of the whole course.
    Review,
    /// Records the answer to a "Play a role" exercise. Only the first answer to each counts.
    Practise {
        /// The role played.
        role: PracticeRole,
        /// The exercise's seed.
        seed: u32,
        /// Whether the answer was correct.
        is_right: bool,
    },
    /// Selects an answer in a test.
    Select {
        /// The test's seed.
        seed: u32,
        /// The index of the problem.
        problem: usize,
        /// The index of the answer.
        answer: usize,
    },
    /// Marks the test with this seed.
    HandIn(u32),
    /// Replaces the scores by those that storage has.
    Restore(Scores),
    /// Stores the student's name and number.
    Identify(Student),
    /// Downloads the hand-in file, dated with this ISO 8601 time.
    Download(String),
}

/// The student's results, and the review and the task in progress.
#[derive(Clone, Debug, Default)]
pub(super) struct Study {
    scores: Rc<Scores>,
    review: Option<Review>,
    /// The number of reviews started in this visit.
    reviews: u64,
    attempt: Option<Attempt>,
}

/// Decides whether the answers in a lesson count.
#[derive(Clone, Copy)]
pub(super) struct Scoring {
    catalogue: Catalogue,
    presentation: PresentationState,
}

impl From<Context<'_>> for Scoring {
    fn from(Context { catalogue, presentation, .. }: Context<'_>) -> Self {
        Scoring { catalogue, presentation }
    }
}

impl Scoring {
    /// A presentation's answers are the audience's, so they are not stored.
    fn counts(self, page: &LessonPage) -> bool {
        self.catalogue.is_scored(&page.played.lesson.slug) && !self.presentation.is_seen()
    }
}

/// The student's work on one lesson.
#[derive(Clone, Copy)]
pub struct Studied<'a> {
    study: &'a Study,
    pub page: &'a LessonPage,
    scoring: Scoring,
}

impl Study {
    pub(super) fn scores(&self) -> &Rc<Scores> {
        &self.scores
    }

    fn scores_mut(&mut self) -> &mut Scores {
        Rc::make_mut(&mut self.scores)
    }

    pub(super) fn at<'a>(&'a self, page: &'a LessonPage, scoring: Scoring) -> Studied<'a> {
        Studied { study: self, page, scoring }
    }

    /// Returns to an earlier review and task. The scores stay.
    pub(super) fn restore(&mut self, earlier: Study) {
        self.review = earlier.review;
        self.attempt = earlier.attempt;
    }

    pub(super) fn add_scores(&mut self, scores: &Scores, catalogue: Catalogue) -> Vec<Effect> {
        self.scores_mut().add(scores);
        self.fit_to_lessons(catalogue)
    }

    pub(super) fn update(
        &mut self,
        action: CourseAction,
        lab: &LabRecord,
        context: Context<'_>,
        library: &mut Library<'_>,
    ) -> Vec<Effect> {
        match action {
            CourseAction::Review => return self.start_review(context, library),
            CourseAction::Practise { role, seed, is_right } => {
                self.scores_mut().practise(role, seed, is_right);
            }
            CourseAction::Select { seed, problem, answer } => self.scores_mut().select(seed, problem, answer),
            CourseAction::HandIn(seed) => self.scores_mut().hand_in(seed, &exam::exam(seed)),
            CourseAction::Restore(scores) => {
                self.scores = Rc::new(scores);
                return self.fit_to_lessons(context.catalogue);
            }
            CourseAction::Identify(student) => self.scores_mut().set_student(student),
            CourseAction::Download(created) => {
                return write_hand_in(context.catalogue, &self.scores, lab, created);
            }
        }
        Vec::new()
    }
}
