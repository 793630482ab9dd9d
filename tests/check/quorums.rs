//! Flexible quorums: the rule for safe sizes agrees with searches of the specification and of simulated clusters.

use paxoscope::check::spec::{Broken, Constants, SpecOptions, explore_spec};
use paxoscope::check::{Bounds, Goal, Outcome, Property, QuorumPair, Search, quorum_pairs};
use paxoscope::protocol::Setup;
use paxoscope::protocol::synod::Config;
use paxoscope::sim::World;
use std::rc::Rc;

/// Searches the specification with these quorums. Returns the length of the shortest run that chooses two values.
fn shortest_in_spec(acceptors: u32, ballots: u32, pair: &QuorumPair) -> Option<u32> {
    let options = SpecOptions {
        constants: Constants { acceptors, values: 2, ballots },
        symmetry: true,
        broken: Broken::Quorums { promise: pair.promise, accept: pair.accept },
        states_max: 2_000_000,
    };
    let report = explore_spec(&options).expect("valid constants");
    assert!(!report.is_stopped, "{pair:?}");
    report.trace.map(|trace| u32::try_from(trace.len()).expect("the value fits"))
}

/// Searches all schedules of two proposers with one proposal each. Returns the length of the shortest violation of
/// agreement.
fn shortest_in_cluster(acceptors: usize, pair: &QuorumPair) -> Option<u32> {
    let mut config = Config::apart(2, acceptors, 0);
    (config.promise_quorum, config.accept_quorum) = (Some(pair.promise), Some(pair.accept));
    config.eager = true;
    let bounds = Bounds { memory: 2_000, ..Bounds::default() };
    let world = World::new(Rc::new(Setup::Synod(config)));
    match Search::new(world, bounds, vec![Goal::Breaks(Property::Agreement)]).run().0 {
        Outcome::Found(_, events) => u32::try_from(events.len()).ok(),
        Outcome::Complete => None,
        Outcome::Stopped(limit) => panic!("{pair:?}: {limit:?}"),
    }
}

/// Covers every pair of sizes, searching the safe ones exhaustively. An unsafe pair fails with two ballots that each
/// complete both phases without any acceptor reporting the other.
#[test]
fn quorum_rule_matches_the_specification() {
    for (acceptors, ballots) in [(3, 3), (4, 2)] {
        let pairs = quorum_pairs(acceptors);
        assert_eq!(pairs.len(), (acceptors * acceptors) as usize);
        for pair in pairs {
            let shortest = (!pair.is_safe).then_some(2 * (1 + pair.promise + 1 + pair.accept));
            assert_eq!(shortest_in_spec(acceptors, ballots, &pair), shortest, "{pair:?} of {acceptors}");
        }
    }
}

/// Covers the clusters that are small enough for a test: three acceptors, with every unsafe pair and the safe pairs of
/// equal size. Delivering a promise is a step here, and accepts are sent eagerly.
#[test]
fn quorum_rule_matches_simulated_clusters() {
    for pair in quorum_pairs(3).into_iter().filter(|pair| !pair.is_safe || pair.promise == pair.accept) {
        let shortest = (!pair.is_safe).then_some(2 * (1 + 2 * pair.promise + pair.accept));
        assert_eq!(shortest_in_cluster(3, &pair), shortest, "{pair:?}");
    }
}
