//! Search bounds: limits on each kind of event, on depth and on memory.
//!
//! Identical messages to one node count as one move. Deliveries to crashed nodes are skipped, because leaving a message
//! in flight allows everything that losing it does.

use crate::check::checks;
use crate::protocol::{Ballot, NodeId, NodeSet, Setup};
use crate::sim::{Event, MsgId, Packet, World};
use std::rc::Rc;

/// The limits of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The maximum number of proposals, transactions or client requests that each node may start.
    pub proposals: u8,
    /// The maximum total number of crashes.
    pub crashes: u8,
    /// The maximum number of restarts.
    pub restarts: u8,
    /// The maximum number of dropped messages. Any message may also be delayed forever, which is equivalent except when
    /// checking progress.
    pub drops: u8,
    /// The maximum number of duplicated messages.
    pub duplicates: u8,
    /// The maximum number of timeouts, including those of failure detectors.
    pub timers: u8,
    /// The maximum number of two-way partitions, each of which may heal. Clusters of more than 16 nodes have too many
    /// possible partitions and are never partitioned.
    pub partitions: u8,
    /// The maximum number of steps in a run.
    pub depth: u32,
    /// The memory limit, in mebibytes.
    pub memory: u32,
}

/// An error in parsing a bound.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BoundsError {
    /// No bound has this key.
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
    /// The largest cluster that the search partitions. Larger ones have too many possible partitions.
    pub const SPLIT_MAX: u32 = 16;

    /// Whether the search can partition this cluster, if the bounds allow partitions.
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

    /// Returns the keys of the bounds on events, as opposed to depth and memory.
    pub fn of_events() -> impl Iterator<Item = &'static str> {
        Self::KEYS.into_iter().map(|(key, _)| key).filter(|key| !matches!(*key, "depth" | "memory"))
    }

    /// Whether these bounds allow every event that `others` allows.
    pub fn allow(&self, others: &Bounds) -> bool {
        Self::of_events().all(|key| self.get(key) >= others.get(key))
    }

    /// Returns the bound with this key, if there is one.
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
        let (key, limit) = Self::KEYS.into_iter().find(|(other, _)| *other == key).ok_or_else(unknown)?;
        let bad = || BoundsError::Bad(key, text.to_owned(), limit);
        let number = text.trim().parse::<u32>().ok().filter(|number| *number <= limit).ok_or_else(bad)?;
        // Event bounds are at most 9, so they fit in a `u8`.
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
    /// Returns the budget that these events spend, ignoring any bounds.
    pub fn by<'a>(events: impl IntoIterator<Item = &'a Event>) -> Self {
        const ALL: u8 = u8::MAX;
        let unbounded = Bounds {
            proposals: ALL,
            crashes: ALL,
            restarts: ALL,
            drops: ALL,
            duplicates: ALL,
            timers: ALL,
            partitions: ALL,
            ..Bounds::default()
        };
        let spend = |spent: Spent, event| spent.after(event, &unbounded).unwrap_or(spent);
        events.into_iter().fold(Spent::default(), spend)
    }

    /// Returns the key of the first exceeded bound, if any.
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

    /// Returns the number of proposals that a node has started.
    pub(crate) fn proposals(&self, node: NodeId) -> u8 {
        self.proposals[node.index()]
    }

    /// Returns the budget spent after an event, or `None` if the event exceeds a bound.
    pub(super) fn after(mut self, event: &Event, bounds: &Bounds) -> Option<Spent> {
        let (count, limit) = match event {
            Event::Act(node, act) if act.starts_proposal() => {
                (&mut self.proposals[node.index()], bounds.proposals)
            }
            // A request counts as a proposal.
            Event::Request(node, _) => (&mut self.proposals[node.index()], bounds.proposals),
            Event::Crash(_) => (&mut self.crashes, bounds.crashes),
            Event::Restart(_) => (&mut self.restarts, bounds.restarts),
            Event::Drop(_) => (&mut self.drops, bounds.drops),
            Event::Duplicate(_) => (&mut self.duplicates, bounds.duplicates),
            Event::Fire(..) => (&mut self.timers, bounds.timers),
            // The search never cuts a single link, but the user can.
            Event::Partition(_) | Event::Cut(_) => (&mut self.partitions, bounds.partitions),
            _ => return Some(self),
        };
        *count = count.saturating_add(1);
        (*count <= limit).then_some(self)
    }
}

/// Returns the events that a search considers in a state, in a fixed order. Deliveries to crashed nodes are omitted,
/// because leaving a message in flight allows everything that losing it does.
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
    let is_first_copy = |id: &MsgId| !is_repeated(world, *id);
    let packets = || world.in_flight().iter().map(|packet| packet.id).filter(is_first_copy);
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

/// The highest ballot in a search's root. A run by hand can leave a proposer many ballots behind, and preparing them one by
/// one would exhaust the bound on proposals.
#[derive(Clone, Copy)]
pub(super) struct BallotToBeat(Option<Ballot>);

impl BallotToBeat {
    pub(super) fn of(root: &World) -> Self {
        let setup = root.setup();
        let ballots = setup.nodes().flat_map(|id| [root.node(id).last_ballot(id), root.node(id).promised()]);
        BallotToBeat(ballots.flatten().max_by(|a, b| setup.numbering().compare(*a, *b)))
    }

    /// Returns [`moves`], and a prepare above this ballot for each proposer whose next ballot is not.
    pub(super) fn moves(self, world: &World, bounds: &Bounds) -> Vec<Event> {
        let mut all = moves(world, bounds);
        if let Some(highest) = self.0 {
            all.extend(all.iter().filter_map(|event| world.raised_above(event, highest)).collect::<Vec<_>>());
        }
        all
    }
}

/// Returns all two-way partitions, or the heal event if the cluster is partitioned.
pub(super) fn splits(world: &World) -> Vec<Event> {
    if !world.cuts().is_empty() {
        return vec![Event::Heal];
    }
    if !Bounds::can_split(world.setup()) {
        return Vec::new();
    }
    let nodes: Vec<NodeId> = world.setup().splittable().collect();
    let links = world.setup().links();
    // The first node is always on the first side, so no partition is listed twice.
    let sides = (0..(1_u32 << (nodes.len() - 1)) - 1).map(|mask| {
        let is_first = |position: usize| position == 0 || mask >> (position - 1) & 1 == 1;
        let side = |wanted: bool| -> NodeSet {
            let members = nodes.iter().enumerate().filter(|(position, _)| is_first(*position) == wanted);
            members.map(|(_, node)| *node).collect()
        };
        [side(true), side(false)]
    });
    let cuts_a_link = |[first, second]: &[NodeSet; 2]| {
        links.iter().any(|link| {
            first.contains(link.low) && second.contains(link.high)
                || second.contains(link.low) && first.contains(link.high)
        })
    };
    sides.filter(cuts_a_link).map(|sides| Event::Partition(sides.to_vec())).collect()
}

/// Returns the requests that may be made directly to a node, in a cluster without clients.
fn requests(world: &World) -> Vec<Event> {
    let setup = world.setup();
    let candidates = checks(setup).workload.direct_requests(setup).into_iter().filter(|(id, value)| {
        let node = world.node(*id);
        !world.is_down(*id) && node.takes_requests() && !node.would_repeat(setup, value)
    });
    candidates.map(|(node, value)| Event::Request(node, value)).collect()
}

/// Whether an identical older message is in flight, making this one redundant as a move.
fn is_repeated(world: &World, id: MsgId) -> bool {
    let Some(packet) = world.packet(id) else { return false };
    let same = |other: &&Rc<Packet>| {
        (other.from, other.to, &other.message) == (packet.from, packet.to, &packet.message)
    };
    world.in_flight().iter().take_while(|other| other.id < id).any(|other| same(&other))
}
