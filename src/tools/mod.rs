//! Work that may take long, and so runs in a Web Worker: searching, exporting and reading files.
//!
//! The page sends an [`Errand`] and [`begin`] handles it. Both sides are pure, so host tests can play either.

mod answer;
mod check;
pub(crate) mod drafts;
mod frame;
mod message;
mod reading;
mod report;

pub use answer::{Begun, answer, begin};
pub use check::{Job, words as words_of_bounds};
pub use message::{
    BUILD, Check, Errand, Picture, Reply, Writing, heed_speech, parse_reply, parse_request, write_reply,
    write_request, write_speech,
};
pub use reading::{Unreadable, read_run};
pub use report::{Report, SearchState, parse_report, write_report};

#[expect(deprecated, reason = "released names")]
pub use crate::compat::STOP;
