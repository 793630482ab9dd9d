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
pub(crate) mod possible;
mod reading;
mod report;

pub use answer::{Begun, answer, begin};
pub use check::words as words_of_bounds;
pub use drafts::without_errors;
pub use job::Job;
pub use message::{
    BUILD, Check, Picture, Reply, WorkerRequest, Writing, apply_locale, parse_reply, write_locale,
    write_reply,
};
pub use reading::{Unreadable, read_run};
pub use report::{Sample, SearchReport, SearchState};
