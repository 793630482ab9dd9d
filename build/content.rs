//! Which files of `static/` the page contains, and which it downloads. See `crates/text/src/content.rs`.

/// Whether the page's module contains a file, given by its path below `static/`.
///
/// The English messages can say that a download has failed, and nearly every page links to a construction.
pub fn is_in_module(path: &str) -> bool {
    path.starts_with("text/en/") || path.starts_with("constructions/") && path.ends_with(".en.md")
}
