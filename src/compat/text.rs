//! Deprecated API for loading messages on demand. All messages are embedded, so loading only checks its argument.

use crate::lesson::Entry;
use crate::text::{ENGLISH, Language, SOURCES, has, phrase, spoken};
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

/// A group of English messages.
#[deprecated(note = "all messages are embedded")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chapter {
    /// Rules of protocols other than single-decree Paxos.
    Runs,
    /// Pseudo-code and settings.
    Code,
    /// The checker and the specification.
    Experiments,
}

impl Chapter {
    /// All chapters.
    pub const ALL: [Chapter; 3] = [Chapter::Runs, Chapter::Code, Chapter::Experiments];

    /// A relative path for [`Chapter::text`].
    pub const fn path(self) -> &'static str {
        ["text/rules/runs.txt", "text/rules/code.txt", "text/rules/experiments.txt"][self as usize]
    }

    /// Returns [`Chapter::path`] as a `String`.
    pub fn address(self) -> String {
        self.path().to_owned()
    }

    /// Fluent source that includes the chapter.
    pub const fn text(self) -> &'static str {
        SOURCES[0].messages
    }

    /// Whether `text` is this chapter's text.
    pub fn learn(self, text: &str) -> bool {
        text == self.text()
    }
}

impl Language {
    /// A relative path for the language's entry in [`LANGUAGE_TEXTS`].
    #[deprecated(note = "all messages are embedded")]
    pub fn address(&self) -> String {
        format!("text/{}.txt", self.tag)
    }
}

/// The tag and the Fluent source of every language except English.
#[deprecated(note = "all messages are embedded")]
pub const LANGUAGE_TEXTS: &[(&str, &str)] = &{
    let mut texts = [("", ""); SOURCES.len() - 1];
    let mut at = 0;
    while at < texts.len() {
        texts[at] = (SOURCES[at + 1].tag, SOURCES[at + 1].messages);
        at += 1;
    }
    texts
};

/// Does nothing.
#[deprecated(note = "all messages are embedded")]
pub fn know_all() {}

/// Equivalent to [`has`].
#[deprecated(note = "all messages are embedded")]
pub fn is_in_page(key: &str) -> bool {
    has(key)
}

/// Whether `text` is one of [`LANGUAGE_TEXTS`].
#[deprecated(note = "all messages are embedded")]
pub fn learn_language(text: &str) -> bool {
    LANGUAGE_TEXTS.iter().any(|(_, known)| *known == text)
}

/// The current language's entry in [`LANGUAGE_TEXTS`]; empty for English.
#[deprecated(note = "all messages are embedded")]
pub fn text_spoken() -> &'static str {
    LANGUAGE_TEXTS.iter().find(|(tag, _)| *tag == spoken()).map_or("", |(_, text)| text)
}

/// Translates a chapter title or a line of pseudo-code. For a lesson's slug, returns its title, its summary and the
/// language of its text, separated by tabs.
pub fn words_of(name: &str) -> Option<&'static str> {
    static INTERNED: Mutex<BTreeSet<&str>> = Mutex::new(BTreeSet::new());
    let Some(entry) = Entry::find(name) else { return phrase(name) };
    if entry.language == ENGLISH {
        return None;
    }
    let words = [entry.title, entry.summary, entry.text_language].join("\t");
    let mut interned = INTERNED.lock().unwrap_or_else(PoisonError::into_inner);
    if !interned.contains(&*words) {
        interned.insert(words.clone().leak());
    }
    interned.get(&*words).copied()
}
