//! The settings of a timed run: how long messages take, and when timers run out.
//!
//! A timing belongs to the run and not to its cluster. An event turns it on, so it can change during a run, and protocols
//! and searches never see it. `world/timetable.rs` applies it.

mod draws;
mod leases;
mod presets;
mod settings;
mod time;

pub use draws::{BorrowedDraws, Draw};
pub use leases::ShortLease;
pub(crate) use leases::renewal_after;
pub use presets::NetworkPreset;
pub use settings::TimingKey;
pub use time::Time;
pub use time::TimeRange;

use super::Event;
use protocol::Map;
use protocol::{Link, NodeId, Setup};
use std::rc::Rc;

const USUAL_DELAY: TimeRange = TimeRange::exactly(Time::ms(10));
/// The election timeouts that the Raft paper recommends (§9.3).
const USUAL_TIMEOUT: TimeRange = TimeRange { min: Time::ms(150), max: Time::ms(300) };

/// An event that concerns the clock.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClockEvent {
    /// Turns time on, or changes its settings.
    Set(Rc<Timing>),
    /// Turns time off.
    Stop,
    /// Lets time pass in which nothing happens.
    Wait(Time),
    /// An event with a timestamp. It needs one only if it would otherwise happen at another time.
    At(Time, Rc<Event>),
}

/// The settings of a timed run.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timing {
    /// The time that a message takes, one way.
    pub delays: Table<Path>,
    /// The duration of a node's election, retry and retransmission timers.
    pub timeouts: Table<NodeId>,
    pub heartbeat: Option<Time>,
    /// The duration of a grant by a server's clock, so a slow clock makes it longer. By default it follows the delays.
    pub leases: Table<NodeId>,
    /// The share of messages that are lost, in thousandths.
    pub loss: u32,
    pub retry: RetryPolicy,
    pub backoff: Option<Time>,
    /// The time at which a proposer or client begins by itself. One without such a time waits to be told.
    pub starts: Table<NodeId>,
    pub crashes: Table<Victim>,
    pub seed: u64,
    /// Only a replay has any. They take effect when time is turned on, and are not among the clock's settings afterwards.
    pub draws: BorrowedDraws,
}

/// The messages that a delay applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Path {
    BothWays(Link),
    OneWay { from: NodeId, to: NodeId },
}

/// The node that a planned crash hits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Victim {
    Node(NodeId),
    /// Whichever server leads at that time, or else the next one to lead.
    Leader,
}

impl Path {
    fn link(self) -> Link {
        match self {
            Path::BothWays(link) => link,
            Path::OneWay { from, to } => Link::new(from, to),
        }
    }
}

/// A default range of times, with exceptions for some links or nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Table<K> {
    pub default: Option<TimeRange>,
    pub exceptions: Map<K, TimeRange>,
}

/// What a node adds to its timeout after it has started a ballot or an election.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    strum::EnumString,
    strum::IntoStaticStr,
    strum::VariantArray,
)]
#[strum(serialize_all = "kebab-case", ascii_case_insensitive)]
pub enum RetryPolicy {
    /// Nothing.
    Fixed,
    /// A random time up to the backoff.
    Random,
    /// A random time up to a bound that starts at the backoff, and doubles with each attempt in a row.
    Exponential,
}

impl<K: Ord + Copy> Table<K> {
    fn of(default: Option<TimeRange>) -> Self {
        Table { default, exceptions: Map::default() }
    }

    pub fn get(&self, key: K) -> Option<TimeRange> {
        self.exceptions.get(&key).copied().or(self.default)
    }

    pub fn ranges(&self) -> impl Iterator<Item = TimeRange> {
        self.default.into_iter().chain(self.exceptions.values().copied())
    }

    pub fn longest(&self) -> Time {
        self.ranges().map(|range| range.max).max().unwrap_or_default()
    }

    fn varies(&self) -> bool {
        self.ranges().any(|range| range.min < range.max)
    }

    fn renamed(&self, rename: impl Fn(K) -> Option<K>) -> Self {
        let exceptions = self.exceptions.iter().filter_map(|(key, range)| Some((rename(*key)?, *range)));
        Table { default: self.default, exceptions: exceptions.collect() }
    }
}

impl Default for Timing {
    fn default() -> Self {
        Timing {
            delays: Table::of(Some(USUAL_DELAY)),
            timeouts: Table::of(Some(USUAL_TIMEOUT)),
            heartbeat: None,
            leases: Table::of(None),
            loss: 0,
            retry: RetryPolicy::Fixed,
            backoff: None,
            starts: Table::of(None),
            crashes: Table::of(None),
            seed: 1,
            draws: BorrowedDraws::default(),
        }
    }
}

impl Timing {
    /// A node's message to itself takes no time.
    pub fn delay(&self, from: NodeId, to: NodeId) -> TimeRange {
        if from == to {
            return TimeRange::exactly(Time::ZERO);
        }
        let one_way = self.delays.exceptions.get(&Path::OneWay { from, to }).copied();
        one_way.or(self.delays.get(Path::BothWays(Link::new(from, to)))).unwrap_or(USUAL_DELAY)
    }

    pub fn timeout(&self, node: NodeId) -> TimeRange {
        self.timeouts.get(node).unwrap_or(USUAL_TIMEOUT)
    }

    pub fn default_delay(&self) -> TimeRange {
        self.delays.default.unwrap_or(USUAL_DELAY)
    }

    pub fn default_timeout(&self) -> TimeRange {
        self.timeouts.default.unwrap_or(USUAL_TIMEOUT)
    }

    pub fn shortest_timeout(&self) -> Time {
        self.timeouts.ranges().map(|range| range.min).min().unwrap_or(USUAL_TIMEOUT.min)
    }

    pub fn longest_timeout(&self) -> Time {
        self.timeouts.ranges().map(|range| range.max).max().unwrap_or(USUAL_TIMEOUT.max)
    }

    /// By default, half the shortest timeout, as in the Raft paper's experiment.
    pub fn heartbeat(&self) -> Time {
        self.heartbeat.unwrap_or(Time(self.shortest_timeout().0.div_ceil(2)))
    }

    /// By default, the longest timeout.
    pub fn backoff(&self) -> Time {
        self.backoff.unwrap_or(self.longest_timeout())
    }

    /// The extra time that a node may wait after its nth attempt in a row.
    pub fn backoff_after(&self, attempts: u32) -> TimeRange {
        /// Ethernet stops doubling at the same point.
        const DOUBLINGS_MAX: u32 = 10;
        let max = match (self.retry, attempts) {
            (RetryPolicy::Fixed, _) | (_, 0) => Time::ZERO,
            (RetryPolicy::Random, _) => self.backoff(),
            (RetryPolicy::Exponential, _) => self.backoff().times(1 << (attempts - 1).min(DOUBLINGS_MAX)),
        };
        TimeRange { min: Time::ZERO, max: max.min(Time::MAX) }
    }

    /// The time after which a run counts as unfinished: that of 30 attempts.
    pub fn patience(&self) -> Time {
        const ATTEMPTS: u64 = 30;
        let attempt = (self.longest_timeout() + self.backoff_after(1).max).max(self.delays.longest());
        attempt.times(ATTEMPTS).max(self.starts.longest().times(2)).min(Time::MAX)
    }

    /// Whether a draw can come out in more than one way.
    pub(crate) fn is_random(&self, draw: Draw) -> bool {
        match draw {
            Draw::Message(_) => self.delays.varies() || self.loss > 0,
            Draw::Timeout(..) => {
                self.timeouts.varies() || self.leases.varies() || self.retry != RetryPolicy::Fixed
            }
            Draw::Start(_) => self.starts.varies(),
            Draw::Crash(_) => self.crashes.varies(),
        }
    }

    #[must_use]
    pub fn with_seed(&self, seed: u64) -> Timing {
        Timing { seed, ..self.clone() }
    }

    /// Returns the same timing for another cluster. `rename` gives a node's id there, if it has one.
    pub(crate) fn renamed(&self, rename: impl Fn(NodeId) -> Option<NodeId>) -> Timing {
        let path = |path| match path {
            Path::BothWays(link) => Some(Path::BothWays(Link::new(rename(link.low)?, rename(link.high)?))),
            Path::OneWay { from, to } => Some(Path::OneWay { from: rename(from)?, to: rename(to)? }),
        };
        let victim = |victim| match victim {
            Victim::Node(node) => rename(node).map(Victim::Node),
            Victim::Leader => Some(Victim::Leader),
        };
        Timing {
            delays: self.delays.renamed(path),
            timeouts: self.timeouts.renamed(&rename),
            leases: self.leases.renamed(&rename),
            starts: self.starts.renamed(&rename),
            crashes: self.crashes.renamed(victim),
            ..self.clone()
        }
    }

    /// Whether the cluster can be timed, and the settings can be written for it and read back. They cannot if they name a
    /// node that it lacks, or one whose name from a run file contains their punctuation.
    pub(crate) fn fits(&self, setup: &Setup) -> bool {
        let has_nodes = *self == self.renamed(|node| (node.index() < setup.size()).then_some(node));
        let read_back = || Timing::default().changed(setup, &self.changes_from(&Timing::default(), setup));
        setup.can_be_timed() && has_nodes && read_back().as_ref() == Ok(self)
    }
}

/// An invalid setting of a [`Timing`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimingError {
    mistake: Mistake,
    /// The part of the input that is wrong.
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mistake {
    NotANumber,
    Negative,
    Zero,
    Huge,
    TooFine,
    Thousands,
    NoLeader,
    Draws,
    Reversed,
    UnknownKey,
    UnknownNode,
    UnknownLink,
    Repeated,
    NeedsNode,
    Loss,
    Policy,
    Seed,
    Protocol,
}

impl Mistake {
    fn in_text(self, text: &str) -> TimingError {
        const QUOTED_MAX: usize = 40;
        TimingError { mistake: self, text: text.trim().chars().take(QUOTED_MAX).collect() }
    }
}

impl TimingError {
    /// The key of the error's message, which quotes its text.
    pub fn key(&self) -> &'static str {
        match self.mistake {
            Mistake::NotANumber => "timing-not-a-number",
            Mistake::Negative => "timing-negative",
            Mistake::Zero => "timing-zero",
            Mistake::Huge => "timing-huge",
            Mistake::TooFine => "timing-too-fine",
            Mistake::Thousands => "timing-thousands",
            Mistake::NoLeader => "timing-no-leader",
            Mistake::Draws => "timing-bad-draws",
            Mistake::Reversed => "timing-reversed",
            Mistake::UnknownKey => "timing-unknown-key",
            Mistake::UnknownNode => "timing-unknown-node",
            Mistake::UnknownLink => "timing-unknown-link",
            Mistake::Repeated => "timing-repeated",
            Mistake::NeedsNode => "timing-needs-node",
            Mistake::Loss => "timing-bad-loss",
            Mistake::Policy => "timing-bad-policy",
            Mistake::Seed => "timing-bad-seed",
            Mistake::Protocol => "timing-protocol",
        }
    }
}
