//! The interface of the reduced searches.

use super::coverage::Coverage;
use super::outcome::{Limit, Outcome, SearchProgress};

/// A way of skipping states that preserves the verdict and the length of the shortest run.
pub(super) trait Strategy {
    /// Expands one state. Returns the outcome if that ends the search.
    fn step(&mut self) -> Option<Outcome>;
    fn progress(&self) -> SearchProgress;
    fn coverage(&self) -> Coverage;
}

/// Returns the outcome when the frontier is empty.
pub(super) fn exhausted(is_cut: bool) -> Outcome {
    if is_cut { Outcome::Stopped(Limit::Depth) } else { Outcome::Complete }
}
