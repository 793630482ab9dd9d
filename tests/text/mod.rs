//! Messages, languages and notation.

mod catalogue;
mod languages;
mod rules_text;
mod terms;
mod words;
