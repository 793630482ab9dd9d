//! Lessons: Markdown files that read like lecture notes and run like tests.
//!
//! A lesson is prose with four kinds of fenced block: `run` drives the cluster and states expectations, `ask` poses a
//! question, `task` sets a goal, and `figure` draws an illustration. A scenario is a one-part lesson that opens at its end in the sandbox.
//! `docs/lessons.md` is the reference for authors.
//!
//! [`parse()`] turns a file into plain data, [`run()`] plays it and checks every expectation, and [`report`] formats
//! the result for the command line. [`index()`] lists the built-in lessons without parsing them; [`library()`] parses
//! them all. Prose becomes [`Block`]s, so a lesson cannot supply HTML.

mod catalogue;
mod document;
mod figure;
mod markup;
mod math;
mod parsing;
mod playing;
mod practice;
pub(crate) mod prose;
pub mod report;
mod script;
mod source;
pub(crate) mod task;

pub use catalogue::index::{Deck, Entry, decks, index, starts};
pub use catalogue::library::{
    BUILT_IN, BUILT_IN_STARTS, Scene, SceneKind, TRANSLATIONS, library, scenes, start_library,
};
pub use document::{Block, Choice, Consequence, Inline, Item, Lesson, Part, Question};
pub use figure::Figure;
pub use markup::{Markup, mathml};
#[cfg(feature = "ui")]
pub(crate) use math::typeset;
pub(crate) use parsing::file::parse_current;
pub use parsing::file::{is_lesson, parse, warnings};
pub(crate) use playing::run::run_stored;
pub use playing::run::{Run, Stop, examine, run};
pub use playing::trial::{Trial, Tried};
pub use playing::verdict::Verdict;
pub use practice::{Exercise, Judgement, PracticeAnswer, PracticeRole, exercise};
pub use script::command::{Command, Verb};
#[cfg(feature = "full")]
pub use script::expect::Claim;
pub use script::expect::{Expectation, FieldWish, Wish};
pub use script::given::AcceptorStates;
pub use script::line::{Line, Order};
pub use script::pattern::{Number, Pattern};
pub use script::predicate::{Comparison, Predicate};
pub use script::record::record;
pub use source::{LessonError, Place};
pub use task::{DeadEnd, Task};

#[expect(deprecated, reason = "released names")]
pub use crate::compat::lesson::{CONTENTS_FINGERPRINT, CONTENTS_TEXT, learn_contents};
