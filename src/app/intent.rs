//! The requests that components send to the reducer. [`Action`] is a closed set, so other requests are listed here.

use super::{Action, AppState, ExportFormat, LayoutChange};
use crate::scene::Target;
use crate::sim::{Event, MsgId};
use std::rc::Rc;

/// A request to the application state.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Intent {
    /// An action.
    Action(Action),
    /// Changes what the page shows.
    Layout(LayoutChange),
    /// Opens a page under the home page.
    Open(super::Section),
    /// Delivers or drops these messages, as one step of undo.
    Messages(Fate, Vec<MsgId>),
    /// The same for the round of this message, or else of the selected or newest one.
    Round(Fate, Option<Target>),
    /// Replays the next slice of a long run that is being opened.
    ContinueImport,
    /// Runs the standard check of the current protocol.
    CheckPreset,
    /// Downloads the log grid or ballot table in this picture's format, under this title.
    ExportGrid(ExportFormat, Rc<str>),
}

/// What happens to messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fate {
    /// They arrive.
    Deliver,
    /// They are lost.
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
    /// Carries out a request.
    pub fn apply(&mut self, intent: impl Into<Intent>) {
        match intent.into() {
            Intent::Action(action) => return self.reduce(action),
            Intent::Open(section) => self.open_section(section),
            Intent::ContinueImport => self.continue_import(),
            Intent::CheckPreset => self.run_preset(),
            Intent::Layout(change) => self.change_layout(change),
            Intent::Messages(fate, messages) => self.settle_messages(fate, &messages),
            Intent::Round(fate, target) => {
                self.settle_messages(fate, &self.round_at(target).unwrap_or_default());
            }
            Intent::ExportGrid(parcel, title) => self.export_grid(parcel, &title),
        }
        self.after_change(false, false);
    }
}
