//! The file format of lectures, which `docs/reference/lessons.md` describes.
//!
//! A lecture is a lesson file in which each section is an item. The types here keep its text as Markdown, and keep what
//! they do not understand, so that the outline can change one item and write the file back without loss. `app::lecture`
//! resolves the references and plays them.

pub mod addresses;
mod content;
pub(super) mod lint;
mod heading;
mod passages;
pub mod pictures;
mod read;
mod show;
mod write;

pub use passages::Passage;
pub use passages::{Wording, passages, reworded};
pub use read::is_lecture;
pub use show::{Setting, Show, Subject};

use super::{LessonError, Place};
use protocol::spelling::{Tolerance, suggestion};
use text::{Arg, Terms};

/// The front-matter key that marks a lecture. Its value is the format's version.
const VERSION_KEY: &str = "paxoscope-lecture";
const VERSION: &str = "1";
const ITEMS_MAX: u32 = 100;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lecture {
    pub title: String,
    pub summary: String,
    /// The other lines of the front matter.
    pub other_keys: String,
    /// The notation of all items, if one of those lines sets it.
    pub terms: Option<Terms>,
    /// The text before the first item. It is for the lecturer, and is on no slide.
    pub guide: String,
    pub items: Vec<LectureItem>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct LectureItem {
    pub line: SourceLine,
    pub title: String,
    /// `None` leaves the time to an estimate.
    pub minutes: Option<u32>,
    /// Whether the short route skips it.
    pub is_optional: bool,
    /// The number that it states for its address. See [`Lecture::numbers`].
    pub number: Option<usize>,
    pub show: Show,
    /// The text before the first question.
    pub text: String,
    pub questions: Vec<OwnQuestion>,
    pub notes: String,
    pub rewordings: Vec<Rewording>,
}

/// An `ask` block, which may be half written.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct OwnQuestion {
    pub line: SourceLine,
    pub text: String,
    pub choices: Vec<OwnChoice>,
    pub explanation: String,
    /// The text after the block.
    pub conclusion: String,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct OwnChoice {
    pub text: String,
    pub is_right: bool,
    pub consequence: String,
}

/// The lecturer's own words for a passage of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Rewording {
    /// The rest of the opening fence, such as `text 2 of part 3`.
    pub target: Located,
    pub text: String,
}

impl Rewording {
    const SEPARATOR: &str = " of part ";

    pub fn new(passage: Passage, part: &str, text: String) -> Self {
        Rewording { target: format!("{passage}{}{part}", Self::SEPARATOR).into(), text }
    }

    /// The lecturer's own words for a step of a run.
    pub fn caption(step: usize, text: String) -> Self {
        Rewording { target: format!("step {step}").into(), text }
    }

    pub fn step(&self) -> Option<usize> {
        self.target.text.strip_prefix("step ")?.parse().ok()
    }

    /// The passage, and the name of its part.
    pub fn place(&self) -> Option<(Passage, Located)> {
        let (passage, part) = self.target.text.split_once(Self::SEPARATOR)?;
        Some((Passage::parse(passage)?, Located { text: part.to_owned(), line: self.target.line }))
    }
}

/// The line on which something was read. It serves only errors, so all lines count as equal.
#[derive(Clone, Copy, Debug, Default)]
pub struct SourceLine(usize);

impl PartialEq for SourceLine {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl SourceLine {
    pub fn error(self, key: &str, args: &[(&str, Arg)]) -> LessonError {
        Place { line: self.0, column: 1 }.error(key, args)
    }

    /// Places another parser's message on this line.
    pub fn report(self, message: String) -> LessonError {
        LessonError { line: self.0, column: 1, message }
    }
}

/// A piece of one line.
#[derive(Clone, Debug, PartialEq)]
pub struct Located {
    pub text: String,
    pub line: SourceLine,
}

impl From<String> for Located {
    fn from(text: String) -> Self {
        Located { text, line: SourceLine::default() }
    }
}

impl Located {
    fn start(&self) -> String {
        const LENGTH_MAX: usize = 80;
        protocol::script::shortened(&self.text, LENGTH_MAX)
    }

    pub fn error(&self, key: &str) -> LessonError {
        self.line.error(key, &[("text", self.start().into())])
    }

    /// Reports that nothing has this name, and suggests the nearest of the known ones.
    pub fn unknown(&self, key: &str, known: &[&str]) -> LessonError {
        let nearest = suggestion(&self.start(), known.iter().copied(), Tolerance::Any).unwrap_or_default();
        self.line.error(key, &[("text", self.start().into()), ("nearest", nearest.into())])
    }
}
