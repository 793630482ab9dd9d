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
//! 5. The ending in `unsent.rs`.
//!
//! Every later version must read this format, because a browser may store a run for years.

use super::bits::{BitReader, BitWriter};
use super::cluster::{Head, read_cluster, write_cluster};
use super::events::{read_event, write_event};
use super::unsent::{all_moments, read_unsent, write_unsent};
use super::{read_count, seal, unseal};
use crate::share::migration::read_stored;
use crate::share::run::HistoryBuilder;
use crate::share::{LinkError, MOMENT_NAME_MAX, Run};
use protocol::Setup;
use protocol::errata::Corrections;
use protocol::script::remote;
use sim::{History, MomentId, World};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use strum::VariantArray;

/// Encodes a run with all its branches.
pub fn write_packed(run: &Run) -> String {
    let mut bits = BitWriter::default();
    // Finding out whether the mark is needed would take another replay.
    let mark = Corrections::VARIANTS.iter().find(|mark| run.setup.earlier_rules(**mark).is_empty());
    write_cluster(&mut bits, run, *mark.expect("the last mark has every correction"));
    bits.number(run.events.len() as u64, 6);
    // The state is updated in place, and copied only where another branch starts.
    let forks: BTreeSet<usize> = run
        .events
        .iter()
        .enumerate()
        .filter(|(before, (parent, _))| parent.index() != *before)
        .map(|(_, (parent, _))| parent.index())
        .collect();
    let mut world = World::new(Rc::clone(&run.setup));
    let mut saved = BTreeMap::new();
    for (before, (parent, event)) in run.events.iter().enumerate() {
        if forks.contains(&before) {
            saved.insert(before, world.clone());
        }
        bits.bit(parent.index() == before);
        if parent.index() != before {
            bits.below(parent.index(), before + 1);
            world.clone_from(&saved[&parent.index()]);
        }
        write_event(&mut bits, &world, event);
        // The events have already been applied once. An invalid event would be a bug, and unpacking would report it.
        let _ = world.apply(event);
    }
    let moments = run.events.len() + 1;
    bits.below(run.end.index(), moments);
    bits.below(run.cursor.index(), moments);
    bits.number(run.names.len() as u64, 2);
    for (moment, name) in &run.names {
        bits.below(moment.index(), moments);
        bits.text(name);
    }
    write_unsent(&mut bits, run, all_moments(run));
    seal(bits)
}

/// Unpacks a run and replays every event, so [`Run::history`] will not fail on the result.
pub fn parse_packed(text: &str) -> Result<Run, LinkError> {
    Ok(Unpacker::new(text)?.finish()?.0)
}

/// Unpacks a run in slices, so that the page can show progress.
#[derive(Clone, Debug)]
pub struct Unpacker {
    bytes: Vec<u8>,
    position: usize,
    count: usize,
    run: Run,
    builder: HistoryBuilder,
}

impl Unpacker {
    pub fn new(text: &str) -> Result<Self, LinkError> {
        let bytes = unseal(text)?;
        let mut position = 0;
        let head = BitReader::resume(&bytes, &mut position, read_cluster)?;
        if head.setup.earlier_rules(head.mark).is_empty() {
            let start = || Self::at(bytes, position, &head, head.setup.clone());
            return remote::replaying(|| text.to_owned(), start);
        }
        let read = |setup| Ok(Self::at(bytes.clone(), position, &head, setup)?.finish()?.0);
        let migrated: Result<Run, LinkError> = read_stored(&head.setup, head.mark, read);
        Self::new(&write_packed(&migrated?))
    }

    /// Creates an unpacker that starts at `position`, just after the header.
    fn at(bytes: Vec<u8>, mut position: usize, head: &Head, setup: Setup) -> Result<Self, LinkError> {
        let count = BitReader::resume(&bytes, &mut position, |bits| read_count(bits, 6))?;
        let setup = Rc::new(setup);
        let builder = HistoryBuilder::new(&setup);
        let run = Run { schedule: head.schedule.clone(), ..Run::new(setup, head.terms, Vec::new()) };
        Ok(Unpacker { bytes, position, count, run, builder })
    }

    /// Returns the number of events replayed so far, and the total.
    pub fn progress(&self) -> (usize, usize) {
        (self.run.events.len(), self.count)
    }

    /// Replays up to this many events. Returns whether any are left.
    pub fn advance(&mut self, events: usize) -> Result<bool, LinkError> {
        BitReader::resume(&self.bytes, &mut self.position, |bits| {
            for before in (self.run.events.len()..self.count).take(events) {
                let parent = moment(if bits.bit()? { before } else { bits.below(before + 1)? })?;
                let event = read_event(bits, self.builder.world(parent))?;
                self.builder.grow(parent, &event).map_err(LinkError::Run)?;
                self.run.events.push((parent, event));
            }
            Ok(self.run.events.len() < self.count)
        })
    }

    /// Replays the remaining events.
    pub fn finish(mut self) -> Result<(Run, History), LinkError> {
        self.advance(usize::MAX)?;
        let run = BitReader::resume(&self.bytes, &mut self.position, |bits| read_ending(bits, self.run))?;
        let history = self.builder.finish(&run);
        Ok((run, history))
    }
}

fn moment(index: usize) -> Result<MomentId, LinkError> {
    u32::try_from(index).map(MomentId).map_err(|_| LinkError::Damaged)
}

/// Reads the fields after the events: the branch end, the cursor, the names and the marks.
fn read_ending(bits: &mut BitReader<'_>, run: Run) -> Result<Run, LinkError> {
    let count = run.events.len();
    let end = moment(bits.below(count + 1)?)?;
    let cursor = moment(bits.below(count + 1)?)?;
    let mut names = Vec::new();
    for _ in 0..read_count(bits, 2)? {
        let moment = moment(bits.below(count + 1)?)?;
        let name = bits.text(MOMENT_NAME_MAX)?;
        // An unnamed moment is omitted, so an empty name is invalid, as it is in run files.
        if name.is_empty() {
            return Err(LinkError::Damaged);
        }
        names.push((moment, name));
    }
    let unsent = read_unsent(bits, &run)?;
    let run = Run { unsent, names, cursor, end, ..run };
    run.check_moments().map_err(LinkError::Run)?;
    Ok(run)
}
