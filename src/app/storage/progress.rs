//! Persistent reading progress and preferences, such as the theme.

use crate::app::{AppState, Page};
use crate::protocol::Map;
use crate::share::{Signs, decode, encode};

/// The progress and preferences that persist between visits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The progress in each lesson, by slug.
    pub lessons: Map<String, Reached>,
    /// The slug and stop of the most recently opened lesson.
    pub latest: Option<(String, usize)>,
    /// The selected theme.
    pub theme: Theme,
    /// The fewest steps for each solved challenge, by key. Zero means that the goal was proved unreachable.
    pub solved: Map<String, u32>,
    /// Whether the tour was finished or skipped.
    pub has_toured: bool,
    /// Whether the stage is shown as a table.
    pub reads_tables: bool,
    /// Whether single-key shortcuts are off. Voice control can trigger them by accident.
    pub lacks_letters: bool,
}

/// Settings are stored after the challenges, under keys that no challenge uses, so that older versions ignore them.
const TOURED: &str = "~tour";
const TABLES: &str = "~tables";
const NO_LETTERS: &str = "~no-letters";

/// The progress in one lesson.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reached {
    /// The furthest stop reached.
    pub stop: usize,
    /// Whether the last stop was reached.
    pub is_done: bool,
}

/// The colour theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Theme {
    /// Follows the system setting.
    #[default]
    System,
    /// Always light.
    Light,
    /// Always dark.
    Dark,
}

impl Progress {
    /// Serializes for browser storage. Integers use seven bits per byte, least significant first; strings and lists are
    /// length-prefixed. New fields go at the end, and the storage key includes a version.
    pub fn to_text(&self) -> String {
        let mut bytes = Vec::new();
        write_number(&mut bytes, self.lessons.len());
        for (slug, reached) in self.lessons.iter() {
            write_text(&mut bytes, slug);
            write_number(&mut bytes, reached.stop);
            bytes.push(u8::from(reached.is_done));
        }
        bytes.push(u8::from(self.latest.is_some()));
        if let Some((slug, stop)) = &self.latest {
            write_text(&mut bytes, slug);
            write_number(&mut bytes, *stop);
        }
        bytes.push(self.theme as u8);
        for (key, steps) in self.solved.iter() {
            write_text(&mut bytes, key);
            write_number(&mut bytes, *steps as usize);
        }
        let settings =
            [(TOURED, self.has_toured), (TABLES, self.reads_tables), (NO_LETTERS, self.lacks_letters)];
        for (key, is_set) in settings {
            if is_set {
                write_text(&mut bytes, key);
                write_number(&mut bytes, 1);
            }
        }
        encode(&bytes, Signs::Usual)
    }

    /// Parses the output of [`Progress::to_text`]. Returns `None` for invalid input.
    pub fn from_text(text: &str) -> Option<Self> {
        let bytes = decode(text, Signs::Usual)?;
        let mut reader = Reader(&bytes);
        let mut progress = Progress::default();
        for _ in 0..reader.number()? {
            let slug = reader.text()?;
            progress.lessons.insert(slug, Reached { stop: reader.number()?, is_done: reader.flag()? });
        }
        progress.latest = if reader.flag()? { Some((reader.text()?, reader.number()?)) } else { None };
        progress.theme = *[Theme::System, Theme::Light, Theme::Dark].get(reader.number()?)?;
        // Data from older versions ends here.
        while !reader.0.is_empty() {
            progress.solved.insert(reader.text()?, u32::try_from(reader.number()?).ok()?);
        }
        progress.has_toured = progress.solved.remove(TOURED).is_some();
        progress.reads_tables = progress.solved.remove(TABLES).is_some();
        progress.lacks_letters = progress.solved.remove(NO_LETTERS).is_some();
        Some(progress)
    }
}

/// Merges this tab's progress (`here`) with the stored progress (`kept`). A setting takes this tab's value if it
/// changed since the `last` save, and the stored value otherwise.
pub fn merge_progress(here: &str, last: &str, kept: &str) -> String {
    let [here, last, kept] = [here, last, kept].map(|text| Progress::from_text(text).unwrap_or_default());
    let settings = |progress: &Progress| Progress {
        lessons: Map::default(),
        latest: None,
        solved: Map::default(),
        ..progress.clone()
    };
    let mut next = if settings(&here) == settings(&last) { kept.clone() } else { here.clone() };
    next.latest = if here.latest == last.latest { kept.latest.clone() } else { here.latest.clone() };
    for (slug, reached) in here.lessons.iter().chain(kept.lessons.iter()) {
        let most = next.lessons.get_or_insert(slug.clone(), *reached);
        *most = Reached { stop: most.stop.max(reached.stop), is_done: most.is_done || reached.is_done };
    }
    for (key, steps) in here.solved.iter().chain(kept.solved.iter()) {
        let fewest = next.solved.get_or_insert(key.clone(), *steps);
        *fewest = (*fewest).min(*steps);
    }
    next.to_text()
}

fn write_number(bytes: &mut Vec<u8>, number: usize) {
    leb128::write::unsigned(bytes, number as u64).expect("writing to memory cannot fail");
}

fn write_text(bytes: &mut Vec<u8>, text: &str) {
    write_number(bytes, text.len());
    bytes.extend(text.as_bytes());
}

/// The unread input.
struct Reader<'a>(&'a [u8]);

impl Reader<'_> {
    fn number(&mut self) -> Option<usize> {
        leb128::read::unsigned(&mut self.0).ok()?.try_into().ok()
    }

    fn flag(&mut self) -> Option<bool> {
        self.number().filter(|&number| number < 2).map(|number| number == 1)
    }

    fn text(&mut self) -> Option<String> {
        let length = self.number()?;
        let (text, rest) = self.0.split_at_checked(length)?;
        self.0 = rest;
        String::from_utf8(text.to_vec()).ok()
    }
}

impl Theme {
    /// Returns the next theme in the cycle.
    #[must_use]
    pub fn next(self) -> Self {
        match self {
            Theme::System => Theme::Light,
            Theme::Light => Theme::Dark,
            Theme::Dark => Theme::System,
        }
    }

    /// The theme's key in the catalogue and in styles.
    pub fn key(self) -> &'static str {
        self.into()
    }
}

impl Progress {
    /// Records that a lesson's stop has been shown.
    pub(crate) fn record(&mut self, slug: &str, stop: usize, last: usize) {
        let reached = self.lessons.get_or_insert(slug.to_owned(), Reached::default());
        reached.stop = reached.stop.max(stop);
        reached.is_done |= stop == last;
        self.latest = Some((slug.to_owned(), stop));
    }
}

impl AppState {
    pub(crate) fn record_progress(&mut self) {
        if let Page::Lesson(page) = &self.page {
            let (slug, last) = (page.course.lesson.slug.clone(), page.course.last_stop());
            self.progress.record(&slug, page.stop, last);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_round_trips() {
        let mut progress = Progress { theme: Theme::Dark, ..Progress::default() };
        progress.record("duel", 7, 40);
        progress.record("agents", 12, 12);
        progress.solved.insert("two-truths".to_owned(), 300);
        progress.solved.insert("underdog".to_owned(), 0);
        progress.has_toured = true;
        progress.reads_tables = true;
        progress.lacks_letters = true;
        assert_eq!(Progress::from_text(&progress.to_text()), Some(progress));
    }

    #[test]
    fn invalid_text_is_rejected() {
        for text in ["", "!", "AAAA====", "{\"theme\":\"dark\"}", "/////////w", "not base64!"] {
            assert_eq!(Progress::from_text(text), None, "{text}");
        }
    }

    /// Every later version must be able to read stored progress.
    #[test]
    fn progress_encoding_is_stable() {
        let mut progress = Progress { theme: Theme::Light, ..Progress::default() };
        progress.record("duel", 7, 40);
        assert_eq!(progress.to_text(), "AQRkdWVsBwABBGR1ZWwHAQ");
    }

    #[test]
    fn progress_from_several_tabs_is_merged() {
        let mut old = Progress { theme: Theme::Dark, ..Progress::default() };
        old.record("duel", 7, 40);
        old.solved.insert("underdog".to_owned(), 9);
        let (mut here, mut there) = (old.clone(), old.clone());
        here.record("duel", 3, 40);
        here.record("agents", 12, 12);
        here.solved.insert("underdog".to_owned(), 8);
        there.record("duel", 20, 40);
        there.solved.insert("two-truths".to_owned(), 5);
        (there.theme, there.reads_tables) = (Theme::Light, true);
        let [old, here, there] = [old, here, there].map(|progress| progress.to_text());
        let merged =
            Progress::from_text(&merge_progress(&here, &old, &there)).expect("merged progress is valid");
        let reached = |slug: &str| merged.lessons.get(slug).map(|reached| (reached.stop, reached.is_done));
        assert_eq!((reached("duel"), reached("agents")), (Some((20, false)), Some((12, true))));
        assert_eq!((merged.solved.get("underdog"), merged.solved.get("two-truths")), (Some(&8), Some(&5)));
        assert_eq!(
            (merged.theme, merged.reads_tables),
            (Theme::Light, true),
            "only the other tab changed the settings"
        );
        assert_eq!(merged.latest, Some(("agents".to_owned(), 12)));
        assert_eq!(merge_progress(&here, "", ""), here, "the first visit");
    }
}
