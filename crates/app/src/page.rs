//! The open page, and the run that it holds.

use super::{LessonPage, PlayedLesson, Section, Session};
use crate::Route;
use lesson::share::Run;
use sim::{History, MomentId};
use std::rc::Rc;

/// A page of the application.
#[derive(Clone, Debug)]
pub enum Page {
    /// A page without a run.
    Section(Section),
    /// A lesson.
    Lesson(LessonPage),
    /// The sandbox.
    Sandbox(Sandbox),
}

/// The state of the sandbox page.
#[derive(Clone, Debug)]
pub struct Sandbox {
    /// The open run.
    pub session: Session,
    /// The lesson page that the sandbox was opened from.
    pub origin: Option<Rc<LessonPage>>,
    /// The previous sandbox, which undo restores.
    pub previous: Option<Rc<Sandbox>>,
    /// The undone sandbox, which redo restores.
    pub next: Option<Rc<Sandbox>>,
    /// The scenario that the sandbox was opened from.
    pub start: Option<Rc<PlayedLesson>>,
    /// The run in the link that opened the sandbox, retained so that the URL does not change.
    pub link: Option<Box<Run>>,
    /// The run as originally imported from a file.
    pub imported_run: Option<History>,
}

impl Sandbox {
    /// Opens a scenario at its final state, with its history.
    pub(super) fn from_scenario(played: PlayedLesson) -> Self {
        let session = Session::with_history(played.history.clone(), played.lesson.terms);
        Sandbox { start: Some(Rc::new(played)), ..Sandbox::new(session, None) }
    }

    /// The number of events supplied by the original scenario or link.
    pub fn given(&self) -> usize {
        let start = self.start.as_ref().map(|start| start.run.events.len());
        start.or_else(|| self.link.as_ref().map(|link| link.events.len())).unwrap_or(0)
    }

    /// Whether the run was imported from a file and is unmodified.
    pub(super) fn is_unmodified_import(&self) -> bool {
        let now = &self.session.history;
        let is_same = |import: &History| import.len() == now.len() && import.names().eq(now.names());
        self.imported_run.as_ref().is_some_and(is_same)
    }

    /// Creates a sandbox with no previous run.
    pub(super) fn new(session: Session, origin: Option<Rc<LessonPage>>) -> Self {
        Sandbox { session, origin, previous: None, next: None, start: None, link: None, imported_run: None }
    }

    /// Creates a sandbox for a run from a file or a search. It is saved only once the user changes it.
    pub(super) fn imported(session: Session) -> Self {
        Sandbox { imported_run: Some(session.history.clone()), ..Sandbox::new(session, None) }
    }
}

impl Default for Page {
    fn default() -> Self {
        Page::Section(Section::Front)
    }
}

impl Page {
    pub fn section(&self) -> Option<&Section> {
        if let Page::Section(section) = self { Some(section) } else { None }
    }

    /// Whether this is a sandbox whose nodes run a student's code.
    pub fn is_lab(&self) -> bool {
        matches!(self, Page::Sandbox(_)) && self.script().is_some()
    }

    /// The page's route.
    pub fn route(&self) -> Route {
        match self {
            Page::Section(section) => Route::Section(section.clone()),
            Page::Lesson(page) => Route::Lesson { slug: page.played.lesson.slug.clone(), stop: page.stop },
            Page::Sandbox(Sandbox { origin: Some(lesson), link: None, .. }) => {
                Route::Explore { slug: lesson.played.lesson.slug.clone(), stop: lesson.stop }
            }
            Page::Sandbox(Sandbox { start: Some(start), .. }) => {
                Route::Start { slug: start.lesson.slug.clone() }
            }
            Page::Sandbox(Sandbox { link: Some(run), .. }) => Route::Run(run.clone()),
            Page::Sandbox(sandbox) => Route::Sandbox((**sandbox.session.history.world().setup()).clone()),
        }
    }

    /// The lesson that is shown. Unlike [`Page::lesson`], it is `None` in a sandbox that was opened from a lesson.
    pub fn shown_lesson(&self) -> Option<&LessonPage> {
        if let Page::Lesson(page) = self { Some(page) } else { None }
    }

    /// The open run. Only lessons and the sandbox have one.
    pub fn session(&self) -> Option<&Session> {
        match self {
            Page::Lesson(page) => Some(&page.session),
            Page::Sandbox(sandbox) => Some(&sandbox.session),
            Page::Section(_) => None,
        }
    }

    /// Mutable access to the open run.
    pub fn session_mut(&mut self) -> Option<&mut Session> {
        match self {
            Page::Lesson(page) => Some(&mut page.session),
            Page::Sandbox(sandbox) => Some(&mut sandbox.session),
            Page::Section(_) => None,
        }
    }

    /// Takes the next step of the lesson or run. Returns whether there was one.
    pub(super) fn step(&mut self) -> bool {
        match self {
            Page::Lesson(page) => page.step(),
            _ => self.session_mut().is_some_and(Session::step),
        }
    }

    pub(super) fn with_lesson(&mut self, change: impl FnOnce(&mut LessonPage)) {
        if let Page::Lesson(page) = self {
            change(page);
        }
    }

    pub(super) fn is_sandbox_at(&self, moment: Option<MomentId>) -> bool {
        matches!(self, Page::Sandbox(sandbox) if Some(sandbox.session.history.cursor()) == moment)
    }

    /// Applies a change to the cursor, then updates a lesson's stop to match.
    pub(crate) fn move_cursor(&mut self, change: impl FnOnce(&mut Session)) {
        self.pause();
        self.with_session(|session| {
            change(session);
            session.drop_stale_selection();
        });
        if let Page::Lesson(page) = self {
            page.follow_cursor();
        }
    }

    pub(crate) fn pause(&mut self) {
        self.with_session(|session| session.is_playing = false);
    }

    pub(crate) fn with_session(&mut self, change: impl FnOnce(&mut Session)) {
        if let Some(session) = self.session_mut() {
            change(session);
        }
    }

    /// The lesson that is shown, or the one that the sandbox was opened from.
    pub fn lesson(&self) -> Option<&LessonPage> {
        match self {
            Page::Lesson(page) => Some(page),
            Page::Sandbox(sandbox) => sandbox.origin.as_deref(),
            Page::Section(_) => None,
        }
    }
}
