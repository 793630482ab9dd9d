//! Checker support for the ladder to Multi-Paxos.

pub(crate) mod canonical;

use super::{Checks, NeededQuorum, NoLivelock};
use crate::check::Property;
use crate::protocol::Cluster;
use crate::protocol::ladder::{Config, Rung};

/// The ladder's properties. The first needs clients. The last four apply once promises report accepted values; on lower
/// rungs a new leader cannot know those values.
const PROPERTIES: [Property; 6] = [
    Property::ClientsAgree,
    Property::ServersAgree,
    Property::OneValue,
    Property::SafeProposals,
    Property::Validity,
    Property::ExecutedIsChosen,
];

pub(super) fn checks(config: &Config) -> Checks<'_> {
    let has_quorums = config.quorums().is_some();
    let first = usize::from(config.clients == 0);
    let end = if has_quorums && config.rung >= Rung::LeaderChange { PROPERTIES.len() } else { 2 };
    Checks {
        properties: &PROPERTIES[first..end],
        records_promises: false,
        has_leader: true,
        has_value_goals: false,
        needed_quorum: NeededQuorum::BothPhases,
        livelock: if has_quorums { Ok(config) } else { Err(NoLivelock::NoQuorums) },
        reduction: None,
        experiments: &[],
    }
}
