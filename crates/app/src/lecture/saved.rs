//! The lectures in this browser. They are stored like the drafts of lessons, each after a line with its id. If two tabs
//! change one lecture at the same moment, both versions stay.

use crate::homework::responses::checksum;
use crate::storage::drafts::Drafts;
use lesson::lecture::Lecture;
use std::rc::Rc;
use text::say;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct SavedLectures(Rc<str>);

pub struct SavedLecture<'a> {
    pub id: String,
    pub source: &'a str,
    entry: &'a str,
}

impl SavedLectures {
    pub(crate) fn of(stored: &str) -> Self {
        SavedLectures(stored.into())
    }

    pub fn list(&self) -> Vec<SavedLecture<'_>> {
        let mut lectures: Vec<SavedLecture<'_>> = Vec::new();
        for entry in Drafts::parse(&self.0) {
            let (id, source) = entry.split_once('\n').unwrap_or((entry, ""));
            let is_second_version = lectures.iter().any(|other| other.id == id);
            let id = if is_second_version { checksum([entry]).to_string() } else { id.to_owned() };
            lectures.push(SavedLecture { id, source, entry });
        }
        lectures
    }

    /// All the lectures' sources as one text.
    pub fn text(&self) -> &str {
        &self.0
    }

    pub(crate) fn get(&self, id: &str) -> Option<&str> {
        self.list().iter().find(|lecture| lecture.id == id).map(|lecture| lecture.source)
    }

    pub fn id_of(&self, source: &str) -> Option<String> {
        self.list().into_iter().find(|lecture| lecture.source == source).map(|lecture| lecture.id)
    }

    /// Replaces or removes a lecture.
    pub(super) fn set(&mut self, id: &str, source: Option<&str>) {
        let before = self.list().iter().find(|lecture| lecture.id == id).map_or("", |lecture| lecture.entry);
        let entry = source.map_or_default(|source| Drafts::storable(&format!("{id}\n{source}")));
        self.0 = Drafts::parse(&self.0).replace(before, &entry).write().into();
    }

    /// Adds a lecture unless there is an equal one, and returns its id.
    pub(crate) fn add(&mut self, source: &str) -> String {
        let id = self.id_of(source).unwrap_or_else(|| checksum([source, &self.0]).to_string());
        self.set(&id, Some(source));
        id
    }

    /// Adds lectures from a file, the newest first, and returns their ids. One with the title of a different saved lecture
    /// gets another, so that the two can be told apart.
    pub(crate) fn import<'a>(&mut self, sources: impl DoubleEndedIterator<Item = &'a str>) -> Vec<String> {
        let before = self.clone();
        let title = |source| Lecture::parse(source).unwrap_or_default().title;
        let titles: Vec<String> = before.list().iter().map(|lecture| title(lecture.source)).collect();
        let distinct = |source: &str| {
            let file = Lecture::parse(source).ok().filter(|file| titles.contains(&file.title))?;
            let mut copies = (1..=u32::MAX).map(|number| {
                let title = say(
                    "lecture-imported-title",
                    &[("title", file.title.as_str().into()), ("number", number.into())],
                );
                Lecture { title, ..file.clone() }
            });
            let copy = copies
                .find(|copy| !titles.contains(&copy.title) || before.id_of(&copy.to_string()).is_some())?;
            before.id_of(source).is_none().then(|| copy.to_string())
        };
        sources.rev().map(|source| self.add(distinct(source).as_deref().unwrap_or(source))).collect()
    }

    /// The number of lectures that are a second version of another.
    pub(super) fn conflicts(&self) -> usize {
        self.list().iter().filter(|lecture| !lecture.entry.starts_with(&lecture.id)).count()
    }
}
