//! What the checker knows about the ladder to Multi-Paxos.

pub(crate) mod canonical;

use super::{Checks, NeededQuorum, NoLivelock};
use crate::check::Property;
use crate::protocol::Cluster;
use crate::protocol::ladder::{Config, Rung};

/// What is demanded of servers that tell clients their state; the first of it only if there are clients, the last four from
/// the rung on where promises tell what was accepted. Below, a new leader knows nothing of it, and is not asked to mind it.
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
