//! Lessons as HTML, without a browser.
//!
//! One tree of elements serves the files of the reading edition, the notes in the page and the printed lesson. The page also
//! takes a lesson's narration from `prose`.

pub(crate) mod answer;
pub(crate) mod beat;
mod contents;
mod edition;
mod handout;
pub(crate) mod html;
pub(crate) mod lesson;
mod math;
pub(crate) mod prose;
mod questions;
pub(crate) mod rules;
pub(crate) mod sheet;
pub(crate) mod slides;

pub use edition::{ArticleFile, Edition};
