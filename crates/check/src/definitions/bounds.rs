//! Search bounds: limits on each kind of event, on depth and on memory.

use protocol::{NodeId, Setup};
use sim::Event;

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
    pub fn proposals(&self, node: NodeId) -> u8 {
        self.proposals[node.index()]
    }

    /// Returns the budget spent after an event, or `None` if the event exceeds a bound.
    pub(crate) fn after(mut self, event: &Event, bounds: &Bounds) -> Option<Spent> {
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
