//! The lessons of some decks lead with the wide diagram, as their slides do. The stage is one key away.

use crate::{AppState, PresentationView, TimeTab};
use lesson::Beside;
use sim::MsgId;

/// The decks whose slides are space–time diagrams.
const DECKS: [&str; 2] = ["meling", "helwer"];

impl AppState {
    pub fn leads_with_diagram(&self) -> bool {
        let Some(lesson) = self.page.shown_lesson().map(|page| &page.played.lesson) else { return false };
        let needs_other_tab = matches!(lesson.beside(), Some(Beside::Log | Beside::Rules | Beside::Spec));
        lesson.deck.is_some_and(|deck| DECKS.contains(&deck.key))
            && lesson.has_cluster()
            && !needs_other_tab
            && !self.is_writing()
    }

    /// The messages from earlier steps that the script never comes back to. An open question could be about any message.
    pub fn leftover_messages(&self) -> Vec<MsgId> {
        let is_following = self.leads_with_diagram() && !self.is_driven_by_hand() && !self.keeps_secret();
        let Some((page, latest)) = self.page.shown_lesson().zip(self.step_group()).filter(|_| is_following)
        else {
            return Vec::new();
        };
        let history = &page.session.history;
        let end = &history.moment(page.played.moment(page.played.last_stop())).world;
        let earlier =
            history.world().in_flight().iter().filter(|packet| packet.sent_at as usize <= latest.start());
        earlier
            .filter(|packet| !packet.is_held && end.packet(packet.id).is_some())
            .map(|packet| packet.id)
            .collect()
    }

    /// Shows the diagram on a page that has just opened, unless the user has asked for the stage.
    pub(super) fn lead_with_diagram(&mut self) {
        if self.leads_with_diagram() {
            let is_wanted = !self.layout().preferences.stage_first;
            self.show_first(if is_wanted { PresentationView::Diagram } else { PresentationView::Stage });
        } else if self.lectures.open_attempt(self.context()).is_some() {
            // The reader compares their own run with the construction's pictures, and needs the stage's buttons.
            self.show_first(PresentationView::Both);
            self.time.is_open = true;
            self.time.tab = TimeTab::Diagram;
            self.layout.wants_grid = Some(false);
        }
    }

    /// Goes from the diagram to the stage and back, and remembers that. A slide can also show both.
    pub(crate) fn switch_first_view(&mut self) {
        let is_presented = self.presentation.is_seen();
        let next = match self.presentation.view {
            PresentationView::Diagram if is_presented => PresentationView::Stage,
            PresentationView::Stage if is_presented => PresentationView::Both,
            _ if !is_presented && self.layout().is_diagram_enlarged => PresentationView::Stage,
            _ => PresentationView::Diagram,
        };
        self.layout.preferences.stage_first = next != PresentationView::Diagram;
        self.show_first(next);
    }

    fn show_first(&mut self, view: PresentationView) {
        let is_diagram = view == PresentationView::Diagram;
        self.presentation.view = view;
        if is_diagram {
            self.time.is_open = true;
            self.time.tab = TimeTab::Diagram;
        }
        let wants_table = self.page.lesson().and_then(|page| page.played.lesson.beside());
        let layout = &mut self.layout;
        layout.is_diagram_enlarged = is_diagram;
        layout.wants_grid =
            if is_diagram { Some(false) } else { wants_table.map(|beside| beside != Beside::Diagram) };
        layout.has_first_view = true;
    }
}
