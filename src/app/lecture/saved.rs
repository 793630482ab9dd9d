//! The lectures in this browser. They are stored like the drafts of lessons, each after a line with its id. If two tabs
//! change one lecture at the same moment, both versions stay.

use crate::app::homework::responses::checksum;
use crate::app::merge_drafts;
use crate::app::storage::drafts::Drafts;
use std::rc::Rc;

#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SavedLectures {
    /// This tab's lectures, the latest first.
    here: Rc<str>,
    /// What browser storage held when this tab last heard of it.
    base: Rc<str>,
}

pub(crate) struct SavedLecture<'a> {
    pub id: String,
    pub source: &'a str,
    entry: &'a str,
}

impl SavedLectures {
    pub(crate) fn list(&self) -> Vec<SavedLecture<'_>> {
        let mut lectures: Vec<SavedLecture<'_>> = Vec::new();
        for entry in Drafts::parse(&self.here) {
            let (id, source) = entry.split_once('\n').unwrap_or((entry, ""));
            let is_second_version = lectures.iter().any(|other| other.id == id);
            let id = if is_second_version { checksum([entry]).to_string() } else { id.to_owned() };
            lectures.push(SavedLecture { id, source, entry });
        }
        lectures
    }

    /// All the lectures' sources as one text.
    pub(crate) fn text(&self) -> &str {
        &self.here
    }

    pub(crate) fn get(&self, id: &str) -> Option<&str> {
        self.list().iter().find(|lecture| lecture.id == id).map(|lecture| lecture.source)
    }

    pub(crate) fn id_of(&self, source: &str) -> Option<String> {
        self.list().into_iter().find(|lecture| lecture.source == source).map(|lecture| lecture.id)
    }

    /// Replaces or removes a lecture.
    pub(super) fn set(&mut self, id: &str, source: Option<&str>) {
        let before = self.list().iter().find(|lecture| lecture.id == id).map_or("", |lecture| lecture.entry);
        let entry = source.map(|source| Drafts::storable(&format!("{id}\n{source}"))).unwrap_or_default();
        self.here = Drafts::parse(&self.here).replace(before, &entry).write().into();
    }

    /// Adds a lecture unless there is an equal one, and returns its id.
    pub(in crate::app) fn add(&mut self, source: &str) -> String {
        let id = self.id_of(source).unwrap_or_else(|| checksum([source, &self.here]).to_string());
        self.set(&id, Some(source));
        id
    }

    /// The number of lectures that are a second version of another.
    pub(super) fn conflicts(&self) -> usize {
        self.list().iter().filter(|lecture| !lecture.entry.starts_with(&lecture.id)).count()
    }

    pub(super) fn has_same_lectures(&self, other: &Self) -> bool {
        self.here == other.here
    }

    /// Whether browser storage has all of this tab's changes.
    #[doc(hidden)]
    pub fn is_stored(&self) -> bool {
        self.here == self.base
    }

    /// Returns the stored lectures with this tab's changes.
    #[doc(hidden)]
    pub fn merged(&self, stored: &str) -> Rc<str> {
        if self.is_stored() { stored.into() } else { merge_drafts(&self.here, &self.base, stored).into() }
    }

    /// Takes note of the stored lectures, which include the changes up to `written` if this tab has stored them.
    pub(super) fn follow(&mut self, stored: Rc<str>, written: Option<SavedLectures>) {
        if let Some(written) = written {
            self.base = written.here;
        }
        self.here = self.merged(&stored);
        self.base = stored;
    }
}
