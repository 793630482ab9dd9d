//! Checker support for the replicated bank account.

use crate::definitions::experiment::Experiments;
use crate::interface::backlog::{Backlog, has_laggard, running};
use crate::interface::checks::{Checks, HasPreset, Milestone, NoLivelock};
use crate::interface::standstill::NeededQuorum;
use crate::interface::workload::Workload;
use crate::{Preset, Property};
use protocol::bank::Config;
use protocol::{MessageKind, Node, Sequence, Setup};
use sim::World;

pub fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: &[Property::SameState],
        records_promises: false,
        has_leader: false,
        has_value_goals: false,
        needed_quorum: NeededQuorum::None,
        livelock: Err(NoLivelock::FixedOrder),
        reduction: None,
        obsolescence: None,
        milestone: Some(Milestone::Execution),
        changes_leader: false,
        preset: config,
        workload: config,
        ballots: None,
        backlog: config,
        experiments: &Experiments::NONE,
    }
}

impl HasPreset for Config {
    fn preset(&self) -> Preset {
        Preset::new(Setup::Bank(Config { replicas: 3, balance: 100, ..*self }))
            .requesting(&[(1, "Withdraw $120"), (2, "Deposit $50")])
    }
}

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        [4, 5].map(|replicas| Setup::Bank(Config { replicas, ..*self })).into()
    }

    fn commands(&self, _: &World) -> Vec<&'static str> {
        vec!["Withdraw $120", "Deposit $50"]
    }
}

impl Backlog for Config {
    fn is_outstanding(&self, world: &World) -> bool {
        let waits_at_gap = |node: &Node| {
            matches!(node, Node::Bank(server)
                if server.entries.iter().flatten().count() > server.executed.len() as usize)
        };
        has_laggard(world)
            || running(world).any(waits_at_gap)
            || world.in_flight().iter().any(|packet| packet.message.kind() == MessageKind::Forward)
    }

    fn completed(&self, node: &Node) -> u32 {
        node.executed().map_or(0, Sequence::len)
    }
}
