//! Checker support for Paxos Made Moderately Complex.

pub(crate) mod abstraction;
pub(crate) mod canonical;
pub(crate) mod experiments;
pub(crate) mod linearizability;
mod obsolescence;
mod workload;

use super::{Checks, HasPreset, Milestone, NeededQuorum};
use crate::check::{Preset, Property};
use crate::protocol::pmmc::{Config, ElectionPolicy};
use crate::protocol::{Cluster, Setup};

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
        obsolescence: Some(config),
        milestone: Some(Milestone::Choice),
        changes_leader: true,
        preset: config,
        workload: config,
        experiments: &[&experiments::LOG_EXPERIMENTS],
    }
}

impl HasPreset for Config {
    fn preset(&self) -> Preset {
        let mut config = self.clone();
        // Without clients, each replica receives one command of its own.
        (config.replicas, config.leaders, config.clients, config.configurations) = (2, 2, 0, 1);
        config.office = ElectionPolicy::ByHand;
        if self.promise_quorum.or(self.accept_quorum).is_none() {
            config.acceptors = 3;
        }
        Preset::new(Setup::Pmmc(config))
    }
}
