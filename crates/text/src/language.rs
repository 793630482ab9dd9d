//! The languages. Each thread has one current language, so callers of [`say`] never name it.

use super::catalogue::{Messages, say};
use super::content::{self, File};
use super::phrases::{self, Phrases};
use std::cell::{Cell, OnceCell};
use std::sync::{LazyLock, OnceLock};

/// A language of the interface.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Language {
    /// The language's tag in URLs and HTML, such as `de`.
    pub tag: &'static str,
    /// The language's native name.
    pub name: &'static str,
}

/// The tag of the default language.
pub const ENGLISH: &str = "en";

/// A folder of `static/text/`.
pub(crate) struct Source {
    tag: &'static str,
    name: &'static str,
    /// Its files, without the lessons.
    files: Vec<&'static File>,
    phrases: OnceLock<Phrases>,
}

/// All languages, English first.
pub(crate) static SOURCES: LazyLock<Vec<Source>> = LazyLock::new(|| {
    let tag = |file: &File| file.path.split('/').nth(1).unwrap_or_default();
    let is_interface = |file: &&File| file.path.starts_with("text/") && !file.path.contains("/lessons/");
    let files: Vec<&File> = content::files().filter(is_interface).collect();
    let mut sources: Vec<Source> = (files.chunk_by(|a, b| tag(a) == tag(b)))
        .map(|files| Source {
            tag: tag(files[0]),
            name: files.iter().map(|file| file.head).find(|name| !name.is_empty()).unwrap_or(tag(files[0])),
            files: files.to_vec(),
            phrases: OnceLock::new(),
        })
        .collect();
    sources.sort_by_key(|source| source.tag != ENGLISH);
    sources
});

impl Source {
    /// Concatenates the files whose names end with `suffix`. Returns `None` until they have arrived.
    fn text(&self, suffix: &str) -> Option<String> {
        let files = self.files.iter().filter(|file| file.path.ends_with(suffix));
        Some(files.map(|file| file.peek()).collect::<Option<Vec<_>>>()?.join("\n"))
    }

    /// The Fluent source text.
    pub fn messages(&self) -> Option<String> {
        self.text(".ftl")
    }

    fn phrases(&self) -> Option<&Phrases> {
        if self.phrases.get().is_none() {
            let phrases = phrases::parse(&self.text("/titles.txt")?, &self.text("/code.txt")?);
            self.phrases
                .get_or_init(|| phrases.unwrap_or_else(|error| panic!("static/text/{}/{error}", self.tag)));
        }
        self.phrases.get()
    }
}

thread_local! {
    /// One catalogue for each of [`SOURCES`], parsed on first use.
    static CATALOGUES: Vec<OnceCell<Messages>> = SOURCES.iter().map(|_| OnceCell::new()).collect();
    /// The position of the current language in [`SOURCES`].
    static CURRENT: Cell<usize> = const { Cell::new(0) };
}

/// The languages of the interface, English first.
pub fn languages() -> impl Iterator<Item = Language> {
    SOURCES.iter().map(|source| Language { tag: source.tag, name: source.name })
}

/// Sets the current language. Returns false, and changes nothing, if the tag is unknown.
pub fn set_language(tag: &str) -> bool {
    SOURCES.iter().position(|source| source.tag == tag).inspect(|&found| CURRENT.set(found)).is_some()
}

/// The tag of the current language.
pub fn current_language() -> &'static str {
    SOURCES[CURRENT.get()].tag
}

/// The messages and phrases of the current language. Until they arrive, all text is in English.
pub fn language_files() -> impl Iterator<Item = &'static File> {
    SOURCES[CURRENT.get()].files.iter().copied()
}

/// The writing direction of the current language: `ltr` or `rtl`.
pub fn direction() -> String {
    say("language-direction", &[])
}

/// Runs `act` in English. Lesson scripts and typed conditions use the same keywords in every language.
pub fn in_english<T>(act: impl FnOnce() -> T) -> T {
    in_language(ENGLISH, act)
}

/// Runs a function in a language, and then returns to the current one.
pub fn in_language<T>(tag: &str, act: impl FnOnce() -> T) -> T {
    let current = CURRENT.get();
    set_language(tag);
    let result = act();
    CURRENT.set(current);
    result
}

/// Runs a lookup in the current language, falling back to English.
pub(super) fn with_catalogues<T>(find: impl Fn(&Messages) -> Option<T>) -> Option<T> {
    CATALOGUES.with(|catalogues| {
        [CURRENT.get(), 0].into_iter().find_map(|at| {
            if catalogues[at].get().is_none() {
                let messages = SOURCES[at].messages()?;
                catalogues[at].get_or_init(|| Messages::new(SOURCES[at].tag, &messages));
            }
            find(catalogues[at].get()?)
        })
    })
}

/// Translates a chapter title or a line of pseudo-code. For the slug of a lesson whose text is not translated, returns its
/// title and summary, separated by a tab.
pub fn phrase(name: &str) -> Option<&'static str> {
    SOURCES[CURRENT.get()].phrases()?.get(name).map(String::as_str)
}

/// Formats a count with the language's digit grouping. Ordinals, such as step numbers, are not grouped.
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    if digits.len() < 4 {
        return digits;
    }
    let separator = say("number-group", &[]);
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push_str(&separator);
        }
        text.push(digit);
    }
    text
}

/// Formats a number of tenths with the language's decimal separator: 34 becomes 3.4.
pub fn tenths(number: u64) -> String {
    [&grouped(number / 10), &*say("number-point", &[]), &(number % 10).to_string()].concat()
}

/// Formats a time, given in tenths of a millisecond, without its unit: 75 becomes 7.5, and 100 becomes 10.
pub fn time_number(ticks: u64) -> String {
    if ticks.is_multiple_of(10) { grouped(ticks / 10) } else { tenths(ticks) }
}

/// Like [`time_number`], with the unit.
pub fn milliseconds(ticks: u64) -> String {
    say("time-ms", &[("number", time_number(ticks).into())])
}
