//! The errors and warnings that `Problem` has no variant for. Released programs match it in full, so it cannot grow.

use crate::check::BoundsError;
use crate::protocol::saturating_u32;
use crate::protocol::script::limits;
use crate::share::{file_warning, itf_warning};
use crate::text::say;
use crate::tools::words_of_bounds;

/// An error or a warning for the user. `compat` converts it to a `Problem`.
pub(crate) enum Alert {
    /// The student's code exceeds the size limit.
    CodeTooLong,
    /// A task or a challenge forbids these moves.
    Forbidden { moves: String },
    /// The bounds of a search are invalid.
    Bounds(BoundsError),
    /// A lesson could not be opened, recorded or shared, for this reason.
    Lesson(String),
    /// A backup or another file could not be read, for this reason.
    Unreadable(String),
    /// An exported trace is too large to be imported again.
    LargeTrace,
    /// An exported run file is too large to be imported again.
    LargeRunFile,
    /// Something succeeded, with these caveats.
    Warning(String),
}

impl Alert {
    /// Returns the localized message.
    pub(crate) fn words(self) -> String {
        match self {
            Alert::CodeTooLong => say("script-too-long", &[("limit", saturating_u32(limits::SOURCE).into())]),
            Alert::Forbidden { moves } => say("move-refused", &[("moves", moves.into())]),
            Alert::Bounds(error) => words_of_bounds(&error),
            Alert::LargeTrace => itf_warning(),
            Alert::LargeRunFile => file_warning(),
            Alert::Lesson(text) | Alert::Unreadable(text) | Alert::Warning(text) => text,
        }
    }
}
