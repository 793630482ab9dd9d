//! What counts as outstanding work, for the goal `stuck`.

use protocol::Node;
use sim::World;

/// A protocol's notion of work.
pub trait Backlog {
    /// Whether a running node is waiting for a choice, a decision, an execution or a reply.
    fn is_outstanding(&self, world: &World) -> bool;

    /// Returns a number that grows whenever this node completes some work. Without a log, choosing a value counts as
    /// well.
    fn completed(&self, node: &Node) -> u32;

    /// Whether a rule of the protocol shows that no work can complete, although ballots can rise forever.
    fn is_blocked(&self, _world: &World) -> bool {
        false
    }

    /// Whether a second copy of a message can achieve more than the first.
    fn counts_copies(&self) -> bool {
        false
    }
}

/// Whether a running node has executed fewer commands than another node.
pub(crate) fn has_laggard(world: &World) -> bool {
    running(world).filter_map(Node::executed).any(|executed| executed.len() < world.served())
}

/// Returns the nodes that are up.
pub(crate) fn running(world: &World) -> impl Iterator<Item = &Node> {
    world.setup().nodes().filter(|&id| !world.is_down(id)).map(|id| world.node(id))
}
