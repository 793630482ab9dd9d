//! Raft's clusters and commands for the searches, and what the random search tells apart.

use super::{server, servers};
use crate::Invariant;
use crate::interface::workload::{VALUES, Workload, variants_of};
use protocol::raft::{Config, State};
use protocol::{MessageKind, NodeId, NodeSet, Set, Setup, Value};
use sim::{Step, World, fingerprint_of};

const COMMANDS: [&str; Config::SERVERS_MAX] = ["x", "y", "z", "u", "v", "w", "t"];

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        let cluster = |(servers, clients, batch)| {
            let mut config = self.clone();
            (config.servers, config.clients, config.requests, config.batch) = (servers, clients, 2, batch);
            Setup::Raft(config)
        };
        // Only an even number of servers tells a half from a majority.
        [(5, 0, self.batch), (4, 2, 1)].map(cluster).into()
    }

    fn variants(&self) -> Vec<Setup> {
        variants_of(
            self.larger_clusters().first(),
            &["begins=first&servers=3&clients=1", "begins=first&servers=7"],
        )
    }

    fn commands(&self, _: &World) -> Vec<&'static str> {
        VALUES.into()
    }

    fn promises_progress(&self, world: &World, running: NodeSet) -> bool {
        !world.has_lost_disk() && running.intersection(self.server_ids().collect()).len() >= self.majority()
    }

    /// Checks that a server has applied each request in its log once, and answers only those that it has applied.
    fn broken_invariant(&self, world: &World, step: &Step) -> Option<Invariant> {
        let server = server(world.node(step.place()?))?;
        let logged = server.log.entries_from(1).take(server.last_applied as usize);
        let requests: Set<&Value> = logged.map(|entry| &entry.command).collect();
        let replies = step
            .sent
            .iter()
            .map(|packet| &packet.message)
            .filter(|message| message.kind() == MessageKind::Reply);
        let is_exact = requests.len() == server.applied.len() as usize
            && replies.filter_map(|reply| reply.request()).all(|request| requests.contains(&request));
        (!is_exact).then_some(Invariant::ExactlyOnce)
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
