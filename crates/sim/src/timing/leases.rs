//! How long leases and grants last.

use super::{Time, TimeRange, Timing};
use protocol::{NodeId, Role, Setup};

/// It is below the usual timeouts, so a grant has ended by the time that its server suspects the leader.
const SHORTEST_USUAL_LEASE: Time = Time::ms(100);
/// With this many message delays in a lease, a renewal may take twice the longest round trip.
const DELAYS_PER_LEASE: u64 = 10;
/// A leader renews after this percentage of a grant's duration, and its lease ends after twice that. The remaining tenth
/// allows for a slow clock (*Paxos Made Live* §5.2).
const RENEWAL_PERCENT: u64 = 45;

/// The time between a leader's renewals, if a grant lasts this long.
pub(crate) fn renewal_after(lease: Time) -> Time {
    Time((lease.0 * RENEWAL_PERCENT / 100).max(1))
}

/// A lease that ends before the grants of its renewal arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShortLease {
    lease: Time,
    round_trip: Time,
}

impl ShortLease {
    /// The key of the warning's message.
    pub const KEY: &str = "timing-short-lease";

    /// The message's arguments, in milliseconds.
    pub fn arguments<A: From<String>>(self) -> [(&'static str, A); 3] {
        let needed = Time((self.round_trip.0 * 10).div_ceil(RENEWAL_PERCENT) * 10);
        [("lease", self.lease), ("trip", self.round_trip), ("needed", needed)]
            .map(|(name, time)| (name, time.to_string().into()))
    }
}

impl Timing {
    /// The duration of a grant unless the settings give one.
    pub fn usual_lease(&self, setup: &Setup) -> TimeRange {
        let for_delays = self.delays.longest().times(DELAYS_PER_LEASE).clamp(SHORTEST_USUAL_LEASE, Time::MAX);
        TimeRange::exactly(if setup.has_lapsing_leases() { SHORTEST_USUAL_LEASE } else { for_delays })
    }

    pub fn shortest_lease(&self, setup: &Setup) -> Time {
        let usual = self.leases.default.unwrap_or_else(|| self.usual_lease(setup));
        self.leases.ranges().map(|range| range.min).fold(usual.min, Time::min)
    }

    /// Finds a server that could not renew its lease in time, if it were the leader.
    pub fn short_lease(&self, setup: &Setup) -> Option<ShortLease> {
        if !setup.cluster().has_leases() || setup.has_lapsing_leases() {
            return None;
        }
        let servers = || setup.nodes().filter(|&node| setup.role(node) != Role::Client);
        let quorum = setup.quorums()?.accept as usize;
        servers().find_map(|leader| {
            let round_trip = |other: NodeId| self.delay(leader, other).max + self.delay(other, leader).max;
            let mut round_trips: Vec<Time> = servers().map(round_trip).collect();
            round_trips.sort_unstable();
            let round_trip = *round_trips.get(quorum - 1)?;
            let lease = self.leases.get(leader)?.min;
            (renewal_after(lease) < round_trip).then_some(ShortLease { lease, round_trip })
        })
    }
}
