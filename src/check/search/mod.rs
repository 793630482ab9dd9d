//! The search over all schedules: breadth first, within bounds that a person sets.
//!
//! It goes through what [`World::progress`](crate::sim::World::progress) offers and through faults, as far as the bounds
//! allow, and knows where it has been by 64-bit fingerprints ([`world_fingerprint`](crate::sim::world_fingerprint)).

pub(crate) mod abstraction;
mod bounds;
pub(crate) mod canonical;
mod code;
mod engine;
mod goal;
pub(crate) mod interner;
mod livelock;
mod memo;
pub(crate) mod packed;
pub(crate) mod reduced;
mod steps;
pub(crate) mod visited;

pub use bounds::{Bounds, BoundsError, Spent};
pub use canonical::fingerprint as canonical_fingerprint;
pub use engine::{Limit, Outcome, Progress, Search};
pub use goal::Goal;
pub use packed::PackedState;
pub use reduced::{Finder, ReducedSearch};
pub use visited::VisitedSet;
