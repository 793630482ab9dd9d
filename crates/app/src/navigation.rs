//! Moves between pages, and between a lesson and the sandbox.

use super::lab::Lab;
use super::lecture::LectureRoute;
use super::what_if::WhatIf;
use super::{
    AppState, CheckAction, Effect, Jump, LessonPage, Navigation, Page, Problem, Sandbox, Section, Session,
};
use crate::Route;
use protocol::Setup;
use scene::erratum_notice;
use sim::{History, MomentId, Schedule};
use std::mem::discriminant;
use std::rc::Rc;

impl AppState {
    pub(super) fn navigate(&mut self, navigation: Navigation) {
        self.is_clock_open = false;
        let navigation = match navigation {
            Navigation::Go(Route::Section(Section::Lectures(route))) => self.lectures.own_route(route).into(),
            other => other,
        };
        if let Some(effects) = self.lectures.navigate(&navigation) {
            return self.perform(effects);
        }
        match navigation {
            Navigation::Arrive(hash) => match hash.parse() {
                Ok(location) => self.navigate(Navigation::Go(location)),
                Err(error) => self.problem = Some(Problem::Route(error)),
            },
            Navigation::Go(Route::Challenge(key)) => {
                self.perform([Effect::request(CheckAction::TakeUp(key))]);
            }
            Navigation::Go(Route::Experiment(key)) => {
                self.perform([Effect::request(CheckAction::Try(key))]);
            }
            Navigation::Go(Route::Lab(stage)) => {
                let effects = self.with_context(|lab: &mut Lab, context| lab.open(stage, context));
                self.perform(effects);
            }
            Navigation::Go(Route::WhatIf(changes, route)) => {
                self.go(&route);
                // The open page may have gone on from the link's run.
                let Ok(page) = self.library().open(&route) else { return };
                let effects = self.with_context(|what_if: &mut WhatIf, context| {
                    what_if.open_answer(changes, &page, context)
                });
                self.perform(effects);
            }
            Navigation::Go(route) => self.go(&route),
            Navigation::Explore => self.explore(),
            Navigation::Return => self.return_to_lesson(),
        }
    }

    pub(super) fn go(&mut self, route: &Route) {
        if let (Page::Section(open), Route::Section(section)) = (&mut self.page, route) {
            if discriminant(open) != discriminant(section) {
                self.dialog = None;
            }
            self.problem.take_if(|problem| problem.is_about_address());
            return *open = section.clone();
        }
        if *route == self.page.route() {
            return;
        }
        let Some(route) = &self.open_custom_lesson(route) else { return };
        self.library().load_for(route);
        // Within an open lesson only the stop changes, so the user's branches are kept.
        if let (Page::Lesson(page), Route::Lesson { slug, stop }) = (&mut self.page, route)
            && page.played.lesson.slug == *slug
            && *stop <= page.played.last_stop()
        {
            page.go(*stop);
            return;
        }
        let is_consequence = self.context().is_consequence(route);
        let mut page = match self.restore_page(route).map_or_else(|| self.library().open(route), Ok) {
            Ok(page) => page,
            Err(problem) => return self.problem = Some(problem),
        };
        let run = if let Route::Run(run) = route { Some(run) } else { None };
        // A run opened from a lesson, such as the consequence of an answer, links back to that lesson.
        if let (Page::Sandbox(sandbox), Page::Lesson(lesson), Some(_)) = (&mut page, &self.page, run) {
            sandbox.origin.get_or_insert_with(|| Rc::new(lesson.clone()));
        }
        self.open_page(page);
        // The checker would hide a scenario's text.
        self.checker.is_open &= !matches!(route, Route::Start { .. });
        self.problem = run.and_then(|run| erratum_notice(&run.setup)).map(Problem::Warning);
        if let Some(run) = run.filter(|_| is_consequence) {
            self.watch(run.cursor, run.end);
        }
    }

    pub(super) fn open_page(&mut self, page: Page) {
        let left = self.replace_page(page);
        self.kept.put(left, &mut self.lab);
        self.dialog = None;
    }

    /// Returns the page that is left, after saving its run and ending what belongs to it.
    pub(super) fn replace_page(&mut self, page: Page) -> Page {
        self.save_open_run();
        let left = std::mem::replace(&mut self.page, page);
        self.open_companion(&left);
        self.guess = None;
        self.consequence_end = None;
        left
    }

    /// Plays the open run between two moments.
    pub(super) fn watch(&mut self, start: MomentId, end: MomentId) {
        self.page.with_session(|session| {
            // The page may have been restored, with the cursor anywhere.
            session.history.travel(end);
            session.play_from(start);
        });
        self.consequence_end = Some(end);
    }

    pub(super) fn start_over(&mut self, opening: &History) {
        self.perform([Effect::go(Route::Sandbox(Setup::clone(opening.world().setup())))]);
        self.jump(Jump::First);
        self.page.with_session(|session| {
            session.history.leave_line();
            for event in opening.events() {
                session.history.act(event).expect("the opening has just been played");
            }
        });
    }

    /// Opens the lesson's current state in the sandbox, with the earlier steps but not the later ones.
    pub(super) fn explore(&mut self) {
        self.save_open_run();
        let Page::Lesson(page) = &self.page else { return };
        let mut origin = page.clone();
        origin.session.is_playing = false;
        let history = page.session.history.until_cursor();
        let session = Session::with_history(history, page.session.terms);
        // Other users do not have a custom lesson, so the URL carries the run instead.
        let link = (!page.played.is_in_catalogue()).then(|| Box::new(session.run()));
        self.page = Page::Sandbox(Sandbox { link, ..Sandbox::new(session, Some(Rc::new(origin))) });
    }

    fn return_to_lesson(&mut self) {
        self.save_open_run();
        match &mut self.page {
            Page::Lesson(page) => {
                page.session.is_playing = false;
                page.session.player = Schedule::InOrder;
                // This makes the script the current line again, which Next and the scrubber describe.
                page.session.history.travel(page.played.moment(page.played.last_stop()));
                page.go(page.stop);
            }
            Page::Sandbox(sandbox) => {
                if let Some(origin) = sandbox.origin.take() {
                    let mut page = LessonPage::clone(&origin);
                    page.go(page.stop);
                    self.page = Page::Lesson(page);
                    // Another custom lesson may have been loaded since, in which case this one is parsed again.
                    if let Some(route) = self.custom_lesson_route() {
                        self.go(&route);
                    }
                }
            }
            Page::Section(_) => {}
        }
    }

    /// The route in the address bar.
    pub fn route(&self) -> Route {
        if let Some(route) = self.what_if.route() {
            route
        } else if let Some(route) = self.lecture_route() {
            Route::Section(Section::Lectures(self.lectures.public_route(route)))
        } else if self.page.is_own_lab() {
            Route::Lab(self.lab_stage())
        } else {
            self.custom_lesson_route().unwrap_or_else(|| self.page.route())
        }
    }

    /// The route of the slide or outline on the screen, which may contain the lecturer's notes.
    pub(super) fn lecture_route(&self) -> Option<LectureRoute> {
        match self.page.section() {
            _ if let Some(player) = self.shown_lecture() => Some(player.route()),
            Some(Section::Lectures(route)) => Some(route.clone()),
            _ => None,
        }
    }

    /// Opens the next or previous lesson, or the course's test. Returns whether anything was opened.
    pub(crate) fn open_adjacent_lesson(&mut self, is_ahead: bool) -> bool {
        if is_ahead && self.context().ends_course() {
            self.go(&Route::Section(Section::Test(self.scores().next_test())));
            return true;
        }
        if let Some(stage) = self.lectures.stage_after_case(self.context()).filter(|_| is_ahead) {
            self.navigate(stage.route.into());
            return true;
        }
        let neighbour = self.context().neighbour(is_ahead);
        if let Some(lesson) = neighbour {
            self.go(&Route::Lesson { slug: lesson.slug.to_owned(), stop: 0 });
            // Stepping back opens the previous lesson at its last stop.
            if let Page::Lesson(page) = &mut self.page
                && !is_ahead
                && page.played.lesson.slug == lesson.slug
            {
                page.go(usize::MAX);
            }
        }
        neighbour.is_some()
    }

    /// Opens a run in the sandbox.
    pub(crate) fn open_run(&mut self, mut next: Sandbox) {
        self.save_open_run();
        self.guess = None;
        self.consequence_end = None;
        if let Page::Sandbox(sandbox) = &mut self.page {
            // In the sandbox, undo restores the previous run.
            sandbox.session.is_playing = false;
            next.previous.get_or_insert_with(|| Rc::new(sandbox.clone()));
            self.page = Page::Sandbox(next);
        } else {
            let left = std::mem::replace(&mut self.page, Page::Sandbox(next));
            self.kept.put(left, &mut self.lab);
        }
    }

    /// The current page's URL fragment, including any explicitly requested language.
    pub fn address(&self) -> String {
        self.in_language(self.route().to_string())
    }

    /// Adds the language to a URL fragment if it was explicitly requested.
    pub fn in_language(&self, address: String) -> String {
        self.locale.added_to(address)
    }
}
