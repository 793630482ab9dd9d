//! The state of the whole application.
//!
//! Navigation preserves work: a page that the user leaves stays in [`AppState::kept`] with all its branches, and a new
//! sandbox run keeps the previous one for undo.

use super::class::{Class, Classroom};
use super::course::Study;
use super::lab::Lab;
use super::lecture::Lectures;
use super::lesson::cache::Library;
use super::lesson::caret::Editor;
use super::measurement::Measuring;
use super::playback::advance::Advance;
use super::playback::round_bar::RoundBar;
use super::playback::timed::Playhead;
use super::presentation::slides::Slides;
use super::root::origin::Origin;
use super::sandbox::reconfigure::Reconfiguration;
use super::what_if::WhatIf;
use super::{
    Author, Checker, DialogKind, Guess, Layout, LessonCache, Locale, Page, PresentationState, Problem,
    Progress, RequestQueue, Sandbox, Saved, Scores, Session, TimeView,
};
use crate::Route;
use lesson::Catalogue;
use lesson::share::default_cluster;
use scene::{Marks, Size, Target, View};
use sim::MomentId;
use std::rc::Rc;

/// The state of the whole application.
#[derive(Clone, Debug, Default, derive_more::AsMut)]
pub struct AppState {
    /// The current page.
    pub page: Page,
    /// The progress and preferences that persist between visits.
    pub progress: Progress,
    /// The playback speed as a power of two; 0 is normal speed.
    pub speed: i8,
    /// The open dialog, if any.
    pub dialog: Option<DialogKind>,
    /// The catalogue's search query, which may be empty.
    pub search_query: String,
    /// The number of requests to focus the search field. Each increment focuses it.
    pub asked_to_search: u32,
    /// The latest error, until it is dismissed.
    pub problem: Option<Problem>,
    /// The hovered or focused target, which every view highlights.
    pub highlight: Option<Target>,
    /// The size of the stage.
    pub stage_size: Size,
    /// The settings of the space–time panel.
    pub time: TimeView,
    /// Recently visited pages.
    pub kept: Kept,
    /// The runs saved in browser storage.
    pub saved: Saved,
    /// The lessons that have been opened.
    pub lesson_cache: LessonCache,
    /// The worker requests and their results.
    pub requests: RequestQueue,
    /// The model checker's state.
    pub checker: Checker,
    /// The lesson editor's state.
    pub author: Author,
    /// The open prediction question, if any.
    pub guess: Option<Guess>,
    /// The state of presentation mode.
    pub presentation: PresentationState,
    /// Whether the tour is active.
    pub is_touring: bool,
    /// The preferred language.
    pub locale: Locale,
    /// The lessons of the site.
    pub catalogue: Catalogue,
    pub layout: Layout,
    pub(super) slides: Slides,
    pub(super) editor: Editor,
    #[as_mut]
    pub lab: Lab,
    #[as_mut]
    pub lectures: Lectures,
    /// A message that something has succeeded, until the user moves on.
    pub notice: Option<String>,
    /// The notice that the latest import of a backup has given.
    pub(crate) import_notice: Option<String>,
    pub(crate) storage: super::storage::work::Storage,
    pub(crate) key_hint: Option<super::KeyHint>,
    pub(crate) key_hint_count: u32,
    /// The steps that the last gesture took.
    pub(crate) advance: Option<Advance>,
    pub(super) round_bar: RoundBar,
    pub(super) node_view: super::node_view::NodeView,
    #[as_mut]
    pub what_if: WhatIf,
    /// The page beneath *What if…*.
    pub(crate) origin: Option<Rc<Origin>>,
    pub(super) reconfiguration: Option<Rc<Reconfiguration>>,
    #[as_mut]
    pub(super) study: Study,
    /// The moment at which playback of a wrong answer's consequence ends.
    pub(crate) consequence_end: Option<MomentId>,
    #[as_mut]
    pub(super) classroom: Classroom,
    pub(super) playhead: Option<Playhead>,
    /// Whether the panel of the stage's clock is open.
    pub(crate) is_clock_open: bool,
    #[as_mut]
    pub measuring: Measuring,
}

/// Recently visited pages with their runs, restored when the user returns.
#[derive(Clone, Debug, Default)]
pub struct Kept {
    pages: Vec<Page>,
}

impl Kept {
    /// The maximum number of pages retained.
    const PAGES_MAX: usize = 8;

    pub(super) fn pages(&self) -> &[Page] {
        &self.pages
    }

    /// Retains a page that the user leaves, if it has a run. An unmodified shared run never replaces the user's own.
    pub(super) fn put(&mut self, page: Page, lab: &mut Lab) {
        let Some(mut page) = lab.keep(page) else { return };
        // A lecture keeps its own pages.
        if page.shown_lesson().is_some_and(|page| page.played.is_excerpt()) {
            return;
        }
        let route = page.route();
        let is_same = |kept: &Page| is_same_page(&kept.route(), &route);
        if !page.has_changes() && self.pages.iter().any(|kept| is_same(kept) && kept.has_changes()) {
            return;
        }
        let Some(session) = page.session_mut() else { return };
        session.is_playing = false;
        self.pages.retain(|kept| !is_same(kept));
        if self.pages.len() == Self::PAGES_MAX {
            self.pages.remove(0);
        }
        self.pages.push(page);
    }

    /// The route of the most recently left sandbox run, and the length of its current branch.
    pub fn latest_run(&self) -> Option<(Route, usize)> {
        self.pages.iter().rev().find_map(|page| match page {
            // An unmodified scenario does not count as the user's run.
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

    /// Removes and returns the page retained for this route. A lesson keeps its stop.
    pub(super) fn take(&mut self, route: &Route) -> Option<Page> {
        let index = self.pages.iter().position(|kept| is_same_page(&kept.route(), route))?;
        Some(self.pages.remove(index))
    }
}

/// Whether two routes refer to the same lesson (at any stop) or the same sandbox.
fn is_same_page(a: &Route, b: &Route) -> bool {
    match (a, b) {
        (Route::Lesson { slug: a, .. }, Route::Lesson { slug: b, .. }) => a == b,
        _ => a == b,
    }
}

impl AppState {
    /// The highest speed exponent: 64×.
    pub const SPEED_MAX: i8 = 6;
    /// The lowest speed exponent: 1/8×.
    pub const SPEED_MIN: i8 = -3;

    /// Creates the state at the start of a visit.
    pub fn new(progress: Progress) -> Self {
        let mut time = TimeView::default();
        time.show_as_text(progress.reads_tables);
        AppState { progress, time, stage_size: Size { width: 808.0, height: 620.0 }, ..AppState::default() }
    }

    pub(super) fn library(&mut self) -> Library<'_> {
        Library {
            catalogue: self.catalogue,
            cache: &mut self.lesson_cache,
            latest: self.progress.latest.as_ref(),
        }
    }

    pub fn class(&self) -> Option<&Rc<Class>> {
        self.classroom.class()
    }

    /// The student's results.
    pub fn scores(&self) -> &Rc<Scores> {
        self.study.scores()
    }

    /// The open run, if any.
    pub fn session(&self) -> Option<&Session> {
        self.page.session()
    }

    /// Mutable access to the open run.
    pub fn session_mut(&mut self) -> Option<&mut Session> {
        self.page.session_mut()
    }

    /// Whether a question is unanswered, in which case no view may reveal the answer.
    pub fn keeps_secret(&self) -> bool {
        self.context().keeps_secret()
    }

    /// The last step that may be previewed without giving away a current or later question.
    pub fn open_until(&self) -> usize {
        match &self.page {
            _ if self.keeps_secret() => self.session().map_or(0, |session| session.history.position()),
            Page::Lesson(page) => page.open_until(),
            _ => usize::MAX,
        }
    }

    /// The view of the current moment, if a run is open. In a node's view, it has only what that node knows.
    pub fn view(&self) -> Option<View<'_>> {
        let session = self.session()?;
        let view = View::of(self.shown_history()?, session.terms);
        Some(View { is_secret: self.keeps_secret(), hidden: session.lanes.hidden(), ..view })
    }

    /// The selected and highlighted targets.
    pub fn marks(&self) -> Marks {
        Marks { selected: self.session().and_then(|session| session.selection), lit: self.highlight }
    }

    /// The duration of 0.8 s at the current speed, in milliseconds. Playback uses [`AppState::dwell_ms`].
    pub fn step_ms(&self) -> u32 {
        self.at_speed(800)
    }

    /// Scales a duration at normal speed to the current speed.
    pub fn at_speed(&self, ms: u32) -> u32 {
        if self.speed < 0 { ms << -self.speed } else { ms >> self.speed }
    }
}

/// The route of the default sandbox.
pub fn first_sandbox() -> Route {
    Route::Sandbox(default_cluster())
}
