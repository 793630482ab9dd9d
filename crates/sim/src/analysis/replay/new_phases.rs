//! Replays a run on a protocol that has more phases.
//!
//! The original never chose an order for the new messages, so they arrive at once. Everything else keeps its order.

use super::Replayer;
use super::counterparts::purpose;
use crate::{Event, Step};
use protocol::{Act, MessageKind, Setup};

/// The kinds of message that play no part in the original protocol.
pub(super) fn new_kinds(original: &Setup, replayed: &Setup) -> Vec<MessageKind> {
    // A kind cannot stand in for another one that the protocol also has.
    let part = |setup: &Setup, kind| if setup.cluster().sends(purpose(kind)) { kind } else { purpose(kind) };
    let known: Vec<MessageKind> =
        original.cluster().kinds().into_iter().map(|kind| part(original, kind)).collect();
    replayed.cluster().kinds().into_iter().filter(|&kind| !known.contains(&part(replayed, kind))).collect()
}

impl Replayer<'_> {
    /// Lets a proposer ask first, if a step of the original proposes without that.
    pub(super) fn begin_new_phase(&mut self, step: &Step) {
        if let Event::Act(original, Act::SendAccept) = step.event
            && let Some(node) = self.counterparts.node(original)
            && self.new_kinds.contains(&MessageKind::Check)
        {
            self.apply(&self.world().by_hand(Event::Act(node, Act::SendCheck)));
            self.finish_new_phases();
        }
    }

    /// With time, the clock delivers the new messages.
    pub(super) fn finish_new_phases(&mut self) {
        while !self.new_kinds.is_empty() && self.world().time().is_none() {
            let mut waiting = self.world().in_flight().iter().filter(|packet| !packet.is_held);
            let Some(packet) = waiting.find(|packet| self.new_kinds.contains(&packet.message.kind())) else {
                return;
            };
            let before = self.position();
            self.act(&Event::Deliver(packet.id));
            if self.position() == before {
                return;
            }
        }
    }
}
