//! Keeps the page beneath *What if…*, so that leaving it shows the slide as it was.

use crate::app::state::Extension;
use crate::app::what_if::linked;
use crate::app::{AppState, Checker, Exhibit, Guess, Layout, Page, PresentationView, Sandbox, Session};
use crate::text::say;
use std::rc::Rc;

/// The class's votes, the scores and the preferences are not restored, because they may change meanwhile.
#[derive(Debug)]
pub(in crate::app) struct Origin {
    pub page: Page,
    guess: Option<Guess>,
    slide: usize,
    view: PresentationView,
    checker: Checker,
    extension: Extension,
}

impl AppState {
    pub(super) fn cover(&mut self) {
        self.page.pause();
        if self.is_in_what_if() {
            return;
        }
        let origin = Origin {
            page: self.page.clone(),
            guess: self.guess.clone(),
            slide: self.slide_and_count().0,
            view: self.presentation().view,
            checker: self.checker.clone(),
            extension: self.extension().clone(),
        };
        self.extension_mut().origin = Some(Rc::new(origin));
    }

    pub(super) fn uncover(&mut self) {
        let Some(origin) = self.extension_mut().origin.take() else { return };
        self.save_open_run();
        self.page = origin.page.clone();
        self.guess.clone_from(&origin.guess);
        self.problem = None;
        self.presentation_mut().view = origin.view;
        self.checker.restore(&origin.checker);
        let earlier = origin.extension.clone();
        let extension = self.extension_mut();
        extension.layout = Layout { preferences: extension.layout.preferences, ..earlier.layout };
        extension.section = earlier.section;
        extension.advance = earlier.advance;
        extension.playhead = earlier.playhead;
        extension.is_clock_open = earlier.is_clock_open;
        extension.reconfiguration = earlier.reconfiguration;
        extension.round_bar = earlier.round_bar;
        extension.consequence_end = earlier.consequence_end;
        extension.study.restore(earlier.study);
        self.show_slide(origin.slide);
    }

    pub(super) fn show_replay(&mut self, session: Session) {
        let link = linked(&session.history, session.terms);
        let origin = self.extension().origin.as_ref().filter(|_| link.is_some());
        let lesson = origin.and_then(|origin| origin.page.lesson()).cloned().map(Rc::new);
        self.save_open_run();
        self.page = Page::Sandbox(Sandbox { link, ..Sandbox::new(session, lesson) });
        self.guess = None;
        self.extension_mut().is_clock_open = false;
        self.extension_mut().layout.exhibit.take_if(|exhibit| *exhibit == Exhibit::Proof);
        self.checker.challenge = None;
        self.checker.is_open = false;
    }

    /// Ends the detour where it is, if the user has recorded it as a lesson. Its origin becomes a recent page.
    pub(super) fn end_stranded_what_if(&mut self) {
        let is_elsewhere = !self.is_asking_what_if() && !matches!(self.page, Page::Sandbox(_));
        if let Some(origin) = self.extension_mut().origin.take_if(|_| is_elsewhere) {
            self.extension_mut().what_if.abandon();
            self.kept.put(origin.page.clone());
        }
    }

    /// The label of the button that ends the detour, or returns from the sandbox to a lesson.
    #[doc(hidden)]
    pub fn return_label(&self) -> String {
        let key = match self.extension().origin.as_ref().map(|origin| origin.page.shown_lesson()) {
            _ if self.player().is_some() => "what-if-back-to-slide",
            Some(None) => "what-if-back-to-run",
            Some(Some(_)) if self.presentation().is_on => "what-if-back-to-slide",
            _ => "command-return",
        };
        say(key, &[])
    }
}
