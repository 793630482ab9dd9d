//! Listing and searching lessons and scenarios.

#[cfg(feature = "ui")]
pub(crate) mod duel;
pub(crate) mod home;
pub(crate) mod search;
pub(crate) mod section;
pub(super) mod lists;
