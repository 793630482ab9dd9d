//! Saves the last few runs in browser storage, so that closing a tab loses nothing.
//!
//! A run is restored when the user opens its page. Several runs of one page, from different tabs or from before a new
//! run, are restored as branches of one history.

use crate::app::{AppState, Page, Problem, Sandbox, Session};
use crate::share::{
    MOMENT_NAME_MAX, Route, Run, Unpacker, is_same_place, parse_route, write_packed, write_route,
};
use crate::sim::{Event, History, MomentId, Schedule};
use std::rc::Rc;

impl Session {
    /// Creates a session by replaying a serialized run.
    pub(crate) fn of_run(run: &Run) -> Result<Self, Problem> {
        Ok(Session::of_replayed(run, run.history().map_err(Problem::Run)?))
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
        let Some(session) = self.session() else { return false };
        // Steps supplied by a lesson, scenario, link or file can be recovered from that source.
        let given = match self {
            Page::Lesson(page) => page.course.run.events.len(),
            Page::Sandbox(sandbox) if sandbox.is_unmodified_import() => return false,
            Page::Sandbox(sandbox) => sandbox.given(),
            _ => 0,
        };
        session.history.len() - 1 > given || session.history.names().next().is_some()
    }

    /// Serializes the run for storage: the URL, then the packed run on the next line. Returns `None` if the user
    /// changed nothing.
    fn to_save(&self) -> Option<String> {
        let session = self.session().filter(|_| self.has_changes())?;
        Some([&write_route(&self.route()), "\n", &write_packed(&session.run())].concat())
    }

    /// Adds the branches of another run of the same page. Returns `false` if its cluster differs.
    fn merge_branches(&mut self, other: &Page) -> bool {
        let (Some(session), Some(other)) = (self.session_mut(), other.session()) else { return false };
        merge_branches(&mut session.history, &other.history).is_some()
    }
}

/// The separator between two names of a moment.
const NAME_SEPARATOR: &str = " / ";

fn merge_branches(history: &mut History, other: &History) -> Option<()> {
    if history.world().setup() != other.world().setup() {
        return None;
    }
    // Maps the moment ids of `other` to those of `history`.
    let mut ids = vec![MomentId(0)];
    for id in (1..u32::try_from(other.len()).ok()?).map(MomentId) {
        let moment = other.moment(id);
        let parent = ids[moment.parent?.index()];
        ids.push(history.reach(parent, &moment.step.as_ref()?.event).ok()?);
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

/// The runs from earlier visits and those left during this one, in their storage format. The open page's run is added
/// when saving.
#[derive(Clone, Debug, Default)]
pub struct Saved(Rc<str>);

/// The separator between stored runs.
const RUN_SEPARATOR: &str = "\n\n";

/// The maximum number of stored runs.
const RUNS_MAX: usize = 8;

/// The maximum total size in bytes, which only the latest run may exceed. Browsers allow a page a few megabytes.
const SIZE_MAX: usize = 1_000_000;

/// Concatenates two lists of stored runs, newest first. A page may have several runs, which are merged when the user
/// opens it.
pub fn merge_runs(later: &str, earlier: &str) -> String {
    let (mut runs, mut size) = (Vec::<&str>::new(), 0);
    for run in later.split(RUN_SEPARATOR).chain(earlier.split(RUN_SEPARATOR)) {
        let is_known = runs.contains(&run);
        let fits = runs.is_empty() || (runs.len() < RUNS_MAX && size + run.len() <= SIZE_MAX);
        if fits && !is_known && !run.is_empty() {
            size += run.len();
            runs.push(run);
        }
    }
    runs.join(RUN_SEPARATOR)
}

/// Merges saved runs, using `last` as the common base. This tab's new runs come first, then those that other tabs have
/// stored (`kept`), then unchanged ones. The old version of an extended or merged run is dropped.
pub fn merge_changed(runs: &str, last: &str, kept: &str) -> String {
    let select = |of: &str, is_wanted: &dyn Fn(&str) -> bool| {
        of.split(RUN_SEPARATOR).filter(|run| is_wanted(run)).collect::<Vec<_>>().join(RUN_SEPARATOR)
    };
    let has = |all: &str, run: &str| all.split(RUN_SEPARATOR).any(|other| other == run);
    let new = select(runs, &|run| !has(last, run));
    let stored = select(kept, &|run| !has(last, run));
    let same = select(runs, &|run| has(kept, run));
    merge_runs(&new, &merge_runs(&stored, &same))
}

/// Returns the URL of the page that a run belongs to. A lesson's stop is omitted.
fn page_address(run: &str) -> &str {
    let address = run.lines().next().unwrap_or_default();
    let stop = address.rfind('/').filter(|_| address.starts_with(LESSON_PREFIX));
    stop.map_or(address, |stop| &address[..stop])
}

/// The prefix of a lesson's URL.
const LESSON_PREFIX: &str = "#/lesson/";

impl AppState {
    /// Returns the text for browser storage: the open run and the earlier ones, newest first. Returns `None` if there
    /// is nothing to save.
    pub fn to_save(&self) -> Option<String> {
        let runs = merge_runs(&self.page.to_save().unwrap_or_default(), &self.saved.0);
        (!runs.is_empty()).then_some(runs)
    }

    /// Saves the open run before another replaces it. It is merged with the saved runs of the same page, so that many
    /// new runs on one page do not evict those of other pages.
    pub(crate) fn save_open_run(&mut self) {
        if self.page.has_changes() {
            let page = self.merge_saved(&self.page.route(), Some(self.page.clone()));
            let run = page.and_then(|page| page.to_save()).unwrap_or_default();
            self.saved.0 = merge_runs(&run, &self.saved.0).into();
        }
    }

    /// Removes the saved runs of a route and merges them into `page`, or else into the latest of them. Runs that cannot
    /// be read stay saved, at the end of the list.
    fn merge_saved(&mut self, route: &Route, mut page: Option<Page>) -> Option<Page> {
        let (saved, address) = (Rc::clone(&self.saved.0), write_route(route));
        // Earlier versions may have written the same URL differently.
        let (here, mut rest): (Vec<&str>, Vec<&str>) = saved
            .split(RUN_SEPARATOR)
            .partition(|run| is_same_place(page_address(run), page_address(&address)));
        for run in here {
            let is_merged = match (self.read_page(run), &mut page) {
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
        self.saved.0 = rest.join(RUN_SEPARATOR).into();
        page
    }

    /// Loads the runs from browser storage. The latest sandbox run is restored as a recently left page, so that the
    /// home page can offer it. The others are restored when the user opens their pages. Unreadable runs are left
    /// unchanged, because they may come from a newer version.
    pub fn take_up(&mut self, saved: &str) {
        self.saved.0 = saved.trim_end().into();
        // Earlier versions stored a single run, in the file format.
        if let Some((address, file)) = as_legacy_file(saved) {
            return self.restore_legacy_file(address, file);
        }
        if let Some(run) = saved.split(RUN_SEPARATOR).find(|run| !run.starts_with(LESSON_PREFIX)) {
            self.resume(run);
        }
    }

    /// Restores the run that an earlier version stored, after conversion to the packed format, which replaces the old
    /// one.
    pub(crate) fn restore_packed(&mut self, run: &str) {
        let packed = self
            .saved
            .0
            .split(RUN_SEPARATOR)
            .filter(|run| as_legacy_file(run).is_none())
            .collect::<Vec<_>>()
            .join(RUN_SEPARATOR);
        self.saved.0 = merge_runs(&packed, run).into();
        self.resume(run);
    }

    /// Restores a stored run as a recently left page.
    fn resume(&mut self, saved: &str) {
        let Some(route) = address(saved) else { return };
        self.shelf.load_for(&route);
        if let Some(page) = self.read_page(saved) {
            self.kept.put(page);
        }
    }

    /// Restores the page at this route as it was left in this visit or an earlier one. Runs from other tabs, and runs
    /// that a new one replaced, are added as branches.
    pub(crate) fn restore_page(&mut self, route: &Route) -> Option<Page> {
        if let Route::Lesson { slug, stop } = route {
            // A missing stop is an error in the URL, which the caller reports.
            self.open_lesson(slug, *stop).ok()?;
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

    fn read_page(&self, saved: &str) -> Option<Page> {
        let (_, packed) = saved.split_once('\n')?;
        let (run, history) = Unpacker::new(packed).and_then(Unpacker::finish).ok()?;
        let mut session = Session::of_replayed(&run, history);
        match address(saved)? {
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
                begins_with(&run, &lesson.course.run.events).then_some(())?;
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
            Route::Home | Route::Ladder | Route::Glossary(_) | Route::Own(_) => None,
        }
    }
}

/// Whether a run starts with these events. It may not if the lesson has been rewritten since the run was saved.
fn begins_with(run: &Run, events: &[Event]) -> bool {
    events.iter().enumerate().all(|(at, event)| {
        let parent = MomentId(u32::try_from(at).unwrap_or(u32::MAX));
        run.events.get(at).is_some_and(|kept| kept.0 == parent && kept.1 == *event)
    })
}

/// Returns the URL and the file contents if an earlier version stored this run.
fn as_legacy_file(saved: &str) -> Option<(&str, &str)> {
    saved.split_once('\n').filter(|(_, file)| file.starts_with('{'))
}

/// Returns the route of a stored run.
pub(crate) fn address(saved: &str) -> Option<Route> {
    parse_route(saved.split_once('\n')?.0).ok()
}
