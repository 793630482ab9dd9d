//! Checker support for Paxos Made Moderately Complex.

pub(crate) mod abstraction;
mod ballots;
pub(crate) mod canonical;
pub(crate) mod experiments;
pub(crate) mod linearizability;
mod obsolescence;
pub mod witness;
mod workload;

use crate::interface::backlog::{Backlog, has_laggard, running};
use crate::interface::checks::{Checks, HasPreset, Milestone};
use crate::interface::standstill::NeededQuorum;
use crate::{Preset, Property};
use protocol::pmmc::{self, Config, ElectionPolicy, Keeps};
use protocol::store::Application;
use protocol::{Cluster, Node, Sequence, Setup};
use sim::World;

/// The properties of a replicated log. The first needs clients.
const PROPERTIES: [Property; 8] = [
    Property::Linearizable,
    Property::SlotAgreement,
    Property::LogsAgree,
    Property::PromisesKept,
    Property::OneValue,
    Property::SafeProposals,
    Property::Validity,
    Property::LearnedIsChosen,
];

pub fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: &PROPERTIES[usize::from(config.clients == 0)..],
        records_promises: true,
        has_leader: config.elects(),
        has_value_goals: false,
        needed_quorum: if config.configurations > 1 {
            NeededQuorum::Phase2OfConfiguration
        } else if !config.waits {
            NeededQuorum::Phase2
        } else if config.elects_per_slot {
            NeededQuorum::BothPhases
        } else {
            NeededQuorum::Phase2OnceElected
        },
        livelock: Ok(config),
        reduction: Some(config),
        obsolescence: Some(config),
        milestone: Some(Milestone::Choice),
        changes_leader: true,
        preset: config,
        workload: config,
        ballots: Some(config),
        backlog: config,
        experiments: &experiments::EXPERIMENTS,
    }
}

impl HasPreset for Config {
    fn preset(&self) -> Preset {
        let mut config = self.clone();
        // Without clients, each replica receives one distinct command.
        (config.replicas, config.leaders, config.clients, config.configurations) = (2, 2, 0, 1);
        if self.promise_quorum.or(self.accept_quorum).is_none() {
            // These options multiply the states, and do not concern quorums.
            let keeps = Keeps { ballot_num: true, accepted: true, ..self.keeps };
            let is_costly = keeps != Keeps::USUAL || self.collects || self.elects_per_slot;
            config.acceptors = if is_costly { 1 } else { 3 };
        }
        if self.reads_locally && self.application == Application::Store {
            // Only a client can see a stale read, and it takes no second leader.
            (config.leaders, config.clients, config.requests) = (1, 2, 1);
            "Put k v; Get k".clone_into(&mut config.operations);
        }
        Preset::new(self.bounded(Setup::Pmmc(config)))
    }

    /// Disables automatic elections, because leaders could then preempt each other forever and no bound counts those
    /// ballots.
    fn bounded(&self, mut setup: Setup) -> Setup {
        if let Setup::Pmmc(config) = &mut setup {
            config.office = ElectionPolicy::ByHand;
        }
        setup
    }
}

impl Backlog for Config {
    fn is_outstanding(&self, world: &World) -> bool {
        let has_work = |node: &Node| match node {
            Node::Pmmc(pmmc::Node::Replica(replica)) => replica.has_backlog(self),
            Node::Pmmc(pmmc::Node::Client(client)) => client.waits_for.is_some(),
            _ => false,
        };
        has_laggard(world) || running(world).any(has_work)
    }

    fn completed(&self, node: &Node) -> u32 {
        match node {
            Node::Pmmc(pmmc::Node::Client(client)) => client.waits_for.is_none().into(),
            _ => node.executed().map_or(0, Sequence::len),
        }
    }
}
