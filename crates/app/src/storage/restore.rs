//! Saves the user's runs in browser storage, so that closing a tab loses nothing.
//!
//! A run is restored when the user opens its page. Several runs of one page, from different tabs or from before a new
//! run, are restored as branches of one history.

use super::runs::{Saved, SavedRun};
use crate::lesson::cache::Library;
use crate::{AppState, Page, Problem, Sandbox, Session};
use crate::{ExportFormat, Route};
use lesson::share::{MOMENT_NAME_MAX, Run, Unpacker};
use protocol::saturating_u32;
use sim::{Event, History, MomentId, Schedule};
use std::rc::Rc;

impl Session {
    /// Creates a session by replaying a serialized run.
    pub(crate) fn of_run(run: &Run) -> Result<Self, Problem> {
        Ok(Session::of_replayed(run, run.history().map_err(Problem::Run)?))
    }

    pub(super) fn unpack(packed: &str) -> Option<Self> {
        let (run, history) = Unpacker::new(packed).and_then(Unpacker::finish).ok()?;
        Some(Session::of_replayed(&run, history))
    }

    pub(crate) fn of_replayed(run: &Run, history: History) -> Self {
        let mut session = Session::with_history(history, run.terms);
        session.player = run.schedule.clone().unwrap_or(Schedule::InOrder);
        session
    }
}

impl Page {
    /// Whether the page's run has steps or names that the user added, which would be lost unless saved.
    pub(crate) fn has_changes(&self) -> bool {
        let Some(session) = self.session().filter(|_| !self.is_own_lab()) else { return false };
        // Steps supplied by a lesson, scenario, link or file can be recovered from that source.
        let given = match self {
            // An item of a lecture has no route under which a run could be found again.
            Page::Lesson(page) if page.played.is_excerpt() => return false,
            Page::Lesson(page) => page.played.run.events.len(),
            Page::Sandbox(sandbox) if sandbox.is_unmodified_import() => return false,
            Page::Sandbox(sandbox) => sandbox.given(),
            Page::Section(_) => 0,
        };
        session.history.len() - 1 > given || session.history.names().next().is_some()
    }

    /// Packs the run for storage. Returns `None` if the user changed nothing.
    fn to_save(&self) -> Option<SavedRun> {
        let session = self.session().filter(|_| self.has_changes())?;
        Some(SavedRun {
            address: self.route().to_string().into(),
            data: Some(session.packed(ExportFormat::Run).into()),
        })
    }

    /// Adds the branches of another run of the same page. Returns `false` if its cluster differs.
    fn merge_branches(&mut self, other: &Page) -> bool {
        let (Some(session), Some(other)) = (self.session_mut(), other.session()) else { return false };
        merge_branches(&mut session.history, &other.history).is_some()
    }
}

/// The separator between two names of a moment.
const NAME_SEPARATOR: &str = " / ";

pub(crate) fn merge_branches(history: &mut History, other: &History) -> Option<()> {
    if history.world().setup() != other.world().setup() {
        return None;
    }
    // Maps the moment ids of `other` to those of `history`.
    let mut ids = vec![MomentId(0)];
    for id in (1..u32::try_from(other.len()).ok()?).map(MomentId) {
        let moment = other.moment(id);
        let parent = ids[moment.parent?.index()];
        let merged = history.reach(parent, moment.event()?).ok()?;
        if moment.step.as_ref()?.is_unsent() {
            history.mark_unsent(merged);
        }
        ids.push(merged);
    }
    for (id, name) in other.names() {
        let moment = ids[id.index()];
        let own = history.name(moment).unwrap_or_default();
        let mut names: Vec<&str> = own.split(NAME_SEPARATOR).filter(|name| !name.is_empty()).collect();
        // Two tabs may have named the same moment. Keep both names, up to the length limit.
        for other in name.split(NAME_SEPARATOR) {
            if !names.contains(&other) {
                names.push(other);
            }
        }
        let all = names.join(NAME_SEPARATOR);
        if all != own {
            history.load_name(moment, &all.chars().take(MOMENT_NAME_MAX).collect::<String>());
        }
    }
    Some(())
}

impl AppState {
    /// Returns the text for browser storage: the open run and the earlier ones, newest first. Returns `None` if there
    /// is nothing to save.
    pub fn to_save(&self) -> Option<String> {
        let runs = Saved::distinct(self.page.to_save().iter().chain(&self.saved.runs)).write();
        (!runs.is_empty()).then_some(runs)
    }

    /// Saves the open run before another replaces it. It is merged with the saved runs of the same page.
    pub(crate) fn save_open_run(&mut self) {
        if self.page.has_changes() {
            let page = self.merge_saved(&self.page.route(), Some(self.page.clone()));
            let run = page.and_then(|page| page.to_save());
            self.saved = Saved::distinct(run.iter().chain(&self.saved.runs));
        }
    }

    /// Removes the saved runs of a route and merges them into `page`, or else into the latest of them. Runs that cannot
    /// be read stay saved, at the end of the list.
    fn merge_saved(&mut self, route: &Route, mut page: Option<Page>) -> Option<Page> {
        let (here, mut rest): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.saved.runs).into_iter().partition(|run| run.belongs_to(route));
        for run in here {
            let is_merged = match (self.library().read_page(&run), &mut page) {
                (Some(read), Some(page)) => page.merge_branches(&read),
                (Some(read), None) => {
                    page = Some(read);
                    true
                }
                (None, _) => false,
            };
            if !is_merged {
                rest.push(run);
            }
        }
        self.saved.runs = rest;
        page
    }

    /// Loads the runs from browser storage. The latest sandbox run is restored as a recently left page, so that the
    /// home page can offer it. The others are restored when the user opens their pages. Unreadable runs are left
    /// unchanged, because they may come from a newer version.
    pub fn take_up(&mut self, saved: &str) {
        self.saved = Saved::parse(saved.trim_end());
        // Earlier versions stored a single run, in the file format.
        if let Some((address, file)) = saved.split_once('\n').filter(|(_, file)| file.starts_with('{')) {
            return self.requests.restore_legacy_file(address, file);
        }
        if let Some(run) = self.saved.runs.iter().find(|run| !run.is_lesson()).cloned() {
            self.resume(&run);
        }
    }

    /// Whether runs are saved besides the open one.
    pub fn has_earlier_runs(&self) -> bool {
        !self.saved.runs.is_empty()
    }

    /// Adds the runs of a backup, as the oldest.
    pub(super) fn add_runs(&mut self, runs: &str) {
        self.saved = Saved::distinct(self.saved.runs.iter().chain(&Saved::parse(runs).runs));
        if let Some(run) = self.saved.runs.iter().find(|run| !run.is_lesson()).cloned()
            && self.kept.latest_run().is_none()
        {
            self.resume(&run);
        }
    }

    /// Restores the run that an earlier version stored, after conversion to the packed format, which replaces the old
    /// one.
    pub(crate) fn restore_packed(&mut self, run: &SavedRun) {
        self.saved = Saved::distinct(self.saved.runs.iter().filter(|run| !run.is_file()).chain([run]));
        self.resume(run);
    }

    /// Restores a stored run as a recently left page.
    fn resume(&mut self, saved: &SavedRun) {
        let Some(route) = saved.route() else { return };
        self.library().load_for(&route);
        if let Some(page) = self.library().read_page(saved) {
            self.kept.put(page, &mut self.lab);
        }
    }

    /// Restores the page at this route as it was left in this visit or an earlier one. Runs from other tabs, and runs
    /// that a new one replaced, are added as branches.
    pub(crate) fn restore_page(&mut self, route: &Route) -> Option<Page> {
        if let Route::Lesson { slug, stop } = route {
            // A missing stop is an error in the URL, which the caller reports.
            self.library().open_lesson(slug, *stop).ok()?;
        }
        let mut page = self.kept.take(route);
        // A shared run that the user only viewed is not merged with saved runs.
        if page.as_ref().is_none_or(|page| page.has_changes() || matches!(page, Page::Lesson(_))) {
            page = self.merge_saved(route, page);
        }
        if let (Some(Page::Lesson(page)), Route::Lesson { stop, .. }) = (&mut page, route)
            && page.stop != *stop
        {
            page.go(*stop);
        }
        page
    }
}

impl Library<'_> {
    fn read_page(&self, saved: &SavedRun) -> Option<Page> {
        let (run, history) = Unpacker::new(saved.data.as_deref()?).and_then(Unpacker::finish).ok()?;
        let mut session = Session::of_replayed(&run, history);
        match saved.route()? {
            Route::Sandbox(_) => Some(Page::Sandbox(Sandbox::new(session, None))),
            Route::Explore { slug, stop } => {
                let lesson = self.open_lesson(&slug, stop).ok()?;
                Some(Page::Sandbox(Sandbox::new(session, Some(Rc::new(lesson)))))
            }
            Route::Start { slug } => {
                let mut start = Sandbox::from_scenario(self.open_scenario(&slug).ok()?);
                begins_with(&run, &start.start.as_ref()?.run.events).then_some(())?;
                start.session = session;
                Some(Page::Sandbox(start))
            }
            Route::Lesson { slug, stop } => {
                let mut lesson = self.open_lesson(&slug, stop).ok()?;
                (run.setup == lesson.played.lesson.setup && begins_with(&run, &lesson.played.run.events))
                    .then_some(())?;
                lesson.session = session;
                Some(Page::Lesson(lesson))
            }
            Route::Run(link) => {
                run.events.starts_with(&link.events).then_some(())?;

                // A link opens at its own moment, even if the user has continued from there.
                session.history.travel(link.end);
                session.history.leave_line();
                session.history.travel(link.cursor);
                let sandbox = Sandbox::new(session, None);
                Some(Page::Sandbox(Sandbox { link: Some(link), ..sandbox }))
            }
            _ => None,
        }
    }
}

/// Whether a run starts with these events. It may not if the lesson has been rewritten since the run was saved.
fn begins_with(run: &Run, events: &[Event]) -> bool {
    events.iter().enumerate().all(|(at, event)| {
        let parent = MomentId(saturating_u32(at));
        run.events.get(at).is_some_and(|kept| kept.0 == parent && kept.1 == *event)
    })
}
