//! The formats of what the browser stores between visits.

pub(crate) mod progress;
pub(crate) mod runs;
pub(crate) mod tab;
