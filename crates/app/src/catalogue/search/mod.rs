//! The search, which takes a question in the visitor's own words. BM25 ranks the answers, pages and paragraphs.

mod documents;
mod words;

use crate::ListEntry;
use bm25::{Embedder, EmbedderBuilder, Scorer, Tokenizer};
use documents::{Document, Target};
use lesson::{Catalogue, Entry};
use std::cell::RefCell;
use text::{content, current_language};
use words::Vocabulary;

const RESULTS_MAX: usize = 10;
/// The rest of a longer query is ignored, in bytes.
const QUERY_MAX: usize = 300;
/// How many times the words of a heading count.
const HEADING_WEIGHT: usize = 3;
/// Further answers would crowd out the lessons.
const ANSWERS_MAX: usize = 3;
/// A result needs this share of the best score.
const SHARE_MIN: f32 = 0.3;

/// Splits the words that a [`Vocabulary`] has prepared.
struct Spaces;

impl Tokenizer for Spaces {
    fn tokenize(&self, text: &str) -> Vec<String> {
        text.split_whitespace().map(str::to_owned).collect()
    }
}

struct Index {
    catalogue: Catalogue,
    language: &'static str,
    /// Whether the page had downloaded all lessons.
    is_complete: bool,
    documents: Vec<Document>,
    vocabulary: Vocabulary,
    embedder: Embedder<u32, Spaces>,
    scorer: Scorer<usize>,
}

thread_local! {
    /// It is built for the first query, and again in another language.
    static INDEX: RefCell<Option<Index>> = const { RefCell::new(None) };
}

impl Index {
    fn new(catalogue: Catalogue) -> Self {
        let documents = documents::all(catalogue);
        let mut vocabulary = Vocabulary::new();
        let words = |document: &Document| {
            let heading = format!("{}. ", document.heading).repeat(HEADING_WEIGHT);
            vocabulary.of_document(&(heading + &document.text)).join(" ")
        };
        let texts: Vec<String> = documents.iter().map(words).collect();
        let corpus: Vec<&str> = texts.iter().map(String::as_str).collect();
        let embedder = EmbedderBuilder::<u32, _>::with_tokenizer_and_fit_to_corpus(Spaces, &corpus).build();
        let mut scorer = Scorer::new();
        for (id, text) in corpus.iter().enumerate() {
            scorer.upsert(&id, embedder.embed(text));
        }
        let language = current_language();
        Index {
            catalogue,
            language,
            is_complete: content::has_all_of(language),
            documents,
            vocabulary,
            embedder,
            scorer,
        }
    }

    /// Returns the best document of each lesson and the other good ones. Those of the site's own course come first.
    fn ranked(&self, query: &str) -> Vec<&Document> {
        let words = self.vocabulary.of_query(&query[..query.floor_char_boundary(QUERY_MAX)]).join(" ");
        let mut matches = self.scorer.matches(&self.embedder.embed(&words));
        let best = matches.iter().map(|found| found.score).fold(0.0, f32::max);
        matches.retain(|found| found.score >= SHARE_MIN * best);
        matches.sort_by_cached_key(|found| {
            let document = &self.documents[found.id];
            let score = found.score * document.weight();
            let is_in_course = document.lesson().is_some_and(|entry| self.catalogue.is_in_course(entry.slug));
            // The bits of positive numbers have the same order as the numbers.
            (!is_in_course, std::cmp::Reverse(score.to_bits()), found.id)
        });
        let mut ranked: Vec<&Document> = Vec::new();
        for document in matches.iter().map(|found| &self.documents[found.id]) {
            let has_room = match document.target {
                Target::Answer(_) => ranked.iter().filter(|other| other.is_answer()).count() < ANSWERS_MAX,
                Target::Lesson(_) | Target::Passage(..) => {
                    ranked.iter().all(|it| it.lesson() != document.lesson())
                }
                Target::Page(_) => true,
            };
            if has_room {
                ranked.push(document);
            }
        }
        ranked
    }
}

fn with_index<T>(catalogue: Catalogue, query: impl FnOnce(&Index) -> T) -> T {
    INDEX.with_borrow_mut(|index| {
        index.take_if(|index| {
            !index.is_complete || (index.catalogue, index.language) != (catalogue, current_language())
        });
        query(index.get_or_insert_with(|| Index::new(catalogue)))
    })
}

/// Returns the best results. One that quotes a paragraph opens at the step that shows it.
pub fn search(catalogue: Catalogue, query: &str) -> Vec<ListEntry> {
    with_index(catalogue, |index| {
        index.ranked(query).iter().take(RESULTS_MAX).map(|document| document.list_entry(catalogue)).collect()
    })
}

/// Returns the lessons that match, the best first.
pub fn search_lessons(catalogue: Catalogue, query: &str) -> Vec<Entry> {
    with_index(catalogue, |index| {
        index.ranked(query).iter().filter_map(|document| document.lesson()).collect()
    })
}
