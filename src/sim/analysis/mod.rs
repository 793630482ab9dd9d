//! Facts derived from whole runs: causality, costs, rounds and comparisons.

pub(super) mod causality;
pub(super) mod compare;
pub(super) mod costs;
pub(super) mod rounds;
pub(super) mod transpose;
