//! Everything that makes the slide look as it did before the detour.

use crate::app::state::Extension;
use crate::app::{AppState, Checker, Guess, Layout, Page, PresentationView};

#[derive(Debug)]
pub(super) struct Origin {
    pub page: Page,
    guess: Option<Guess>,
    slide: usize,
    view: PresentationView,
    checker: Checker,
    extension: Extension,
}

impl Origin {
    pub(super) fn of(state: &AppState) -> Self {
        Origin {
            page: state.page.clone(),
            guess: state.guess.clone(),
            slide: state.slide_and_count().0,
            view: state.presentation().view,
            checker: state.checker.clone(),
            extension: state.extension().clone(),
        }
    }
}

impl AppState {
    /// The class's votes, the scores and the preferences are not restored, because they may have changed meanwhile.
    pub(super) fn return_to(&mut self, origin: &Origin) {
        self.save_open_run();
        self.page = origin.page.clone();
        self.guess.clone_from(&origin.guess);
        self.problem = None;
        self.show_slide(origin.slide);
        self.presentation_mut().view = origin.view;
        self.checker.restore(&origin.checker);
        let Extension { section, layout, advance, round_bar, attempt, review, consequence_end, .. } =
            origin.extension.clone();
        let extension = self.extension_mut();
        extension.layout = Layout { preferences: extension.layout.preferences, ..layout };
        extension.section = section;
        extension.advance = advance;
        extension.round_bar = round_bar;
        extension.attempt = attempt;
        extension.review = review;
        extension.consequence_end = consequence_end;
    }
}
