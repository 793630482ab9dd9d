//! Ready-made timings.

use super::{Path, RetryPolicy, Table, Time, TimeRange, Timing};
use protocol::{Link, NodeId, Setup, Timer};

/// A kind of network, with timeouts that suit it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum NetworkPreset {
    DataCentre,
    Continents,
    Lossy,
}

const fn range(min_ms: u64, max_ms: u64) -> TimeRange {
    TimeRange { min: Time::ms(min_ms), max: Time::ms(max_ms) }
}

impl Timing {
    /// The timing of a lesson, apart from the settings that it lists.
    pub fn plain(setup: &Setup) -> Timing {
        let mut timing = Timing::default();
        // Raft's `timeouts: equal`.
        if setup.cluster().duration(Timer::Detector).is_some_and(|range| range.start() == range.end()) {
            timing.timeouts = Table::of(Some(TimeRange::exactly(timing.shortest_timeout())));
        }
        timing
    }

    /// Follows a cluster whose election timeouts have been made equal, or random again.
    pub(crate) fn adapted(self, from: &Setup, to: &Setup) -> Timing {
        let varies = |setup| Timing::plain(setup).timeouts.varies();
        if varies(from) == varies(to) {
            return self;
        }
        let min = self.shortest_timeout();
        let max = if varies(to) { min.times(2).min(Time::MAX) } else { min };
        Timing { timeouts: Table::of(Some(TimeRange { min, max })), ..self }
    }

    /// The timing with which the sandbox starts. Proposers duel until their backoff separates them.
    pub fn usual(setup: &Setup) -> Timing {
        let mut timing = Timing { starts: Table::of(Some(range(0, 0))), ..Timing::plain(setup) };
        if setup.first_slot().is_none() {
            timing.timeouts = Table::of(Some(range(30, 30)));
            timing.retry = RetryPolicy::Random;
            timing.backoff = Some(Time::ms(80));
            timing.starts.exceptions = setup.proposers().skip(1).map(|node| (node, range(15, 15))).collect();
        }
        timing
    }

    /// Returns the timing on another network. The retry policy, the starts, the crashes and the seed stay.
    #[must_use]
    pub fn on(&self, preset: NetworkPreset, setup: &Setup) -> Timing {
        let (delays, timeouts, loss) = match preset {
            NetworkPreset::DataCentre => {
                (Table::of(Some(TimeRange { min: Time(3), max: Time(7) })), range(10, 20), 0)
            }
            NetworkPreset::Continents => (continents(setup), range(600, 1000), 0),
            NetworkPreset::Lossy => (Table::of(Some(range(10, 40))), range(200, 400), 150),
        };
        let timeouts = Table::of(Some(timeouts));
        Timing { delays, timeouts, loss, heartbeat: None, backoff: None, ..self.clone() }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Continent {
    America,
    Europe,
    Asia,
}

/// Deals each role's nodes to the continents in turn. The delays are round figures for such distances.
fn continents(setup: &Setup) -> Table<Path> {
    use Continent::{America, Asia, Europe};
    const ATLANTIC: TimeRange = range(40, 40);
    let home = |node: NodeId| {
        let rank = setup.with_role(setup.role(node)).filter(|&other| other < node).count();
        [America, Europe, Asia][rank % 3]
    };
    let delay = |link: Link| match (home(link.low), home(link.high)) {
        (America, Europe) | (Europe, America) => ATLANTIC,
        (America, Asia) | (Asia, America) => range(80, 80),
        (Europe, Asia) | (Asia, Europe) => range(120, 120),
        _ => range(2, 2),
    };
    let delays = setup.links().into_iter().map(|link| (Path::BothWays(link), delay(link)));
    Table { default: Some(ATLANTIC), exceptions: delays.filter(|(_, delay)| *delay != ATLANTIC).collect() }
}
