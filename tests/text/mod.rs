//! Messages, languages and notation.

mod catalogue;
mod languages;
mod terms;
mod words;
