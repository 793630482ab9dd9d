//! The panels that explain and check the current state.

mod challenge;
pub mod check;
pub mod in_flight;
pub mod inspector;
pub mod links;
pub mod safety;
