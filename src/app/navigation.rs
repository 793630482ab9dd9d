//! Moves between pages, and between a lesson and the sandbox.

use super::{
    AppState, CheckAction, LessonPage, Location, Navigation, Page, Problem, Sandbox, Section, Session,
};
use crate::app::Alert;
use crate::scene::erratum_notice;
use crate::share::Route;
use crate::sim::Schedule;
use std::rc::Rc;

impl AppState {
    pub(super) fn navigate(&mut self, navigation: Navigation) {
        if self.navigate_in_lecture(&navigation) {
            return;
        }
        match navigation {
            Navigation::Arrive(hash) => match hash.parse() {
                Ok(location) => return self.navigate(Navigation::Go(location)),
                Err(error) => self.problem = Some(Problem::Route(error)),
            },
            Navigation::Go(Location::Challenge(key)) => return self.handle(CheckAction::TakeUp(key)),
            Navigation::Go(Location::Experiment(key)) => return self.handle(CheckAction::Try(key)),
            Navigation::Go(Location::Section(section)) => self.open_section(section),
            Navigation::Go(Location::Lab(stage)) => self.open_lab(stage),
            Navigation::Go(Location::Route(route)) => self.go(&route),
            Navigation::Go(Location::WhatIf(change, route)) => self.open_answer(change, &route),
            Navigation::Explore => self.explore(),
            Navigation::Return => self.return_to_lesson(),
        }
        self.after_change(false, false);
    }

    pub(super) fn go(&mut self, route: &Route) {
        if *route == Route::Home {
            self.extension_mut().section = Section::Front;
        }
        if *route == self.route() {
            return;
        }
        let Some(route) = &self.open_custom_lesson(route) else { return };
        self.load_lesson_for(route);
        // Within an open lesson only the stop changes, so the user's branches are kept.
        if let (Page::Lesson(page), Route::Lesson { slug, stop }) = (&mut self.page, route)
            && page.course.lesson.slug == *slug
            && *stop <= page.course.last_stop()
        {
            page.go(*stop);
            return;
        }
        let is_consequence = self.is_consequence(route);
        match self.restore_page(route).map_or_else(|| self.open(route), Ok) {
            Ok(page) => {
                self.save_open_run();
                let left = std::mem::replace(&mut self.page, page);
                // A run opened from a lesson, such as the consequence of an answer, links back to that lesson.
                if let (Page::Sandbox(sandbox), Page::Lesson(lesson)) = (&mut self.page, &left)
                    && matches!(route, Route::Run(_))
                    && sandbox.origin.is_none()
                {
                    sandbox.origin = Some(Rc::new(lesson.clone()));
                }
                self.open_companion(&left);
                self.kept.put(left);
                let notice = if let Route::Run(run) = route { erratum_notice(&run.setup) } else { None };
                self.problem = notice.map(|notice| Alert::Warning(notice).into());
                self.set_dialog(None);
                self.guess = None;
                self.extension_mut().consequence_end = None;
                if is_consequence {
                    self.watch_consequence();
                }
            }
            Err(problem) => self.problem = Some(problem),
        }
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
        let link = (!page.course.is_in_catalogue()).then(|| Box::new(session.run()));
        self.page = Page::Sandbox(Sandbox { link, ..Sandbox::new(session, Some(Rc::new(origin))) });
    }

    fn return_to_lesson(&mut self) {
        self.save_open_run();
        match &mut self.page {
            Page::Lesson(page) => {
                page.session.is_playing = false;
                page.session.player = Schedule::InOrder;
                // This makes the script the current line again, which Next and the scrubber describe.
                page.session.history.travel(page.course.moment(page.course.last_stop()));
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
            _ => {}
        }
    }
}
