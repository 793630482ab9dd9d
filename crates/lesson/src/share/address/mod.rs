//! The parts of the page's addresses: clusters, parameters, escapes and repairs.

pub(crate) mod cluster;
pub(crate) mod escape;
pub(crate) mod repair;

/// The language parameter, which comes last in the query: `lang=de`.
const LANGUAGE: &str = "lang=";

/// The language tag in a URL fragment, if any.
pub fn language_of(hash: &str) -> Option<&str> {
    hash.split_once('?')?.1.split('&').find_map(|pair| pair.strip_prefix(LANGUAGE))
}

/// Adds a language tag to a URL fragment.
pub fn with_language(hash: &str, tag: &str) -> String {
    [hash, if hash.contains('?') { "&" } else { "?" }, LANGUAGE, tag].concat()
}

pub fn without_language(query: &str) -> String {
    let pairs = query.split('&').filter(|pair| !pair.starts_with(LANGUAGE));
    pairs.collect::<Vec<_>>().join("&")
}

/// The parameter that names a heading of a note: `at=a-detail`.
const HEADING: &str = "at=";

/// The anchor of the heading that a URL fragment points to, if any.
pub fn heading_of(hash: &str) -> Option<String> {
    escape::unescaped(hash.split_once('?')?.1.split('&').find_map(|pair| pair.strip_prefix(HEADING))?)
}

/// Adds a heading to a lesson's route.
pub fn with_heading(hash: &str, anchor: &str) -> String {
    [hash, "?", HEADING, &escape::escaped(anchor)].concat()
}
