//! Search bounds: limits on each kind of event, on depth and on memory.
//!
//! Identical messages to one node count as one move. Deliveries to crashed nodes are skipped, because leaving a message
//! in flight allows everything that losing it does.

use crate::protocol::{Act, NodeId, NodeSet, Role, Setup};
use crate::sim::{Event, MsgId, Packet, World};
use std::rc::Rc;

/// How far a search may go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// How many proposals, transactions or client requests each node may start.
    pub proposals: u8,
    /// How many crashes there may be in all.
    pub crashes: u8,
    /// How many restarts.
    pub restarts: u8,
    /// How many messages may be dropped. Any message may also be delayed forever, which is equivalent except when
    /// checking progress.
    pub drops: u8,
    /// How many messages are duplicated.
    pub duplicates: u8,
    /// How many timers fire, those of failure detectors included.
    pub timers: u8,
    /// How many two-way partitions may occur; each may heal. Clusters of more than 16 nodes have too many and are never
    /// partitioned.
    pub partitions: u8,
    /// How many steps a run may have.
    pub depth: u32,
    /// How many megabytes of memory (2²⁰ bytes) the search may use.
    pub memory: u32,
}

/// A bound that can't be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BoundsError {
    /// There is no such bound.
    #[error("unknown bound {0:?}")]
    Unknown(String),
    /// The value is not a number or is too large. Holds the key, the input and the maximum.
    #[error("{0} must be a number from 0 to {2}, not {1:?}")]
    Bad(&'static str, String, u32),
}

impl Default for Bounds {
    fn default() -> Self {
        Bounds {
            proposals: 1,
            crashes: 0,
            restarts: 0,
            drops: 0,
            duplicates: 0,
            timers: 0,
            partitions: 0,
            depth: 100,
            memory: 256,
        }
    }
}

impl Bounds {
    /// More nodes can be cut into two sides in too many ways.
    pub const SPLIT_MAX: u32 = 16;

    /// Whether partitions are tried in this cluster, if there may be any.
    pub fn can_split(setup: &Setup) -> bool {
        (2..=Self::SPLIT_MAX as usize).contains(&setup.splittable().count())
    }

    /// The key and maximum of each bound.
    pub const KEYS: [(&'static str, u32); 9] = [
        ("proposals", 9),
        ("crashes", 9),
        ("restarts", 9),
        ("drops", 9),
        ("duplicates", 9),
        ("timers", 9),
        ("partitions", 9),
        ("depth", 1_000),
        ("memory", 2_048),
    ];

    /// The keys of the bounds on events, as opposed to depth and memory.
    pub fn of_events() -> impl Iterator<Item = &'static str> {
        Self::KEYS.into_iter().map(|(key, _)| key).filter(|key| !matches!(*key, "depth" | "memory"))
    }

    /// Whether these bounds allow every event that `others` allows.
    pub fn allow(&self, others: &Bounds) -> bool {
        Self::of_events().all(|key| self.get(key) >= others.get(key))
    }

    /// What a bound is set to.
    pub fn get(&self, key: &str) -> Option<u32> {
        Some(match key {
            "proposals" => self.proposals.into(),
            "crashes" => self.crashes.into(),
            "restarts" => self.restarts.into(),
            "drops" => self.drops.into(),
            "duplicates" => self.duplicates.into(),
            "timers" => self.timers.into(),
            "partitions" => self.partitions.into(),
            "depth" => self.depth,
            "memory" => self.memory,
            _ => return None,
        })
    }

    /// Parses and sets one bound.
    pub fn set(&mut self, key: &str, text: &str) -> Result<(), BoundsError> {
        let unknown = || BoundsError::Unknown(key.to_owned());
        let (key, most) = Self::KEYS.into_iter().find(|(other, _)| *other == key).ok_or_else(unknown)?;
        let bad = || BoundsError::Bad(key, text.to_owned(), most);
        let number = text.trim().parse::<u32>().ok().filter(|number| *number <= most).ok_or_else(bad)?;
        // Small ones are below ten.
        let small = u8::try_from(number).unwrap_or(u8::MAX);
        match key {
            "proposals" => self.proposals = small,
            "crashes" => self.crashes = small,
            "restarts" => self.restarts = small,
            "drops" => self.drops = small,
            "duplicates" => self.duplicates = small,
            "timers" => self.timers = small,
            "partitions" => self.partitions = small,
            "depth" => self.depth = number,
            _ => self.memory = number,
        }
        Ok(())
    }

    /// Formats the bounds for [`Bounds::parse`].
    pub fn write(&self) -> String {
        let word = |(key, _): &(&str, u32)| format!("{key}={}", self.get(key).unwrap_or(0));
        Self::KEYS.iter().map(word).collect::<Vec<_>>().join(" ")
    }

    /// Parses text such as `proposals=2 crashes=1`. Omitted bounds keep their defaults.
    pub fn parse(text: &str) -> Result<Self, BoundsError> {
        let mut bounds = Bounds::default();
        for word in text.split_whitespace() {
            let (key, value) = word.split_once('=').unwrap_or((word, ""));
            bounds.set(key, value)?;
        }
        Ok(bounds)
    }
}

/// The event budget spent on the path to a state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Spent {
    proposals: [u8; 32],
    pub(crate) crashes: u8,
    restarts: u8,
    drops: u8,
    duplicates: u8,
    pub(crate) timers: u8,
    partitions: u8,
}

impl Spent {
    /// What these events have used up, whatever the bounds.
    pub fn by<'a>(events: impl IntoIterator<Item = &'a Event>) -> Self {
        const ALL: u8 = u8::MAX;
        let boundless = Bounds {
            proposals: ALL,
            crashes: ALL,
            restarts: ALL,
            drops: ALL,
            duplicates: ALL,
            timers: ALL,
            partitions: ALL,
            ..Bounds::default()
        };
        let spend = |spent: Spent, event| spent.after(event, &boundless).unwrap_or(spent);
        events.into_iter().fold(Spent::default(), spend)
    }

    /// The first bound that is exceeded.
    pub fn beyond(&self, bounds: &Bounds) -> Option<&'static str> {
        let used = Bounds {
            proposals: self.proposals.into_iter().max().unwrap_or(0),
            crashes: self.crashes,
            restarts: self.restarts,
            drops: self.drops,
            duplicates: self.duplicates,
            timers: self.timers,
            partitions: self.partitions,
            ..*bounds
        };
        Bounds::of_events().find(|key| used.get(key) > bounds.get(key))
    }

    /// How many proposals a node has started.
    pub(crate) fn proposals(&self, node: NodeId) -> u8 {
        self.proposals[node.index()]
    }

    /// What is used up after an event; `None` if a bound forbids it.
    pub(super) fn after(mut self, event: &Event, bounds: &Bounds) -> Option<Spent> {
        let (count, most) = match event {
            Event::Act(node, act) if opens(*act) => (&mut self.proposals[node.index()], bounds.proposals),
            // A request counts as a proposal.
            Event::Request(node, _) => (&mut self.proposals[node.index()], bounds.proposals),
            Event::Crash(_) => (&mut self.crashes, bounds.crashes),
            Event::Restart(_) => (&mut self.restarts, bounds.restarts),
            Event::Drop(_) => (&mut self.drops, bounds.drops),
            Event::Duplicate(_) => (&mut self.duplicates, bounds.duplicates),
            Event::Fire(..) => (&mut self.timers, bounds.timers),
            // No search cuts single links, but a person may.
            Event::Partition(_) | Event::Cut(_) => (&mut self.partitions, bounds.partitions),
            _ => return Some(self),
        };
        *count = count.saturating_add(1);
        (*count <= most).then_some(self)
    }
}

/// Whether an action counts against the proposal bound.
pub(in crate::check) fn opens(act: Act) -> bool {
    matches!(act, Act::Prepare { .. } | Act::SendCheck | Act::Begin | Act::Ask)
}

/// The events that a search considers in a state, in a fixed order. Arrivals at nodes that are down are left out: a
/// message that stays where it is can do all that a lost one can.
pub(super) fn moves(world: &World, bounds: &Bounds) -> Vec<Event> {
    let arrives = |event: &Event| match event {
        Event::Deliver(id) => {
            let packet = world.packet(*id);
            packet.is_some_and(|packet| !world.is_down(packet.to)) && !is_repeated(world, *id)
        }
        _ => true,
    };
    let mut moves: Vec<Event> = world.progress().into_iter().filter(arrives).collect();
    moves.extend(requests(world));
    let first_of_its_kind = |id: &MsgId| !is_repeated(world, *id);
    let packets = || world.in_flight().iter().map(|packet| packet.id).filter(first_of_its_kind);
    if bounds.drops > 0 {
        moves.extend(packets().map(Event::Drop));
    }
    if bounds.duplicates > 0 {
        moves.extend(packets().map(Event::Duplicate));
    }
    for node in world.setup().nodes() {
        if world.is_down(node) {
            moves.extend((bounds.restarts > 0).then_some(Event::Restart(node)));
        } else if bounds.crashes > 0 {
            moves.push(Event::Crash(node));
        }
    }
    if bounds.partitions > 0 {
        moves.extend(splits(world));
    }
    moves
}

/// All two-way partitions, or the heal event if the cluster is partitioned.
pub(super) fn splits(world: &World) -> Vec<Event> {
    if !world.cuts().is_empty() {
        return vec![Event::Heal];
    }
    if !Bounds::can_split(world.setup()) {
        return Vec::new();
    }
    let nodes: Vec<NodeId> = world.setup().splittable().collect();
    let links = world.setup().links();
    // The first node is on the first side, so no two ways are the same.
    let sides = (0..(1_u32 << (nodes.len() - 1)) - 1).map(|mask| {
        let is_first = |place: usize| place == 0 || mask >> (place - 1) & 1 == 1;
        let side = |wanted: bool| -> NodeSet {
            let members = nodes.iter().enumerate().filter(|(place, _)| is_first(*place) == wanted);
            members.map(|(_, node)| *node).collect()
        };
        [side(true), side(false)]
    });
    let cuts_something = |[first, second]: &[NodeSet; 2]| {
        links.iter().any(|link| {
            first.contains(link.low) && second.contains(link.high)
                || second.contains(link.low) && first.contains(link.high)
        })
    };
    sides.filter(cuts_something).map(|sides| Event::Partition(sides.to_vec())).collect()
}

/// One request per replica, each with a distinct value, for clusters without clients.
fn requests(world: &World) -> Vec<Event> {
    let setup = world.setup();
    let values = setup.cluster().values();
    let replicas = setup.with_role(Role::Replica);
    let asks = replicas.zip(values).filter(|(id, value)| {
        let node = world.node(*id);
        !world.is_down(*id) && node.takes_requests() && !node.would_repeat(setup, value)
    });
    asks.map(|(node, value)| Event::Request(node, value.clone())).collect()
}

/// Whether an identical older message is in flight, making this one redundant as a move.
fn is_repeated(world: &World, id: MsgId) -> bool {
    let Some(packet) = world.packet(id) else { return false };
    let same = |other: &&Rc<Packet>| {
        (other.from, other.to, &other.message) == (packet.from, packet.to, &packet.message)
    };
    world.in_flight().iter().take_while(|other| other.id < id).any(|other| same(&other))
}
