//! Checker support for leader election.

use super::{Checks, HasPreset, Milestone, NeededQuorum, NoLivelock};
use crate::check::{Bounds, Preset, Property};
use crate::protocol::election::{Config, Drives};
use crate::protocol::{Member, Setup};

/// The properties when leaders run Paxos. The others must hold even if the first is violated.
const WITH_PAXOS: [Property; 4] =
    [Property::OneLeader, Property::Consistency, Property::Immutability, Property::Durability];

pub(super) fn checks(config: &Config) -> Checks<'_> {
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
        experiments: &[],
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
