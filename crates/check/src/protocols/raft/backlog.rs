//! The work that Raft owes.

use super::outlook::commit_ceiling;
use super::servers;
use crate::interface::backlog::Backlog;
use crate::interface::standstill::NeededQuorum;
use protocol::raft::{Config, Server};
use protocol::{Link, Node, NodeId, saturating_u32};
use sim::{World, is_client_waiting};

impl Backlog for Config {
    /// A client is owed an answer, and a server every entry that has been applied anywhere. Any other command is owed only
    /// while its leader is current, because a new leader may drop it, or keep it uncommitted until the next command.
    fn is_outstanding(&self, world: &World) -> bool {
        let up = || servers(world).filter(|(id, _)| !world.is_down(*id));
        let has_work = |(id, leader): (NodeId, &Server)| {
            let reached = up().filter(|(other, _)| !world.cuts().contains(&Link::new(id, *other)));
            leader.is_leader()
                && leader.log.last().term == leader.current_term
                && leader.commit_index < leader.log.last().index
                && up().all(|(_, other)| other.current_term <= leader.current_term)
                && (saturating_u32(reached.count()) >= self.majority()
                    || NeededQuorum::BothPhases.lack(world).is_some())
        };
        let applied = world.ledger().slots.terms.last_applied();
        is_client_waiting(world)
            || up().any(has_work)
            || up().any(|(_, server)| server.last_applied < applied)
    }

    /// A new leader appends no no-op, so elections alone commit nothing (§8).
    fn is_blocked(&self, world: &World) -> bool {
        let mut up = servers(world).filter(|(id, _)| !world.is_down(*id));
        !is_client_waiting(world) && up.all(|(id, server)| commit_ceiling(world, id) <= server.last_applied)
    }

    fn completed(&self, node: &Node) -> u32 {
        match node {
            Node::Raft(client) if client.server().is_none() => client.awaited().is_none().into(),
            _ => node.last_executed_slot(),
        }
    }
}
