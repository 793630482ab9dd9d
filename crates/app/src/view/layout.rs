//! Panel visibility and step granularity.

use crate::lecture::ItemView;
use crate::{AppState, Page, PresentationView, TimeTab};
use lesson::Beside;
use protocol::Role;
use scene::causes::Why;
use scene::{GridKind, Target, has_exhibits, has_instances};
use serde::{Deserialize, Serialize};
use sim::MomentId;
use text::Terms;

/// The layout settings that persist between visits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[expect(clippy::struct_excessive_bools, reason = "the settings are independent")]
pub struct Preferences {
    /// Whether the full workbench is shown.
    pub details: bool,
    /// Whether a step is a round rather than a message.
    pub by_round: bool,
    /// Whether routine local steps follow an action by themselves.
    pub automatic_steps: bool,
    /// Whether the user has turned them off in the Multi-Paxos sandbox, where they are on at first.
    pub(crate) manual_multi_paxos: bool,
    /// Whether a deck's construction and lessons use its notation.
    pub deck_notation: bool,
    /// Whether the user prefers the stage in the lessons that lead with the diagram.
    pub(crate) stage_first: bool,
}

/// The visibility of the page's panels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each belongs to a different panel")]
pub struct Layout {
    /// The persistent preferences.
    pub preferences: Preferences,
    /// Whether the sandbox's settings are open.
    pub is_setup_open: bool,
    /// Whether all safety properties are listed, and not only the violated ones.
    pub is_safety_open: bool,
    /// Whether the selection's menu is closed. It closes after an action, so that it covers no new message and a second
    /// click does nothing.
    pub is_menu_closed: bool,
    /// Whether a presentation shows the run's costs.
    pub shows_costs: bool,
    /// Whether the card with the rules of Paxos is open.
    pub shows_rules: bool,
    /// Whether the companion view is the grid, if the user or the lesson has chosen.
    pub(crate) wants_grid: Option<bool>,
    /// The moment that the latest move by hand led to.
    pub(crate) moved_by_hand: Option<MomentId>,
    pub(crate) is_duel_guided: bool,
    /// Whether the diagram takes the stage's place.
    pub(crate) is_diagram_enlarged: bool,
    pub(crate) exhibit: Option<Exhibit>,
    /// The slot that is open as an instance of Paxos, in the grid or in the proof.
    pub(crate) open_slot: Option<u32>,
    pub asked: Option<super::why::Asked>,
    /// The view that a lecture's item has asked for. It ends with that item.
    pub(crate) item_view: Option<ItemView>,
    /// Whether the open lesson has chosen the view. That ends with the lesson.
    pub(crate) has_first_view: bool,
    /// Whether the user has asked for the selected node's state.
    pub(crate) is_inspector_open: bool,
}

/// A change to the [`Layout`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LayoutChange {
    /// Opens or closes the full workbench.
    ToggleDetails,
    /// Switches between stepping by message and by round.
    ToggleStepSize,
    /// Switches between the deck's terms and the standard ones.
    ToggleTerms,
    /// Makes routine local steps automatic or manual.
    ToggleAutomaticSteps,
    /// Shows or hides the run's costs in a presentation.
    ToggleCosts,
    /// Opens or closes the card with the rules of Paxos.
    ToggleRules,
    /// Opens or closes the sandbox's settings.
    ToggleSetup,
    /// Opens or closes the list of safety properties.
    ToggleSafety,
    /// Shows or hides the grid.
    ToggleGrid,
    /// Shows the grid.
    ShowGrid,
    /// Shows the diagram instead of the stage, or beside it again.
    ToggleDiagram,
    ToggleExhibit(Exhibit),
    /// Opens a slot as an instance of Paxos, or returns to the log. A slide shows the proof for that slot.
    OpenSlot(Option<u32>),
    /// Traces the answer to a question on the diagram, or ends that.
    Explain(Option<Why>),
    /// Asks *Why?* about the focused or selected element, or about the run.
    ToggleWhy(Option<Target>),
    /// Applies stored preferences.
    Restore(Preferences),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum DiagramPlace {
    Beside,
    /// A strip under the stage.
    Below,
    Alone,
}

/// A view that explains Paxos or Multi-Paxos itself, with the open run as its example.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exhibit {
    Algorithm,
    Proof,
}

impl AppState {
    pub fn can_show_exhibits(&self) -> bool {
        self.presentation.is_on
            && self.observer().is_none()
            && self.shows_cluster()
            && self.view().is_some_and(|view| has_exhibits(view.setup()))
    }

    /// The proof makes way for a question, because it could answer it.
    pub fn exhibit(&self) -> Option<Exhibit> {
        let layout = self.layout();
        let exhibit = layout.exhibit.filter(|_| self.presentation.is_on || layout.item_view.is_some())?;
        let is_added_question =
            self.page.shown_lesson().is_some_and(|page| page.played.is_own_question(page.at().part));
        let is_hidden = exhibit == Exhibit::Proof && (self.keeps_secret() || is_added_question);
        (!is_hidden && self.observer().is_none() && has_exhibits(self.view()?.setup())).then_some(exhibit)
    }

    /// The slot that is open as an instance of Paxos. It makes way for a question, because it could answer it.
    pub fn open_slot(&self) -> Option<u32> {
        let can_open = has_instances(self.view()?.setup()) && !self.keeps_secret();
        self.layout().open_slot.filter(|_| can_open)
    }

    pub(crate) fn show_item_view(&mut self, view: ItemView) {
        // The stage has room for its buttons beside the algorithm, and the diagram has not.
        let is_diagram = matches!(view, ItemView::Diagram | ItemView::Why);
        let has_diagram = is_diagram || view == ItemView::Algorithm && self.page.lesson().is_some();
        self.presentation.view =
            if has_diagram { PresentationView::Diagram } else { PresentationView::Stage };
        self.time.is_open = true;
        self.time.tab = TimeTab::Diagram;
        self.time.follows = true;
        let layout = &mut self.layout;
        layout.item_view = Some(view);
        layout.wants_grid = Some(view != ItemView::Stage && !is_diagram);
        layout.is_diagram_enlarged = is_diagram;
        layout.exhibit = match view {
            ItemView::Algorithm => Some(Exhibit::Algorithm),
            ItemView::Proof => Some(Exhibit::Proof),
            ItemView::Stage | ItemView::Table | ItemView::Diagram | ItemView::Why => None,
        };
    }

    /// The current layout.
    pub fn layout(&self) -> Layout {
        self.layout
    }

    /// The kind of grid for the open run, if it has one.
    pub fn grid_kind(&self) -> Option<GridKind> {
        GridKind::of(self.session()?.history.world().setup())
    }

    /// Whether the grid is shown beside the stage.
    pub fn shows_grid(&self) -> bool {
        let layout = self.layout();
        if self.presentation.is_seen() {
            !self.presentation.has_diagram()
                && self.slide_layout().is_some_and(|slides| slides.grid.is_some())
        } else {
            self.grid_kind().is_some() && layout.wants_grid == Some(true)
        }
    }

    /// Whether the sandbox has so few proposers and acceptors that they fit above the diagram.
    fn is_small_duel(&self) -> bool {
        let Page::Sandbox(sandbox) = &self.page else { return false };
        let setup = sandbox.session.history.world().setup();
        let count = |role| setup.with_role(role).count();
        setup.apart().is_some() && count(Role::Proposer) <= 2 && count(Role::Acceptor) <= 5
    }

    /// Beside the algorithm, the diagram has no room for its buttons. The stage takes its place in a run by hand.
    pub fn slide_has_stage(&self) -> bool {
        let is_by_hand =
            self.page.shown_lesson().is_none_or(|page| !page.is_on_path()) || self.task().is_some();
        self.presentation.has_stage() || is_by_hand && self.exhibit() == Some(Exhibit::Algorithm)
    }

    /// Where the page shows the diagram.
    pub fn diagram_place(&self) -> DiagramPlace {
        let layout = self.layout();
        if self.observer().is_some() {
            return DiagramPlace::Beside;
        }
        if self.presentation.is_seen() {
            return if self.slide_has_stage() { DiagramPlace::Beside } else { DiagramPlace::Alone };
        }
        let is_shown = self.time.is_open && self.time.tab == TimeTab::Diagram && !self.shows_grid();
        if !is_shown || layout.preferences.details || self.is_writing() || self.lab_stage().is_some() {
            DiagramPlace::Beside
        } else if layout.is_diagram_enlarged {
            DiagramPlace::Alone
        } else if self.is_small_duel() && self.shown_time().is_none() && !self.is_clock_open() {
            DiagramPlace::Below
        } else {
            DiagramPlace::Beside
        }
    }

    /// Whether the stage offers the round bar and the cards' buttons. They would lead a student off a lesson's script.
    pub fn is_driven_by_hand(&self) -> bool {
        let Some(page) = self.page.shown_lesson() else { return true };
        let has_just_moved = self.layout().moved_by_hand == Some(page.session.history.cursor());
        has_just_moved || !page.is_on_path() || self.task().is_some() || self.layout().preferences.details
    }

    /// Whether the user has left a lesson's script, so that the way back is the main button.
    pub fn is_off_script(&self) -> bool {
        self.page.shown_lesson().is_some_and(|page| !page.follows_script())
    }

    /// Whether the reader chooses between a deck's notation and the standard terms. A lecture may have chosen already.
    pub fn has_notation_switch(&self) -> bool {
        match self.shown_lecture() {
            Some(player) if player.item().beat().is_some() => true,
            Some(player) if player.lecture.file.terms.is_some() => false,
            _ => self.page.shown_lesson().is_some_and(|page| page.played.lesson.has_deck_notation()),
        }
    }

    pub(crate) fn apply_terms(&mut self) {
        let is_standard = self.has_notation_switch() && !self.layout().preferences.deck_notation;
        if let Page::Lesson(page) = &mut self.page {
            page.session.terms = if is_standard { Terms::Standard } else { page.played.lesson.terms };
        }
        if self.active_challenge().is_some() {
            self.page.with_session(|session| session.terms = Terms::Standard);
        }
    }

    pub(crate) fn change_layout(&mut self, change: LayoutChange) {
        let mut layout = self.layout();
        match change {
            LayoutChange::Explain(Some(why)) => return self.ask_why(why),
            LayoutChange::Explain(None) => return self.end_why(),
            LayoutChange::ToggleWhy(focused) => return self.toggle_why(focused),
            LayoutChange::ToggleDiagram if self.leads_with_diagram() => return self.switch_first_view(),
            LayoutChange::ToggleDetails => layout.preferences.details ^= true,
            LayoutChange::ToggleStepSize => layout.preferences.by_round ^= true,
            LayoutChange::ToggleTerms if matches!(self.page, Page::Sandbox(_)) => {
                self.page.with_session(|session| {
                    let deck = Terms::of_deck(session.history.world().setup());
                    session.terms = deck.filter(|_| session.terms == Terms::Standard).unwrap_or_default();
                });
            }
            LayoutChange::ToggleTerms => layout.preferences.deck_notation ^= true,
            LayoutChange::ToggleAutomaticSteps if self.is_multi_paxos_sandbox() => {
                layout.preferences.manual_multi_paxos ^= true;
            }
            LayoutChange::ToggleAutomaticSteps => layout.preferences.automatic_steps ^= true,
            LayoutChange::ToggleDiagram => layout.is_diagram_enlarged ^= true,
            LayoutChange::ToggleExhibit(exhibit) => {
                layout.exhibit = (layout.exhibit != Some(exhibit)).then_some(exhibit);
                layout.open_slot = None;
            }
            LayoutChange::OpenSlot(slot) => {
                layout.open_slot = slot;
                if self.can_show_exhibits() && slot.is_some() {
                    layout.exhibit = Some(Exhibit::Proof);
                }
            }
            LayoutChange::ToggleCosts => layout.shows_costs ^= true,
            LayoutChange::ToggleRules => layout.shows_rules ^= true,
            LayoutChange::ToggleSetup => {
                layout.is_setup_open = std::mem::take(&mut self.checker.is_open) || !layout.is_setup_open;
            }
            LayoutChange::ToggleSafety => layout.is_safety_open ^= true,
            LayoutChange::ToggleGrid | LayoutChange::ShowGrid => {
                layout.wants_grid = Some(change == LayoutChange::ShowGrid || !self.shows_grid());
                (self.presentation.view, self.time.is_open) = (PresentationView::Stage, true);
            }
            LayoutChange::Restore(preferences) => layout.preferences = preferences,
        }
        self.layout = layout;
    }

    /// Opens the companion view that the lesson requests, or reverts the previous lesson's request.
    pub(crate) fn open_companion(&mut self, left: &Page) {
        self.end_why();
        self.layout.moved_by_hand = None;
        self.layout.is_duel_guided = false;
        self.layout.is_diagram_enlarged = false;
        self.layout.exhibit = None;
        self.layout.open_slot = None;
        let had_first_view = std::mem::take(&mut self.layout.has_first_view);
        if self.layout.item_view.take().is_some() || had_first_view {
            self.layout.wants_grid = None;
            self.presentation.view = PresentationView::Stage;
        }
        // The panel contains the scenario's notes.
        self.layout.is_setup_open = matches!(&self.page, Page::Sandbox(sandbox) if sandbox.start.is_some());
        let wanted = |page: &Page| page.lesson()?.played.lesson.beside().map(tab_for);
        if let Some(tab) = wanted(&self.page) {
            self.time.is_open = true;
            self.time.tab = tab.unwrap_or_default();
            self.layout.wants_grid = Some(tab.is_none());
        } else if let Some(tab) = wanted(left) {
            self.layout.wants_grid = None;
            if tab == Some(self.time.tab) {
                self.time.tab = TimeTab::Diagram;
            }
        }
        self.lead_with_diagram();
    }

    /// Closes the first open panel among the safety list, the checker and the settings.
    pub(crate) fn close_panel(&mut self) {
        let mut layout = self.layout();
        let panels = [&mut layout.is_safety_open, &mut self.checker.is_open, &mut layout.is_setup_open];
        if let Some(is_open) = panels.into_iter().find(|is_open| **is_open) {
            *is_open = false;
        }
        self.layout = layout;
    }
}

/// The tab that shows a view. The grid has none, and the costs are below the picture.
fn tab_for(view: Beside) -> Option<TimeTab> {
    match view {
        Beside::Diagram | Beside::Costs => Some(TimeTab::Diagram),
        Beside::Log => Some(TimeTab::Log),
        Beside::Rules => Some(TimeTab::Rules),
        Beside::Spec => Some(TimeTab::Spec),
        Beside::Grid => None,
    }
}
