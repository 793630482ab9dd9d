//! Checker support for single-decree Paxos.

pub(crate) mod abstraction;
pub(crate) mod canonical;
pub(crate) mod choosable;
pub(crate) mod experiments;
pub(crate) mod idle;
pub(crate) mod pending;
pub(crate) mod reach;
pub(crate) mod refinement;

use super::{Checks, NeededQuorum};
use crate::check::Property;
use crate::protocol::synod::{Config, Layout};

/// The safety requirements of *Paxos Made Simple* §2.1 and their supporting invariants.
const PROPERTIES: [Property; 6] = [
    Property::Agreement,
    Property::Validity,
    Property::LearnedIsChosen,
    Property::PromisesKept,
    Property::OneValue,
    Property::SafeProposals,
];

pub(super) fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: match config.layout {
            Layout::Apart => &PROPERTIES,
            Layout::Together => &super::attempts::REQUIREMENTS,
        },
        records_promises: true,
        has_leader: false,
        has_value_goals: true,
        needed_quorum: NeededQuorum::BothPhases,
        livelock: Ok(config),
        reduction: Some(config),
        experiments: &[&experiments::MISCOUNTS, &experiments::EXPERIMENTS],
    }
}
