//! *Why?*: the question whose thread the diagram traces. It lasts until the run moves on.

use crate::lecture::ItemView;
use crate::{AppState, DiagramPlace, PresentationView, TimeTab};
use scene::Target;
use scene::causes::Why;
use sim::MomentId;

/// A question, and the moment at which it was asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Asked {
    why: Why,
    moment: MomentId,
    /// What was shown before, if the diagram had to be opened for the answer.
    replaced: Option<Views>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Views {
    slide: PresentationView,
    tab: TimeTab,
    is_panel_open: bool,
    wants_grid: Option<bool>,
    is_diagram_enlarged: bool,
}

impl AppState {
    /// The question that the diagram answers: the user's, or else the one that a lecture's item asks on every slide.
    pub fn why(&self) -> Option<Why> {
        let history = &self.session().filter(|_| !self.keeps_secret() && self.observer().is_none())?.history;
        let layout = self.layout();
        let of_item = || Why::at_cursor(history).filter(|_| layout.item_view == Some(ItemView::Why));
        layout.asked.map(|asked| asked.why).or_else(of_item)
    }

    /// An explanation could answer an open question.
    pub fn can_ask_why(&self) -> bool {
        self.shows_cluster()
            && !self.keeps_secret()
            && self.observer().is_none()
            && self.session().is_some_and(|session| session.history.position() > 0)
    }

    /// Asks about a node or a message, or else about the run. Asking the same again ends the question.
    pub(super) fn toggle_why(&mut self, focused: Option<Target>) {
        let Some(session) = self.session() else { return };
        let why = Why::about(&session.history, focused.or(session.selection));
        match why.filter(|&why| self.layout().asked.is_none_or(|asked| asked.why != why)) {
            Some(why) => self.ask_why(why),
            None => self.end_why(),
        }
    }

    pub(super) fn ask_why(&mut self, why: Why) {
        let Some(history) = self.session().map(|session| &session.history) else { return };
        if !self.can_ask_why() || !why.applies_to(history) {
            return;
        }
        let moment = history.cursor();
        let mut replaced = self.layout().asked.and_then(|asked| asked.replaced);
        if !self.shows_whole_diagram() {
            replaced = replaced.or(Some(self.views()));
            self.show(Views {
                slide: PresentationView::Diagram,
                tab: TimeTab::Diagram,
                is_panel_open: true,
                wants_grid: Some(false),
                is_diagram_enlarged: true,
            });
        }
        self.layout.asked = Some(Asked { why, moment, replaced });
    }

    pub(crate) fn end_why(&mut self) {
        if let Some(views) = self.layout.asked.take().and_then(|asked| asked.replaced) {
            self.show(views);
        }
    }

    /// Ends a question once the run has moved on.
    pub(crate) fn follow_why(&mut self) {
        let cursor = self.session().map(|session| session.history.cursor());
        if self.layout().asked.is_some_and(|asked| Some(asked.moment) != cursor || self.keeps_secret()) {
            self.end_why();
        }
    }

    fn shows_whole_diagram(&self) -> bool {
        if self.presentation.is_seen() {
            return self.presentation.has_diagram()
                && !(self.exhibit().is_some() && self.presentation.has_stage());
        }
        let is_open = self.time.is_open && self.time.tab == TimeTab::Diagram && !self.shows_grid();
        is_open && self.diagram_place() != DiagramPlace::Below
    }

    fn views(&self) -> Views {
        let layout = self.layout();
        Views {
            slide: self.presentation.view,
            tab: self.time.tab,
            is_panel_open: self.time.is_open,
            wants_grid: layout.wants_grid,
            is_diagram_enlarged: layout.is_diagram_enlarged,
        }
    }

    fn show(&mut self, views: Views) {
        self.presentation.view = views.slide;
        self.time.tab = views.tab;
        self.time.is_open = views.is_panel_open;
        let layout = &mut self.layout;
        layout.wants_grid = views.wants_grid;
        layout.is_diagram_enlarged = views.is_diagram_enlarged;
    }
}
