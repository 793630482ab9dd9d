//! The record of one event's effects, such as the rules applied and the messages sent or lost.

use super::{Event, Packet};
use protocol::{NodeId, Rule};
use std::rc::Rc;

/// The effects of one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The event that was applied.
    pub event: Event,
    /// The rules that nodes applied, in order.
    pub rules: Vec<(NodeId, Rule)>,
    /// The messages that the event put in flight.
    pub sent: Vec<Rc<Packet>>,
    /// The messages that were sent across a cut link and lost immediately.
    pub lost: Vec<Rc<Packet>>,
    /// The message that the event delivered or dropped.
    pub consumed: Option<Rc<Packet>>,
    /// The network or crash effect, for events that no protocol rule explains.
    pub notice: Option<Notice>,
    /// The number of proposals that became chosen.
    pub chosen: usize,
}

impl Step {
    /// Returns the node at which the step happened, or `None` for a network event.
    pub fn place(&self) -> Option<NodeId> {
        match &self.event {
            // Delivery to a crashed node is not an event at that node.
            Event::Deliver(_) if self.notice != Some(Notice::LostAtCrashedNode) => {
                self.consumed.as_ref().map(|packet| packet.to)
            }
            event => event.node(),
        }
    }

    /// Whether the step drops a copy that a script has left out of a broadcast.
    pub fn is_unsent(&self) -> bool {
        self.notice == Some(Notice::Unsent)
    }

    /// Creates a step with no effects yet.
    pub(super) fn of(event: Event) -> Self {
        Step {
            event,
            rules: Vec::new(),
            sent: Vec::new(),
            lost: Vec::new(),
            consumed: None,
            notice: None,
            chosen: 0,
        }
    }
}

/// An effect of the network or of a crash, rather than of a protocol rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notice {
    /// The message reached a crashed node and was lost.
    LostAtCrashedNode,
    /// A message was dropped by the network.
    Dropped,
    /// A message was duplicated.
    Duplicated,
    /// A message was held.
    Held,
    /// A held message was released.
    Released,
    /// A node crashed.
    Crashed,
    /// A node restarted.
    Restarted,
    /// A link was cut.
    Cut,
    /// A link was healed.
    Mended,
    /// The network was partitioned.
    Partitioned,
    /// All links were healed.
    Healed,
    /// A node lost its stable storage.
    Wiped,
    /// The clock changed.
    Clock,
    /// A script has left this copy out of a broadcast. The event is a drop, but the message counts as never sent.
    Unsent,
}
