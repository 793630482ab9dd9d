//! Asks the protocol who votes on a slot. A reconfiguration changes that in the middle of a run.

use crate::World;
use protocol::{NodeId, NodeSet, Quorums};

impl World {
    /// The quorums of a slot, according to the node that has got furthest in the log.
    pub fn quorums_in(&self, slot: u32) -> Option<Quorums> {
        let first = self.setup.quorums()?;
        let voters = self.furthest().and_then(|node| self.voters_known_to(node, slot));
        Some(Quorums { voters: voters.unwrap_or(first.voters), ..first })
    }

    /// The quorums that the cluster needs in order to go on.
    pub fn current_quorums(&self) -> Option<Quorums> {
        self.quorums_in(self.next_slot())
    }

    /// The first slot that the furthest node has not executed.
    pub fn next_slot(&self) -> u32 {
        let Some(node) = self.furthest().map(|id| self.node(id)) else { return 0 };
        // A log may begin with slot 0, where "executed up to 0" is ambiguous.
        let is_at_start = self.setup.first_slot() == Some(0) && !node.has_passed(0);
        if is_at_start { 0 } else { node.last_executed_slot() + 1 }
    }

    /// Of the nodes that track the members, the one that has executed most. A node that is down cannot tell the others.
    fn furthest(&self) -> Option<NodeId> {
        let tracking = self.setup.nodes().filter(|&node| self.voters_known_to(node, 0).is_some());
        tracking.max_by_key(|&node| (!self.is_down(node), self.node(node).last_executed_slot()))
    }

    fn voters_known_to(&self, node: NodeId, slot: u32) -> Option<NodeSet> {
        self.node(node).voters_in(&self.setup, node, slot)
    }
}
