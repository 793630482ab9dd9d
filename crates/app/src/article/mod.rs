//! Lessons as HTML, without a browser.
//!
//! One tree of elements serves the files of the reading edition, the notes in the page and the printed lesson. The page also
//! takes a lesson's narration from `prose`.

pub mod answer;
pub mod beat;
mod contents;
mod edition;
mod handout;
pub mod html;
pub mod lesson;
mod math;
pub mod prose;
mod questions;
pub mod rules;
pub mod sheet;
pub mod slides;

pub use edition::{ArticleFile, Edition};
