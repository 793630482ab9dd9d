//! Finds the Raft servers in a state.

use protocol::raft::Server;
use protocol::{Node, NodeId};
use sim::World;

pub(super) fn server(node: &Node) -> Option<&Server> {
    Server::of(node)
}

pub(super) fn servers(world: &World) -> impl Iterator<Item = (NodeId, &Server)> + Clone {
    (0..=u8::MAX).take(world.setup().size()).map(NodeId).filter_map(|id| Some((id, server(world.node(id))?)))
}
