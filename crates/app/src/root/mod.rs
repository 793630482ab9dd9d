//! Connects the features. A request passes through `reduce`, `modes`, `effects` and `derived`, in that order.

mod derived;
mod effects;
pub(super) mod modes;
pub(super) mod origin;
mod queries;
mod reduce;
