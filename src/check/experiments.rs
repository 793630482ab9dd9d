//! What comes of switching a rule off: each rule with the smallest bounds in which something goes wrong, or with the word
//! that nothing does. `tests/protocol/synod/switches.rs` plays a run that goes wrong for each, and many that don't for the others.

use super::protocols::{checks, synod};
use super::{Bounds, EXPERIMENTS, Goal, LOG_EXPERIMENTS, Property};
use crate::protocol::{SettingError, Setup};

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
    pub(super) const fn proposals(proposals: u32) -> Self {
        Trouble { proposals, crashes: 0, duplicates: 0 }
    }

    pub(super) const fn crashing(proposals: u32) -> Self {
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
            "synod" => synod::experiments::cluster(self),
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
        let usual = Setup::usual(setup.key()).map(|usual| usual.all_settings()).unwrap_or_default();
        let proposers = u32::try_from(setup.proposers().count()).unwrap_or(u32::MAX).max(1);
        let raise = |bound: &mut u8, least: u32| *bound = u8::try_from(least).unwrap_or(u8::MAX).max(*bound);
        for (key, value) in setup.all_settings().into_iter().filter(|setting| !usual.contains(setting)) {
            // An experiment's last setting is the rule that it is about.
            let is_about = |experiment: &&Experiment| experiment.settings.last() == Some(&(key, &value));
            let experiment = checks(setup).experiments.iter().filter(|it| it.breaks.is_some()).find(is_about);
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
