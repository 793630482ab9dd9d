//! The lessons that the user is writing. An edit replaces only the draft it was made from, so tabs never overwrite each
//! other's work.

use std::collections::BTreeSet;

/// The separator between stored drafts: a control character that users do not type.
const SEPARATOR: &str = "\u{1e}";

/// The sources of the drafts, newest first.
pub(crate) struct Drafts<'a>(Vec<&'a str>);

impl<'a> Drafts<'a> {
    /// Reads the storage format.
    pub fn parse(stored: &'a str) -> Self {
        Drafts(stored.split(SEPARATOR).filter(|draft| !draft.is_empty()).collect())
    }

    pub fn write(&self) -> String {
        self.0.join(SEPARATOR)
    }

    /// Replaces any separator in pasted text, which would split the draft in two.
    pub fn storable(source: &str) -> String {
        source.replace(SEPARATOR, " ")
    }

    /// Makes `source` the newest draft and removes `before`. An empty source only removes it.
    pub fn replace(mut self, before: &str, source: &'a str) -> Self {
        self.0.retain(|draft| ![before, source].contains(draft));
        if !source.is_empty() {
            self.0.insert(0, source);
        }
        self
    }

    /// Adds the sources that are not yet drafts, as the oldest.
    pub fn append(mut self, sources: impl Iterator<Item = &'a str>) -> Self {
        let mut known: BTreeSet<&str> = self.0.iter().copied().chain([""]).collect();
        self.0.extend(sources.filter(|source| known.insert(source)));
        self
    }

    /// Merges with the `stored` drafts, using `base` as the common ancestor. A draft that either side replaced is dropped.
    fn merge(&self, base: &Self, stored: &Self) -> Self {
        let ours = self.0.iter().filter(|draft| stored.0.contains(draft) || !base.0.contains(draft));
        let theirs = stored.0.iter().filter(|draft| !self.0.contains(draft) && !base.0.contains(draft));
        Drafts(ours.chain(theirs).copied().collect())
    }
}

impl<'a> IntoIterator for Drafts<'a> {
    type Item = &'a str;
    type IntoIter = std::vec::IntoIter<&'a str>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

/// Merges this tab's drafts (`here`) with the stored ones (`kept`), using `last` as the common base. A draft that
/// either side replaced is dropped.
pub fn merge_drafts(here: &str, last: &str, kept: &str) -> String {
    let [here, last, kept] = [here, last, kept].map(Drafts::parse);
    here.merge(&last, &kept).write()
}
