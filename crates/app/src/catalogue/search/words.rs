//! Reduces a text to the words that the search compares: stems, with one word for each group of synonyms.

use frostem::{Algorithm, Stemmer};
use std::collections::BTreeMap;
use text::{current_language, say};

/// A shorter word is not taken for a typing error.
const CORRECTED_LENGTH_MIN: usize = 5;

pub(super) struct Vocabulary {
    stemmer: Stemmer,
    /// The stem of each word that the site's texts contain. That of a stop word is empty.
    stems: BTreeMap<String, String>,
    /// Phrases and the words that replace them, as stems. The longest phrases come first.
    synonyms: Vec<(Vec<String>, String)>,
}

fn split(text: &str) -> impl Iterator<Item = String> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase)
}

impl Vocabulary {
    /// Starts with the stop words and synonyms of the current language.
    pub fn new() -> Self {
        let algorithm = if current_language() == "de" { Algorithm::German } else { Algorithm::English };
        let stems = split(&say("search-stop-words", &[])).map(|word| (word, String::new())).collect();
        let mut vocabulary = Vocabulary { stemmer: Stemmer::new(algorithm), stems, synonyms: Vec::new() };
        for group in say("search-synonyms", &[]).lines() {
            let phrases: Vec<Vec<String>> = group.split(',').map(|phrase| vocabulary.learn(phrase)).collect();
            let standard = phrases[0].concat();
            vocabulary.synonyms.extend(phrases.into_iter().map(|phrase| (phrase, standard.clone())));
        }
        vocabulary.synonyms.retain(|(phrase, _)| !phrase.is_empty());
        vocabulary.synonyms.sort_by_cached_key(|(phrase, _)| std::cmp::Reverse(phrase.len()));
        vocabulary
    }

    /// Returns the stems of a text, and remembers its words.
    fn learn(&mut self, text: &str) -> Vec<String> {
        let Vocabulary { stemmer, stems, .. } = self;
        let stem = |word| stems.entry(word).or_insert_with_key(|word| stemmer.stem(word).into()).clone();
        split(text).map(stem).filter(|stem| !stem.is_empty()).collect()
    }

    /// Returns the words of a text that is to be found.
    pub fn of_document(&mut self, text: &str) -> Vec<String> {
        let stems = self.learn(text);
        self.with_synonyms(&stems)
    }

    /// Returns the distinct words of a query.
    pub fn of_query(&self, query: &str) -> Vec<String> {
        let stems: Vec<String> =
            split(query).map(|word| self.guess(&word)).filter(|it| !it.is_empty()).collect();
        // "What is Paxos?" has only stop words.
        if stems.is_empty() && split(query).next().is_some() {
            return split(&say("search-default", &[])).map(|word| self.guess(&word)).collect();
        }
        // A query about something else may still share a word with the site.
        if 2 * stems.iter().filter(|stem| self.has_stem(stem)).count() < stems.len() {
            return Vec::new();
        }
        let mut distinct = Vec::new();
        for word in self.with_synonyms(&stems) {
            if !distinct.contains(&word) {
                distinct.push(word);
            }
        }
        distinct
    }

    fn has_stem(&self, stem: &str) -> bool {
        self.stems.values().any(|known| known == stem)
    }

    /// Returns a word's stem. An unknown word may be unfinished, or have a typing error.
    fn guess(&self, word: &str) -> String {
        if let Some(stem) = self.stems.get(word) {
            return stem.clone();
        }
        let stem: String = self.stemmer.stem(word).into();
        if self.has_stem(&stem) {
            return stem;
        }
        let distance = |known: &str| match strsim::osa_distance(word, known) {
            _ if known.starts_with(word) => Some(0),
            1 if word.len() >= CORRECTED_LENGTH_MIN => Some(1),
            _ => None,
        };
        let near = self.stems.iter().filter_map(|(known, stem)| Some((distance(known)?, known.len(), stem)));
        near.min().map_or(stem, |(.., nearest)| nearest.clone())
    }

    fn with_synonyms(&self, mut stems: &[String]) -> Vec<String> {
        let mut words = Vec::new();
        while let Some(first) = stems.first() {
            let synonym = self.synonyms.iter().find(|(phrase, _)| stems.starts_with(phrase));
            let (length, word) = synonym.map_or((1, first), |(phrase, standard)| (phrase.len(), standard));
            words.push(word.clone());
            stems = &stems[length..];
        }
        words
    }
}
