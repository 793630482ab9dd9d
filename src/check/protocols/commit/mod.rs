//! Checker support for atomic commitment.

pub(crate) mod properties;

use super::{Checks, NeededQuorum, NoLivelock};
use crate::check::Property;
use crate::protocol::commit::Config;

/// The properties of atomic commitment.
const PROPERTIES: [Property; 3] = [Property::SameDecision, Property::UnanimousCommit, Property::NonBlocking];

pub(super) fn checks(_: &Config) -> Checks<'_> {
    Checks {
        properties: &PROPERTIES,
        records_promises: false,
        has_leader: false,
        has_value_goals: false,
        needed_quorum: NeededQuorum::None,
        livelock: Err(NoLivelock::OneCoordinator),
        reduction: None,
        experiments: &[],
    }
}
