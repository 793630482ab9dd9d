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

use super::{Effect, LabRecord, Scores};
use lesson::Catalogue;
use text::say;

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
