//! Lessons: Markdown files that read like lecture notes and run like tests. [`share`] has the other stored formats: links,
//! run files and traces. This crate turns text into runs and back, and draws nothing.
//!
//! A lesson is prose with four kinds of fenced block: `run` drives the cluster and states expectations, `ask` poses a
//! question, `task` sets a goal, and `figure` draws an illustration. A scenario is a one-part lesson that opens at its end in the sandbox.
//! `docs/reference/lessons.md` is the reference for authors.
//!
//! [`parse()`] turns a file into plain data, [`run()`] plays it and checks every expectation, and [`report`] formats
//! the result for the command line. A [`Catalogue`] lists the lessons of a site, which a [`Syllabus`] can extend;
//! [`library()`] parses all built-in ones. Prose becomes [`Block`]s, so a lesson cannot supply HTML.

mod answers;
mod bilingual;
mod catalogue;
pub mod construction;
mod document;
pub mod editing;
mod figure;
mod headings;
pub mod lecture;
mod source_info;
pub(crate) mod math;
mod parsing;
mod playing;
mod practice;
mod prose;
pub mod public;
mod references;
pub mod report;
mod script;
pub mod share;
mod source;
pub mod task;

pub use answers::Answer;
pub use catalogue::decks::{Deck, Scene, SceneKind, decks, scenes};
pub use catalogue::index::Entry;
pub use catalogue::library::{lesson_sources, library, scenario_sources, start_library, translated_sources};
pub use catalogue::path::{CoursePart, PATH, PathListing, RAFT_PATH};
pub use catalogue::site::Catalogue;
pub use catalogue::syllabus::{CourseFile, Destination, Syllabus};
pub use document::{Beside, Choice, Consequence, Item, Lesson, Part, Question};
pub use figure::Figure;
pub use headings::{Anchors, headings};
pub use lecture::{Passage, is_lecture, pictures};
pub use math::typeset;
pub use parsing::file::{LENGTH_MAX, could_be_repaired, is_lesson, parse, parse_current, warnings};
pub use parsing::markdown::title_content;
pub use parsing::structure::code_ranges;
pub use playing::run::{LessonRun, Stop, examine, run, run_stored};
pub use playing::trial::{Trial, Tried};
pub use playing::verdict::Verdict;
pub use practice::{BlindBallot, Exercise, Judgement, PracticeAnswer, PracticeRole, exercise};
pub use prose::{Alignment, Block, Cell, Inline, MathStyle, Rank, TextStyle};
pub use references::{Reference, ReferenceSyntax, references};
pub use script::command::{Command, Verb};
pub use script::expect::{Claim, Expectation};
pub use script::line::{Line, Order};
pub use script::pattern::{Number, Pattern};
pub use script::predicate::{Comparison, Predicate};
pub use script::record::record;
pub use source::{LessonError, Place};
pub use source_info::SourceInfo;
pub use task::{DeadEnd, Task};

pub(crate) use script::expect::Condition;
