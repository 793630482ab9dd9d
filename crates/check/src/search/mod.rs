//! Bounded breadth-first search over all schedules.
//!
//! The search explores the events of [`World::progress`](sim::World::progress) and the faults that the bounds
//! allow. It recognises visited states by 64-bit fingerprints ([`world_fingerprint`](sim::world_fingerprint)). A
//! fingerprint is a sum over a state's parts; it omits message ids, times and ledger details that no property uses.
//!
//! A violation that it finds is a run of the simulator. It can miss one that lies beyond the bounds, or
//! behind a state whose fingerprint collides with another's.

#[cfg(test)]
mod cross_checks;
pub(crate) mod canonical;
mod code;
pub(crate) mod coverage;
mod engine;
mod finder;
pub(crate) mod partial_order;
mod goal;
pub(crate) mod interner;
mod leases;
mod livelock;
mod memo;
mod moves;
mod outcome;
pub(crate) mod packed;
pub(crate) mod reduced;
mod steps;
mod strategy;
pub(crate) mod stuck;
pub(crate) mod visited;

pub use canonical::fingerprint as canonical_fingerprint;
pub use engine::Search;
pub use finder::Finder;
pub use outcome::{Limit, Outcome, SearchProgress};
pub use packed::PackedState;
pub use visited::VisitedSet;
