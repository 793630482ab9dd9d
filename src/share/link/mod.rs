//! Links: a run's current branch, encoded in a URL of a few hundred characters.
//!
//! `#/run/` is followed by the version character `1`, then the base64url encoding of a 24-bit checksum and these bits:
//!
//! 1. The cluster (one bit per default value), the terminology and the scheduler.
//! 2. The number of events and the cursor position.
//! 3. Each event: `1` and a message for a delivery, `01` for a node's local step, or `00` and five bits for other
//!    kinds, with room for twenty more. A message is its index among those in flight, in as many bits as their count
//!    requires.
//! 4. A `0`, which a later version may change to signal more data.
//!
//! Codes never change meaning (`tests/share/links.rs` checks old links), and unknown codes are reported as coming from
//! a newer version. A link contains no states: the parser replays its events.

pub(crate) mod base64;
pub(crate) mod bits;
pub(crate) mod cluster;
pub(crate) mod consequences;
pub(crate) mod lesson;
pub(crate) mod packed;
pub(crate) mod qr;

use super::migration::read_unmarked;
use super::{Run, RunError};
use crate::protocol::{Act, ConfigError, Link, NodeId, NodeSet, Setup, Timer, Value};
use crate::sim::{Event, MomentId, MsgId, World};
use base64::{Signs, decode, encode};
use bits::{BadBits, BitReader, BitWriter, crc24};
use cluster::{Head, Rules, read_cluster, write_cluster};
use std::rc::Rc;

/// The maximum length of a link, in characters from `#`. Some applications truncate longer URLs.
pub const LINK_MAX: usize = 2000;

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
    let unmarked = encode_link(run, Rules::Unmarked)?;
    let line = run.line().unwrap_or_default();
    let is_misread =
        |read: Run| read.setup != run.setup || read.line().is_ok_and(|read| !line.starts_with(&read));
    if run.setup.as_released().is_some() && parse_link(&unmarked).is_ok_and(is_misread) {
        return encode_link(run, Rules::Corrected);
    }
    Ok(unmarked)
}

fn encode_link(run: &Run, rules: Rules) -> Result<String, LinkTooLong> {
    let mut bits = BitWriter::default();
    write_cluster(&mut bits, run, rules);
    let (events, count) = write_branch(run);
    bits.number(count as u64, 6);
    bits.bit(run.position() < count);
    if run.position() < count {
        bits.below(run.position(), count);
    }
    bits.append(&events);
    bits.bit(false);
    let link = [PREFIX, &seal(bits)].concat();
    if link.len() > LINK_MAX { Err(LinkTooLong { length: link.len() }) } else { Ok(link) }
}

/// Parses a link starting at `#`.
pub fn parse_link(link: &str) -> Result<Run, LinkError> {
    parse_payload(link.strip_prefix(PREFIX).unwrap_or_default())
}

/// Parses the text after `#/run/`.
pub(super) fn parse_payload(payload: &str) -> Result<Run, LinkError> {
    let length = PREFIX.len() + payload.len();
    if length > LINK_MAX {
        return Err(LinkError::TooLong(length));
    }
    let (bytes, mut position) = (unseal(payload)?, 0);
    let head = BitReader::resume(&bytes, &mut position, read_cluster)?;
    let read = |setup| BitReader::resume(&bytes, &mut position.clone(), |bits| read_run(bits, &head, setup));
    match head.rules {
        Rules::Unmarked => read_unmarked(&head.setup, read),
        Rules::Corrected => read(head.setup.clone()),
    }
}

/// Encodes bits as text: the version, then the checksum and the bits in base64url.
pub(super) fn seal(bits: BitWriter) -> String {
    let bytes = bits.finish();
    let checked = [&checksum(&bytes), bytes.as_slice()].concat();
    format!("{}{}", char::from(VERSION), encode(&checked, Signs::InAddresses))
}

/// Decodes the output of [`seal`] and verifies its version and checksum.
pub(super) fn unseal(text: &str) -> Result<Vec<u8>, LinkError> {
    match text.as_bytes().first() {
        Some(&VERSION) => {}
        Some(b'2'..=b'9') => return Err(LinkError::Newer),
        _ => return Err(LinkError::Damaged),
    }
    let checked = decode(&text[1..], Signs::InAddresses).ok_or(LinkError::Damaged)?;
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
    let count = usize::try_from(bits.number(6)?).ok().filter(|&count| count <= bits.left());
    let count = count.ok_or(LinkError::Damaged)?;
    let position = if bits.bit()? { bits.below(count)? } else { count };
    let mut world = World::new(Rc::clone(&setup));
    let mut events = Vec::new();
    for moment in 1..=u32::try_from(count).map_err(|_| LinkError::Damaged)? {
        let event = read_event(bits, &world)?;
        world.apply(&event).map_err(|why| LinkError::Run(RunError::NotEnabled { moment, why }))?;
        events.push((MomentId(moment - 1), event));
    }
    if bits.bit()? {
        return Err(LinkError::Newer);
    }
    if !bits.is_at_end() {
        return Err(LinkError::Damaged);
    }
    let moment = |position: usize| u32::try_from(position).map(MomentId).map_err(|_| LinkError::Damaged);
    Ok(Run {
        setup,
        terms: head.terms,
        schedule: head.schedule.clone(),
        cursor: moment(position)?,
        end: moment(events.len())?,
        events,
        names: Vec::new(),
    })
}

/// The codes of events that have no shorter encoding. A code never changes its meaning, and new kinds take the next
/// free codes.
mod kind {
    pub const REQUEST: u64 = 0;
    pub const DROP: u64 = 1;
    pub const DUPLICATE: u64 = 2;
    pub const HOLD: u64 = 3;
    pub const RELEASE: u64 = 4;
    pub const FIRE: u64 = 5;
    pub const CRASH: u64 = 6;
    pub const RESTART: u64 = 7;
    pub const CUT: u64 = 8;
    pub const MEND: u64 = 9;
    pub const PARTITION: u64 = 10;
    pub const HEAL: u64 = 11;
    /// The width of a kind code, in bits.
    pub const WIDTH: u32 = 5;
}

/// The codes of a node's local steps. They never change their meaning.
mod act {
    /// Prepare with the node's default next ballot.
    pub const PREPARE: u64 = 0;
    pub const SEND_ACCEPT: u64 = 1;
    pub const SEND_SUCCESS: u64 = 2;
    /// Prepare with an explicit ballot, which follows this code.
    pub const PREPARE_WITH: u64 = 3;
    pub const SEND_CHECK: u64 = 4;
    pub const BEGIN: u64 = 5;
    pub const SEND_COMMIT: u64 = 6;
    pub const SEND_ABORT: u64 = 7;
    pub const ASK: u64 = 8;
    /// Followed by an index, as are the next three codes.
    pub const PROPOSE: u64 = 9;
    pub const RESEND: u64 = 10;
    pub const EXECUTE: u64 = 11;
    pub const REPLY: u64 = 12;
}

/// Returns a timer's code, which never changes its meaning.
fn timer_code(timer: Timer) -> u64 {
    match timer {
        Timer::Retry => 0,
        Timer::Timeout => 1,
        Timer::Heartbeat => 2,
        Timer::Retransmit => 3,
        Timer::Detector => 4,
    }
}

/// Writes an event that is enabled in `world`.
pub(super) fn write_event(bits: &mut BitWriter, world: &World, event: &Event) {
    let mut kind = |kind: u64| bits.bits(kind, 2 + kind::WIDTH);
    match event {
        Event::Deliver(_) => bits.bit(true),
        Event::Act(..) => bits.bits(1, 2),
        Event::Request(..) => kind(kind::REQUEST),
        Event::Drop(_) => kind(kind::DROP),
        Event::Duplicate(_) => kind(kind::DUPLICATE),
        Event::Hold(_) => kind(kind::HOLD),
        Event::Release(_) => kind(kind::RELEASE),
        Event::Fire(..) => kind(kind::FIRE),
        Event::Crash(_) => kind(kind::CRASH),
        Event::Restart(_) => kind(kind::RESTART),
        Event::Cut(_) => kind(kind::CUT),
        Event::Mend(_) => kind(kind::MEND),
        Event::Partition(_) => kind(kind::PARTITION),
        Event::Heal => kind(kind::HEAL),
    }
    if let Some(id) = event.message() {
        let in_flight = world.in_flight();
        let index = in_flight.binary_search_by_key(&id, |packet| packet.id).unwrap_or(0);
        bits.below(index, in_flight.len());
    }
    let size = world.setup().size();
    let node = |bits: &mut BitWriter, id: NodeId| bits.below(id.index(), size);
    match event {
        Event::Request(id, value) => {
            node(bits, *id);
            bits.text(value.as_str());
        }
        Event::Act(id, step) => {
            node(bits, *id);
            write_act(bits, world, *id, *step);
        }
        Event::Fire(id, timer) => {
            node(bits, *id);
            bits.number(timer_code(*timer), 0);
        }
        Event::Crash(id) | Event::Restart(id) => node(bits, *id),
        Event::Cut(link) | Event::Mend(link) => {
            node(bits, link.low);
            node(bits, link.high);
        }
        Event::Partition(groups) => {
            bits.number(groups.len() as u64, 1);
            for id in world.setup().splittable() {
                bits.below(groups.iter().position(|group| group.contains(id)).unwrap_or(0), groups.len());
            }
        }
        _ => {}
    }
}

fn write_act(bits: &mut BitWriter, world: &World, node: NodeId, step: Act) {
    match step {
        Act::Prepare { round } if default_round(world, node) == Some(round) => bits.number(act::PREPARE, 0),
        Act::Prepare { round } => {
            bits.number(act::PREPARE_WITH, 0);
            bits.number(round.into(), 5);
        }
        Act::SendAccept => bits.number(act::SEND_ACCEPT, 0),
        Act::SendSuccess => bits.number(act::SEND_SUCCESS, 0),
        Act::SendCheck => bits.number(act::SEND_CHECK, 0),
        Act::Begin => bits.number(act::BEGIN, 0),
        Act::SendCommit => bits.number(act::SEND_COMMIT, 0),
        Act::SendAbort => bits.number(act::SEND_ABORT, 0),
        Act::Ask => bits.number(act::ASK, 0),
        Act::Propose { place } => write_indexed_act(bits, act::PROPOSE, place),
        Act::Resend { place } => write_indexed_act(bits, act::RESEND, place),
        Act::Execute { place } => write_indexed_act(bits, act::EXECUTE, place),
        Act::Reply { place } => write_indexed_act(bits, act::REPLY, place),
    }
}

/// Writes a step with its index among the steps of its kind. The index is usually 0.
fn write_indexed_act(bits: &mut BitWriter, act: u64, place: u32) {
    bits.number(act, 0);
    bits.number(place.into(), 0);
}

/// Returns the round of a node's default next ballot, if it has one.
fn default_round(world: &World, node: NodeId) -> Option<u32> {
    world.acts(node).into_iter().find_map(|act| match act {
        Act::Prepare { round } => Some(round),
        _ => None,
    })
}

pub(super) fn read_event(bits: &mut BitReader<'_>, world: &World) -> Result<Event, LinkError> {
    if bits.bit()? {
        return Ok(Event::Deliver(read_message(bits, world)?));
    }
    if bits.bit()? {
        return read_act(bits, world);
    }
    Ok(match bits.bits(kind::WIDTH)? {
        kind::REQUEST => Event::Request(read_node(bits, world)?, Value::new(&bits.text(Value::LENGTH_MAX)?)),
        kind::DROP => Event::Drop(read_message(bits, world)?),
        kind::DUPLICATE => Event::Duplicate(read_message(bits, world)?),
        kind::HOLD => Event::Hold(read_message(bits, world)?),
        kind::RELEASE => Event::Release(read_message(bits, world)?),
        kind::FIRE => {
            let (node, number) = (read_node(bits, world)?, bits.number(0)?);
            let timer = Timer::ALL.into_iter().find(|&timer| timer_code(timer) == number);
            Event::Fire(node, timer.ok_or(LinkError::Newer)?)
        }
        kind::CRASH => Event::Crash(read_node(bits, world)?),
        kind::RESTART => Event::Restart(read_node(bits, world)?),
        kind::CUT => Event::Cut(Link::new(read_node(bits, world)?, read_node(bits, world)?)),
        kind::MEND => Event::Mend(Link::new(read_node(bits, world)?, read_node(bits, world)?)),
        kind::PARTITION => read_partition(bits, world)?,
        kind::HEAL => Event::Heal,
        _ => return Err(LinkError::Newer),
    })
}

fn read_act(bits: &mut BitReader<'_>, world: &World) -> Result<Event, LinkError> {
    let node = read_node(bits, world)?;
    let act = match bits.number(0)? {
        // A node without a next ballot gets round 0, which the simulator rejects with a reason.
        act::PREPARE => Act::Prepare { round: default_round(world, node).unwrap_or(0) },
        act::SEND_ACCEPT => Act::SendAccept,
        act::SEND_SUCCESS => Act::SendSuccess,
        act::SEND_CHECK => Act::SendCheck,
        act::BEGIN => Act::Begin,
        act::SEND_COMMIT => Act::SendCommit,
        act::SEND_ABORT => Act::SendAbort,
        act::PREPARE_WITH => {
            Act::Prepare { round: u32::try_from(bits.number(5)?).map_err(|_| LinkError::Damaged)? }
        }
        act::ASK => Act::Ask,
        act::PROPOSE => Act::Propose { place: read_index(bits)? },
        act::RESEND => Act::Resend { place: read_index(bits)? },
        act::EXECUTE => Act::Execute { place: read_index(bits)? },
        act::REPLY => Act::Reply { place: read_index(bits)? },
        _ => return Err(LinkError::Newer),
    };
    Ok(Event::Act(node, act))
}

fn read_index(bits: &mut BitReader<'_>) -> Result<u32, LinkError> {
    u32::try_from(bits.number(0)?).map_err(|_| LinkError::Damaged)
}

fn read_partition(bits: &mut BitReader<'_>, world: &World) -> Result<Event, LinkError> {
    let size = world.setup().size();
    let count = usize::try_from(bits.number(1)?).ok().filter(|&count| count <= size);
    let mut groups = vec![NodeSet::default(); count.ok_or(LinkError::Damaged)?];
    for node in world.setup().splittable() {
        let group = bits.below(groups.len())?;
        groups[group].insert(node);
    }
    Ok(Event::Partition(groups))
}

fn read_message(bits: &mut BitReader<'_>, world: &World) -> Result<MsgId, LinkError> {
    Ok(world.in_flight()[bits.below(world.in_flight().len())?].id)
}

fn read_node(bits: &mut BitReader<'_>, world: &World) -> Result<NodeId, LinkError> {
    let index = bits.below(world.setup().size())?;
    Ok(NodeId(u8::try_from(index).map_err(|_| LinkError::Damaged)?))
}
