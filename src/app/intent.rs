//! The requests that components send to the reducer. [`Action`] is a closed set, so other requests are listed here.

use super::{Action, AppState, ExportFormat, LayoutChange};
use crate::scene::Target;
use crate::sim::{Event, MsgId};
use std::rc::Rc;

/// A request to change the application state.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Intent {
    /// Applies an [`Action`].
    Action(Action),
    /// Changes the layout.
    Layout(LayoutChange),
    /// Opens a page under the home page.
    Open(super::Section),
    /// Delivers or drops these messages as a single undo step.
    Messages(Fate, Vec<MsgId>),
    /// Delivers or drops the round of this message, defaulting to the selected or newest message.
    Round(Fate, Option<Target>),
    /// Replays the next slice of a long run that is being opened.
    ContinueImport,
    /// Runs the standard check of the current protocol.
    CheckPreset,
    /// Downloads the log grid or ballot table in this picture format, under this title.
    ExportGrid(ExportFormat, Rc<str>),
}

/// The outcome to apply to messages in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fate {
    /// Deliver the messages.
    Deliver,
    /// Drop the messages.
    Drop,
}

impl Fate {
    pub(super) fn event(self, id: MsgId) -> Event {
        match self {
            Fate::Deliver => Event::Deliver(id),
            Fate::Drop => Event::Drop(id),
        }
    }
}

impl From<Action> for Intent {
    fn from(action: Action) -> Self {
        Intent::Action(action)
    }
}

impl From<LayoutChange> for Intent {
    fn from(change: LayoutChange) -> Self {
        Intent::Layout(change)
    }
}

impl AppState {
    /// Applies an intent.
    pub fn apply(&mut self, intent: impl Into<Intent>) {
        match intent.into() {
            Intent::Action(action) => return self.reduce(action),
            Intent::Open(section) => self.open_section(section),
            Intent::ContinueImport => self.continue_import(),
            Intent::CheckPreset => self.run_preset(),
            Intent::Layout(change) => self.change_layout(change),
            Intent::Messages(fate, messages) => self.apply_fate(fate, &messages),
            Intent::Round(fate, target) => {
                self.apply_fate(fate, &self.round_at(target).unwrap_or_default());
            }
            Intent::ExportGrid(format, title) => self.export_grid(format, &title),
        }
        self.after_change(false, false);
    }
}
