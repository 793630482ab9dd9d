//! Facts derived from whole runs: causality, costs, rounds and comparisons.

pub(super) mod causality;
pub(super) mod compare;
pub(super) mod costs;
pub(super) mod rounds;
pub(super) mod shared_ballots;
pub(super) mod transpose;
