//! Persistent reading progress and preferences, such as the theme.

use protocol::Map;
use serde::{Deserialize, Serialize};

/// The progress and preferences that persist between visits.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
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
    #[serde(rename = "toured")]
    pub has_toured: bool,
    /// Whether the stage is shown as a table.
    #[serde(rename = "tables")]
    pub reads_tables: bool,
    /// Whether single-key shortcuts are off. Voice control can trigger them by accident.
    #[serde(rename = "no_shortcuts")]
    pub lacks_letters: bool,
}

/// The progress in one lesson.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reached {
    /// The furthest stop reached.
    pub stop: usize,
    /// Whether the last stop was reached. A lesson with a score needs full marks instead.
    #[serde(rename = "done")]
    pub is_done: bool,
}

/// The colour theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(strum::VariantNames))]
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
    /// Reads the stored JSON, and adds the lessons and challenges in the packed format of earlier versions. Without
    /// valid JSON, everything comes from the packed format.
    pub fn from_storage(json: &str, packed: &str) -> Self {
        let packed = Progress::from_text(packed).unwrap_or_default();
        let Ok(mut progress) = serde_json::from_str::<Progress>(json) else { return packed };
        progress.add_results(&packed);
        progress
    }

    /// Serializes for browser storage.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("progress is serializable")
    }

    /// Merges with the `stored` progress, which another tab may have changed. Each setting, and the latest lesson, is this
    /// tab's if it differs from `base`, which the tab saved last.
    #[must_use]
    pub fn merge(&self, base: &Progress, stored: &Progress) -> Progress {
        fn pick<T: PartialEq>(versions: [&Progress; 3], field: fn(&Progress) -> T) -> T {
            let [here, base, stored] = versions.map(field);
            if here == base { stored } else { here }
        }
        let versions = [self, base, stored];
        let mut next = Progress {
            latest: pick(versions, |progress| progress.latest.clone()),
            theme: pick(versions, |progress| progress.theme),
            has_toured: pick(versions, |progress| progress.has_toured),
            reads_tables: pick(versions, |progress| progress.reads_tables),
            lacks_letters: pick(versions, |progress| progress.lacks_letters),
            ..Progress::default()
        };
        next.add_results(self);
        next.add_results(stored);
        next
    }

    /// Adds the progress in a backup. The settings stay.
    pub(super) fn add(&mut self, other: &Progress) {
        self.add_results(other);
        self.has_toured |= other.has_toured;
        self.latest = self.latest.take().or_else(|| other.latest.clone());
    }

    /// Keeps the better result for each lesson and challenge.
    pub(super) fn add_results(&mut self, other: &Progress) {
        for (slug, reached) in other.lessons.iter() {
            let most = self.lessons.get_or_insert(slug.clone(), *reached);
            *most = Reached { stop: most.stop.max(reached.stop), is_done: most.is_done || reached.is_done };
        }
        for (key, steps) in other.solved.iter() {
            let fewest = self.solved.get_or_insert(key.clone(), *steps);
            *fewest = (*fewest).min(*steps);
        }
    }

    /// Records that a lesson's stop has been shown. The lesson is finished once the stop `goal` has been reached, if it has one.
    pub(crate) fn record(&mut self, slug: &str, stop: usize, goal: impl Into<Option<usize>>) {
        let reached = self.lessons.get_or_insert(slug.to_owned(), Reached::default());
        reached.stop = reached.stop.max(stop);
        reached.is_done |= goal.into().is_some_and(|goal| reached.stop >= goal);
        self.latest = Some((slug.to_owned(), stop));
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_round_trips() {
        let mut progress =
            Progress { theme: Theme::Dark, has_toured: true, lacks_letters: true, ..Progress::default() };
        progress.record("duel", 7, 40);
        progress.solved.insert("underdog".to_owned(), 0);
        assert_eq!(Progress::from_storage(&progress.to_json(), ""), progress);
    }

    #[test]
    fn invalid_json_is_ignored() {
        for json in ["", "!", "[]", r#"{"lessons":7}"#] {
            assert_eq!(Progress::from_storage(json, ""), Progress::default(), "{json}");
        }
    }

    /// A tab with an older build keeps writing the packed format.
    #[test]
    fn packed_progress_adds_lessons_but_does_not_change_settings() {
        let mut packed = Progress { theme: Theme::Dark, ..Progress::default() };
        packed.record("duel", 7, 40);
        let mut current = Progress::default();
        current.record("agents", 2, 12);
        let mut expected = current.clone();
        expected.lessons.insert("duel".to_owned(), Reached { stop: 7, is_done: false });
        assert_eq!(Progress::from_storage(&current.to_json(), &packed.to_text()), expected);
    }

    #[test]
    fn settings_from_two_tabs_are_merged_one_by_one() {
        let dark = Progress { theme: Theme::Dark, ..Progress::default() };
        let toured = Progress { has_toured: true, ..Progress::default() };
        assert_eq!(toured.merge(&Progress::default(), &dark), Progress { has_toured: true, ..dark });
    }

    #[test]
    fn progress_from_several_tabs_is_merged() {
        let mut old = Progress { theme: Theme::Dark, ..Progress::default() };
        old.record("duel", 7, 40);
        old.solved.insert("underdog".to_owned(), 9);
        let mut here = old.clone();
        let mut there = old.clone();
        here.record("duel", 3, 40);
        here.record("agents", 12, 12);
        here.solved.insert("underdog".to_owned(), 8);
        there.record("duel", 20, 40);
        there.solved.insert("two-truths".to_owned(), 5);
        (there.theme, there.reads_tables) = (Theme::Light, true);
        let merged = here.merge(&old, &there);
        let reached = |slug: &str| merged.lessons.get(slug).map(|reached| (reached.stop, reached.is_done));
        assert_eq!((reached("duel"), reached("agents")), (Some((20, false)), Some((12, true))));
        assert_eq!((merged.solved.get("underdog"), merged.solved.get("two-truths")), (Some(&8), Some(&5)));
        assert_eq!(
            (merged.theme, merged.reads_tables),
            (Theme::Light, true),
            "only the other tab changed the settings"
        );
        assert_eq!(merged.latest, Some(("agents".to_owned(), 12)));
        assert_eq!(here.merge(&Progress::default(), &Progress::default()), here, "the first visit");
    }
}
