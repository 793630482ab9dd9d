//! Checker support for atomic commitment.

pub(crate) mod properties;
mod workload;

use super::{Checks, HasPreset, Milestone, NeededQuorum, NoLivelock};
use crate::check::{Bounds, Goal, Preset, Property};
use crate::protocol::commit::{Config, Phases};
use crate::protocol::{Member, Setup};

/// The properties of atomic commitment.
const PROPERTIES: [Property; 3] = [Property::SameDecision, Property::UnanimousCommit, Property::NonBlocking];

pub(super) fn checks(config: &Config) -> Checks<'_> {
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
        experiments: &[],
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
            Phases::Three | Phases::ThreeWithTermination => preset
                .within(Bounds { crashes: 1, timers: 3, ..Bounds::default() })
                .seeking(Goal::Breaks(Property::SameDecision)),
        }
    }
}
