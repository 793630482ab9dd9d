//! Checker support for the replicated bank account.

use super::{Checks, NeededQuorum, NoLivelock};
use crate::check::Property;
use crate::protocol::bank::Config;

pub(super) fn checks(_: &Config) -> Checks<'_> {
    Checks {
        properties: &[Property::SameState],
        records_promises: false,
        has_leader: false,
        has_value_goals: false,
        needed_quorum: NeededQuorum::None,
        livelock: Err(NoLivelock::GivenOrder),
        reduction: None,
        experiments: &[],
    }
}
