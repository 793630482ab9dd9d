//! Catalogue search. Every word of the query must match, but the words may match different fields.

use crate::lesson::{Deck, Entry};

/// What somebody looks for.
pub(crate) struct Search {
    /// The query's words, in lower case.
    words: Vec<String>,
}

/// A lesson or start that is found.
pub(crate) struct Found {
    /// The part in which a word stands that the entry itself does not show.
    pub part: Option<&'static str>,
}

impl Search {
    /// Looks for all of these words; for everything if there is none.
    pub fn new(text: &str) -> Self {
        Search { words: text.split_whitespace().map(str::to_lowercase).collect() }
    }

    /// Whether everything is found.
    pub fn is_for_all(&self) -> bool {
        self.words.is_empty()
    }

    /// Whether every word stands somewhere in these texts.
    pub fn is_in(&self, texts: &[&str]) -> bool {
        self.words.iter().all(|word| texts.iter().any(|text| contains(text, word)))
    }

    /// Whether a lesson or start of this deck is found.
    pub fn finds(&self, entry: Entry, deck: Option<&Deck>) -> Option<Found> {
        let (title, by) = deck.map_or(("", ""), |deck| (deck.title, deck.by));
        let shown = [entry.title, entry.summary, entry.chapter, title, by];
        let mut found = Found { part: None };
        for word in &self.words {
            let is_shown = shown.iter().any(|text| contains(text, word))
                || entry.fails().any(|property| contains(property, word))
                || entry.scenes().any(|id| id.to_lowercase().starts_with(word));
            if !is_shown {
                let part = entry.parts().find(|part| contains(part, word))?;
                found.part = found.part.or(Some(part));
            }
        }
        Some(found)
    }
}

fn contains(text: &str, word: &str) -> bool {
    text.to_lowercase().contains(word)
}
