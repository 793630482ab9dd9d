//! The pages without a run: their addresses, their lists and the search.

pub(crate) mod comparison;
pub mod duel;
pub(super) mod entry;
pub(crate) mod search;
pub(crate) mod section;
pub(super) mod lists;
pub(super) mod starts;
