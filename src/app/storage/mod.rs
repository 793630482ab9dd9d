//! The formats of the data in browser storage.

pub(crate) mod progress;
pub(crate) mod runs;
pub(crate) mod tab;
