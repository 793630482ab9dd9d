//! Checker support for the attempts without ballots.

pub(crate) mod canonical;

use crate::definitions::experiment::Experiments;
use crate::interface::backlog::{Backlog, running};
use crate::interface::checks::{Checks, HasPreset, Milestone};
use crate::interface::standstill::NeededQuorum;
use crate::interface::workload::{VALUES, Workload, competing_servers};
use crate::{Bounds, Preset, Property};
use protocol::attempts::{Attempt, Config};
use protocol::{Cluster, Node, Setup};
use sim::World;

/// Helwer's requirements (slide 9).
const REQUIREMENTS: [Property; 3] = [Property::Consistency, Property::Immutability, Property::Durability];

pub fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: &REQUIREMENTS,
        records_promises: false,
        has_leader: false,
        has_value_goals: true,
        needed_quorum: NeededQuorum::BothPhases,
        livelock: Ok(config),
        reduction: None,
        obsolescence: None,
        milestone: Some(Milestone::Choice),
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
        let preset = Preset::new(Setup::usual(self.key()).expect("a known protocol"));
        match self.attempt {
            Attempt::First => preset.within(Bounds { crashes: 1, ..Bounds::default() }),
            Attempt::Every | Attempt::Check => preset,
        }
    }
}

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        [4, 5]
            .map(|count| Setup::Attempt(Config { servers: competing_servers(count), ..self.clone() }))
            .into()
    }

    fn commands(&self, _: &World) -> Vec<&'static str> {
        VALUES.into()
    }
}

impl Backlog for Config {
    fn is_outstanding(&self, world: &World) -> bool {
        let wants = |node: &Node| matches!(node, Node::Attempt(server) if server.wants.is_some());
        world.ledger().chosen.is_empty() && running(world).any(wants)
    }

    fn completed(&self, _: &Node) -> u32 {
        0
    }
}
