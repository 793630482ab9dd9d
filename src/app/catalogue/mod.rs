//! Listing and searching lessons and scenarios.

#[cfg_attr(not(feature = "ui"), allow(dead_code, reason = "only the page shows it"))]
pub(crate) mod comparison;
#[cfg(feature = "ui")]
pub(crate) mod duel;
pub mod home;
pub(crate) mod search;
pub(crate) mod section;
pub(super) mod lists;
