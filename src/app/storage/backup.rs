//! A file with all drafts and progress, for another browser or for one that has cleared its storage.

use super::drafts::Drafts;
use crate::app::construction::Places;
use crate::app::{Alert, AppState, Download, Effect, LabRecord, Progress, Scores};
use crate::protocol::saturating_u32;
use crate::text::say;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

const VERSION: u32 = 1;

/// A user's drafts and progress.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Backup {
    #[serde(rename = "paxoscope-backup")]
    version: u32,
    #[serde(default)]
    progress: Progress,
    #[serde(default)]
    scores: Scores,
    /// The source of each draft, newest first.
    #[serde(default)]
    drafts: Vec<String>,
    #[serde(default)]
    lab: LabRecord,
    #[serde(default, skip_serializing_if = "Places::is_empty")]
    constructions: Places,
    /// The source of each lecture, newest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    lectures: Vec<String>,
}

impl Backup {
    /// Creates a backup. The drafts are in their storage format.
    pub fn new(progress: Progress, scores: Scores, drafts: &str) -> Self {
        let drafts = Drafts::parse(drafts).into_iter().map(str::to_owned).collect();
        Backup {
            version: VERSION,
            progress,
            scores,
            drafts,
            lab: LabRecord::default(),
            constructions: Places::default(),
            lectures: Vec::new(),
        }
    }

    /// Adds the student's work in the lab.
    #[must_use]
    pub fn with_lab(self, lab: LabRecord) -> Self {
        Backup { lab, ..self }
    }

    /// Whether a file is meant to be a backup.
    pub(crate) fn is_meant(text: &str) -> bool {
        #[derive(Deserialize)]
        struct Probe {
            #[serde(rename = "paxoscope-backup")]
            _version: IgnoredAny,
        }
        const KEY: &str = "\"paxoscope-backup\"";
        // A truncated file is not JSON, but still starts with the key.
        let start = text.trim_start_matches(['\u{feff}', '{', ' ', '\t', '\r', '\n']);
        start.starts_with(KEY) || text.contains(KEY) && serde_json::from_str::<Probe>(text).is_ok()
    }

    /// The offset of the lectures in a backup's file. They come last.
    pub(super) fn lectures_start(text: &str) -> Option<usize> {
        const KEY: &str = "\"lectures\":";
        // A lesson may have the same name, but its answers are not strings.
        let lists_strings = |&at: &usize| {
            text[at + KEY.len()..]
                .trim_start()
                .strip_prefix('[')
                .is_some_and(|list| list.trim_start().starts_with('"'))
        };
        text.rmatch_indices(KEY).map(|(at, _)| at).find(lists_strings).filter(|_| Self::is_meant(text))
    }

    fn import_notice(&self) -> String {
        let count = |count: usize| saturating_u32(count).into();
        let (drafts, lessons) = (self.drafts.len(), self.progress.lessons.iter().count());
        let lectures = say("backup-lectures", &[("count", count(self.lectures.len()))]);
        let others = say("backup-imported", &[("drafts", count(drafts)), ("lessons", count(lessons))]);
        match (self.lectures.len(), drafts + lessons) {
            (0, _) => others,
            (_, 0) => lectures,
            _ => format!("{lectures} {others}"),
        }
    }

    fn parse(text: &str) -> Result<Self, String> {
        match serde_json::from_str::<Backup>(text.trim_start_matches('\u{feff}')) {
            Ok(backup) if backup.version > VERSION => Err(say("backup-newer", &[])),
            Ok(backup) => Ok(backup),
            Err(error) => Err(say("backup-damaged", &[("why", error.to_string().into())])),
        }
    }
}

impl AppState {
    /// Downloads this tab's drafts and progress, together with those that other tabs have `stored`.
    pub(crate) fn export_backup(&mut self, stored: &Backup) -> Effect {
        self.add_backup(stored);
        let backup = Backup::new(self.progress.clone(), Scores::clone(self.scores()), &self.author.kept)
            .with_lab(LabRecord::clone(self.lab().record()));
        let lectures = self.lectures().saved.list().iter().map(|lecture| lecture.source.to_owned()).collect();
        let constructions = self.construction_places().clone();
        let text = serde_json::to_string_pretty(&Backup { constructions, lectures, ..backup })
            .expect("a backup is serializable");
        Effect::Download {
            kind: Download::Backup,
            name: "paxoscope-backup.json".to_owned(),
            text: text.into(),
        }
    }

    /// Adds the contents of a backup file, and says what it held.
    pub(crate) fn import_backup(&mut self, text: &str) {
        self.set_dialog(None);
        match Backup::parse(text) {
            Ok(backup) => {
                self.add_backup(&backup);
                let notice = backup.import_notice();
                self.extension_mut().import_notice = Some(notice.clone());
                self.extension_mut().notice = Some(notice);
            }
            Err(reason) => self.alert(Alert::Unreadable(reason)),
        }
    }

    /// Takes back the notice of a successful import, because the browser has refused to store some of it.
    pub(crate) fn retract_import(&mut self) {
        let extension = self.extension_mut();
        if extension.notice.is_some() && extension.notice == extension.import_notice.take() {
            extension.notice = None;
            self.alert(Alert::Warning(say("backup-not-stored", &[])));
        }
    }

    /// Adds drafts and results. Nothing is replaced by anything worse, and the settings stay.
    pub(in crate::app) fn add_backup(&mut self, backup: &Backup) {
        self.progress.add_results(&backup.progress);
        self.progress.has_toured |= backup.progress.has_toured;
        self.progress.latest = self.progress.latest.take().or_else(|| backup.progress.latest.clone());
        let catalogue = self.catalogue();
        let mut effects = self.extension_mut().study.add_scores(&backup.scores, catalogue);
        effects.extend(self.kept.extension.lab.add_record(&backup.lab, &mut self.page, catalogue));
        self.perform(effects);
        self.lectures_mut().places.add(&backup.constructions);
        for source in backup.lectures.iter().rev() {
            self.lectures_mut().saved.add(source);
        }
        let added: Vec<String> = backup.drafts.iter().map(|draft| Drafts::storable(draft)).collect();
        self.author.kept =
            Drafts::parse(&self.author.kept).append(added.iter().map(String::as_str)).write().into();
    }
}
