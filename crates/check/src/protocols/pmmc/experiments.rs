//! Paxos Made Moderately Complex with one rule changed.

use crate::definitions::experiment::Experiments;
use crate::{Damage, Experiment, Property, Trouble};

pub(crate) const EXPERIMENTS: Experiments = Experiments {
    list: &LOG_EXPERIMENTS,
    // With one acceptor, checking all properties is affordable.
    property: |experiment| {
        (!experiment.settings.contains(&("acceptors", "1"))).then_some(Property::SlotAgreement)
    },
    ..Experiments::NONE
};

/// Builds an experiment with two replicas competing for a slot and no clients. Each uses the fewest acceptors and
/// leaders that expose the violation.
macro_rules! pmmc_experiment {
    ($key:literal, [$($setting:expr),*], $trouble:expr, $breaks:expr) => {
        Experiment {
            key: $key,
            construction: "pmmc",
            settings: &[("clients", "0"), ("application", "none"), $($setting),*],
            shares_numbers: false,
            trouble: $trouble,
            breaks: $breaks,
        }
    };
}

/// Returns a violation in which two commands are chosen for a slot.
const fn slot_twice(steps: u32) -> Damage {
    Damage { property: Property::SlotAgreement, steps }
}

/// The experiments for Paxos Made Moderately Complex. Impatient scouts and adopting the first or most frequent pvalue
/// need the default three acceptors to fail. The pvalue bugs also use a third leader, to avoid needing a preemption.
pub const LOG_EXPERIMENTS: [Experiment; 18] = [
    pmmc_experiment!(
        "no-ballot-check",
        [("acceptors", "1"), ("accept", "any")],
        Trouble::proposals(2),
        Some(slot_twice(12))
    ),
    pmmc_experiment!(
        "own-proposals",
        [("acceptors", "1"), ("adoption", "own")],
        Trouble::proposals(2),
        Some(slot_twice(12))
    ),
    pmmc_experiment!(
        "first-pvalue",
        [("leaders", "3"), ("adoption", "first")],
        Trouble::proposals(3),
        Some(slot_twice(23))
    ),
    pmmc_experiment!(
        "most-frequent-pvalue",
        [("leaders", "3"), ("adoption", "most-frequent")],
        Trouble::proposals(3),
        Some(slot_twice(23))
    ),
    pmmc_experiment!(
        "one-less",
        [("acceptors", "2"), ("quorum", "one-less")],
        Trouble::proposals(2),
        Some(slot_twice(12))
    ),
    pmmc_experiment!("impatient-scouts", [("waits", "no")], Trouble::proposals(2), Some(slot_twice(14))),
    pmmc_experiment!(
        "any-answer",
        [("acceptors", "1"), ("answers", "any")],
        Trouble::proposals(2),
        Some(Damage { property: Property::LogsAgree, steps: 16 })
    ),
    pmmc_experiment!(
        "forgotten-pvalues",
        [("acceptors", "1"), ("keep-accepted", "no")],
        Trouble::crashing(2),
        Some(slot_twice(14))
    ),
    pmmc_experiment!(
        "forgotten-ballot",
        [("acceptors", "1"), ("accept", "at-least"), ("keep-ballot-num", "no")],
        Trouble::crashing(2),
        Some(slot_twice(14))
    ),
    pmmc_experiment!(
        "ballot-again",
        [("acceptors", "1"), ("leaders", "1"), ("keep-leader-ballot", "no")],
        Trouble::crashing(2),
        Some(Damage { property: Property::OneValue, steps: 12 })
    ),
    pmmc_experiment!(
        "lower-ballots",
        [("acceptors", "1"), ("accept", "at-least"), ("ballots", "every")],
        Trouble::proposals(2),
        Some(slot_twice(12))
    ),
    pmmc_experiment!(
        "log-quorums-apart",
        [("promise-quorum", "2"), ("accept-quorum", "1")],
        Trouble::proposals(2),
        Some(slot_twice(16))
    ),
    pmmc_experiment!(
        "equal-commands",
        [("replicas", "1"), ("acceptors", "2"), ("answers", "command")],
        Trouble::proposals(2),
        Some(Damage { property: Property::LearnedIsChosen, steps: 16 })
    ),
    pmmc_experiment!(
        "accept-at-least",
        [("acceptors", "1"), ("accept", "at-least")],
        Trouble::proposals(2),
        None
    ),
    pmmc_experiment!(
        "latest-pvalues",
        [("acceptors", "1"), ("pvalues", "latest")],
        Trouble::proposals(2),
        None
    ),
    pmmc_experiment!(
        "log-read-all",
        [("promise-quorum", "3"), ("accept-quorum", "1")],
        Trouble::proposals(2),
        None
    ),
    pmmc_experiment!(
        "log-collect",
        [("acceptors", "1"), ("leaders", "1"), ("collect", "yes")],
        Trouble::proposals(2),
        None
    ),
    pmmc_experiment!(
        "every-slot",
        [("acceptors", "1"), ("phase-1", "every-slot")],
        Trouble::proposals(2),
        None
    ),
];
