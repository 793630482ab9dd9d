//! The message catalogue and each deck's notation.
//!
//! Other modules supply keys and arguments. The sentences are Fluent files in `static/text/`, with one folder per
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
mod glossary;
mod label;
mod language;
mod mentions;
mod notation;
mod places;
mod pvalues;
pub(crate) mod quote;
pub(crate) mod readable;
mod script;
mod states;
mod vocabulary;

pub use catalogue::{Arg, has, keys, say, say_as};
pub use code::code_lines;
pub use glossary::{Met, Piece, Term, mentions, terms};
pub(crate) use label::{Label, labels, plural_role};
pub use language::in_language;
pub use language::{
    ENGLISH, Language, current_language, direction, grouped, in_english, languages, phrase, set_language,
    tenths,
};
pub(crate) use language::{milliseconds, time_number};
pub use mentions::{Mention, node_mentions};
pub(crate) use notation::pair;
pub use notation::{Notation, Terms, node_label, state_word};
pub(crate) use script::lost_change;
pub use script::script_warnings;
pub use script::{misspelling, script_error};
