//! The standard check: an exhaustive search of a small cluster, and then a random search of larger ones.

use super::{Counterexample, Finder, Outcome, RandomSearch};

/// Runs both parts of a standard check, in slices.
pub struct StandardCheck {
    exhaustive: Finder,
    random: RandomSearch,
}

impl StandardCheck {
    /// The default number of runs in the random part.
    pub const RUNS: u64 = 50_000;
    /// An exhaustive search that needs more memory than this may not finish, so the random part goes first.
    const HEAD_START_BYTES: u64 = 96 << 20;
    /// A random run costs about as much as expanding this many states.
    const STATES_PER_RUN: u32 = 10;

    /// Creates a check from an exhaustive and a random search.
    pub fn new(exhaustive: Finder, random: RandomSearch) -> Self {
        StandardCheck { exhaustive, random }
    }

    /// Creates a check without a random part.
    pub fn exhaustive_only(exhaustive: Finder) -> Self {
        Self::new(exhaustive, RandomSearch::new(Vec::new(), &[], RandomSearch::SEED, 0))
    }

    /// Does about as much work as expanding this many states. Returns whether the check has ended.
    pub fn advance(&mut self, states: u32) -> bool {
        if self.is_sampling() {
            self.random.advance(states.div_ceil(Self::STATES_PER_RUN));
        } else if !self.has_ended() {
            self.exhaustive.advance(states);
        }
        self.has_ended()
    }

    /// Whether the check has reached a verdict.
    pub fn has_ended(&self) -> bool {
        match self.exhaustive.outcome() {
            Some(Outcome::Found(..)) => true,
            outcome => self.counterexample().is_some() || (outcome.is_some() && self.random.has_ended()),
        }
    }

    /// The exhaustive part. It has no outcome if the random part found a violation first.
    pub fn exhaustive(&self) -> &Finder {
        &self.exhaustive
    }

    /// The random part.
    pub fn random(&self) -> &RandomSearch {
        &self.random
    }

    /// The counterexample found by the random part, if any.
    pub fn counterexample(&self) -> Option<&Counterexample> {
        self.random.counterexample()
    }

    fn is_sampling(&self) -> bool {
        let has_paused =
            self.exhaustive.outcome().is_some() || self.exhaustive.progress().bytes > Self::HEAD_START_BYTES;
        has_paused && !self.has_ended() && !self.random.has_ended()
    }
}
