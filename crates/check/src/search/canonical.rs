//! Looks up a protocol's ballot canonicalization, which `interface/canonical.rs` explains.

use crate::{Contention, checks};
use protocol::Setup;
use sim::World;

pub(super) fn contention(setup: &Setup) -> Option<&dyn Contention> {
    checks(setup).livelock.ok()
}

/// Returns a state's fingerprint up to ballot renaming, or `None` if the protocol has no contention.
pub fn fingerprint(world: &World) -> Option<u64> {
    contention(world.setup()).map(|contention| contention.fingerprint(world))
}
