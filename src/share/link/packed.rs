//! Packed runs: the whole tree in the link encoding, at a few characters per ten events. Browser storage and worker
//! messages use this format.
//!
//! The version, checksum and base64url encoding are the same as in a link. The bits are:
//!
//! 1. The cluster, terminology and scheduler, as in a link.
//! 2. The number of events, then for each: `1` if it follows the previous event, or `0` and its parent moment; then the
//!    event as in a link.
//! 3. The end of the current branch and the cursor position.
//! 4. The number of names, then the moment and text of each.
//! 5. A `0`, which a later version may change to signal more data.
//!
//! Every later version must read this format, because a browser may store a run for years.

use super::bits::{BitReader, BitWriter};
use super::cluster::{read_cluster, write_cluster};
use super::{read_event, seal, unseal, write_event};
use crate::share::run::Growing;
use crate::share::{LinkError, MOMENT_NAME_MAX, Run};
use crate::sim::MomentId;
use std::rc::Rc;

/// Packs a run.
pub fn write_packed(run: &Run) -> String {
    let mut bits = BitWriter::default();
    write_cluster(&mut bits, run);
    bits.number(run.events.len() as u64, 6);
    let mut growing = Growing::new(&run.setup);
    for (before, (parent, event)) in run.events.iter().enumerate() {
        bits.bit(parent.index() == before);
        if parent.index() != before {
            bits.below(parent.index(), before + 1);
        }
        write_event(&mut bits, growing.world(*parent), event);
        // What the page holds has happened: an event that can't is a mistake of ours, which reading will tell.
        let _ = growing.grow(*parent, event);
    }
    let moments = run.events.len() + 1;
    bits.below(run.end.index(), moments);
    bits.below(run.cursor.index(), moments);
    bits.number(run.names.len() as u64, 2);
    for (moment, name) in &run.names {
        bits.below(moment.index(), moments);
        bits.text(name);
    }
    bits.bit(false);
    seal(bits)
}

/// Unpacks a run and replays every event, so [`Run::history`] will not fail on the result.
pub fn parse_packed(text: &str) -> Result<Run, LinkError> {
    read_run(&mut BitReader::new(&unseal(text)?))
}

fn read_run(bits: &mut BitReader<'_>) -> Result<Run, LinkError> {
    let cluster = read_cluster(bits)?;
    let setup = Rc::new(cluster.setup);
    let fits = |count: u64, left: usize| usize::try_from(count).ok().filter(|&count| count <= left);
    let count = fits(bits.number(6)?, bits.left()).ok_or(LinkError::Damaged)?;
    let moment = |index: usize| u32::try_from(index).map(MomentId).map_err(|_| LinkError::Damaged);
    let mut growing = Growing::new(&setup);
    let mut events = Vec::new();
    for before in 0..count {
        let parent = moment(if bits.bit()? { before } else { bits.below(before + 1)? })?;
        let event = read_event(bits, growing.world(parent))?;
        growing.grow(parent, &event).map_err(LinkError::Run)?;
        events.push((parent, event));
    }
    let end = moment(bits.below(count + 1)?)?;
    let cursor = moment(bits.below(count + 1)?)?;
    let mut names = Vec::new();
    for _ in 0..fits(bits.number(2)?, bits.left()).ok_or(LinkError::Damaged)? {
        let (moment, name) = (moment(bits.below(count + 1)?)?, bits.text(MOMENT_NAME_MAX)?);
        // A name is taken away by leaving it out: files refuse an empty one, too.
        if name.is_empty() {
            return Err(LinkError::Damaged);
        }
        names.push((moment, name));
    }
    if bits.bit()? {
        return Err(LinkError::Newer);
    }
    if !bits.is_at_end() {
        return Err(LinkError::Damaged);
    }
    let run = Run { setup, terms: cluster.terms, schedule: cluster.schedule, events, names, cursor, end };
    run.check_moments().map_err(LinkError::Run)?;
    Ok(run)
}
