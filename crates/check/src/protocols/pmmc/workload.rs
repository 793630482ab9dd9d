//! The clusters, commands and invariants of Paxos Made Moderately Complex for the random search.

use crate::Invariant;
use crate::interface::workload::{VALUES, Workload, variants_of};
use protocol::pmmc::{Command, Config, Message, Node, Replica, Rule};
use protocol::store::{Application, Operation};
use protocol::{Cluster, NodeSet, Role, Setup};
use sim::{Event, Packet, Step, World};

/// The maximum number of calls in a run. More concurrent calls make the linearizability check slow.
const CALLS_MAX: usize = 5;

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        let cluster = |(leaders, acceptors, clients): (u8, u8, u8)| {
            let mut config = self.clone();
            (config.replicas, config.leaders, config.clients) = (2, leaders, clients);
            // Quorum sizes are chosen for a particular number of acceptors.
            if self.promise_quorum.or(self.accept_quorum).is_none() {
                config.acceptors = acceptors;
            }
            config
        };
        let clusters = [(3, 3, 0), (2, 4, 2), (3, 5, 0)].map(cluster);
        clusters.into_iter().filter(|config| config.validate().is_ok()).map(Setup::Pmmc).collect()
    }

    fn variants(&self) -> Vec<Setup> {
        let changes = [
            "configurations=2&window=2&leaders=2&application=none",
            "configurations=2&window=2&leaders=1&clients=1&keep-decisions=no",
            "collect=yes&gaps=no-op&pvalues=latest&first-slot=0&leaders=2&application=none",
            "collect=yes&office=ping&replicas=3&leaders=2&clients=1",
            "phase-1=every-slot&eager=no&leaders=2&clients=1",
        ];
        variants_of(self.larger_clusters().first(), &changes)
    }

    fn commands(&self, world: &World) -> Vec<&'static str> {
        if world.ledger().calls.len() >= CALLS_MAX {
            return Vec::new();
        }
        match self.application {
            Application::Nothing if self.configurations > 1 => [&VALUES[..], &["Reconfigure 2"]].concat(),
            Application::Nothing => VALUES.into(),
            Application::Store => vec!["Append k1 x", "Put k1 y", "Get k1", "Reconfigure 2"],
            Application::Bank => vec!["Deposit $50", "Withdraw $120", "Reconfigure 2"],
        }
    }

    fn promises_progress(&self, world: &World, running: NodeSet) -> bool {
        let quorum = self.quorums().map_or(0, |quorums| quorums.promise.max(quorums.accept));
        let can_decide = |configuration| {
            let acceptors: NodeSet = self.acceptor_ids(configuration).collect();
            acceptors.intersection(running).len() >= quorum
                && self.leader_ids(configuration).any(|leader| running.contains(leader))
        };
        // A replica that forgets its decisions cannot get them back once they have been collected.
        let can_catch_up = self.keeps.decisions || !self.collects;
        can_catch_up
            && !world.has_lost_disk()
            && (0..self.configurations).all(can_decide)
            && world.setup().with_role(Role::Replica).any(|replica| running.contains(replica))
    }

    fn broken_invariant(&self, world: &World, step: &Step) -> Option<Invariant> {
        let protocol::Node::Pmmc(Node::Replica(replica)) = world.node(step.place()?) else { return None };
        if step.sent.iter().any(|packet| is_misdirected(self, world, packet)) {
            return Some(Invariant::KnownConfiguration);
        }
        let is_queued =
            |(_, rule): &(_, protocol::Rule)| matches!(rule.try_into(), Ok(&Rule::HearRequest { .. }));
        let is_ignored = matches!(step.event, Event::Request(..)) && !step.rules.iter().any(is_queued);
        (is_ignored || has_executed_wrongly(self, replica)).then_some(Invariant::ExactlyOnce)
    }
}

/// Whether a proposal goes to another configuration than the log gives its slot, or before the log has settled that.
fn is_misdirected(config: &Config, world: &World, packet: &Packet) -> bool {
    let protocol::Message::Pmmc(Message::Propose(slot, _)) = packet.message else { return false };
    if config.configurations == 1 {
        return false;
    }
    let mut configuration = 0;
    for earlier in config.first_slot..(slot + 1).saturating_sub(config.window) {
        let Some(chosen) = world.ledger().slots.page(earlier).and_then(|page| page.chosen.first()) else {
            return true;
        };
        if let Operation::Reconfigure(number) = config.operation(&chosen.value)
            && (1..=config.configurations).contains(&number)
        {
            configuration = number - 1;
        }
    }
    !config.leader_ids(configuration).any(|leader| leader == packet.to)
}

/// Whether the executed commands differ from the decided ones, each taken once. A replica that has installed a
/// snapshot or discarded decisions cannot be checked.
fn has_executed_wrongly(config: &Config, replica: &Replica) -> bool {
    let mut decided: Vec<&Command> = Vec::new();
    for slot in config.first_slot..replica.slot_out {
        let Some(command) = replica.decisions.get(slot) else { return false };
        if !config.is_filler(&command.value) && !decided.contains(&command) {
            decided.push(command);
        }
    }
    !decided.into_iter().rev().map(|command| &command.value).eq(replica.executed.latest_first())
}
