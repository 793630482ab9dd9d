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
    /// A run that was carried here, taken up again.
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
    /// Whether its run has something of one's own, which would be lost.
    pub(crate) fn is_own(&self) -> bool {
        let Some(session) = self.session() else { return false };
        // Steps supplied by a lesson, scenario, link or file can be recovered from that source.
        let given = match self {
            Page::Lesson(page) => page.course.run.events.len(),
            Page::Sandbox(sandbox) if sandbox.is_as_brought() => return false,
            Page::Sandbox(sandbox) => sandbox.given(),
            _ => 0,
        };
        session.history.len() - 1 > given || session.history.names().next().is_some()
    }

    /// Its run as the browser keeps it: the address, and below it the run, packed. Nothing if nothing would be lost.
    fn to_save(&self) -> Option<String> {
        let session = self.session().filter(|_| self.is_own())?;
        Some([&write_route(&self.route()), "\n", &write_packed(&session.run())].concat())
    }

    /// Takes over what another run at the same address has and this one lacks, as branches. False if it is of another cluster.
    fn unite(&mut self, other: &Page) -> bool {
        let (Some(session), Some(other)) = (self.session_mut(), other.session()) else { return false };
        unite(&mut session.history, &other.history).is_some()
    }
}

/// What stands between two names of a moment.
const AND: &str = " / ";

fn unite(history: &mut History, other: &History) -> Option<()> {
    if history.world().setup() != other.world().setup() {
        return None;
    }
    // The moments of the other one, by their numbers there.
    let mut here = vec![MomentId(0)];
    for id in (1..u32::try_from(other.len()).ok()?).map(MomentId) {
        let moment = other.moment(id);
        let parent = here[moment.parent?.index()];
        here.push(history.reach(parent, &moment.step.as_ref()?.event).ok()?);
    }
    for (id, name) in other.names() {
        let moment = here[id.index()];
        let own = history.name(moment).unwrap_or_default();
        let mut names: Vec<&str> = own.split(AND).filter(|name| !name.is_empty()).collect();
        // Two tabs may have named one moment: it has both names, as far as there is room for them.
        for other in name.split(AND) {
            if !names.contains(&other) {
                names.push(other);
            }
        }
        let all = names.join(AND);
        if all != own {
            history.load_name(moment, &all.chars().take(MOMENT_NAME_MAX).collect::<String>());
        }
    }
    Some(())
}

/// The runs of earlier visits, and those that were left in this one, as the browser keeps them. The open page answers for
/// its own.
#[derive(Clone, Debug, Default)]
pub struct Saved(Rc<str>);

/// What stands between two runs.
const GAP: &str = "\n\n";

/// The browser keeps no more runs than this.
const RUNS_MAX: usize = 8;

/// Nor more characters, but for the latest run: browsers give a page some millions.
const SIZE_MAX: usize = 1_000_000;

/// Puts runs together that the browser keeps, the later ones first. Of one page there may be several: they become one when
/// somebody goes there.
pub fn merge_runs(later: &str, earlier: &str) -> String {
    let (mut runs, mut size) = (Vec::<&str>::new(), 0);
    for run in later.split(GAP).chain(earlier.split(GAP)) {
        let is_known = runs.contains(&run);
        let fits = runs.is_empty() || (runs.len() < RUNS_MAX && size + run.len() <= SIZE_MAX);
        if fits && !is_known && !run.is_empty() {
            size += run.len();
            runs.push(run);
        }
    }
    runs.join(GAP)
}

/// Merges saved runs, using `last` as the common base. This tab's new runs come first, then those that other tabs have
/// stored (`kept`), then unchanged ones. The old version of an extended or merged run is dropped.
pub fn merge_changed(runs: &str, last: &str, kept: &str) -> String {
    let select = |of: &str, is_wanted: &dyn Fn(&str) -> bool| {
        of.split(GAP).filter(|run| is_wanted(run)).collect::<Vec<_>>().join(GAP)
    };
    let has = |all: &str, run: &str| all.split(GAP).any(|other| other == run);
    let new = select(runs, &|run| !has(last, run));
    let news = select(kept, &|run| !has(last, run));
    let same = select(runs, &|run| has(kept, run));
    merge_runs(&new, &merge_runs(&news, &same))
}

/// Which page a run belongs to. A lesson is one page at whichever stop.
fn place(run: &str) -> &str {
    let address = run.lines().next().unwrap_or_default();
    let stop = address.rfind('/').filter(|_| address.starts_with(LESSON));
    stop.map_or(address, |stop| &address[..stop])
}

/// How the address of a lesson begins.
const LESSON: &str = "#/lesson/";

impl AppState {
    /// What the browser is to keep: the run that is open and those that were left, the latest first. Nothing if there is
    /// nothing that would be lost.
    pub fn to_save(&self) -> Option<String> {
        let runs = merge_runs(&self.page.to_save().unwrap_or_default(), &self.saved.0);
        (!runs.is_empty()).then_some(runs)
    }

    /// Notes the run that is open before another takes its place. With what was noted of the same page it becomes one, so
    /// that a hundred new runs there leave room for those of other pages.
    pub(crate) fn note_run(&mut self) {
        if self.page.is_own() {
            let page = self.gather(&self.page.route(), Some(self.page.clone()));
            let run = page.and_then(|page| page.to_save()).unwrap_or_default();
            self.saved.0 = merge_runs(&run, &self.saved.0).into();
        }
    }

    /// Takes all that is kept of the page at an address, and adds it to this page, or else to the latest of it. What can't be
    /// read stays, behind all others.
    fn gather(&mut self, route: &Route, mut page: Option<Page>) -> Option<Page> {
        let (saved, address) = (Rc::clone(&self.saved.0), write_route(route));
        // Earlier versions of the page may have written the same address otherwise.
        let (here, mut rest): (Vec<&str>, Vec<&str>) =
            saved.split(GAP).partition(|run| is_same_place(place(run), place(&address)));
        for run in here {
            let is_taken = match (self.read_page(run), &mut page) {
                (Some(read), Some(page)) => page.unite(&read),
                (Some(read), None) => {
                    page = Some(read);
                    true
                }
                (None, _) => false,
            };
            if !is_taken {
                rest.push(run);
            }
        }
        self.saved.0 = rest.join(GAP).into();
        page
    }

    /// Takes up what the browser kept. The latest run in the sandbox waits as if it had just been left, so that home can
    /// offer it; the others wait until somebody goes to their pages. What can't be read is left alone: it may be from a
    /// newer version of the page.
    pub fn take_up(&mut self, saved: &str) {
        self.saved.0 = saved.trim_end().into();
        // Earlier versions of the page kept one run, as a file.
        if let Some((address, file)) = as_file(saved) {
            return self.take_up_file(address, file);
        }
        if let Some(run) = saved.split(GAP).find(|run| !run.starts_with(LESSON)) {
            self.resume(run);
        }
    }

    /// Takes up the one run that an earlier version kept, packed meanwhile: so it is kept from now on.
    pub(crate) fn take_up_packed(&mut self, run: &str) {
        let packed =
            self.saved.0.split(GAP).filter(|run| as_file(run).is_none()).collect::<Vec<_>>().join(GAP);
        self.saved.0 = merge_runs(&packed, run).into();
        self.resume(run);
    }

    /// Restores a stored run as a page that was left.
    fn resume(&mut self, saved: &str) {
        let Some(route) = address(saved) else { return };
        self.shelf.load_for(&route);
        if let Some(page) = self.read_page(saved) {
            self.kept.put(page);
        }
    }

    /// The page at this address as it was left, in this visit or an earlier one. What was done there in other tabs, or in a
    /// run whose place another has taken, is in it as branches.
    pub(crate) fn recall(&mut self, route: &Route) -> Option<Page> {
        if let Route::Lesson { slug, stop } = route {
            // A stop that is not there is a mistake in the address, and said.
            self.open_lesson(slug, *stop).ok()?;
        }
        let mut page = self.kept.take(route);
        // Somebody else's run that was only looked at stays that.
        if page.as_ref().is_none_or(|page| page.is_own() || matches!(page, Page::Lesson(_))) {
            page = self.gather(route, page);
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
                let mut start = Sandbox::of_start(self.open_start(&slug).ok()?);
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

                // A link leads to its own moment, however far somebody has gone on from there.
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

/// Whether a run goes on from these events. A lesson may have been rewritten since: then its old run is another one.
fn begins_with(run: &Run, events: &[Event]) -> bool {
    events.iter().enumerate().all(|(at, event)| {
        let parent = MomentId(u32::try_from(at).unwrap_or(u32::MAX));
        run.events.get(at).is_some_and(|kept| kept.0 == parent && kept.1 == *event)
    })
}

/// The address and the file, if an earlier version of the page has kept this.
fn as_file(saved: &str) -> Option<(&str, &str)> {
    saved.split_once('\n').filter(|(_, file)| file.starts_with('{'))
}

/// The address of the page in what the browser kept.
pub(crate) fn address(saved: &str) -> Option<Route> {
    parse_route(saved.split_once('\n')?.0).ok()
}
