//! The state of the whole application.

use super::{
    Author, Checker, Course, DialogKind, Guess, LessonCache, LessonPage, Locale, PresentationState, Problem,
    Progress, RequestQueue, Saved, Session, TimeView,
};
use crate::scene::{Marks, Size, Target, View};
use crate::share::{Route, Run, default_cluster};
use crate::sim::History;
use crate::text::Terms;
use std::rc::Rc;

/// The state of the whole application.
#[derive(Clone, Debug)]
pub struct AppState {
    /// What is shown.
    pub page: Page,
    /// What is kept between visits.
    pub progress: Progress,
    /// How fast it plays: each step doubles or halves; 0 is normal.
    pub speed: i8,
    /// The sheet that is open, if one is.
    pub sheet: Option<DialogKind>,
    /// What is looked for in the catalogue; empty for nothing.
    pub wanted: String,
    /// How often somebody has asked to type that: the field takes the focus each time.
    pub asked_to_search: u32,
    /// What went wrong last, until it is closed.
    pub problem: Option<Problem>,
    /// What the pointer or the focus is at: it lights up wherever it is shown.
    pub highlight: Option<Target>,
    /// The size of the stage.
    pub stage_size: Size,
    /// How the region Space–time is set.
    pub time: TimeView,
    /// Pages that were left.
    pub kept: Kept,
    /// What the browser keeps of runs.
    pub saved: Saved,
    /// The lessons that have been opened.
    pub shelf: LessonCache,
    /// Unused.
    #[deprecated(note = "nothing is loaded on demand")]
    #[allow(deprecated, reason = "its type is deprecated too")]
    pub rest: super::Rest,
    /// Unused.
    #[deprecated(note = "nothing is loaded on demand")]
    #[allow(deprecated, reason = "its type is deprecated too")]
    pub rules: super::RulesTexts,
    /// Unused.
    #[deprecated(note = "nothing is loaded on demand")]
    pub has_contents: bool,
    /// What the tools are asked for.
    pub errands: RequestQueue,
    /// Checking every schedule.
    pub checker: Checker,
    /// The lesson that somebody writes.
    pub author: Author,
    /// The question about a step that somebody has before them.
    pub guess: Option<Guess>,
    /// What a hall sees.
    pub hall: PresentationState,
    /// Whether somebody is on the tour.
    pub is_touring: bool,
    /// The language that somebody wants.
    pub speech: Locale,
}

/// What is shown.
#[derive(Clone, Debug)]
pub enum Page {
    /// Where a visit starts.
    Home,
    /// All rungs of the ladder.
    Ladder,
    /// The glossary, at a term; empty for none.
    Glossary(String),
    /// A lesson.
    Lesson(LessonPage),
    /// The sandbox.
    Sandbox(Sandbox),
}

/// The sandbox.
#[derive(Clone, Debug)]
pub struct Sandbox {
    /// The run.
    pub session: Session,
    /// The lesson that it was opened from, as it was left.
    pub origin: Option<Rc<LessonPage>>,
    /// The sandbox before this run was started, which undo brings back.
    pub previous: Option<Rc<Sandbox>>,
    /// The run that undo took back, which redo brings back.
    pub next: Option<Rc<Sandbox>>,
    /// The start that it was opened from.
    pub start: Option<Rc<Course>>,
    /// The run in the address that it was opened by: the address stays as it was.
    pub link: Option<Box<Run>>,
    /// The run as somebody brought it in a file.
    pub brought: Option<History>,
}

impl Sandbox {
    /// A start, at its end and with the run that led there.
    pub(super) fn of_start(course: Course) -> Self {
        let session = Session::with_history(course.history.clone(), course.lesson.terms);
        Sandbox { start: Some(Rc::new(course)), ..Sandbox::new(session, None) }
    }

    /// How many events were there when it was opened, in the start or the link that it was opened from.
    pub fn given(&self) -> usize {
        let start = self.start.as_ref().map(|start| start.run.events.len());
        start.or_else(|| self.link.as_ref().map(|link| link.events.len())).unwrap_or(0)
    }

    /// Whether somebody has brought this run in a file and only looked at it.
    pub(super) fn is_as_brought(&self) -> bool {
        let now = &self.session.history;
        let is_same = |brought: &History| brought.len() == now.len() && brought.names().eq(now.names());
        self.brought.as_ref().is_some_and(is_same)
    }

    /// A run that comes after no other.
    pub(super) fn new(session: Session, origin: Option<Rc<LessonPage>>) -> Self {
        Sandbox { session, origin, previous: None, next: None, start: None, link: None, brought: None }
    }
}

impl Page {
    /// The address of the page.
    pub fn route(&self) -> Route {
        match self {
            Page::Home => Route::Home,
            Page::Ladder => Route::Ladder,
            Page::Glossary(term) => Route::Glossary(term.clone()),
            Page::Lesson(page) => Route::Lesson { slug: page.course.lesson.slug.clone(), stop: page.stop },
            Page::Sandbox(Sandbox { origin: Some(lesson), link: None, .. }) => {
                Route::Explore { slug: lesson.course.lesson.slug.clone(), stop: lesson.stop }
            }
            Page::Sandbox(Sandbox { start: Some(start), .. }) => {
                Route::Start { slug: start.lesson.slug.clone() }
            }
            Page::Sandbox(Sandbox { link: Some(run), .. }) => Route::Run(run.clone()),
            Page::Sandbox(sandbox) => Route::Sandbox((**sandbox.session.history.world().setup()).clone()),
        }
    }

    /// The run that is looked at. Only lessons and the sandbox have one.
    pub fn session(&self) -> Option<&Session> {
        match self {
            Page::Lesson(page) => Some(&page.session),
            Page::Sandbox(sandbox) => Some(&sandbox.session),
            Page::Home | Page::Ladder | Page::Glossary(_) => None,
        }
    }

    /// The run that is looked at, to be changed.
    pub fn session_mut(&mut self) -> Option<&mut Session> {
        match self {
            Page::Lesson(page) => Some(&mut page.session),
            Page::Sandbox(sandbox) => Some(&mut sandbox.session),
            _ => None,
        }
    }

    /// Takes the next step of the lesson or the run, and says whether there was one.
    pub(super) fn step(&mut self) -> bool {
        match self {
            Page::Lesson(page) => page.step(),
            _ => self.session_mut().is_some_and(Session::step),
        }
    }
}

/// Pages that were left, with their runs: whoever comes back finds them as they were.
#[derive(Clone, Debug, Default)]
pub struct Kept(Vec<Page>);

impl Kept {
    /// More pages than this are not kept.
    const PAGES_MAX: usize = 8;

    pub(super) fn pages(&self) -> &[Page] {
        &self.0
    }

    /// Keeps a page that is left. One without a run has nothing to keep, and somebody else's run that was only looked at
    /// does not take the place of one's own.
    pub(super) fn put(&mut self, mut page: Page) {
        let route = page.route();
        let is_same = |kept: &Page| is_same_page(&kept.route(), &route);
        if !page.is_own() && self.0.iter().any(|kept| is_same(kept) && kept.is_own()) {
            return;
        }
        let Some(session) = page.session_mut() else { return };
        session.is_playing = false;
        self.0.retain(|kept| !is_same(kept));
        if self.0.len() == Self::PAGES_MAX {
            self.0.remove(0);
        }
        self.0.push(page);
    }

    /// The address of the run in the sandbox that was left last, and how many steps its line has.
    pub fn latest_run(&self) -> Option<(Route, usize)> {
        self.0.iter().rev().find_map(|page| match page {
            // A start that was only looked at is nobody's run yet.
            Page::Sandbox(Sandbox { start: Some(start), session, .. })
                if session.history.len() == start.history.len() =>
            {
                None
            }
            Page::Sandbox(sandbox) if !sandbox.session.history.is_empty() => {
                Some((page.route(), sandbox.session.history.line().len() - 1))
            }
            _ => None,
        })
    }

    /// The page that was left at this address, if it is kept. A lesson is at the stop at which it was.
    pub(super) fn take(&mut self, route: &Route) -> Option<Page> {
        let index = self.0.iter().position(|kept| is_same_page(&kept.route(), route))?;
        Some(self.0.remove(index))
    }
}

/// Whether two addresses are of one page: of a lesson at whichever stop, or of the same place in the sandbox.
fn is_same_page(a: &Route, b: &Route) -> bool {
    match (a, b) {
        (Route::Lesson { slug: a, .. }, Route::Lesson { slug: b, .. }) => a == b,
        _ => a == b,
    }
}

impl AppState {
    /// How many times the normal speed can be doubled: 64×.
    pub const SPEED_MAX: i8 = 6;
    /// How many times it can be halved, as a negative number: 1/8×.
    pub const SPEED_MIN: i8 = -3;

    /// The state at the start of a visit.
    #[expect(deprecated, reason = "deprecated fields must be initialized")]
    pub fn new(progress: Progress) -> Self {
        let mut time = TimeView::default();
        time.show_words(progress.reads_tables);
        AppState {
            page: Page::Home,
            progress,
            speed: 0,
            wanted: String::new(),
            asked_to_search: 0,
            sheet: None,
            problem: None,
            highlight: None,
            stage_size: Size { width: 808.0, height: 620.0 },
            time,
            kept: Kept::default(),
            saved: Saved::default(),
            shelf: LessonCache::default(),
            rest: super::Rest::default(),
            rules: super::RulesTexts::default(),
            has_contents: true,
            errands: RequestQueue::default(),
            checker: Checker::default(),
            author: Author::default(),
            guess: None,
            hall: PresentationState::default(),
            is_touring: false,
            speech: Locale::default(),
        }
    }

    /// The run that is looked at, if there is one.
    pub fn session(&self) -> Option<&Session> {
        self.page.session()
    }

    /// The run that is looked at, to be changed.
    pub fn session_mut(&mut self) -> Option<&mut Session> {
        self.page.session_mut()
    }

    /// Whether a question waits for an answer: until then nothing else gives it away.
    pub fn keeps_secret(&self) -> bool {
        let is_guessed = self.guess.as_ref().is_some_and(|guess| !guess.is_told);
        is_guessed || matches!(&self.page, Page::Lesson(page) if page.waits_for_answer())
    }

    /// Until which step what is to come may be shown: it must not answer a question that is yet to be asked, either.
    pub fn open_until(&self) -> usize {
        match &self.page {
            _ if self.keeps_secret() => self.session().map_or(0, |session| session.history.position()),
            Page::Lesson(page) => page.open_until(),
            _ => usize::MAX,
        }
    }

    /// The moment that is looked at, if a run is.
    pub fn view(&self) -> Option<View<'_>> {
        let view = self.session()?.view();
        Some(View { is_secret: self.keeps_secret(), ..view })
    }

    /// What is selected, and what lights up.
    pub fn marks(&self) -> Marks {
        Marks { selected: self.session().and_then(|session| session.selection), lit: self.highlight }
    }

    /// The address of what is shown.
    pub fn route(&self) -> Route {
        self.page.route()
    }

    /// How long a step lasts while playing, in milliseconds.
    pub fn step_ms(&self) -> u32 {
        let factor = 2_f64.powi(i32::from(-self.speed));
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "between 12 and 6,400")]
        let ms = (800.0 * factor) as u32;
        ms
    }

    /// The page of an address.
    pub(super) fn open(&self, route: &Route) -> Result<Page, Problem> {
        match route {
            // `AppState::go_to_own` opens a lesson that is not built in.
            Route::Home | Route::Own(_) => Ok(Page::Home),
            Route::Ladder => Ok(Page::Ladder),
            Route::Glossary(term) => Ok(Page::Glossary(term.clone())),
            Route::Lesson { slug, stop } => self.open_lesson(slug, *stop).map(Page::Lesson),
            Route::Explore { slug, stop } => {
                let lesson = self.open_lesson(slug, *stop)?;
                let history = lesson.session.history.until_cursor();
                let session = Session::with_history(history, lesson.session.terms);
                Ok(Page::Sandbox(Sandbox::new(session, Some(Rc::new(lesson)))))
            }
            Route::Start { slug } => Ok(Page::Sandbox(Sandbox::of_start(self.open_start(slug)?))),
            Route::Sandbox(setup) => {
                let session = Session::new(Rc::new(setup.clone()), Terms::usual(setup));
                Ok(Page::Sandbox(Sandbox::new(session, None)))
            }
            Route::Run(run) => {
                let session = Session::of_run(run).map_err(Problem::of_link)?;
                Ok(Page::Sandbox(Sandbox { link: Some(run.clone()), ..Sandbox::new(session, None) }))
            }
        }
    }
}

/// The address of the sandbox as it is first opened.
pub fn first_sandbox() -> Route {
    Route::Sandbox(default_cluster())
}
