//! Checker support for atomic commitment.

pub(crate) mod properties;
mod workload;

use crate::definitions::experiment::Experiments;
use crate::interface::backlog::{Backlog, running};
use crate::interface::checks::{Checks, HasPreset, Milestone, NoLivelock};
use crate::interface::standstill::NeededQuorum;
use crate::{Bounds, Goal, Preset, Property};
use protocol::commit::{Config, Phases};
use protocol::{Member, Node, Setup};
use sim::World;

/// The properties of atomic commitment.
const PROPERTIES: [Property; 3] = [Property::SameDecision, Property::UnanimousCommit, Property::NonBlocking];

pub fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: &PROPERTIES,
        records_promises: false,
        has_leader: false,
        has_value_goals: false,
        needed_quorum: NeededQuorum::None,
        livelock: Err(NoLivelock::OneCoordinator),
        reduction: None,
        obsolescence: None,
        milestone: Some(Milestone::Decision),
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
        let preset = Preset::new(Setup::Commit(Config {
            participants: Member::numbered('P', 2, &[]),
            coordinator: "C".to_owned(),
            ..*self
        }));
        match self.phases {
            Phases::Two => preset.within(Bounds { crashes: 1, timers: 2, ..Bounds::default() }),
            _ => preset
                .within(Bounds { crashes: 1, timers: 3, ..Bounds::default() })
                .seeking(Goal::Breaks(Property::SameDecision)),
        }
    }
}

impl Backlog for Config {
    fn is_outstanding(&self, world: &World) -> bool {
        running(world).any(|node| self.completed(node) == 0)
    }

    fn completed(&self, node: &Node) -> u32 {
        matches!(node, Node::Commit(node) if node.site().outcome().is_some()).into()
    }
}
