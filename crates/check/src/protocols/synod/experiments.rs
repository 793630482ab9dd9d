//! Single-decree Paxos with one rule changed.

use crate::definitions::experiment::Experiments;
use crate::{Damage, Experiment, Property, Trouble};
use protocol::synod::Config;
use protocol::{Numbering, Setup};

pub(crate) const EXPERIMENTS: Experiments = Experiments {
    list: &LIST,
    cluster: |experiment| Some(cluster(experiment)),
    property: |_| Some(Property::Agreement),
    ..Experiments::NONE
};

const fn synod(
    key: &'static str,
    settings: &'static [(&'static str, &'static str)],
    trouble: Trouble,
    breaks: Option<Damage>,
) -> Experiment {
    Experiment { key, construction: "synod", settings, shares_numbers: false, trouble, breaks }
}

/// Returns a violation in which two values are chosen, with the length of its shortest run.
const fn two_chosen(steps: u32) -> Damage {
    Damage { property: Property::Agreement, steps }
}

/// The single-decree experiments: unsafe changes first, then harmless ones.
pub(crate) const LIST: [Experiment; 24] = [
    synod("stale-promise", &[("counting", "stale")], Trouble::proposals(3), Some(two_chosen(17))),
    synod(
        "duplicate-counted",
        &[("counting", "messages")],
        Trouble { proposals: 2, crashes: 0, duplicates: 1 },
        Some(two_chosen(16)),
    ),
    synod(
        "first-vote",
        &[("learns", "first-vote")],
        Trouble::proposals(1),
        Some(Damage { property: Property::LearnedIsChosen, steps: 8 }),
    ),
    synod("without-promises", &[("promises", "none")], Trouble::proposals(2), Some(two_chosen(16))),
    synod(
        "accept-below-promise",
        &[("promises", "prepare-only")],
        Trouble::proposals(2),
        Some(two_chosen(16)),
    ),
    synod("without-adopting", &[("adoption", "own")], Trouble::proposals(2), Some(two_chosen(16))),
    synod("adopt-first", &[("adoption", "first")], Trouble::proposals(3), Some(two_chosen(23))),
    synod(
        "adopt-most-frequent",
        &[("adoption", "most-frequent")],
        Trouble::proposals(3),
        Some(two_chosen(23)),
    ),
    synod(
        "minority-quorums",
        &[("promise-quorum", "1"), ("accept-quorum", "1")],
        Trouble::proposals(2),
        Some(two_chosen(10)),
    ),
    synod(
        "quorums-apart",
        &[("promise-quorum", "2"), ("accept-quorum", "1")],
        Trouble::proposals(2),
        Some(two_chosen(14)),
    ),
    Experiment {
        shares_numbers: true,
        ..synod("shared-numbers", &[("repeats", "promised")], Trouble::proposals(2), Some(two_chosen(16)))
    },
    synod(
        "forgotten-number",
        &[("keep-number", "no")],
        Trouble { proposals: 3, crashes: 1, duplicates: 1 },
        Some(two_chosen(25)),
    ),
    synod("forgotten-promise", &[("keep-promise", "no")], Trouble::crashing(2), Some(two_chosen(18))),
    synod("forgotten-acceptance", &[("keep-acceptance", "no")], Trouble::crashing(2), Some(two_chosen(18))),
    synod(
        "equal-values",
        &[("choice", "values")],
        Trouble::proposals(2),
        Some(Damage { property: Property::LearnedIsChosen, steps: 16 }),
    ),
    synod("without-waiting", &[("waits", "no")], Trouble::proposals(2), Some(two_chosen(8))),
    synod("report-the-last", &[("accepting", "keeps-last")], Trouble::proposals(3), Some(two_chosen(23))),
    synod("report-the-highest", &[("accepting", "keeps-highest")], Trouble::proposals(3), None),
    synod("promise-again", &[("repeats", "promised")], Trouble::proposals(3), None),
    synod("answer-refusals", &[("rejections", "answered")], Trouble::proposals(3), None),
    synod(
        "read-all-write-one",
        &[("promise-quorum", "3"), ("accept-quorum", "1")],
        Trouble::proposals(3),
        None,
    ),
    synod(
        "read-one-write-all",
        &[("promise-quorum", "1"), ("accept-quorum", "3")],
        Trouble::proposals(3),
        None,
    ),
    Experiment { shares_numbers: true, ..synod("shared-refused", &[], Trouble::proposals(3), None) },
    synod("forgotten-unrepeated", &[("keep-number", "no")], Trouble::crashing(3), None),
];

/// Returns a cluster of two proposers and three acceptors, with a learner only if the experiment concerns learning.
fn cluster(experiment: &Experiment) -> Setup {
    let has_learner = experiment.breaks.is_some_and(|damage| damage.property == Property::LearnedIsChosen);
    let mut config = Config::apart(2, 3, has_learner.into());
    if experiment.shares_numbers {
        config.numbering = Numbering::Plain;
        config.proposers.iter_mut().for_each(|proposer| proposer.first = 1);
    }
    Setup::Synod(config)
}
