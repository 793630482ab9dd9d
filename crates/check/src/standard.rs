//! The standard check: an exhaustive search of a small cluster, and then a ballot search and a random search of larger ones.

use super::{BallotCoverage, BallotSearch, Counterexample, Finder, Outcome, RandomSearch};

/// Runs the parts of a standard check, in slices.
pub struct StandardCheck {
    exhaustive: Finder,
    ballots: BallotSearch,
    /// The failing run that the ballot search found.
    found: Option<Counterexample>,
    random: RandomSearch,
}

impl StandardCheck {
    /// The default number of runs in the random part.
    pub const RUNS: u64 = 50_000;
    /// An exhaustive search that needs more memory than this may not finish, so the other parts go first.
    const HEAD_START_BYTES: u64 = 96 << 20;
    /// A random run costs about as much as expanding this many states.
    pub(super) const STATES_PER_RUN: u32 = 10;
    /// So does a state of the ballot search.
    const STATES_PER_BALLOT: u32 = 100;

    /// Creates a check from an exhaustive and a random search.
    pub fn new(exhaustive: Finder, random: RandomSearch) -> Self {
        StandardCheck { exhaustive, ballots: BallotSearch::new(&[], &[]), found: None, random }
    }

    /// Adds a ballot search, which precedes the random one.
    #[must_use]
    pub fn with_ballot_search(self, ballots: BallotSearch) -> Self {
        StandardCheck { ballots, ..self }
    }

    /// Creates a check without a random part.
    pub fn exhaustive_only(exhaustive: Finder) -> Self {
        Self::new(exhaustive, RandomSearch::new(Vec::new(), &[], RandomSearch::SEED, 0))
    }

    /// Does about as much work as expanding this many states. Returns whether the check has ended.
    pub fn advance(&mut self, states: u32) -> bool {
        if self.is_past_exhaustive() && !self.ballots.has_ended() {
            self.found = (0..states.div_ceil(Self::STATES_PER_BALLOT)).find_map(|_| self.ballots.advance());
        } else if self.is_past_exhaustive() && !self.random.has_ended() {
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
            outcome => {
                self.counterexample().is_some()
                    || (outcome.is_some() && self.ballots.has_ended() && self.random.has_ended())
            }
        }
    }

    /// The exhaustive part. It has no outcome if another part found a violation first.
    pub fn exhaustive(&self) -> &Finder {
        &self.exhaustive
    }

    /// The random part.
    pub fn random(&self) -> &RandomSearch {
        &self.random
    }

    /// What the ballot search has covered.
    pub fn ballot_coverage(&self) -> BallotCoverage {
        self.ballots.coverage()
    }

    /// The counterexample found by the ballot search or the random part, if any.
    pub fn counterexample(&self) -> Option<&Counterexample> {
        self.found.as_ref().or(self.random.counterexample())
    }

    fn is_past_exhaustive(&self) -> bool {
        let has_paused =
            self.exhaustive.outcome().is_some() || self.exhaustive.progress().bytes > Self::HEAD_START_BYTES;
        has_paused && !self.has_ended()
    }
}
