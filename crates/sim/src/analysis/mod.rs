//! Facts derived from whole runs: causality, costs, rounds and comparisons.

pub(super) mod causality;
pub(super) mod compare;
pub(super) mod costs;
pub mod replay;
pub(super) mod rounds;
pub(super) mod shared_ballots;
pub mod side_by_side;
pub(super) mod transpose;
pub(super) mod knowledge;
pub(super) mod local_history;
