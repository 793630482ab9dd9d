//! What comes of switching a rule off: each rule with the smallest bounds in which something goes wrong, or with the word
//! that nothing does. `tests/protocol/synod/switches.rs` plays a run that goes wrong for each, and many that don't for the others.

use super::{Bounds, Goal, Property};
use crate::protocol::synod::Config;
use crate::protocol::{Numbering, SettingError, Setup};

/// A rule switched off, and what comes of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Experiment {
    /// Its key, in addresses and in the text catalogue.
    pub key: &'static str,
    /// The construction, by its key.
    pub construction: &'static str,
    /// What is set of its usual cluster, in words: key and value.
    pub settings: &'static [(&'static str, &'static str)],
    /// Whether proposers use bare numbers and all begin at 1, so that they share them.
    pub shares_numbers: bool,
    /// What may happen at most in a search, so that it finds what goes wrong.
    pub trouble: Trouble,
    /// What breaks; nothing if the switch is harmless.
    pub breaks: Option<Damage>,
}

/// What breaks, as the search finds it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Damage {
    /// The property.
    pub property: Property,
    /// After how many steps at the earliest: `tests/check/experiments.rs` and `tests/check/pmmc_experiments.rs` have it found again.
    pub steps: u32,
}

/// What may happen at most. Messages may always be left in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// How many times a proposer may prepare, all together.
    pub proposals: u32,
    /// How many nodes may crash, each restarting at most once for it.
    pub crashes: u32,
    /// How many messages may be duplicated.
    pub duplicates: u32,
}

impl Trouble {
    const fn proposals(proposals: u32) -> Self {
        Trouble { proposals, crashes: 0, duplicates: 0 }
    }

    const fn crashing(proposals: u32) -> Self {
        Trouble { proposals, crashes: 1, duplicates: 0 }
    }
}

impl Experiment {
    /// The key of its name in the text catalogue.
    pub fn name_key(&self) -> String {
        format!("experiment-{}", self.key)
    }

    /// The key of the sentence why it goes wrong, or why it does not.
    pub fn why_key(&self) -> String {
        format!("experiment-why-{}", self.key)
    }

    /// The key of where that is from.
    pub fn source_key(&self) -> String {
        format!("experiment-source-{}", self.key)
    }

    /// What is looked for in that search: what breaks; of a harmless one, two chosen values, or two commands in a slot. With
    /// one acceptor there is time for every property, which is none here.
    pub fn goal(&self) -> Option<Goal> {
        let choice = match self.construction {
            "synod" => Some(Property::Agreement),
            _ if self.settings.contains(&("acceptors", "1")) => None,
            _ => Some(Property::SlotAgreement),
        };
        self.breaks.map(|damage| damage.property).or(choice).map(Goal::Breaks)
    }

    /// The bounds of a search that finds what goes wrong: proposals are counted for each proposer or leader there.
    pub fn bounds(&self) -> Bounds {
        let proposers = self.setup().map_or(0, |setup| setup.proposers().count());
        let proposers = u32::try_from(proposers).unwrap_or(u32::MAX).max(1);
        let small = |number: u32| u8::try_from(number).unwrap_or(u8::MAX);
        let Trouble { proposals, crashes, duplicates } = self.trouble;
        Bounds {
            proposals: small(proposals.div_ceil(proposers)),
            crashes: small(crashes),
            restarts: small(crashes),
            duplicates: small(duplicates),
            ..Bounds::default()
        }
    }

    /// The experiment with this key.
    pub fn named(key: &str) -> Option<&'static Experiment> {
        EXPERIMENTS.iter().chain(&LOG_EXPERIMENTS).find(|experiment| experiment.key == key)
    }

    /// Its cluster, with the rule switched off. Of Paxos the smallest that shows it: two proposers, three acceptors, and a
    /// learner only where something is to be learned.
    pub fn setup(&self) -> Result<Setup, SettingError> {
        let mut setup = match self.construction {
            "synod" => {
                let is_learned = |damage: Damage| damage.property == Property::LearnedIsChosen;
                let learners = usize::from(self.breaks.is_some_and(is_learned));
                let mut config = Config::apart(2, 3, learners);
                if self.shares_numbers {
                    config.numbering = Numbering::Plain;
                    config.proposers.iter_mut().for_each(|proposer| proposer.first = 1);
                }
                Setup::Synod(config)
            }
            key => Setup::usual(key).ok_or(SettingError::Unknown)?,
        };
        for (key, value) in self.settings {
            setup.cluster_mut().set(key, value)?;
        }
        Ok(setup)
    }
}

impl Bounds {
    /// Raises the bounds so that every rule that is switched off in `setup` can make a difference.
    #[must_use]
    pub fn exercising(mut self, setup: &Setup) -> Bounds {
        let family = if matches!(setup, Setup::Synod(_)) { "synod" } else { setup.key() };
        let usual = Setup::usual(setup.key()).map(|usual| usual.all_settings()).unwrap_or_default();
        let proposers = u32::try_from(setup.proposers().count()).unwrap_or(u32::MAX).max(1);
        let raise = |bound: &mut u8, least: u32| *bound = u8::try_from(least).unwrap_or(u8::MAX).max(*bound);
        for (key, value) in setup.all_settings().into_iter().filter(|setting| !usual.contains(setting)) {
            // An experiment's last setting is the rule that it is about.
            let is_about = |experiment: &&Experiment| {
                experiment.construction == family && experiment.settings.last() == Some(&(key, &value))
            };
            let experiment =
                EXPERIMENTS.iter().chain(&LOG_EXPERIMENTS).filter(|it| it.breaks.is_some()).find(is_about);
            let storage = key.starts_with("keep-").then_some(Trouble::crashing(1));
            if let Some(trouble) = experiment.map(|experiment| experiment.trouble).or(storage) {
                raise(&mut self.proposals, trouble.proposals.div_ceil(proposers));
                raise(&mut self.crashes, trouble.crashes);
                raise(&mut self.restarts, trouble.crashes);
                raise(&mut self.duplicates, trouble.duplicates);
            }
        }
        self
    }
}

const fn synod(
    key: &'static str,
    settings: &'static [(&'static str, &'static str)],
    trouble: Trouble,
    breaks: Option<Damage>,
) -> Experiment {
    Experiment { key, construction: "synod", settings, shares_numbers: false, trouble, breaks }
}

/// Two values are chosen, after so many steps at the earliest.
const fn two_chosen(steps: u32) -> Damage {
    Damage { property: Property::Agreement, steps }
}

/// All experiments: what goes wrong first, then what is harmless.
pub const EXPERIMENTS: [Experiment; 21] = [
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

/// Two replicas whose commands compete for a slot, and no clients; and as few acceptors and leaders as show what goes wrong.
macro_rules! logged {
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

/// Two commands are chosen for a slot.
const fn slot_twice(steps: u32) -> Damage {
    Damage { property: Property::SlotAgreement, steps }
}

/// The same of Paxos Made Moderately Complex. Impatient scouts, and the first or the most frequent pvalue, take three acceptors
/// to go wrong, as the usual cluster has; the pvalues also take a third leader, since nobody need be preempted then.
pub const LOG_EXPERIMENTS: [Experiment; 18] = [
    logged!(
        "no-ballot-check",
        [("acceptors", "1"), ("accept", "any")],
        Trouble::proposals(2),
        Some(slot_twice(12))
    ),
    logged!(
        "own-proposals",
        [("acceptors", "1"), ("adoption", "own")],
        Trouble::proposals(2),
        Some(slot_twice(12))
    ),
    logged!(
        "first-pvalue",
        [("leaders", "3"), ("adoption", "first")],
        Trouble::proposals(3),
        Some(slot_twice(23))
    ),
    logged!(
        "most-frequent-pvalue",
        [("leaders", "3"), ("adoption", "most-frequent")],
        Trouble::proposals(3),
        Some(slot_twice(23))
    ),
    logged!(
        "one-less",
        [("acceptors", "2"), ("quorum", "one-less")],
        Trouble::proposals(2),
        Some(slot_twice(12))
    ),
    logged!("impatient-scouts", [("waits", "no")], Trouble::proposals(2), Some(slot_twice(14))),
    logged!(
        "any-answer",
        [("acceptors", "1"), ("answers", "any")],
        Trouble::proposals(2),
        Some(Damage { property: Property::LogsAgree, steps: 16 })
    ),
    logged!(
        "forgotten-pvalues",
        [("acceptors", "1"), ("keep-accepted", "no")],
        Trouble::crashing(2),
        Some(slot_twice(14))
    ),
    logged!(
        "forgotten-ballot",
        [("acceptors", "1"), ("accept", "at-least"), ("keep-ballot-num", "no")],
        Trouble::crashing(2),
        Some(slot_twice(14))
    ),
    logged!(
        "ballot-again",
        [("acceptors", "1"), ("leaders", "1"), ("keep-leader-ballot", "no")],
        Trouble::crashing(2),
        Some(Damage { property: Property::OneValue, steps: 12 })
    ),
    logged!(
        "lower-ballots",
        [("acceptors", "1"), ("accept", "at-least"), ("ballots", "every")],
        Trouble::proposals(2),
        Some(slot_twice(12))
    ),
    logged!(
        "log-quorums-apart",
        [("promise-quorum", "2"), ("accept-quorum", "1")],
        Trouble::proposals(2),
        Some(slot_twice(16))
    ),
    logged!(
        "equal-commands",
        [("replicas", "1"), ("acceptors", "2"), ("answers", "command")],
        Trouble::proposals(2),
        Some(Damage { property: Property::LearnedIsChosen, steps: 16 })
    ),
    logged!("accept-at-least", [("acceptors", "1"), ("accept", "at-least")], Trouble::proposals(2), None),
    logged!("latest-pvalues", [("acceptors", "1"), ("pvalues", "latest")], Trouble::proposals(2), None),
    logged!("log-read-all", [("promise-quorum", "3"), ("accept-quorum", "1")], Trouble::proposals(2), None),
    logged!(
        "log-collect",
        [("acceptors", "1"), ("leaders", "1"), ("collect", "yes")],
        Trouble::proposals(2),
        None
    ),
    logged!("every-slot", [("acceptors", "1"), ("phase-1", "every-slot")], Trouble::proposals(2), None),
];
