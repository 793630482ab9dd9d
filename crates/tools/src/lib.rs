//! Long-running work for a Web Worker: searching, exporting and reading files.
//!
//! The page sets the worker's language and sends a request, which [`begin`] handles. Neither side needs a
//! browser, so host tests can exercise both. This crate does not know the page's state. The page calls only its encoders and
//! decoders, so the linker leaves the handlers out of the page's module.

mod answer;
pub mod breaking;
mod check;
pub mod drafts;
mod frame;
mod job;
pub mod lab;
mod measure;
mod message;
pub mod possible;
mod reading;
mod report;

pub use answer::{Begun, answer, begin};
pub use check::words as words_of_bounds;
pub use drafts::without_errors;
pub use job::Job;
pub use message::{Check, Picture, Reply, WorkerRequest, Writing, parse_reply, write_locale, write_reply};
pub use reading::{Unreadable, read_run};
pub use report::{Sample, SearchReport, SearchState};

pub(crate) use message::apply_locale;
