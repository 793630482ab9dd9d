//! Homework: the file that a student hands in, and its marking.
//!
//! The file holds answers, runs and code, but no score. [`AnswerKey`] marks it against the course, so editing the file or the
//! browser's storage gains nothing that the student could not have entered.

mod file;
mod earlier_tasks;
mod marking;
mod matching;
pub(super) mod responses;
mod student;
mod test_keys;

pub use file::{HandIn, HandInError, LabCode};
pub use marking::{AnswerKey, Caveat, ItemMark, KeyItem, KeyLesson, Marks, Unmatched};
pub use student::Student;
pub use test_keys::TestKeys;

use super::course::path::{PATH, RAFT_PATH};
use super::{Effect, LabRecord, Scores};
use crate::lesson::{Catalogue, Entry};
use crate::text::say;

impl Catalogue {
    /// Whether the results in a lesson are kept. They are for Learn Paxos and for the site's own course.
    pub(crate) fn is_scored(self, slug: &str) -> bool {
        PATH.iter().chain(RAFT_PATH).any(|listing| listing.slug == slug) || self.is_in_course(slug)
    }

    /// The lessons that count towards a grade: the site's own course, and then what it offers of Learn Paxos.
    pub(crate) fn homework(self) -> impl Iterator<Item = Entry> {
        let own = self.syllabus().into_iter().flat_map(|course| &course.order).map(String::as_str);
        let offered = PATH
            .iter()
            .map(|listing| listing.slug)
            .filter(move |slug| self.offers(slug) && !self.is_in_course(slug));
        own.chain(offered).filter_map(move |slug| self.find(slug))
    }

    /// Whether each student takes the final test that belongs to their number.
    pub(crate) fn has_personal_test(self) -> bool {
        self.syllabus().is_some_and(|course| course.personal_test)
    }

    /// Whether the final test shows its answers, and the lab its solutions.
    pub(crate) fn shows_solutions(self) -> bool {
        self.syllabus().is_none_or(|course| !course.hides_solutions)
    }
}

/// Downloads the hand-in file, if the student has given a name and a number.
pub(super) fn write_hand_in(
    catalogue: Catalogue,
    scores: &Scores,
    lab: &LabRecord,
    created: String,
) -> Vec<Effect> {
    if !scores.student().is_complete() {
        return Vec::new();
    }
    let file = HandIn::new(catalogue, scores, lab, created);
    let name = file.file_name();
    vec![
        Effect::Notify(say("hand-in-saved", &[("name", name.as_str().into())])),
        Effect::Download { name, text: file.to_json().into() },
    ]
}
