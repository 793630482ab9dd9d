//! Long-running work for a Web Worker: searching, exporting and reading files.
//!
//! The page sets the worker's language and sends a request, which [`begin`] handles. Neither side needs a
//! browser, so host tests can exercise both.

mod answer;
pub(crate) mod breaking;
mod check;
pub(crate) mod drafts;
mod frame;
mod job;
pub(crate) mod lab;
mod measure;
mod message;
mod reading;
mod report;

pub use answer::{Begun, answer, begin};
pub use check::words as words_of_bounds;
pub use drafts::without_errors;
pub use job::Job;
pub use message::{
    BUILD, Check, Picture, Reply, Writing, apply_locale, parse_reply, write_locale, write_reply,
};
pub use reading::{Unreadable, read_run};
pub use report::SearchState;

pub use crate::compat::worker::{
    Report, WorkerRequest, parse_report, parse_request, write_report, write_request,
};

#[expect(deprecated, reason = "released names")]
pub use crate::compat::STOP;

#[expect(deprecated, reason = "released names")]
pub use crate::compat::renamed::{Errand, heed_speech, write_speech};
pub(crate) use message::Task;
pub(crate) use report::{Sample, SearchReport};
