//! The ending of links and packed runs, which marks the copies that a script has left out of a broadcast.
//!
//! 1. If the run has such copies: `10`, and then a bit for each drop, which is set for those copies.
//! 2. A `0`, which a later version may change to signal more data.

use super::bits::{BitReader, BitWriter};
use super::read_end;
use crate::share::{LinkError, Run};
use sim::MomentId;
use std::collections::BTreeSet;

/// The moments to which the run's events lead.
pub(super) fn all_moments(run: &Run) -> impl Iterator<Item = MomentId> {
    (1..).map(MomentId).take(run.events.len())
}

/// `written` are the moments whose events have been encoded.
pub(super) fn write_unsent(bits: &mut BitWriter, run: &Run, written: impl Iterator<Item = MomentId>) {
    let drops = written.filter(|&id| run.is_drop(id));
    let marks: Vec<bool> = drops.map(|id| run.unsent.contains(&id)).collect();
    if marks.contains(&true) {
        for bit in [true, false].into_iter().chain(marks) {
            bits.bit(bit);
        }
    }
    bits.bit(false);
}

pub(super) fn read_unsent(bits: &mut BitReader<'_>, run: &Run) -> Result<BTreeSet<MomentId>, LinkError> {
    let mut unsent = BTreeSet::new();
    if !bits.bit()? {
        return if bits.is_at_end() { Ok(unsent) } else { Err(LinkError::Damaged) };
    }
    if bits.bit().unwrap_or(true) {
        return Err(LinkError::Newer);
    }
    for id in all_moments(run).filter(|&id| run.is_drop(id)) {
        if bits.bit()? {
            unsent.insert(id);
        }
    }
    // This version never writes marks unless one is set.
    if unsent.is_empty() {
        return Err(LinkError::Newer);
    }
    read_end(bits)?;
    Ok(unsent)
}
