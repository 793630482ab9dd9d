//! Feedback that refers to answers by position.

use crate::text::Arg;

/// An answer by its number, as its key counts it.
#[deprecated(note = "feedback quotes the answer; see `AppState::aloud`")]
pub fn numbered(choice: usize) -> (&'static str, Arg) {
    ("number", u32::try_from(choice + 1).unwrap_or(u32::MAX).into())
}

/// Whether the answer was right, and which one is if it was not.
#[deprecated(note = "feedback quotes the answer; see `AppState::aloud`")]
pub fn outcome(given: Option<usize>, right: Option<usize>) -> String {
    crate::app::feedback(given, right, |choice| format!("#{}", choice + 1))
}
