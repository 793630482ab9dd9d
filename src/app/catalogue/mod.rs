//! Listing and searching lessons and scenarios.

pub(crate) mod comparison;
pub(crate) mod duel;
pub mod home;
pub(crate) mod search;
pub(crate) mod section;
pub(super) mod lists;
