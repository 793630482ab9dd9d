//! Lessons: Markdown files that read like lecture notes and run like tests.
//!
//! A lesson is prose with three kinds of fenced block: `run` drives the cluster and states expectations, `ask` poses a
//! question, and `figure` draws an illustration. A scenario is a one-part lesson that opens at its end in the sandbox.
//! `docs/lessons.md` is the reference for authors.
//!
//! [`parse()`] turns a file into plain data, [`run()`] plays it and checks every expectation, and [`report`] formats
//! the result for the command line. [`index()`] lists the built-in lessons without parsing them; [`library()`] parses
//! them all. Prose becomes [`Block`]s, so a lesson cannot supply HTML.

mod ask;
mod document;
mod dollars;
mod expect;
mod figure;
mod front;
mod given;
mod index;
mod library;
mod markdown;
mod markup;
mod parse;
mod pattern;
mod practice;
mod predicate;
mod record;
pub mod report;
mod refusal;
mod run;
mod script;
mod source;
mod synonyms;
mod syntax;
mod trial;
mod verdict;
mod yaml;

pub use document::{Block, Choice, Consequence, Inline, Item, Lesson, Part, Question};
pub use expect::{Expectation, FieldWish, Wish};
pub use figure::Figure;
pub use given::AcceptorStates;
pub use index::{Deck, Entry, decks, index, starts};
pub use library::{
    BUILT_IN, BUILT_IN_STARTS, Scene, SceneKind, TRANSLATIONS, library, scenes, start_library,
};
pub use markup::{Markup, mathml};
pub(crate) use parse::parse_current;
pub use parse::{is_lesson, parse, warnings};
pub use pattern::{Number, Pattern};
pub use practice::{Exercise, Judgement, PracticeAnswer, PracticeRole, exercise};
pub use predicate::{Comparison, Predicate};
pub use record::record;
pub(crate) use run::run_stored;
pub use run::{Run, Stop, examine, run};
pub use script::{Command, Line, Order, Verb};
pub use source::{LessonError, Place};
pub use trial::{Trial, Tried};
pub use verdict::Verdict;

#[expect(deprecated, reason = "released names")]
pub use crate::compat::lesson::{CONTENTS_FINGERPRINT, CONTENTS_TEXT, learn_contents};
