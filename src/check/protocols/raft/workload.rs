//! Raft's clusters and commands for the searches, and what the random search tells apart.

use super::{server, servers};
use crate::check::random::workload::{VALUES, Workload};
use crate::protocol::raft::{Config, State};
use crate::protocol::{NodeId, Setup, Value};
use crate::sim::{World, fingerprint_of};

const COMMANDS: [&str; Config::SERVERS_MAX] = ["x", "y", "z", "u", "v", "w", "t"];

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        let cluster = |(clients, batch)| {
            let mut config = self.clone();
            (config.servers, config.clients, config.requests, config.batch) = (5, clients, 2, batch);
            Setup::Raft(config)
        };
        [(0, self.batch), (2, 1)].map(cluster).into()
    }

    fn commands(&self, _: &World) -> Vec<&'static str> {
        VALUES.into()
    }

    fn direct_requests(&self, _: &Setup) -> Vec<(NodeId, Value)> {
        self.server_ids().zip(COMMANDS.map(Value::new)).filter(|_| self.clients == 0).collect()
    }

    /// Describes a server's place in the next election: its votes, and how many logs are ahead of its own.
    fn detail(&self, world: &World, node: NodeId) -> u64 {
        let Some(own) = server(world.node(node)) else { return 0 };
        let votes = if let State::Candidate { votes } = own.state { votes.len() } else { 0 };
        let ahead = servers(world).filter(|(_, other)| other.log.last() > own.log.last()).count();
        let has_rival = servers(world).any(|(id, other)| {
            id != node
                && other.current_term == own.current_term
                && other.voted_for == Some(id)
                && own.voted_for == Some(node)
        });
        let is_current = own.log.last().term == own.current_term;
        fingerprint_of(&(votes, ahead as u64, has_rival, own.is_leader() && is_current))
    }
}
