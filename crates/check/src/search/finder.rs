//! Picks the strongest search that is sound for the goals: the protocol's state abstraction, else partial-order
//! reduction, else the full search. If a goal is reachable, all three find a shortest run to it.

use super::coverage::Coverage;
use super::engine::Search;
use super::outcome::{Limit, Outcome, SearchProgress};
use super::partial_order::PartialOrderSearch;
use super::reduced::AbstractSearch;
use super::strategy::Strategy;
use crate::interface::abstraction::Reduction;
use crate::{Bounds, Goal, Spent, checks};
use sim::World;
use std::rc::Rc;

/// Runs the reduced search where it is sound, and the full search otherwise.
pub enum Finder {
    /// The reduced search.
    Brief(Box<ReducedSearch>),
    /// The full search.
    Whole(Box<Search>),
}

impl Finder {
    /// Starts a search from `root` for any of these goals.
    pub fn new(root: World, bounds: Bounds, goals: Vec<Goal>) -> Self {
        Self::after(Spent::default(), root, bounds, goals)
    }

    /// Like [`Self::new`], with part of the budget already spent.
    pub fn after(spent: Spent, root: World, bounds: Bounds, goals: Vec<Goal>) -> Self {
        match reduction(&root, &bounds, &goals) {
            Some(reduction) => {
                Self::reduced(AbstractSearch::new(reduction, spent, root, bounds, goals), &bounds)
            }
            None => Self::without_abstraction(spent, root, bounds, goals),
        }
    }

    /// Like [`Self::after`], but ignores the protocol's state abstraction.
    pub(super) fn without_abstraction(spent: Spent, root: World, bounds: Bounds, goals: Vec<Goal>) -> Self {
        if PartialOrderSearch::supports(&goals) {
            Self::reduced(PartialOrderSearch::new(spent, root, bounds, goals), &bounds)
        } else {
            Finder::Whole(Box::new(Search::after(spent, root, bounds, goals)))
        }
    }

    fn reduced(strategy: impl Strategy + 'static, bounds: &Bounds) -> Self {
        Finder::Brief(Box::new(ReducedSearch {
            strategy: Box::new(strategy),
            bytes_max: u64::from(bounds.memory) << 20,
            outcome: None,
        }))
    }

    /// The coverage of the explored runs, or `None` in a livelock search.
    pub fn coverage(&self) -> Option<Coverage> {
        match self {
            Finder::Brief(search) => Some(search.strategy.coverage()),
            Finder::Whole(search) => search.coverage(),
        }
    }

    /// Whether the reduced search is sound for this root, bounds and goals.
    pub fn is_reduced(root: &World, bounds: &Bounds, goals: &[Goal]) -> bool {
        PartialOrderSearch::supports(goals) || reduction(root, bounds, goals).is_some()
    }

    /// Expands up to this many states. Returns the outcome if the search has ended.
    pub fn advance(&mut self, states: u32) -> Option<&Outcome> {
        match self {
            Finder::Brief(search) => search.advance(states),
            Finder::Whole(search) => search.advance(states),
        }
    }

    /// Runs the search to completion.
    pub fn run(mut self) -> (Outcome, SearchProgress) {
        const SLICE: u32 = 1_000;
        while self.advance(SLICE).is_none() {}
        (self.outcome().cloned().unwrap_or(Outcome::Complete), self.progress())
    }

    /// The outcome, if the search has ended.
    pub fn outcome(&self) -> Option<&Outcome> {
        match self {
            Finder::Brief(search) => search.outcome.as_ref(),
            Finder::Whole(search) => search.outcome(),
        }
    }

    /// The statistics so far.
    pub fn progress(&self) -> SearchProgress {
        match self {
            Finder::Brief(search) => search.progress(),
            Finder::Whole(search) => search.progress(),
        }
    }
}

/// A search that skips states without changing the verdict or the length of the shortest run.
pub struct ReducedSearch {
    strategy: Box<dyn Strategy>,
    bytes_max: u64,
    outcome: Option<Outcome>,
}

impl ReducedSearch {
    fn advance(&mut self, states: u32) -> Option<&Outcome> {
        if self.outcome.is_none() {
            self.outcome = (0..states).find_map(|_| self.strategy.step()).or_else(|| {
                (self.strategy.progress().bytes > self.bytes_max).then_some(Outcome::Stopped(Limit::Memory))
            });
        }
        self.outcome.as_ref()
    }

    fn progress(&self) -> SearchProgress {
        let progress = self.strategy.progress();
        SearchProgress { frontier: if self.outcome.is_some() { 0 } else { progress.frontier }, ..progress }
    }
}

/// Returns the protocol's state abstraction, if one is sound for this search.
fn reduction(root: &World, bounds: &Bounds, goals: &[Goal]) -> Option<Rc<dyn Reduction>> {
    checks(root.setup()).reduction.filter(|_| !root.has_lost_disk())?.reduction(root, bounds, goals)
}
