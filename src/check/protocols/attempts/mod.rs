//! Checker support for the attempts without ballots.

pub(crate) mod canonical;

use super::{Checks, NeededQuorum};
use crate::check::Property;
use crate::protocol::attempts::Config;

/// Helwer's requirements (slide 9).
pub(super) const REQUIREMENTS: [Property; 3] =
    [Property::Consistency, Property::Immutability, Property::Durability];

pub(super) fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: &REQUIREMENTS,
        records_promises: false,
        has_leader: false,
        has_value_goals: true,
        needed_quorum: NeededQuorum::BothPhases,
        livelock: Ok(config),
        reduction: None,
        experiments: &[],
    }
}
