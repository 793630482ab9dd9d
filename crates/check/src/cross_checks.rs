//! Tests that compare the searches with brute force. `tests/check/cross_checks.rs` runs them.
//!
//! They need both private items and the optimizer. As inline tests, they would cost a second optimized build of the
//! whole library.

pub use super::logs::cross_checks::*;
pub use super::protocols::raft::reach::cross_checks::*;
pub use super::protocols::synod::reach::cross_checks::*;
pub use super::search::cross_checks::*;
pub use super::search::partial_order::cross_checks::*;
