//! A run that is known in advance, as in a construction. Its steps have their places before they happen.

use super::Glow;
use protocol::NodeId;
use sim::History;

/// Words on a lane, after this many steps.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    pub node: NodeId,
    pub after: usize,
    pub text: &'static str,
}

/// A whole run, with its cursor at the end.
#[derive(Clone, Debug)]
pub struct PlannedRun {
    pub history: History,
    pub notes: Vec<Note>,
}

#[derive(Clone, Debug)]
pub struct Plan {
    pub whole: PlannedRun,
    /// The same requests and faults under other rules. What both runs share has the same place in both.
    pub twin: Option<PlannedRun>,
    /// Whether the twin comes first. Both runs must be aligned in one order to get the same places.
    pub follows_twin: bool,
    /// The position after which the steps are those of the slide's caption.
    pub start: usize,
    /// The number of notes that are shown so far.
    pub shown_notes: usize,
    /// The steps to highlight, besides the causes of a violation.
    pub marked: Vec<usize>,
    pub glow: Glow,
}

impl Plan {
    /// Whether a history's cursor is at the end of the planned run.
    pub fn ends_at(&self, history: &History) -> bool {
        history.position() == self.whole.history.position()
    }

    pub(super) fn notes(&self) -> &[Note] {
        &self.whole.notes[..self.shown_notes]
    }
}

/// Plans are large, and each is made once.
impl PartialEq for Plan {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}
