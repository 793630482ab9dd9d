//! Each protocol's standard check: a small cluster, and bounds that exercise the protocol's main features.

use super::{BallotSearch, Finder, Goal, Preset, RandomSearch, StandardCheck, checks, properties};
use protocol::Setup;
use sim::{History, NotEnabled, World};
use std::rc::Rc;

impl Preset {
    /// Returns the preset for a cluster's protocol. It keeps the cluster's rules, and allows the faults that changed
    /// rules need.
    pub fn of(setup: &Setup) -> Self {
        let preset = checks(setup).preset.preset();
        Preset {
            bounds: preset.bounds.exercising(&preset.setup),
            sampled: RandomSearch::with_larger(&preset.setup, setup),
            by_ballot: BallotSearch::clusters(setup),
            variants: checks(setup).workload.variants(),
            ..preset
        }
    }

    /// Applies the same change to each of the preset's clusters, and raises the bounds to suit the result.
    pub fn adjusted<E>(self, adjust: impl Fn(&Setup) -> Result<Setup, E>) -> Result<Self, E> {
        let setup = checks(&self.setup).preset.bounded(adjust(&self.setup)?);
        let adjusted = |clusters: &[Setup]| {
            let mut distinct = Vec::new();
            // A change that suits the small cluster may be invalid in a larger one.
            for cluster in clusters.iter().filter_map(|cluster| adjust(cluster).ok()) {
                if !distinct.contains(&cluster) {
                    distinct.push(cluster);
                }
            }
            distinct
        };
        let sampled = adjusted(&self.sampled);
        let by_ballot = adjusted(&self.by_ballot);
        let variants = adjusted(&self.variants);
        let opening = checks(&setup).preset.opening().unwrap_or(self.opening);
        let bounds = self.bounds.exercising(&setup);
        Ok(Preset { setup, opening, bounds, goal: self.goal, sampled, by_ballot, variants })
    }

    /// Creates all parts of the standard check, with the default seed and number of runs.
    pub fn check(&self) -> Result<StandardCheck, NotEnabled> {
        let exhaustive = Finder::new(World::clone(self.start()?.world()), self.bounds, self.goals());
        let roots = RandomSearch::roots(&self.sampled);
        let random = RandomSearch::new(roots, &[], RandomSearch::SEED, StandardCheck::RUNS)
            .with_progress_checks()
            .with_variants(&self.variants, &[]);
        Ok(StandardCheck::new(exhaustive, random).with_ballot_search(BallotSearch::new(&self.by_ballot, &[])))
    }

    /// The goals to search for.
    pub fn goals(&self) -> Vec<Goal> {
        let all = || properties(&self.setup).iter().copied().map(Goal::Breaks).collect();
        self.goal.clone().map_or_else(all, |goal| vec![goal])
    }

    /// Returns the run up to the start of the search. Fails only if the cluster or the opening has been changed.
    pub fn start(&self) -> Result<History, NotEnabled> {
        let mut history = History::new(Rc::new(self.setup.clone()));
        for event in &self.opening {
            history.act(event)?;
        }
        Ok(history)
    }
}
