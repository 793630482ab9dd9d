//! The self-study course: its lessons, the student's scores, the review of missed questions, and the final test.

pub(super) mod exam;
pub(super) mod path;
mod recording;
mod remarking;
pub(super) mod review;
pub(super) mod scores;
mod skipping;

use super::homework::Student;
use super::{AppState, Backup, Scores};
use crate::lesson::PracticeRole;
use std::rc::Rc;

/// A request about the course.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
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
    /// Restores the scores of earlier visits.
    Restore(Scores),
    /// Stores the student's name and number.
    #[doc(hidden)]
    Identify(Student),
    /// Adds the work that other tabs have stored.
    #[doc(hidden)]
    Collect(Rc<Backup>),
    /// Another tab has stored these scores.
    #[doc(hidden)]
    Stored(Scores),
    /// Downloads the hand-in file, dated with this ISO 8601 time.
    #[doc(hidden)]
    Download(String),
}

impl AppState {
    /// The student's results.
    pub fn scores(&self) -> &Rc<Scores> {
        &self.extension().scores
    }

    pub(super) fn scores_mut(&mut self) -> &mut Scores {
        Rc::make_mut(&mut self.extension_mut().scores)
    }

    pub(super) fn handle_course_action(&mut self, action: CourseAction) {
        match action {
            CourseAction::Review => self.start_review(),
            CourseAction::Practise { role, seed, is_right } => {
                self.scores_mut().practise(role, seed, is_right);
            }
            CourseAction::Select { seed, problem, answer } => self.scores_mut().select(seed, problem, answer),
            CourseAction::HandIn(seed) => self.scores_mut().hand_in(seed, &exam::exam(seed)),
            CourseAction::Restore(scores) => {
                *self.scores_mut() = scores;
                self.fit_scores_to_lessons();
            }
            CourseAction::Identify(student) => self.scores_mut().set_student(student),
            CourseAction::Collect(stored) => self.add_backup(&stored),
            CourseAction::Stored(scores) => {
                self.scores_mut().adopt(&scores);
                self.fit_scores_to_lessons();
            }
            CourseAction::Download(created) => self.write_hand_in(created),
        }
    }
}
