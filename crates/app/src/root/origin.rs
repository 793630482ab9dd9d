//! Keeps the page beneath *What if…*, so that leaving it shows the slide as it was.

use crate::what_if::linked;
use crate::{AppState, Exhibit, Layout, Page, Sandbox, Session};
use std::rc::Rc;
use text::say;

/// The class's votes, the scores and the preferences are not restored, because they may change meanwhile.
#[derive(Debug)]
pub(crate) struct Origin {
    state: AppState,
    slide: usize,
}

impl AppState {
    pub(super) fn cover(&mut self) {
        self.page.pause();
        if self.is_in_what_if() {
            return;
        }
        self.origin = Some(Rc::new(Origin { state: self.clone(), slide: self.slide_and_count().0 }));
    }

    pub(super) fn uncover(&mut self) {
        let Some(origin) = self.origin.take() else { return };
        self.save_open_run();
        let earlier = origin.state.clone();
        self.page = earlier.page;
        self.guess = earlier.guess;
        self.problem = None;
        self.presentation.view = earlier.presentation.view;
        self.checker.restore(&earlier.checker);
        self.layout = Layout { preferences: self.layout.preferences, ..earlier.layout };
        self.advance = earlier.advance;
        self.playhead = earlier.playhead;
        self.is_clock_open = earlier.is_clock_open;
        self.reconfiguration = earlier.reconfiguration;
        self.round_bar = earlier.round_bar;
        self.consequence_end = earlier.consequence_end;
        self.study.restore(earlier.study);
        self.show_slide(origin.slide);
    }

    pub(super) fn show_replay(&mut self, session: Session) {
        let link = linked(&session.history, session.terms);
        let origin = self.origin.as_ref().filter(|_| link.is_some());
        let lesson = origin.and_then(|origin| origin.state.page.lesson()).cloned().map(Rc::new);
        self.save_open_run();
        self.page = Page::Sandbox(Sandbox { link, ..Sandbox::new(session, lesson) });
        self.guess = None;
        self.is_clock_open = false;
        self.layout.exhibit.take_if(|exhibit| *exhibit == Exhibit::Proof);
        self.checker.challenge = None;
        self.checker.is_open = false;
    }

    /// Ends the detour where it is, if the user has recorded it as a lesson. Its origin becomes a recent page.
    pub(super) fn end_stranded_what_if(&mut self) {
        let is_elsewhere = !self.is_asking_what_if() && !matches!(self.page, Page::Sandbox(_));
        if let Some(origin) = self.origin.take_if(|_| is_elsewhere) {
            self.what_if.abandon();
            self.kept.put(origin.state.page.clone(), &mut self.lab);
        }
    }

    /// The label of the button that ends the detour, or returns from the sandbox to a lesson.
    pub fn return_label(&self) -> String {
        let key = match self.origin.as_ref().map(|origin| origin.state.page.shown_lesson()) {
            _ if self.player().is_some() => "what-if-back-to-slide",
            Some(None) => "what-if-back-to-run",
            Some(Some(_)) if self.presentation.is_on => "what-if-back-to-slide",
            _ => "command-return",
        };
        say(key, &[])
    }
}
