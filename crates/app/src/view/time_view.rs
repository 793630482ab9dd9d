//! The settings of the space–time panel: its tab, zoom level and visible range of steps.

use crate::{Page, Session};
use protocol::{NodeId, Role};
use scene::typesetting::count;
use scene::{Size, Stretch};
use std::rc::Rc;

/// The settings of the space–time panel.
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimeView {
    /// Whether the panel is expanded rather than collapsed to its title.
    pub is_open: bool,
    /// The selected tab.
    pub tab: TimeTab,
    /// The width of a step, as an index into [`TimeView::COLUMNS`].
    zoom: usize,
    /// The number of steps that a presentation fits into the window, if it can.
    fitted_steps: Option<usize>,
    /// Whether the diagram scrolls to keep the current moment visible.
    pub follows: bool,
    /// The first visible step.
    pub first: usize,
    /// The size of the diagram's window.
    pub size: Size,
    /// Whether the selection's menu appears here rather than on the stage.
    pub has_menu: bool,
    /// Whether the panel is enlarged for a presentation.
    pub is_large: bool,
    /// Whether the Ladder tab replays the schedule on the rung above rather than below.
    pub looks_up: bool,
}

/// A tab of the space–time panel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, strum::IntoStaticStr)]
#[cfg_attr(test, derive(strum::VariantNames))]
#[strum(serialize_all = "kebab-case")]
pub enum TimeTab {
    /// The space–time diagram.
    #[default]
    Diagram,
    /// The steps as a list of sentences.
    Log,
    /// The tree of runs.
    Runs,
    /// The protocol's rules.
    Rules,
    /// The TLA+ specification. Available only for single-decree Paxos.
    Spec,
    /// The same schedule on the rung above or below. Available only on the ladder.
    Ladder,
}

impl TimeTab {
    /// All tabs, in display order.
    pub const ALL: [TimeTab; 6] =
        [TimeTab::Diagram, TimeTab::Log, TimeTab::Runs, TimeTab::Rules, TimeTab::Spec, TimeTab::Ladder];

    /// Returns the tab with this key.
    pub fn named(key: &str) -> Option<TimeTab> {
        TimeTab::ALL.into_iter().find(|tab| tab.key() == key)
    }

    /// The tab's key in the catalogue.
    pub fn key(self) -> &'static str {
        self.into()
    }
}

impl Default for TimeView {
    fn default() -> Self {
        let size = Size { width: 780.0, height: 260.0 };
        TimeView {
            is_open: true,
            tab: TimeTab::Diagram,
            zoom: 4,
            fitted_steps: None,
            follows: true,
            first: 0,
            size,
            has_menu: false,
            is_large: false,
            looks_up: true,
        }
    }
}

impl TimeView {
    /// The available step widths, in CSS pixels.
    const COLUMNS: [f32; 8] = [4.0, 8.0, 13.0, 20.0, 30.0, 44.0, 64.0, 90.0];
    /// The number of steps drawn beyond the visible range, so that scrolling shows no gaps.
    const MARGIN: usize = 16;
    /// The space after the last step, where the arrows of messages in flight end.
    const LABEL_WIDTH: f32 = 90.0;
    /// The number of steps that the log shows before and after the current one.
    const LOG_REACH: usize = 60;

    /// The width of a step, in CSS pixels.
    pub fn column(&self) -> f32 {
        let Some(steps) = self.fitted_steps.filter(|_| self.is_large) else {
            return Self::COLUMNS[self.zoom];
        };
        // A presentation shows the whole run, unless its steps would be too narrow for their labels.
        (self.width_for_steps() / count(steps.max(1))).clamp(Self::COLUMNS[2], 2.5 * Self::COLUMNS[5])
    }

    /// The zoom, as a multiple of the initial one.
    pub fn zoom_factor(&self) -> f32 {
        Self::COLUMNS[self.zoom] / Self::COLUMNS[TimeView::default().zoom]
    }

    /// The width of a presented diagram, without the lanes' names and the last message's label.
    fn width_for_steps(&self) -> f32 {
        const MARGINS: f32 = 300.0;
        const SHARE_MIN: f32 = 0.62;
        (self.size.width - MARGINS).max(SHARE_MIN * self.size.width)
    }

    /// Whether the diagram can zoom further in (`is_in`) or out.
    pub fn can_zoom(&self, is_in: bool) -> bool {
        if is_in { self.zoom + 1 < Self::COLUMNS.len() } else { self.zoom > 0 }
    }

    /// Switches between the log and the diagram. Any other open tab stays open.
    pub(crate) fn show_as_text(&mut self, as_text: bool) {
        let (from, to) =
            if as_text { (TimeTab::Diagram, TimeTab::Log) } else { (TimeTab::Log, TimeTab::Diagram) };
        if self.tab == from {
            self.tab = to;
        }
    }

    /// Zooms in or out, keeping the same step in the centre.
    pub(crate) fn zoom(&mut self, is_in: bool) {
        if self.can_zoom(is_in) {
            let middle = self.first + self.visible_steps() / 2;
            self.zoom = if is_in { self.zoom + 1 } else { self.zoom - 1 };
            self.first = middle.saturating_sub(self.visible_steps() / 2);
        }
    }

    /// The number of visible steps.
    fn visible_steps(&self) -> usize {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a few hundred")]
        let steps = (self.size.width / self.column()).max(4.0) as usize;
        steps
    }

    /// Scrolls by a page when the current moment leaves the view or has no room for its label plus two more steps.
    pub(crate) fn follow(&mut self, now: usize, length: usize) {
        let visible_steps = self.visible_steps();
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a few hundred")]
        let behind = (Self::LABEL_WIDTH / self.column()) as usize + 2;
        let is_out = now < self.first
            || now + visible_steps.div_ceil(8) + behind.min(visible_steps / 4) > self.first + visible_steps;
        if self.is_large {
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a few hundred")]
            let room = (self.width_for_steps() / self.column()).round() as usize;
            if self.follows || length <= room {
                self.first = now.saturating_sub(room);
            }
        } else if self.follows && is_out {
            self.first =
                if length < visible_steps * 3 / 4 { 0 } else { now.saturating_sub(visible_steps * 2 / 5) };
        }
    }

    /// The range of steps that is drawn.
    pub fn stretch(&self) -> Stretch {
        let from = self.first.saturating_sub(Self::MARGIN);
        Stretch { from, to: self.first + self.visible_steps() + Self::MARGIN }
    }

    /// Returns the range of steps that the log shows around the current moment.
    pub fn log_stretch(now: usize) -> Stretch {
        Stretch { from: now.saturating_sub(Self::LOG_REACH), to: now + Self::LOG_REACH }
    }
}

/// A change to the settings of the space–time panel.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum TimeChange {
    /// Expand or collapse the panel.
    Toggle,
    /// Select this tab.
    Show(TimeTab),
    /// Replay the schedule on the rung above (`true`) or below.
    LookUp(bool),
    /// Zoom in or out.
    Zoom {
        /// Whether to zoom in.
        is_in: bool,
    },
    /// Toggle whether the diagram follows the current moment.
    Follow,
    /// Record that the user has scrolled to this step.
    Look(usize),
    /// Record the new size of the diagram's window.
    Resize(Size),
    /// Move, hide or show a node's lane.
    Lane(NodeId, LaneChange),
    /// Hide or show all nodes of a role.
    Group(Role),
}

/// A change to a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneChange {
    /// Move the lane up by one position.
    Up,
    /// Move the lane down by one position.
    Down,
    /// Hide or show the lane.
    Toggle,
}

impl TimeView {
    /// Applies a change to the settings of the space–time panel.
    pub(crate) fn update(&mut self, change: TimeChange, session: Option<&mut Session>) {
        match change {
            TimeChange::Toggle => self.is_open = !self.is_open,
            TimeChange::Show(tab) => self.tab = tab,
            TimeChange::LookUp(looks_up) => self.looks_up = looks_up,
            TimeChange::Zoom { is_in } => self.zoom(is_in),
            TimeChange::Follow => self.follows = !self.follows,
            TimeChange::Resize(size) => self.size = size,
            TimeChange::Look(first) => {
                self.first = first;
                self.follows = false;
            }
            TimeChange::Group(role) => {
                let Some(session) = session else { return };
                let setup = Rc::clone(session.history.world().setup());
                session.lanes.toggle_group(&setup, role);
            }
            TimeChange::Lane(node, change) => {
                let Some(session) = session else { return };
                let setup = Rc::clone(session.history.world().setup());
                match change {
                    LaneChange::Up | LaneChange::Down => {
                        session.lanes = session.lanes.in_diagram_order(&setup);
                        session.lanes.shift(&setup, node, change == LaneChange::Up);
                    }
                    LaneChange::Toggle => session.lanes.toggle(&setup, node),
                }
            }
        }
    }

    /// Scrolls the diagram to follow the cursor.
    pub(crate) fn follow_page(&mut self, page: &Page) {
        if let Some(session) = page.session() {
            let now = session.history.position();
            let length = session.history.line().len() - 1;
            // Without a script, the diagram narrows only every few steps.
            let expected =
                page.shown_lesson().map_or(length.next_multiple_of(8), |page| page.played.run.events.len());
            self.fitted_steps = Some(length.max(expected));
            self.follow(now, length);
        }
    }
}
