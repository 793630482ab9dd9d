//! Asks whether a state lacks the quorum that its protocol needs.

use crate::{Lack, checks};
use protocol::{NodeId, NodeSet};
use sim::World;

/// Returns the obstacle to a new proposal and the required quorum size, or `None` if there is no obstacle or no quorum.
pub fn lack(world: &World) -> Option<(Lack, u32)> {
    checks(world.setup()).needed_quorum.lack(world)
}

/// The running voters to which a node has a link.
pub fn reached_voters(world: &World, from: NodeId) -> NodeSet {
    checks(world.setup()).needed_quorum.reached_voters(world, from)
}
