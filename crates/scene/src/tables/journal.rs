//! The journal: a description of each step.

use crate::Stretch;
use crate::{Marks, Target, View, description};
use sim::{History, Mark, MomentId};
use text::Terms;

/// A description of one step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JournalRow {
    /// The step's position on the current branch.
    pub at: usize,
    /// The moment that the step led to.
    pub moment: MomentId,
    /// The step's category.
    pub mark: Mark,
    /// The sentences that describe the step.
    pub words: String,
    /// The message that the step acted on, if any.
    pub target: Option<Target>,
    /// The messages that the step sent.
    pub sent: Vec<Target>,
}

impl JournalRow {
    /// Whether the highlighted message is one that this step acted on or sent. This includes messages still in flight.
    pub fn is_lit(&self, marks: Marks) -> bool {
        self.target.iter().chain(&self.sent).any(|&target| marks.lights(target))
    }
}

/// Describes the steps in a range of the current branch, in order.
pub fn journal(history: &History, terms: Terms, stretch: Stretch) -> Vec<JournalRow> {
    let last = history.line().len() - 1;
    let row = |at: usize| {
        let moment = history.line()[at];
        let view = View::at(history, moment, terms);
        let message = view.step.and_then(|step| step.event.message());
        let mark = history.glance(moment).mark;
        let sent = view.step.iter().flat_map(|step| step.sent.iter().chain(&step.lost));
        JournalRow {
            at,
            moment,
            mark,
            words: description(&view),
            target: message.map(Target::Message),
            sent: sent.map(|packet| Target::Message(packet.id)).collect(),
        }
    };
    (stretch.from.max(1)..=stretch.to.min(last)).map(row).collect()
}
