//! Feedback that refers to answers by position.

use crate::protocol::saturating_u32;
use crate::text::Arg;

/// Returns the message argument `number`: the answer's position, counted from 1.
#[deprecated(note = "feedback quotes the answer; see `AppState::aloud`")]
pub fn numbered(choice: usize) -> (&'static str, Arg) {
    ("number", saturating_u32(choice + 1).into())
}

/// Returns feedback on the given answer, naming the correct answer if they differ.
#[deprecated(note = "feedback quotes the answer; see `AppState::aloud`")]
pub fn outcome(given: Option<usize>, right: Option<usize>) -> String {
    crate::app::Feedback::new(given, right, |choice| format!("#{}", choice + 1)).spoken(None, None)
}
