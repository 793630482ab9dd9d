//! The glossary from `static/text/<language>/glossary.ftl`: each term's definition, its name in each deck, and its
//! inflected forms. This module splits a text at those forms so that the page can link them.

use super::catalogue::{has, own_word, say};
use super::language::{in_english, spoken};
use crate::protocol::is_letter_or_digit;
use std::cell::{Cell, RefCell};

/// A notion that has a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Term {
    /// Its key, which stands in the glossary's address.
    pub key: &'static str,
    /// Its place in the glossary.
    index: u32,
}

/// A piece of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Piece<'a> {
    /// Plain words.
    Plain(&'a str),
    /// Words that mention a term.
    Mention(&'a str, Term),
}

/// Which terms somebody has met already in what he reads. Only the first mention of each is marked.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Met(Cell<u64>);

/// The terms, and the forms by which texts mention them.
struct Glossary {
    terms: Vec<Term>,
    forms: Vec<(&'static str, Term)>,
}

thread_local! {
    /// The glossary of each language in which somebody has asked for it, once in a visit and for all of it.
    static KNOWN: RefCell<Vec<(&'static str, &'static Glossary)>> = const { RefCell::new(Vec::new()) };
}

/// The glossary of the language that is spoken.
fn glossary() -> &'static Glossary {
    KNOWN.with_borrow_mut(|known| {
        if let Some((_, glossary)) = known.iter().find(|(language, _)| *language == spoken()) {
            return *glossary;
        }
        let glossary: &'static Glossary = Box::leak(Box::new(Glossary::read()));
        known.push((spoken(), glossary));
        glossary
    })
}

impl Glossary {
    /// That of the language that is spoken.
    fn read() -> Self {
        let (mut terms, mut forms) = (Vec::new(), Vec::new());
        let words = |key: &str| -> &'static str { say(key, &[]).leak() };
        for (index, key) in (0..).zip(words("glossary-terms").split(' ')) {
            let term = Term { key, index };
            terms.push(term);
            forms.extend(words(&["forms-", key].concat()).split(", ").map(|form| (form, term)));
        }
        // The longest first, since some begin with others.
        forms.sort_by_key(|(form, _)| std::cmp::Reverse(form.len()));
        Glossary { terms, forms }
    }
}

/// All terms in their order.
pub fn terms() -> &'static [Term] {
    &glossary().terms
}

impl Term {
    /// The term's name, its forms in prose and the decks' words for it, without symbols such as "n".
    pub(crate) fn synonyms(self) -> Vec<String> {
        let of_decks = super::Terms::ALL.into_iter().filter_map(|(deck, _)| self.word_of(deck));
        let lists: Vec<_> =
            [self.name(), say(&["forms-", self.key].concat(), &[])].into_iter().chain(of_decks).collect();
        let words = lists.iter().flat_map(|list| list.split(", ")).filter(|word| word.chars().count() > 2);
        words.collect::<std::collections::BTreeSet<_>>().into_iter().map(str::to_owned).collect()
    }

    /// The term with this key.
    pub fn find(key: &str) -> Option<Self> {
        terms().iter().copied().find(|term| term.key == key)
    }

    /// The common word.
    pub fn name(self) -> String {
        say(&format!("term-{}", self.key), &[])
    }

    /// What it means, in a sentence or two.
    pub fn meaning(self) -> String {
        say(&format!("meaning-{}", self.key), &[])
    }

    /// What a deck calls it; nothing where the deck has no word for it. Messages have their names where all messages do. A
    /// deck that has the common word has the English one: all decks are English.
    pub fn word_of(self, deck: &str) -> Option<String> {
        let kind = format!("kind-{}", self.key);
        let word = own_word(&format!("term-{}", self.key), deck);
        let word = word.or_else(|| has(&kind).then(|| super::say_as(&kind, deck, &[])));
        Some(word.unwrap_or_else(|| in_english(|| self.name()))).filter(|word| word != "–")
    }
}

impl Met {
    /// For a text in which nothing is to be marked.
    pub fn all() -> Self {
        Met(Cell::new(u64::MAX))
    }

    /// Whether this is the first mention; from now on it is not.
    fn is_first(&self, term: Term) -> bool {
        let bit = 1 << (term.index % u64::BITS);
        let before = self.0.replace(self.0.get() | bit);
        before & bit == 0
    }
}

/// A text in pieces, of which some mention terms for the first time.
pub fn mentions<'a>(text: &'a str, met: &Met) -> Vec<Piece<'a>> {
    let glossary = glossary();
    let mut pieces = Vec::new();
    let (mut done, mut at) = (0, 0);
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

/// Whether a text begins with these words, whole and in whichever case.
fn begins_with(text: &str, words: &str) -> bool {
    text.as_bytes()[0].eq_ignore_ascii_case(&words.as_bytes()[0])
        && text.get(..words.len()).is_some_and(|start| start.eq_ignore_ascii_case(words))
        && !text[words.len()..].starts_with(is_of_word)
}

fn word_length(text: &str) -> usize {
    text.find(|c: char| !is_of_word(c)).unwrap_or(text.len())
}

fn is_of_word(c: char) -> bool {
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
    fn the_first_mention_of_a_term_is_marked_and_no_other() {
        let text = "Promises: A₁ promises (9,B). A ballot is a proposal number.";
        assert_eq!(marked(text), [("Promises", "promise"), ("ballot", "number")]);
    }

    #[test]
    fn pieces_make_up_the_text() {
        for text in
            ["", "…", "quorum", "A₂ ignores ACCEPT(4, 5): ‘promised’ 9", "über acceptors-to-be, acceptors"]
        {
            let together: String = mentions(text, &Met::default())
                .into_iter()
                .map(|piece| match piece {
                    Piece::Plain(words) | Piece::Mention(words, _) => words,
                })
                .collect();
            assert_eq!(together, text);
        }
    }

    #[test]
    fn parts_of_words_are_none() {
        assert_eq!(marked("unaccepted promiser ballot_of acceptors-to-be"), []);
    }

    #[test]
    fn decks_have_words_of_their_own_those_of_messages_or_the_common_one() {
        let word = |key: &str, deck: &str| Term::find(key).expect("a term").word_of(deck);
        assert_eq!(word("number", "krishnamurthy").as_deref(), Some("ballot"));
        assert_eq!(word("accepted", "meling").as_deref(), Some("Lrn"));
        assert_eq!(word("chosen", "helwer").as_deref(), Some("chosen"));
        assert_eq!(word("slot", "marshall"), None);
    }
}
