//! Listing and searching lessons and scenarios.

pub(crate) mod home;
pub(crate) mod search;
