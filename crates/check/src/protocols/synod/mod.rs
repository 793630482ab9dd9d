//! Checker support for single-decree Paxos.

pub(crate) mod abstraction;
mod ballots;
pub(crate) mod canonical;
pub(crate) mod choosable;
pub(crate) mod experiments;
pub(crate) mod idle;
pub(crate) mod pending;
pub mod reach;
pub(crate) mod refinement;

use crate::interface::backlog::{Backlog, running};
use crate::interface::checks::{Checks, HasPreset, Milestone};
use crate::interface::standstill::NeededQuorum;
use crate::interface::workload::{VALUES, Workload, competing_servers, variants_of};
use crate::{Preset, Property};
use protocol::synod::{Adoption, Config, Counting, Layout, Proposes};
use protocol::{Cluster, Node, Numbering, Setup, Value};
use sim::World;

/// The safety requirements of *Paxos Made Simple* §2.1 and their supporting invariants.
const PROPERTIES: [Property; 6] = [
    Property::Agreement,
    Property::Validity,
    Property::LearnedIsChosen,
    Property::PromisesKept,
    Property::OneValue,
    Property::SafeProposals,
];

/// The properties for servers that play both roles, with agreement under the names that Helwer's deck uses.
const WITH_SERVERS: [Property; 8] = [
    Property::Consistency,
    Property::Immutability,
    Property::Durability,
    Property::Validity,
    Property::LearnedIsChosen,
    Property::PromisesKept,
    Property::OneValue,
    Property::SafeProposals,
];

pub fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: match config.layout {
            Layout::Apart => &PROPERTIES,
            // Helwer's fourth attempt is about two chosen values, not the unsafe proposal that precedes them.
            Layout::Together if config.adoption == Adoption::Own => &WITH_SERVERS[..WITH_SERVERS.len() - 1],
            Layout::Together => &WITH_SERVERS,
        },
        records_promises: true,
        has_leader: false,
        has_value_goals: true,
        needed_quorum: match (config.switches.proposes, config.switches.counting) {
            (Proposes::AfterQuorum, Counting::Senders) => NeededQuorum::BothPhases,
            _ => NeededQuorum::Phase2,
        },
        livelock: Ok(config),
        reduction: Some(config),
        obsolescence: None,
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
        // Quorum sizes and plain ballots are chosen for particular nodes.
        if self.promise_quorum.or(self.accept_quorum).is_none() && self.numbering != Numbering::Plain {
            let usual = Config::usual(self.key()).expect("a known protocol");
            (config.proposers, config.acceptors, config.learners) =
                (usual.proposers, usual.acceptors, usual.learners);
        }
        Preset::new(Setup::Synod(config))
    }
}

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        let cluster = |acceptors: usize| {
            let mut config = self.clone();
            if self.layout == Layout::Together {
                config.set_servers(&competing_servers(acceptors));
                return Setup::Synod(config);
            }
            (config.acceptors, config.learners) =
                (Config::acceptor_names(acceptors), Config::learner_names(1));
            // Plain ballots are chosen for particular proposers.
            if self.numbering != Numbering::Plain {
                config.proposers = Config::apart(VALUES.len(), acceptors, 1).proposers;
                for (proposer, value) in config.proposers.iter_mut().zip(VALUES) {
                    proposer.wants = Some(Value::new(value));
                    // Only ballots in the same round test how pairs break a tie.
                    proposer.first = 1;
                }
            }
            Setup::Synod(config)
        };
        let has_fixed_quorums = self.promise_quorum.or(self.accept_quorum).is_some();
        if has_fixed_quorums { vec![cluster(self.acceptors.len())] } else { [3, 4, 5].map(cluster).into() }
    }

    fn variants(&self) -> Vec<Setup> {
        let mut base = self.larger_clusters().into_iter().next();
        if let Some(Setup::Synod(config)) = base.as_mut().filter(|_| self.layout == Layout::Apart) {
            config.learners = Config::learner_names(3);
            // Plain ballots must not share a round.
            if self.numbering == Numbering::Pairs {
                config.proposers.iter_mut().zip(1..).for_each(|(proposer, round)| proposer.first = round);
            }
        }
        let changes = [
            "learning=proposer",
            "learning=proposer&learners=none",
            "rejections=answered",
            "numbers=plain&learning=proposer&stride=10",
            "numbers=plain&rejections=answered",
        ];
        variants_of(base.as_ref(), &changes)
    }

    fn commands(&self, _: &World) -> Vec<&'static str> {
        VALUES.into()
    }
}

impl Backlog for Config {
    fn is_outstanding(&self, world: &World) -> bool {
        let wants = |node: &Node| matches!(node, Node::Synod(node) if node.has_value());
        world.ledger().chosen.is_empty() && running(world).any(wants)
    }

    fn completed(&self, _: &Node) -> u32 {
        0
    }

    fn counts_copies(&self) -> bool {
        self.switches.counting == Counting::Messages
    }
}
