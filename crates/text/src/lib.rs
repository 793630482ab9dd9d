//! The words: the message catalogue, each deck's notation, and the built-in [`content`] as plain text. This crate names
//! the types of the crates below it, and knows neither lessons nor layout.
//!
//! Other crates supply keys and arguments. The sentences are Fluent files in `static/text/`, with one folder per
//! language. A deck's own name for a message kind or a field is an attribute of the common message.
//!
//! Pass counts to the catalogue as numbers, or format them with `grouped` and `tenths`. Pass identifiers,
//! such as step numbers, as text. If each variant of an enum has a message, add the enum to a `labels!` list,
//! which gives it `label()` and a test for missing messages.
//!
//! In right-to-left languages, the catalogue isolates arguments with U+2068 and U+2069. Code, notation and
//! pictures keep their direction.

mod catalogue;
mod code;
pub mod content;
mod glossary;
mod label;
mod language;
mod mentions;
mod notation;
mod phrases;
mod places;
mod pvalues;
pub mod quote;
pub mod readable;
mod script;
mod states;
mod vocabulary;

pub use catalogue::{Arg, has, keys, say, say_as};
pub use code::code_lines;
pub use glossary::{Met, Piece, Term, mentions, terms};
pub use label::{Label, plural_role};
pub use language::{
    ENGLISH, Language, current_language, direction, grouped, in_english, in_language, language_files,
    languages, milliseconds, phrase, set_language, tenths, time_number,
};
pub use mentions::{Mention, node_mentions};
pub use notation::{Notation, Terms, node_label, pair, state_word};
pub use script::{lost_change, misspelling, script_error, script_warnings};
pub use vocabulary::Vocabulary;
