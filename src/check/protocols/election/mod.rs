//! Checker support for leader election.

use super::{Checks, NeededQuorum, NoLivelock};
use crate::check::Property;
use crate::protocol::election::{Config, Drives};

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
        experiments: &[],
    }
}
