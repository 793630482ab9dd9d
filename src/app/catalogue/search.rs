//! Catalogue search. Every word of the query must occur in a lesson, either itself or as a synonym from the glossary.

use crate::lesson::{Deck, Entry};
use crate::text::{say, terms};

pub(crate) struct Search {
    words: Vec<Word>,
}

struct Word {
    typed: String,
    synonyms: Vec<String>,
}

pub(crate) struct Found {
    /// The section that matches best, unless the match is in the entry itself or its introduction.
    pub part: Option<&'static str>,
}

impl Search {
    pub fn new(text: &str) -> Self {
        let text = normalized(text.trim());
        if text.is_empty() {
            return Search { words: Vec::new() };
        }
        // A glossary term such as "split brain" counts as one word.
        let phrase = Word::new(&text);
        Search {
            words: if phrase.synonyms.is_empty() {
                text.split_whitespace().map(Word::new).collect()
            } else {
                vec![phrase]
            },
        }
    }

    pub fn is_for_all(&self) -> bool {
        self.words.is_empty()
    }

    pub fn is_in(&self, texts: &[&str]) -> bool {
        let text = normalized(&texts.join(" "));
        self.words.iter().all(|word| word.is_in(&text))
    }

    pub fn finds(&self, entry: Entry, deck: Option<&Deck>) -> Option<Found> {
        let (title, by) = deck.map_or(("", ""), |deck| (deck.title, deck.by));
        let keywords = deck.map_or_default(|_| say("search-deck-words", &[]));
        let shown: Vec<_> =
            [entry.title, entry.summary, entry.chapter, title, by].into_iter().chain(entry.fails()).collect();
        let shown = normalized(&format!("{} {keywords}", shown.join(" ")));
        let is_shown = |word: &&Word| {
            word.is_in(&shown) || entry.scenes().any(|id| normalized(id).starts_with(&word.typed))
        };
        let missing: Vec<_> = self.words.iter().filter(|word| !is_shown(word)).collect();
        if missing.is_empty() {
            return Some(Found { part: None });
        }
        let sections = entry
            .sections()
            .map(|(title, prose)| (title, normalized(&[title.unwrap_or_default(), prose].join(" "))))
            .collect::<Vec<_>>();
        let hits = |text: &str| missing.iter().filter(|word| word.is_in(text)).count();
        let (part, _) = sections
            .iter()
            .rev()
            .max_by_key(|(title, text)| (hits(text), title.map(|heading| hits(&normalized(heading)))))?;
        missing
            .iter()
            .all(|word| sections.iter().any(|(_, text)| word.is_in(text)))
            .then_some(Found { part: *part })
    }
}

impl Word {
    fn new(typed: &str) -> Self {
        let mut groups = terms()
            .iter()
            .map(|term| term.synonyms().iter().map(|synonym| normalized(synonym)).collect::<Vec<_>>());
        Word {
            typed: typed.to_owned(),
            synonyms: groups.find(|group| group.iter().any(|synonym| synonym == typed)).unwrap_or_default(),
        }
    }

    /// Whether the text contains this word. The typed text may match part of a word, but a synonym must match a whole
    /// word.
    fn is_in(&self, text: &str) -> bool {
        let is_whole = |(at, word): (usize, &str)| {
            !text[..at].ends_with(char::is_alphanumeric)
                && !text[at + word.len()..].starts_with(char::is_alphanumeric)
        };
        text.contains(&self.typed)
            || self.synonyms.iter().any(|word| text.match_indices(word.as_str()).any(is_whole))
    }
}

fn normalized(text: &str) -> String {
    text.to_lowercase().replace("dueling", "duelling")
}
