//! Experiments that switch off one rule. Each gives the smallest bounds that expose a violation, or states that the
//! change is harmless. `tests/protocol/synod/switches.rs` plays a failing run for each unsafe change and many passing
//! runs for the others.

use super::definitions::experiment::{Experiment, Experiments, Opening, Trouble};
use super::protocols::checks;
use super::{Bounds, Goal};
use protocol::saturating_u32;
use protocol::{SettingError, Setup};
use sim::History;
use std::rc::Rc;

impl Experiments {
    fn of(protocol: &str) -> &'static Self {
        Setup::usual(protocol).map_or(&Self::NONE, |setup| checks(&setup).experiments)
    }
}

impl Experiment {
    /// Returns all experiments, grouped by protocol.
    pub fn all() -> impl Iterator<Item = &'static Experiment> {
        let of = |key: &'static str| {
            Experiments::of(key).list.iter().filter(move |experiment| experiment.construction == key)
        };
        Setup::KEYS.into_iter().flat_map(of)
    }

    /// The catalogue key of the name.
    pub fn name_key(&self) -> String {
        format!("experiment-{}", self.key)
    }

    /// The catalogue key of the explanation.
    pub fn why_key(&self) -> String {
        format!("experiment-why-{}", self.key)
    }

    /// The catalogue key of the citation.
    pub fn source_key(&self) -> String {
        format!("experiment-source-{}", self.key)
    }

    /// The search goal: the expected violation or, for a harmless change, a violation of agreement. `None` means all
    /// properties, which is affordable with one acceptor.
    pub fn goal(&self) -> Option<Goal> {
        let choice = (Experiments::of(self.construction).property)(self);
        self.breaks.map(|damage| damage.property).or(choice).map(Goal::Breaks)
    }

    /// The search bounds that expose the violation. They count proposals per proposer or leader.
    pub fn bounds(&self) -> Bounds {
        let proposers = self.setup().map_or(0, |setup| setup.proposers().count());
        let proposers = saturating_u32(proposers).max(1);
        let small = |number: u32| u8::try_from(number).unwrap_or(u8::MAX);
        let Trouble { proposals, crashes, duplicates } = self.trouble;
        Bounds {
            proposals: small(proposals.div_ceil(proposers)),
            crashes: small(crashes),
            restarts: small(crashes),
            duplicates: small(duplicates),
            timers: self.opening().map_or(0, |opening| opening.timers),
            ..Bounds::default()
        }
    }

    /// Returns the run up to the start of the search. It is empty unless the experiment has a prepared opening, and
    /// [`Self::bounds`] and [`Damage::steps`](super::Damage::steps) count from its end.
    pub fn start(&self) -> Result<History, SettingError> {
        let mut history = History::new(Rc::new(self.setup()?));
        if let Some(opening) = self.opening() {
            (opening.play)(&mut history);
        }
        Ok(history)
    }

    /// Whether the search starts after some prepared steps.
    pub fn has_opening(&self) -> bool {
        self.opening().is_some()
    }

    fn opening(&self) -> Option<&'static Opening> {
        Experiments::of(self.construction).openings.iter().find(|opening| opening.experiment == self.key)
    }

    /// Returns the experiment with this key.
    pub fn named(key: &str) -> Option<&'static Experiment> {
        Self::all().find(|experiment| experiment.key == key)
    }

    /// The cluster with the rule switched off. For single-decree Paxos it is minimal: two proposers, three acceptors
    /// and a learner only if needed.
    pub fn setup(&self) -> Result<Setup, SettingError> {
        let cluster = (Experiments::of(self.construction).cluster)(self);
        let mut setup = cluster.or_else(|| Setup::usual(self.construction)).ok_or(SettingError::Unknown)?;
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
        let usual = Setup::usual(setup.key()).map_or_default(|usual| usual.all_settings());
        // A proposer without a value never proposes.
        let proposers = setup.proposers().count().min(setup.cluster().values().len());
        let proposers = saturating_u32(proposers).max(1);
        // To hide a vote, every acceptor in the intersection of two quorums must lose it.
        let overlap = setup.quorums().map_or(1, |quorums| {
            (quorums.promise + quorums.accept).saturating_sub(quorums.voters.len()).max(1)
        });
        let raise = |bound: &mut u8, least: u32| *bound = u8::try_from(least).unwrap_or(u8::MAX).max(*bound);
        for (key, value) in setup.all_settings().into_iter().filter(|setting| !usual.contains(setting)) {
            // An experiment's last setting is the rule that it tests.
            let tests_rule = |experiment: &&Experiment| experiment.settings.last() == Some(&(key, &value));
            let experiment = checks(setup)
                .experiments
                .list
                .iter()
                .filter(|experiment| experiment.breaks.is_some())
                .find(tests_rule);
            let storage = key.starts_with("keep-").then_some(Trouble::crashing(1));
            if let Some(trouble) = experiment.map(|experiment| experiment.trouble).or(storage) {
                raise(&mut self.proposals, trouble.proposals.div_ceil(proposers));
                let is_acceptor_state =
                    ["keep-promise", "keep-acceptance", "keep-ballot-num", "keep-accepted"].contains(&key);
                let crashes = trouble.crashes * if is_acceptor_state { overlap } else { 1 };
                raise(&mut self.crashes, crashes);
                raise(&mut self.restarts, crashes);
                raise(&mut self.duplicates, trouble.duplicates);
            }
        }
        self
    }
}
