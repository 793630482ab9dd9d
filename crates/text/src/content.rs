//! The built-in lessons, answers, constructions and translations: the files of `static/` that `build.rs` lists.
//!
//! Other programs contain them all. The page contains few (`build/content.rs`), and downloads the rest. It *attempts*
//! each change on a copy of its state. If that read a file which has not arrived, it discards the copy and waits for the
//! file. So a reader may go on with a stand-in, but must not cache what it made of it.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::sync::OnceLock;

include!(concat!(env!("OUT_DIR"), "/files.rs"));

thread_local! {
    static MISSED: RefCell<BTreeSet<&'static str>> = RefCell::default();
}

pub struct File {
    /// The path below `static/`.
    pub path: &'static str,
    /// What lists need, and the page always has: a lesson's front matter, or a language's name.
    pub head: &'static str,
    embedded: Option<&'static str>,
    downloaded: OnceLock<String>,
}

impl File {
    const fn new(path: &'static str, head: &'static str, embedded: Option<&'static str>) -> Self {
        File { path, head, embedded, downloaded: OnceLock::new() }
    }

    /// Returns the text, or notes that it was missed.
    pub fn read(&'static self) -> Option<&'static str> {
        let text = self.peek();
        if text.is_none() {
            MISSED.with_borrow_mut(|missed| missed.insert(self.path));
        }
        text
    }

    /// Returns the text if it has arrived.
    pub fn peek(&'static self) -> Option<&'static str> {
        self.embedded.or_else(|| self.downloaded.get().map(String::as_str))
    }
}

/// All files, sorted by path.
pub fn files() -> impl Iterator<Item = &'static File> {
    FILES.iter()
}

pub fn file(path: &str) -> Option<&'static File> {
    FILES.binary_search_by_key(&path, |file| file.path).ok().map(|at| &FILES[at])
}

/// Hands over a downloaded file.
pub fn supply(path: &str, text: &str) {
    if let Some(file) = file(path) {
        file.downloaded.get_or_init(|| text.to_owned());
    }
}

/// Reads each of these files. Returns whether all have arrived.
pub fn require(files: impl Iterator<Item = &'static File>) -> bool {
    files.filter(|file| file.read().is_none()).count() == 0
}

/// Whether [`take_missed`] would return any path.
pub fn has_missed() -> bool {
    MISSED.with_borrow(|missed| !missed.is_empty())
}

/// Returns the paths that were missed since the last call.
pub fn take_missed() -> Vec<&'static str> {
    MISSED.take().into_iter().collect()
}

/// The files that readers of a language need: its own, and the English originals.
pub fn in_language(tag: &str) -> impl Iterator<Item = &'static File> {
    files().filter(move |file| language_of(file.path).is_none_or(|own| own == tag || own == super::ENGLISH))
}

/// Translations are in `text/<tag>/`, or named `<name>.<tag>.md`.
fn language_of(path: &str) -> Option<&str> {
    match path.strip_prefix("text/") {
        Some(rest) => rest.split('/').next(),
        None => Some(path.strip_suffix(".md")?.rsplit_once('.')?.1),
    }
}

/// Whether all files of [`in_language`] have arrived.
pub fn has_all_of(tag: &str) -> bool {
    in_language(tag).all(|file| file.peek().is_some())
}
