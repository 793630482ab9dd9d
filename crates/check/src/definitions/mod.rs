//! The types in which checks are stated. They depend on no protocol's checks and on no search, so both can use them.
//!
//! Methods that consult a protocol or start a search, such as `Preset::of`, are defined in the layers above.

pub(crate) mod bounds;
pub(crate) mod counterexample;
pub(crate) mod experiment;
pub(crate) mod goal;
pub(crate) mod invariant;
pub(crate) mod preset;
pub(crate) mod property;
pub(crate) mod question;
