//! The encoding of events in a link.

use super::LinkError;
use super::bits::{BitReader, BitWriter};
use protocol::{Act, Link, NodeId, NodeSet, Role, Setup, Timer, Value};
use sim::{ClockEvent, Event, MsgId, Time, Timing, World};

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
    pub const WIPE: u64 = 12;
    /// A partition in which some clients belong to a group.
    pub const PARTITION_WITH_CLIENTS: u64 = 13;
    /// A request with a sequence number.
    pub const NUMBERED_REQUEST: u64 = 14;
    pub const CLOCK: u64 = 15;
    /// The time since the last event, which the event that happens then follows.
    pub const TIMESTAMP: u64 = 16;
    /// A numbered request that is retried at another node.
    pub const FOREIGN_REQUEST: u64 = 17;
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
    /// Followed by the server's index.
    pub const ASK_AT: u64 = 13;
}

/// Returns a timer's code, which never changes its meaning.
fn timer_code(timer: Timer) -> u64 {
    match timer {
        Timer::Retry => 0,
        Timer::Timeout | Timer::Lease => 1,
        Timer::Heartbeat => 2,
        Timer::Retransmit => 3,
        Timer::Detector => 4,
        Timer::Renewal => 5,
    }
}

/// Writes an event that is enabled in `world`.
pub fn write_event(bits: &mut BitWriter, world: &World, event: &Event) {
    if let Some(time) = event.timestamp() {
        bits.bits(kind::TIMESTAMP, 2 + kind::WIDTH);
        bits.number((time - world.time().unwrap_or_default()).0, 0);
    }
    let event = event.bare();
    let mut kind = |kind: u64| bits.bits(kind, 2 + kind::WIDTH);
    match event {
        Event::Deliver(_) => bits.bit(true),
        Event::Act(..) => bits.bits(1, 2),
        Event::Request(id, value) if foreign_issuer(*id, value).is_some() => kind(kind::FOREIGN_REQUEST),
        Event::Request(_, value) if value.request_id().is_some() => kind(kind::NUMBERED_REQUEST),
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
        Event::Partition(groups) if has_clients(world.setup(), groups) => kind(kind::PARTITION_WITH_CLIENTS),
        Event::Partition(_) => kind(kind::PARTITION),
        Event::Heal => kind(kind::HEAL),
        Event::Wipe(_) => kind(kind::WIPE),
        Event::Clock(_) => kind(kind::CLOCK),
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
            if let Some(issuer) = foreign_issuer(*id, value) {
                node(bits, issuer);
            }
            if let Some(number) = value.sequence_number() {
                bits.number(number.into(), 1);
            }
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
        Event::Crash(id) | Event::Restart(id) | Event::Wipe(id) => node(bits, *id),
        Event::Cut(link) | Event::Mend(link) => {
            node(bits, link.low);
            node(bits, link.high);
        }
        Event::Partition(groups) => write_partition(bits, world.setup(), groups),
        Event::Clock(event) => write_clock_event(bits, world.setup(), event),
        _ => {}
    }
}

fn foreign_issuer(receiver: NodeId, command: &Value) -> Option<NodeId> {
    command.request_id().map(|(issuer, _)| issuer).filter(|&issuer| issuer != receiver)
}

/// The codes of the clock's events.
mod clock {
    pub const WAIT: u64 = 0;
    pub const SET: u64 = 1;
    pub const STOP: u64 = 2;
}

fn write_clock_event(bits: &mut BitWriter, setup: &Setup, event: &ClockEvent) {
    match event {
        ClockEvent::Wait(duration) => {
            bits.number(clock::WAIT, 0);
            bits.number(duration.0, 8);
        }
        ClockEvent::Set(timing) => {
            bits.number(clock::SET, 0);
            write_timing(bits, setup, timing);
        }
        ClockEvent::Stop => bits.number(clock::STOP, 0),
        ClockEvent::At(..) => unreachable!("an enabled event has at most one timestamp"),
    }
}

fn read_clock_event(bits: &mut BitReader<'_>, setup: &Setup) -> Result<ClockEvent, LinkError> {
    Ok(match bits.number(0)? {
        clock::WAIT => ClockEvent::Wait(Time(bits.number(8)?)),
        clock::SET => ClockEvent::Set(read_timing(bits, setup)?.into()),
        clock::STOP => ClockEvent::Stop,
        _ => return Err(LinkError::Newer),
    })
}

pub(super) fn write_timing(bits: &mut BitWriter, setup: &Setup, timing: &Timing) {
    bits.mixed(&timing.changes_from(&Timing::default(), setup));
}

pub(super) fn read_timing(bits: &mut BitReader<'_>, setup: &Setup) -> Result<Timing, LinkError> {
    /// The most characters of a timing. That is enough for the borrowed draws of a long replay.
    const TIMING_MAX: usize = 4_000_000;
    Timing::default().changed(setup, &bits.mixed(TIMING_MAX)?).map_err(|_| LinkError::Newer)
}

fn has_clients(setup: &Setup, groups: &[NodeSet]) -> bool {
    setup.with_role(Role::Client).any(|client| groups.iter().any(|group| group.contains(client)))
}

/// Writes each node's group. For a client, the number of groups stands for no group.
fn write_partition(bits: &mut BitWriter, setup: &Setup, groups: &[NodeSet]) {
    let group_of = |node| groups.iter().position(|group| group.contains(node));
    bits.number(groups.len() as u64, 1);
    for node in setup.splittable() {
        bits.below(group_of(node).unwrap_or(0), groups.len());
    }
    if has_clients(setup, groups) {
        for client in setup.with_role(Role::Client) {
            bits.below(group_of(client).unwrap_or(groups.len()), groups.len() + 1);
        }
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
        Act::AskAt { server } => write_indexed_act(bits, act::ASK_AT, server.0.into()),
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

pub fn read_event(bits: &mut BitReader<'_>, world: &World) -> Result<Event, LinkError> {
    let mut ahead = bits.clone();
    if ahead.bits(2 + kind::WIDTH).ok() != Some(kind::TIMESTAMP) {
        return read_bare_event(bits, world);
    }
    *bits = ahead;
    let time = world.time().ok_or(LinkError::Damaged)? + Time(bits.number(0)?);
    Ok(read_bare_event(bits, world)?.stamped(time))
}

fn read_bare_event(bits: &mut BitReader<'_>, world: &World) -> Result<Event, LinkError> {
    if bits.bit()? {
        return Ok(Event::Deliver(read_message(bits, world)?));
    }
    if bits.bit()? {
        return read_act(bits, world);
    }
    Ok(match bits.bits(kind::WIDTH)? {
        kind::REQUEST => Event::Request(read_node(bits, world)?, Value::new(&bits.text(Value::LENGTH_MAX)?)),
        code @ (kind::NUMBERED_REQUEST | kind::FOREIGN_REQUEST) => {
            let receiver = read_node(bits, world)?;
            let issuer = if code == kind::FOREIGN_REQUEST { read_node(bits, world)? } else { receiver };
            let number = u32::try_from(bits.number(1)?).map_err(|_| LinkError::Damaged)?;
            Event::Request(receiver, Value::issued_by(issuer, Some(number), &bits.text(Value::LENGTH_MAX)?))
        }
        kind::DROP => Event::Drop(read_message(bits, world)?),
        kind::DUPLICATE => Event::Duplicate(read_message(bits, world)?),
        kind::HOLD => Event::Hold(read_message(bits, world)?),
        kind::RELEASE => Event::Release(read_message(bits, world)?),
        kind::FIRE => {
            let node = read_node(bits, world)?;
            let number = bits.number(0)?;
            let timer = Timer::ALL.into_iter().find(|&timer| timer_code(timer) == number);
            Event::Fire(node, world.setup().timer_stored_as(timer.ok_or(LinkError::Newer)?))
        }
        kind::CRASH => Event::Crash(read_node(bits, world)?),
        kind::RESTART => Event::Restart(read_node(bits, world)?),
        kind::CUT => Event::Cut(Link::new(read_node(bits, world)?, read_node(bits, world)?)),
        kind::MEND => Event::Mend(Link::new(read_node(bits, world)?, read_node(bits, world)?)),
        kind::PARTITION => Event::Partition(read_groups(bits, world)?),
        kind::PARTITION_WITH_CLIENTS => Event::Partition(read_groups_with_clients(bits, world)?),
        kind::WIPE => Event::Wipe(read_node(bits, world)?),
        kind::CLOCK => Event::Clock(read_clock_event(bits, world.setup())?),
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
        act::ASK_AT => {
            Act::AskAt { server: NodeId(u8::try_from(read_index(bits)?).map_err(|_| LinkError::Damaged)?) }
        }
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

fn read_groups(bits: &mut BitReader<'_>, world: &World) -> Result<Vec<NodeSet>, LinkError> {
    let size = world.setup().size();
    let count = usize::try_from(bits.number(1)?).ok().filter(|&count| count <= size);
    let mut groups = vec![NodeSet::default(); count.ok_or(LinkError::Damaged)?];
    for node in world.setup().splittable() {
        let group = bits.below(groups.len())?;
        groups[group].insert(node);
    }
    Ok(groups)
}

fn read_groups_with_clients(bits: &mut BitReader<'_>, world: &World) -> Result<Vec<NodeSet>, LinkError> {
    let mut groups = read_groups(bits, world)?;
    for client in world.setup().with_role(Role::Client) {
        let index = bits.below(groups.len() + 1)?;
        if let Some(group) = groups.get_mut(index) {
            group.insert(client);
        }
    }
    Ok(groups)
}

fn read_message(bits: &mut BitReader<'_>, world: &World) -> Result<MsgId, LinkError> {
    Ok(world.in_flight()[bits.below(world.in_flight().len())?].id)
}

fn read_node(bits: &mut BitReader<'_>, world: &World) -> Result<NodeId, LinkError> {
    let index = bits.below(world.setup().size())?;
    Ok(NodeId(u8::try_from(index).map_err(|_| LinkError::Damaged)?))
}
