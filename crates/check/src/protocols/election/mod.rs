//! Checker support for leader election.

use crate::definitions::experiment::Experiments;
use crate::interface::backlog::{Backlog, running};
use crate::interface::checks::{Checks, HasPreset, Milestone, NoLivelock};
use crate::interface::standstill::NeededQuorum;
use crate::interface::workload::{VALUES, Workload, competing_servers, variants_of};
use crate::{Bounds, Preset, Property};
use protocol::election::{Config, Drives, Process};
use protocol::{Member, Node, Setup};
use sim::World;

/// The properties when leaders run Paxos. The others must hold even if the first is violated.
const WITH_PAXOS: [Property; 9] = [
    Property::OneLeader,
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
        properties: match config.drives {
            Drives::Nothing => &[Property::OneLeader],
            Drives::Paxos => &WITH_PAXOS,
        },
        records_promises: true,
        has_leader: true,
        has_value_goals: false,
        needed_quorum: NeededQuorum::BothPhases,
        livelock: Err(NoLivelock::DrivenByClocks),
        reduction: None,
        obsolescence: None,
        milestone: (config.drives == Drives::Paxos).then_some(Milestone::Choice),
        changes_leader: true,
        preset: config,
        workload: config,
        ballots: None,
        backlog: config,
        experiments: &Experiments::NONE,
    }
}

impl HasPreset for Config {
    fn preset(&self) -> Preset {
        let mut config = self.clone();
        config.paxos.set_servers(&Member::numbered(
            'S',
            3,
            &[None, Some("Withdraw $20"), Some("Deposit $50")],
        ));
        Preset::new(Setup::Election(config)).within(Bounds { timers: 4, ..Bounds::default() })
    }
}

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        let cluster = |count| {
            let mut config = self.clone();
            config.paxos.set_servers(&competing_servers(count));
            Setup::Election(config)
        };
        [4, 5].map(cluster).into()
    }

    fn variants(&self) -> Vec<Setup> {
        variants_of(self.larger_clusters().first(), &["drives=paxos"])
    }

    fn commands(&self, _: &World) -> Vec<&'static str> {
        VALUES.into()
    }
}

impl Backlog for Config {
    fn is_outstanding(&self, world: &World) -> bool {
        let wants = |node: &Node| {
            matches!(node, Node::Election(Process { server: Some(server), .. })
                if server.has_value())
        };
        match self.drives {
            Drives::Nothing => world.leaders().is_empty() && running(world).next().is_some(),
            Drives::Paxos => world.ledger().chosen.is_empty() && running(world).any(wants),
        }
    }

    fn completed(&self, node: &Node) -> u32 {
        (self.drives == Drives::Nothing && node.leads()).into()
    }
}
