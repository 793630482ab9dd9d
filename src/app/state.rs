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
    Progress, RequestQueue, Sandbox, Saved, Scores, Section, Session, TimeView,
};
use crate::lesson::Catalogue;
use crate::scene::{Marks, Size, Target, View};
use crate::share::{Route, default_cluster};
use crate::sim::MomentId;
use std::rc::Rc;

/// The state of the whole application.
#[derive(Clone, Debug)]
pub struct AppState {
    /// The current page.
    pub page: Page,
    /// The progress and preferences that persist between visits.
    pub progress: Progress,
    /// The playback speed as a power of two; 0 is normal speed.
    pub speed: i8,
    /// The open dialog, if any.
    pub sheet: Option<DialogKind>,
    /// The catalogue's search query, which may be empty.
    pub wanted: String,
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
    pub shelf: LessonCache,
    /// Unused.
    #[deprecated(note = "nothing is loaded on demand")]
    #[allow(deprecated, reason = "its type is also deprecated")]
    pub rest: super::Rest,
    /// Unused.
    #[deprecated(note = "nothing is loaded on demand")]
    #[allow(deprecated, reason = "its type is also deprecated")]
    pub rules: super::RulesTexts,
    /// Unused.
    #[deprecated(note = "nothing is loaded on demand")]
    pub has_contents: bool,
    /// The worker requests and their results.
    pub errands: RequestQueue,
    /// The model checker's state.
    pub checker: Checker,
    /// The lesson editor's state.
    pub author: Author,
    /// The open prediction question, if any.
    pub guess: Option<Guess>,
    /// The state of presentation mode.
    pub hall: PresentationState,
    /// Whether the tour is active.
    pub is_touring: bool,
    /// The preferred language.
    pub speech: Locale,
}

/// The fields that [`AppState`] cannot take, because released programs match it in full. Add new state here.
#[derive(Clone, Debug, Default, derive_more::AsMut)]
pub(super) struct Extension {
    /// The section that [`Page::Home`] shows.
    pub section: Section,
    /// Read through [`AppState::catalogue`].
    pub catalogue: Option<Catalogue>,
    pub layout: Layout,
    pub slides: Slides,
    pub editor: Editor,
    #[as_mut]
    pub lab: Lab,
    #[as_mut]
    pub lectures: Lectures,
    /// See [`AppState::notice`].
    pub notice: Option<String>,
    /// The notice that the latest import of a backup has given.
    pub import_notice: Option<String>,
    pub storage: super::storage::work::Storage,
    pub key_hint: Option<super::KeyHint>,
    pub key_hint_count: u32,
    /// The steps that the last gesture took.
    pub advance: Option<Advance>,
    pub round_bar: RoundBar,
    #[as_mut]
    pub what_if: WhatIf,
    /// The page beneath *What if…*.
    pub origin: Option<Rc<Origin>>,
    pub reconfiguration: Option<Rc<Reconfiguration>>,
    #[as_mut]
    pub study: Study,
    /// The moment at which playback of a wrong answer's consequence ends.
    pub consequence_end: Option<MomentId>,
    #[as_mut]
    pub classroom: Classroom,
    pub playhead: Option<Playhead>,
    /// Whether the panel of the stage's clock is open.
    pub is_clock_open: bool,
    #[as_mut]
    pub measuring: Measuring,
}

/// Recently visited pages with their runs, restored when the user returns.
#[derive(Clone, Debug, Default)]
pub struct Kept {
    pages: Vec<Page>,
    pub(super) extension: Extension,
}

impl Kept {
    /// The maximum number of pages retained.
    const PAGES_MAX: usize = 8;

    pub(super) fn pages(&self) -> &[Page] {
        &self.pages
    }

    /// Retains a page that the user leaves, if it has a run. An unmodified shared run never replaces the user's own.
    pub(super) fn put(&mut self, page: Page) {
        let Some(mut page) = self.extension.lab.keep(page) else { return };
        // A lecture keeps its own pages.
        if page.shown_lesson().is_some_and(|page| page.course.is_excerpt()) {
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
    #[expect(deprecated, reason = "deprecated fields must be initialized")]
    pub fn new(progress: Progress) -> Self {
        let mut time = TimeView::default();
        time.show_as_text(progress.reads_tables);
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

    /// The site's lessons. A program that has not set them gets those of its thread.
    pub(crate) fn catalogue(&self) -> Catalogue {
        self.extension().catalogue.unwrap_or_else(Catalogue::installed)
    }

    #[cfg(feature = "ui")]
    pub(crate) fn set_catalogue(&mut self, catalogue: Catalogue) {
        self.extension_mut().catalogue = Some(catalogue);
    }

    // Released fields cannot be renamed. Files outside `root` reach these six through their accessors.

    pub(crate) fn presentation(&self) -> &PresentationState {
        &self.hall
    }

    pub(crate) fn presentation_mut(&mut self) -> &mut PresentationState {
        &mut self.hall
    }

    pub(crate) fn requests(&self) -> &RequestQueue {
        &self.errands
    }

    pub(super) fn requests_mut(&mut self) -> &mut RequestQueue {
        &mut self.errands
    }

    pub(super) fn lesson_cache(&self) -> &LessonCache {
        &self.shelf
    }

    pub(super) fn lesson_cache_mut(&mut self) -> &mut LessonCache {
        &mut self.shelf
    }

    pub(crate) fn locale(&self) -> &Locale {
        &self.speech
    }

    pub(super) fn locale_mut(&mut self) -> &mut Locale {
        &mut self.speech
    }

    pub(crate) fn dialog(&self) -> Option<DialogKind> {
        self.sheet
    }

    pub(super) fn set_dialog(&mut self, dialog: Option<DialogKind>) {
        self.sheet = dialog;
    }

    #[cfg(feature = "ui")]
    pub(crate) fn search_query(&self) -> &str {
        &self.wanted
    }

    pub(super) fn set_search_query(&mut self, query: String) {
        self.wanted = query;
    }

    pub(super) fn extension(&self) -> &Extension {
        &self.kept.extension
    }

    pub(super) fn extension_mut(&mut self) -> &mut Extension {
        &mut self.kept.extension
    }

    pub(super) fn library(&mut self) -> Library<'_> {
        Library { catalogue: self.catalogue(), cache: &mut self.shelf, latest: self.progress.latest.as_ref() }
    }

    pub(crate) fn lab(&self) -> &Lab {
        &self.extension().lab
    }

    pub(crate) fn measuring(&self) -> &Measuring {
        &self.extension().measuring
    }

    pub(crate) fn what_if(&self) -> &WhatIf {
        &self.extension().what_if
    }

    pub(crate) fn class(&self) -> Option<&Rc<Class>> {
        self.extension().classroom.class()
    }

    /// The student's results.
    pub fn scores(&self) -> &Rc<Scores> {
        self.extension().study.scores()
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

    /// The view of the current moment, if a run is open.
    pub fn view(&self) -> Option<View<'_>> {
        let view = self.session()?.view();
        Some(View { is_secret: self.keeps_secret(), ..view })
    }

    /// The selected and highlighted targets.
    pub fn marks(&self) -> Marks {
        Marks { selected: self.session().and_then(|session| session.selection), lit: self.highlight }
    }

    /// The current page's route. Every section is [`Route::Home`]; [`AppState::location`] tells them apart.
    pub fn route(&self) -> Route {
        self.page.route()
    }

    /// The duration of 0.8 s at the current speed, in milliseconds. Playback uses [`AppState::dwell_ms`].
    pub fn step_ms(&self) -> u32 {
        self.at_speed(800)
    }

    /// The current section, if the page is [`Page::Home`].
    pub fn section(&self) -> Option<&Section> {
        matches!(self.page, Page::Home).then_some(&self.extension().section)
    }

    pub(crate) fn lectures(&self) -> &Lectures {
        &self.extension().lectures
    }

    pub(super) fn lectures_mut(&mut self) -> &mut Lectures {
        &mut self.extension_mut().lectures
    }

    /// Scales a duration at normal speed to the current speed.
    pub(crate) fn at_speed(&self, ms: u32) -> u32 {
        if self.speed < 0 { ms << -self.speed } else { ms >> self.speed }
    }

    /// A message that something has succeeded, until the user moves on.
    pub fn notice(&self) -> Option<&str> {
        self.extension().notice.as_deref()
    }
}

/// The route of the default sandbox.
pub fn first_sandbox() -> Route {
    Route::Sandbox(default_cluster())
}
