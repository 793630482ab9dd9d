//! Links: a run's current branch, encoded in a URL of a few hundred characters.
//!
//! `#/run/` is followed by the version character `1`, then the base64url encoding of a 24-bit checksum and these bits:
//!
//! 1. The cluster (one bit per default value), the terminology and the scheduler.
//! 2. The number of events and the cursor position.
//! 3. Each event: `1` and a message for a delivery, `01` for a node's local step, or `00` and five bits for other
//!    kinds, with room for more. A message is its index among those in flight, in as many bits as their count
//!    requires.
//! 4. The ending in `unsent.rs`.
//!
//! Codes never change meaning (`tests/share/links.rs` checks old links), and unknown codes are reported as coming from
//! a newer version. A link contains no states: the parser replays its events.

pub(crate) mod base64;
pub(crate) mod bits;
pub(crate) mod cluster;
pub(crate) mod consequences;
pub(crate) mod lesson;
mod events;
pub(crate) mod measurement;
pub(crate) mod packed;
pub(crate) mod qr;
mod unsent;

use super::migration::read_stored;
use super::run::WorkLimit;
use super::{Run, RunError};
use base64::{Alphabet, decode, encode};
use bits::{BadBits, BitReader, BitWriter, crc24};
use cluster::{Head, read_cluster, write_cluster};
use events::{read_event, write_event};
use protocol::errata::Corrections;
use protocol::script::remote;
use protocol::{ConfigError, Setup};
use sim::{MomentId, World};
use std::rc::Rc;
use unsent::{read_unsent, write_unsent};

/// The maximum length of a link, in characters from `#`. Some applications truncate longer URLs.
pub const LINK_MAX: usize = 2000;

/// The maximum length of a link that contains a student's code.
const CODE_LINK_MAX: usize = 4 * LINK_MAX;

const PREFIX: &str = "#/run/";

/// The version character. Later versions use higher digits.
const VERSION: u8 = b'1';

/// An error from parsing a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.words())]
pub enum LinkError {
    /// The length in characters exceeds [`LINK_MAX`].
    TooLong(usize),
    /// The checksum does not match: the link was truncated or altered.
    Damaged,
    /// The link was written by a newer version.
    Newer,
    /// The cluster configuration is invalid.
    Cluster(ConfigError),
    /// The run cannot be replayed.
    Run(RunError),
}

impl From<BadBits> for LinkError {
    fn from(_: BadBits) -> Self {
        LinkError::Damaged
    }
}

/// The run's current branch is too long for a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.words())]
pub struct LinkTooLong {
    /// The length that the link would have, in characters. The limit is [`LINK_MAX`].
    pub length: usize,
}

/// Encodes the current branch as a link starting at `#`, without other branches or moment names. An invalid run is
/// truncated before the first event that is not enabled.
pub fn write_link(run: &Run) -> Result<String, LinkTooLong> {
    let line = run.line().unwrap_or_default();
    let is_misread =
        |read: Run| read.setup != run.setup || read.line().is_ok_and(|read| !line.starts_with(&read));
    for mark in [Corrections::Unmarked, Corrections::First] {
        let encoded = encode_link(run, mark)?;
        if run.setup.earlier_rules(mark).is_empty() || !parse_link(&encoded).is_ok_and(is_misread) {
            return Ok(encoded);
        }
    }
    encode_link(run, Corrections::Second)
}

fn encode_link(run: &Run, mark: Corrections) -> Result<String, LinkTooLong> {
    let mut bits = BitWriter::default();
    write_cluster(&mut bits, run, mark);
    let (events, count) = write_branch(run);
    bits.number(count as u64, 6);
    bits.bit(run.position() < count);
    if run.position() < count {
        bits.below(run.position(), count);
    }
    bits.append(&events);
    write_unsent(&mut bits, run, run.path().into_iter().take(count));
    let link = [PREFIX, &seal(bits)].concat();
    if link.len() > length_limit(&run.setup) { Err(LinkTooLong { length: link.len() }) } else { Ok(link) }
}

fn length_limit(setup: &Setup) -> usize {
    if setup.script().is_some() { CODE_LINK_MAX } else { LINK_MAX }
}

/// Parses a link starting at `#`.
pub fn parse_link(link: &str) -> Result<Run, LinkError> {
    parse_payload(link.strip_prefix(PREFIX).unwrap_or_default())
}

/// Parses the text after `#/run/`.
pub fn parse_payload(payload: &str) -> Result<Run, LinkError> {
    let length = PREFIX.len() + payload.len();
    if length > CODE_LINK_MAX {
        return Err(LinkError::TooLong(length));
    }
    let mut position = 0;
    let opened = unseal(payload)
        .and_then(|bytes| Ok((BitReader::resume(&bytes, &mut position, read_cluster)?, bytes)));
    if length > opened.as_ref().map_or(LINK_MAX, |(head, _)| length_limit(&head.setup)) {
        return Err(LinkError::TooLong(length));
    }
    let (head, bytes) = opened?;
    let read = |setup| BitReader::resume(&bytes, &mut position.clone(), |bits| read_run(bits, &head, setup));
    let decode = || read_stored(&head.setup, head.mark, read);
    remote::replaying(|| [PREFIX, payload].concat(), decode)
}

/// Encodes bits as text: the version, then the checksum and the bits in base64url.
pub(super) fn seal(bits: BitWriter) -> String {
    let bytes = bits.finish();
    let checked = [&checksum(&bytes), bytes.as_slice()].concat();
    format!("{}{}", char::from(VERSION), encode(&checked, Alphabet::InAddresses))
}

/// Decodes the output of [`seal`] and verifies its version and checksum.
pub(super) fn unseal(text: &str) -> Result<Vec<u8>, LinkError> {
    match text.as_bytes().first() {
        Some(&VERSION) => {}
        Some(b'2'..=b'9') => return Err(LinkError::Newer),
        _ => return Err(LinkError::Damaged),
    }
    let checked = decode(&text[1..], Alphabet::InAddresses).ok_or(LinkError::Damaged)?;
    let (sum, bytes) = checked.split_at_checked(3).ok_or(LinkError::Damaged)?;
    if checksum(bytes) == sum { Ok(bytes.to_vec()) } else { Err(LinkError::Damaged) }
}

/// Computes the checksum of the version and the payload.
fn checksum(bytes: &[u8]) -> [u8; 3] {
    let [_, high, middle, low] = crc24(&[&[VERSION], bytes].concat()).to_be_bytes();
    [high, middle, low]
}

/// Encodes the events of the current branch, and returns them with their count.
fn write_branch(run: &Run) -> (BitWriter, usize) {
    let mut bits = BitWriter::default();
    let mut world = World::new(Rc::clone(&run.setup));
    let mut count = 0;
    for event in run.line().unwrap_or_default() {
        let before = world.clone();
        if world.apply(event).is_err() {
            break;
        }
        write_event(&mut bits, &before, event);
        count += 1;
    }
    (bits, count)
}

fn read_run(bits: &mut BitReader<'_>, head: &Head, setup: Setup) -> Result<Run, LinkError> {
    let setup = Rc::new(setup);
    // An event takes at least one bit, which is the cost of delivering the only message in flight.
    let count = read_count(bits, 6)?;
    let position = if bits.bit()? { bits.below(count)? } else { count };
    let mut world = World::new(Rc::clone(&setup));
    let mut events = Vec::new();
    let work = WorkLimit::of(&setup);
    for moment in 1..=u32::try_from(count).map_err(|_| LinkError::Damaged)? {
        let event = read_event(bits, &world)?;
        world.apply(&event).map_err(|why| LinkError::Run(RunError::NotEnabled { moment, why }))?;
        // An event may take a single bit, so a link gets no allowance for its length.
        if work.is_exceeded(&setup, 0) {
            return Err(LinkError::Run(RunError::TooLarge(moment)));
        }
        events.push((MomentId(moment - 1), event));
    }
    let cursor = u32::try_from(position).map(MomentId).map_err(|_| LinkError::Damaged)?;
    let run = Run { schedule: head.schedule.clone(), cursor, ..Run::new(setup, head.terms, events) };
    Ok(Run { unsent: read_unsent(bits, &run)?, ..run })
}

/// Reads the length of a list whose items each take at least one bit.
fn read_count(bits: &mut BitReader<'_>, order: u32) -> Result<usize, LinkError> {
    usize::try_from(bits.number(order)?).ok().filter(|&count| count <= bits.left()).ok_or(LinkError::Damaged)
}

/// Reads the last bit, with which a later version signals more data.
fn read_end(bits: &mut BitReader<'_>) -> Result<(), LinkError> {
    if bits.bit()? {
        return Err(LinkError::Newer);
    }
    if !bits.is_at_end() {
        return Err(LinkError::Damaged);
    }
    Ok(())
}
