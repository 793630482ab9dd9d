//! The kinds of work that the browser stores. Saving, the merge between tabs, the warning about full storage and the backup
//! all go through [`Work`], so the compiler lists what a new kind needs.

use super::drafts::{Drafts, merge_drafts};
use super::runs::merge_changed;
use super::site::merge_fields;
use crate::construction::Places;
use crate::{AppState, Backup, CourseAction, Effect, LabAction, LabRecord, Problem, Progress, Scores};
use protocol::Map;
use std::rc::Rc;
use strum::IntoEnumIterator;
use text::say;

/// A kind of stored work. Its name is its field in a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::EnumIter, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Work {
    /// Progress in lessons, challenge results and settings.
    Progress,
    Scores,
    /// Newest first, separated by U+001E.
    Drafts,
    Lab,
    /// The reader's place in each construction.
    Constructions,
    /// Newest first, separated by blank lines. Each run is a line with its address, and then its packed branches.
    Runs,
    /// The counts of live questions.
    Votes,
    /// Like the drafts, each after a line with its id. They come last in a backup, because they hold its pictures.
    Lectures,
}

/// What a tab finds in storage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stored {
    pub text: Rc<str>,
    /// What this tab has written since it last reported the stored text.
    pub written: Option<Rc<str>>,
}

/// What a tab knows about the browser's storage.
#[derive(Clone, Debug, Default)]
pub(crate) struct Storage {
    /// The last text that was reported for each kind.
    pub seen: Map<Work, Rc<str>>,
    /// The kinds whose latest changes the browser has refused.
    pub refused: Vec<Work>,
}

impl Work {
    pub fn all() -> impl Iterator<Item = Work> {
        Work::iter()
    }

    pub fn key(self) -> &'static str {
        match self {
            Work::Progress => "paxoscope.progress.2",
            Work::Scores => "paxoscope.scores.1",
            Work::Drafts => "paxoscope.lesson.1",
            Work::Lab => "paxoscope.lab.1",
            Work::Constructions => "paxoscope.constructions.1",
            Work::Runs => "paxoscope.run.1",
            Work::Votes => "paxoscope.votes.1",
            Work::Lectures => "paxoscope.lectures.1",
        }
    }

    /// Merges this tab's text with the stored one. Whatever differs from `base` is this tab's change.
    pub fn merge(self, here: &str, base: &str, stored: &str) -> String {
        let texts = [here, base, stored];
        match self {
            Work::Progress => {
                let [here, base, stored] = texts.map(|json| Progress::from_storage(json, ""));
                here.merge(&base, &stored).to_json()
            }
            Work::Scores => {
                let [here, base, stored] = texts.map(Scores::from_json);
                here.merge(&base, &stored).to_json()
            }
            Work::Constructions => {
                let [here, base, stored] = texts.map(Places::from_json);
                here.merge(&base, &stored).to_json()
            }
            Work::Drafts | Work::Lectures if here == base => stored.to_owned(),
            Work::Drafts | Work::Lectures => merge_drafts(here, base, stored),
            Work::Lab | Work::Votes => merge_fields(here, base, stored),
            Work::Runs => merge_changed(here, base, stored),
        }
    }

    /// Whether a tab shows other tabs' changes at once. Two tabs that each note their own place would otherwise take
    /// turns for ever.
    pub fn is_followed(self) -> bool {
        match self {
            Work::Scores | Work::Lab | Work::Lectures => true,
            Work::Progress | Work::Drafts | Work::Constructions | Work::Runs | Work::Votes => false,
        }
    }
}

impl AppState {
    /// This tab's work of a kind, in its storage format.
    pub fn work(&self, kind: Work) -> String {
        match kind {
            Work::Progress => self.progress.to_json(),
            Work::Scores => self.scores().to_json(),
            Work::Drafts => self.author.kept.to_string(),
            Work::Lab => self.lab.record().to_json(),
            Work::Constructions => self.construction_places().to_json(),
            Work::Runs => self.to_save().unwrap_or_default(),
            Work::Votes => self.classroom.votes().to_json(),
            Work::Lectures => self.lectures.saved.text().to_owned(),
        }
    }

    /// Whether there is anything of a kind that the user would miss.
    pub fn has_work(&self, kind: Work) -> bool {
        match kind {
            Work::Progress => {
                self.progress.lessons.values().any(|reached| reached.is_done)
                    || !self.progress.solved.is_empty()
            }
            Work::Scores => **self.scores() != Scores::default(),
            Work::Drafts => !self.author.kept.is_empty(),
            Work::Lab => self.lab.record().has_code(),
            Work::Constructions => !self.construction_places().is_empty(),
            Work::Runs => self.page.has_changes() || self.has_earlier_runs(),
            Work::Votes => !self.classroom.votes().is_empty(),
            Work::Lectures => !self.lectures.saved.text().is_empty(),
        }
    }

    /// Whether a kind of work may differ from that of an earlier state. Unlike [`Self::work`], this is cheap.
    pub fn has_changed(&self, kind: Work, earlier: &AppState) -> bool {
        let run = |state: &AppState| {
            let session = state.session()?;
            let history = &session.history;
            Some((
                session.is_playing,
                history.len(),
                history.cursor(),
                history.line().len(),
                history.undo_count(),
            ))
        };
        match kind {
            Work::Progress => self.progress != earlier.progress,
            Work::Scores => self.scores() != earlier.scores(),
            Work::Drafts => self.author.kept != earlier.author.kept,
            Work::Lab => self.lab.record() != earlier.lab.record(),
            Work::Constructions => self.construction_places() != earlier.construction_places(),
            Work::Runs => run(self) != run(earlier) || self.saved.runs != earlier.saved.runs,
            Work::Votes => self.classroom.votes() != earlier.classroom.votes(),
            Work::Lectures => self.lectures.saved != earlier.lectures.saved,
        }
    }

    /// The last text that was reported for a kind. The page reports every kind when it starts.
    pub fn seen_in_storage(&self, kind: Work) -> &Rc<str> {
        self.storage.seen.get(&kind).expect("every kind is read at the start")
    }

    pub fn refused_work(&self) -> &[Work] {
        &self.storage.refused
    }

    /// Takes over the stored work of a kind, and keeps what this tab has not stored yet.
    pub(crate) fn follow_storage(&mut self, kind: Work, stored: Stored) -> Vec<Effect> {
        let text = self.merged_with(kind, &stored);
        self.storage.seen.insert(kind, stored.text);
        match kind {
            Work::Progress => self.progress = Progress::from_storage(&text, ""),
            Work::Scores => return vec![Effect::request(CourseAction::Restore(Scores::from_json(&text)))],
            Work::Drafts => self.author.kept = text.into(),
            Work::Lab => return vec![Effect::request(LabAction::Load(LabRecord::from_json(&text)))],
            Work::Constructions => self.lectures.places = Places::from_json(&text),
            Work::Runs => self.take_up(&text),
            Work::Votes => self.classroom.add_votes(&text),
            Work::Lectures => return Vec::from_iter(self.lectures.replace_saved(&text)),
        }
        Vec::new()
    }

    /// The work of all tabs. Before its first report, a tab has none of its own.
    fn merged_with(&self, kind: Work, stored: &Stored) -> String {
        match stored.written.as_ref().or(self.storage.seen.get(&kind)) {
            Some(base) => kind.merge(&self.work(kind), base, &stored.text),
            None => stored.text.to_string(),
        }
    }

    /// Adds the work in a backup. Nothing is replaced by anything worse, and the settings stay.
    fn add_work(&mut self, kind: Work, text: &str) {
        let catalogue = self.catalogue;
        match kind {
            Work::Progress => self.progress.add(&Progress::from_storage(text, "")),
            Work::Scores => {
                let effects = self.study.add_scores(&Scores::from_json(text), catalogue);
                self.perform(effects);
            }
            Work::Drafts => {
                let drafts = Drafts::parse(&self.author.kept).append(Drafts::parse(text).into_iter());
                self.author.kept = drafts.write().into();
            }
            Work::Lab => {
                let record = LabRecord::from_json(text);
                let effects = self.lab.add_record(&record, &mut self.page, catalogue);
                self.perform(effects);
            }
            Work::Constructions => self.lectures.places.add(&Places::from_json(text)),
            Work::Runs => self.add_runs(text),
            Work::Votes => self.classroom.add_votes(text),
            Work::Lectures => _ = self.lectures.saved.import(Drafts::parse(text).into_iter()),
        }
    }

    /// Downloads this tab's work, together with what other tabs have stored.
    pub(crate) fn export_backup(&self, stored: &Map<Work, Stored>) -> Effect {
        let text_of =
            |kind| stored.get(&kind).map_or_else(|| self.work(kind), |stored| self.merged_with(kind, stored));
        Effect::Download { name: "paxoscope-backup.json".to_owned(), text: Backup::write(text_of).into() }
    }

    /// Adds the contents of a backup file, and says what it held.
    pub(crate) fn import_backup(&mut self, text: &str) {
        self.dialog = None;
        match Backup::parse(text) {
            Ok(backup) => {
                for (kind, text) in backup.contents() {
                    self.add_work(kind, text);
                }
                let notice = backup.import_notice();
                self.import_notice = Some(notice.clone());
                self.notice = Some(notice);
            }
            Err(reason) => self.problem = Some(Problem::Refused(reason)),
        }
    }

    pub fn has_just_imported(&self) -> bool {
        self.notice.is_some() && self.notice.as_deref() == self.import_notice.as_deref()
    }

    /// Notes what the browser refuses to store, and then takes back the notice of a successful import.
    pub(crate) fn note_refusals(&mut self, refused: Vec<Work>) {
        let is_import_refused = !refused.is_empty() && self.has_just_imported();
        self.storage.refused = refused;
        if is_import_refused {
            self.notice = None;
            self.problem = Some(Problem::Warning(say("backup-not-stored", &[])));
        }
    }
}
