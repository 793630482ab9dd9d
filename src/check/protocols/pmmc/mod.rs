//! Checker support for Paxos Made Moderately Complex.

pub(crate) mod abstraction;
pub(crate) mod canonical;
pub(crate) mod experiments;
pub(crate) mod linearizability;

use super::{Checks, NeededQuorum};
use crate::check::Property;
use crate::protocol::Cluster;
use crate::protocol::pmmc::Config;

/// The properties of a replicated log. The first needs clients.
const PROPERTIES: [Property; 8] = [
    Property::Linearizable,
    Property::SlotAgreement,
    Property::LogsAgree,
    Property::PromisesKept,
    Property::OneValue,
    Property::SafeProposals,
    Property::Validity,
    Property::LearnedIsChosen,
];

pub(super) fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: &PROPERTIES[usize::from(config.clients == 0)..],
        records_promises: true,
        has_leader: config.elects(),
        has_value_goals: false,
        needed_quorum: if config.configurations > 1 {
            // Each replica decides for itself which configuration applies.
            NeededQuorum::None
        } else if config.elects_per_slot {
            NeededQuorum::BothPhases
        } else {
            NeededQuorum::Phase2OnceElected
        },
        livelock: Ok(config),
        reduction: Some(config),
        experiments: &[&experiments::LOG_EXPERIMENTS],
    }
}
