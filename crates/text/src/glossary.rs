//! The glossary from `static/text/<language>/glossary.ftl`: each term's definition, its name in each deck, and its
//! inflected forms. This module splits a text at those forms so that the page can link them.

use super::catalogue::{attribute, has, say};
use super::language::{current_language, in_english};
use crate::{ENGLISH, language_files};
use protocol::is_letter_or_digit;
use std::cell::{Cell, RefCell};

/// A glossary term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Term {
    /// The term's key, used in the glossary's URL.
    pub key: &'static str,
    /// The term's position in the glossary.
    index: u32,
}

/// A segment of a text, split at mentions of terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Piece<'a> {
    /// Text without a marked mention.
    Plain(&'a str),
    /// Text that mentions a term.
    Mention(&'a str, Term),
}

/// The set of terms that the reader has already seen. Only the first mention of each is marked.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Met(Cell<u64>);

/// The terms and their inflected forms.
struct Glossary {
    terms: Vec<Term>,
    forms: Vec<(&'static str, Term)>,
}

thread_local! {
    /// The glossary of each language, built on first use and never freed.
    static CACHE: RefCell<Vec<(&'static str, &'static Glossary)>> = const { RefCell::new(Vec::new()) };
}

/// Returns the glossary of the current language.
fn glossary() -> &'static Glossary {
    let has_arrived = language_files().all(|file| file.peek().is_some());
    let current = if has_arrived { current_language() } else { ENGLISH };
    CACHE.with_borrow_mut(|cache| {
        if let Some((_, glossary)) = cache.iter().find(|(language, _)| *language == current) {
            return *glossary;
        }
        let glossary: &'static Glossary = Box::leak(Box::new(Glossary::read()));
        cache.push((current, glossary));
        glossary
    })
}

impl Glossary {
    /// Builds the glossary of the current language.
    fn read() -> Self {
        let mut terms = Vec::new();
        let mut forms = Vec::new();
        let message = |key: &str| -> &'static str { say(key, &[]).leak() };
        for (index, key) in (0..).zip(message("glossary-terms").split(' ')) {
            let term = Term { key, index };
            terms.push(term);
            forms.extend(message(&["forms-", key].concat()).split(", ").map(|form| (form, term)));
        }
        // Longest first, because some forms are prefixes of others.
        forms.sort_by_cached_key(|(form, _)| std::cmp::Reverse(form.len()));
        Glossary { terms, forms }
    }
}

/// All terms, in glossary order.
pub fn terms() -> &'static [Term] {
    &glossary().terms
}

impl Term {
    /// The term with this key.
    pub fn find(key: &str) -> Option<Self> {
        terms().iter().copied().find(|term| term.key == key)
    }

    /// The term's standard name.
    pub fn name(self) -> String {
        say(&format!("term-{}", self.key), &[])
    }

    /// The term's definition, in a sentence or two.
    pub fn meaning(self) -> String {
        say(&format!("meaning-{}", self.key), &[])
    }

    /// Returns a deck's name for the term, or `None` if the deck has none. Message kinds take their names from the
    /// `kind-` entries. A deck that uses the standard name gets the English one, because all decks are in English.
    pub fn word_of(self, deck: &str) -> Option<String> {
        let kind = format!("kind-{}", self.key);
        let word = attribute(&format!("term-{}", self.key), deck, &[]);
        let word = word.or_else(|| has(&kind).then(|| super::say_as(&kind, deck, &[])));
        Some(word.unwrap_or_else(|| in_english(|| self.name()))).filter(|word| word != "–")
    }
}

impl Met {
    /// Returns the set of all terms, so that no mention is marked.
    pub fn all() -> Self {
        Met(Cell::new(u64::MAX))
    }

    /// Records a mention and returns whether it is the term's first.
    fn is_first(&self, term: Term) -> bool {
        let bit = 1 << (term.index % u64::BITS);
        let before = self.0.replace(self.0.get() | bit);
        before & bit == 0
    }
}

/// Splits a text into pieces, marking the first mention of each term.
pub fn mentions<'a>(text: &'a str, met: &Met) -> Vec<Piece<'a>> {
    let glossary = glossary();
    let mut pieces = Vec::new();
    let mut done = 0;
    let mut at = 0;
    while let Some(length) = text[at..].find(is_letter_or_digit) {
        at += length;
        let rest = &text[at..];
        let found = glossary.forms.iter().find(|(form, _)| begins_with(rest, form));
        let end = at + found.map_or_else(|| word_length(rest), |(form, _)| form.len());
        if let Some((_, term)) = found.filter(|(_, term)| met.is_first(*term)) {
            if done < at {
                pieces.push(Piece::Plain(&text[done..at]));
            }
            pieces.push(Piece::Mention(&text[at..end], *term));
            done = end;
        }
        at = end;
    }
    if done < text.len() {
        pieces.push(Piece::Plain(&text[done..]));
    }
    pieces
}

/// Whether `text` starts with `words`, ignoring ASCII case and ending at a word boundary.
fn begins_with(text: &str, words: &str) -> bool {
    text.as_bytes()[0].eq_ignore_ascii_case(&words.as_bytes()[0])
        && text.get(..words.len()).is_some_and(|start| start.eq_ignore_ascii_case(words))
        && !text[words.len()..].starts_with(is_word_char)
}

fn word_length(text: &str) -> usize {
    text.find(|c: char| !is_word_char(c)).unwrap_or(text.len())
}

fn is_word_char(c: char) -> bool {
    is_letter_or_digit(c) || c == '_' || c == '-'
}

#[cfg(test)]
mod tests {
    use super::*;

    fn marked(text: &str) -> Vec<(&str, &str)> {
        let met = Met::default();
        let pieces = mentions(text, &met).into_iter();
        pieces
            .filter_map(|piece| match piece {
                Piece::Mention(words, term) => Some((words, term.key)),
                Piece::Plain(_) => None,
            })
            .collect()
    }

    #[test]
    fn only_first_mention_is_marked() {
        let text = "Promises: A₁ promises (9,B). A ballot is a proposal number.";
        assert_eq!(marked(text), [("Promises", "promise"), ("ballot", "number")]);
    }

    #[test]
    fn pieces_concatenate_to_the_input() {
        for text in
            ["", "…", "quorum", "A₂ ignores ACCEPT(4, 5): ‘promised’ 9", "über acceptors-to-be, acceptors"]
        {
            let joined: String = mentions(text, &Met::default())
                .into_iter()
                .map(|piece| match piece {
                    Piece::Plain(words) | Piece::Mention(words, _) => words,
                })
                .collect();
            assert_eq!(joined, text);
        }
    }

    #[test]
    fn partial_words_are_not_marked() {
        assert_eq!(marked("unaccepted promiser ballot_of acceptors-to-be"), []);
    }

    #[test]
    fn deck_term_falls_back_to_message_kind_then_standard_name() {
        let word = |key: &str, deck: &str| Term::find(key).expect("the term exists").word_of(deck);
        assert_eq!(word("number", "krishnamurthy").as_deref(), Some("ballot"));
        assert_eq!(word("accepted", "meling").as_deref(), Some("Lrn"));
        assert_eq!(word("chosen", "helwer").as_deref(), Some("chosen"));
        assert_eq!(word("slot", "marshall"), None);
    }
}
