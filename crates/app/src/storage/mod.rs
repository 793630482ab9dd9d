//! The formats of the data in browser storage.

pub(crate) mod backup;
pub(crate) mod bundle;
pub(crate) mod drafts;
pub(crate) mod foreign;
pub(crate) mod packed_progress;
pub(crate) mod progress;
pub(crate) mod restore;
pub(crate) mod runs;
pub(crate) mod site;
pub(crate) mod tab;
pub(crate) mod work;
