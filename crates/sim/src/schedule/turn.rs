//! The current turn and round of turn-based schedulers. `World` stores them, so these schedulers remain pure functions
//! of the state.

use crate::{Event, MsgId};
use protocol::NodeId;

/// The current turn and round. They depend only on the events, not on which scheduler chose them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Turn {
    /// The node that last took a local step, timed out or received a message.
    pub last: Option<NodeId>,
    /// The number of rounds started.
    pub round: u32,
    /// The id of the first message sent after the round began.
    pub round_end: MsgId,
}

impl Turn {
    /// Records an event before it is applied. `receiver` is the recipient of a delivered message, and `next` is the
    /// next unused message id.
    pub fn record(&mut self, event: &Event, receiver: Option<NodeId>, next: MsgId) {
        match event {
            Event::Act(node, _) | Event::Fire(node, _) => self.last = Some(*node),
            Event::Deliver(id) => {
                self.last = receiver;
                // Delivering a message sent during the current round starts the next round.
                if *id >= self.round_end {
                    self.round += 1;
                    self.round_end = next;
                }
            }
            _ => {}
        }
    }
}
