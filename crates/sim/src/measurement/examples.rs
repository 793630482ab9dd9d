//! The measurements that lessons and lectures refer to by name.

use super::Measurement;
use crate::{Time, Timing};
use protocol::Setup;

struct Example {
    name: &'static str,
    protocol: &'static str,
    cluster: &'static [(&'static str, &'static str)],
    /// The settings that all timings share, and those of each.
    shared: &'static str,
    timings: &'static [&'static str],
    limit: Time,
}

const EXAMPLES: [Example; 2] = [
    Example {
        name: "duel",
        protocol: "synod",
        cluster: &[],
        shared: "delays: 10, timeouts: 30, starts: 0; B 0..30",
        timings: &["retry: fixed", "retry: random, backoff: 10", "retry: random, backoff: 80"],
        limit: Time::ms(400),
    },
    Example {
        name: "election",
        protocol: "raft",
        cluster: &[("servers", "5"), ("clients", "0"), ("begins", "first")],
        shared: "delays: 5..10, heartbeat: 75, crashes: S1 0..75",
        timings: &["timeouts: 150..155", "timeouts: 150..300", "timeouts: 600..900"],
        limit: Time::ms(3000),
    },
];

impl Measurement {
    pub fn names() -> impl Iterator<Item = &'static str> {
        EXAMPLES.iter().map(|example| example.name)
    }

    pub fn named(name: &str) -> Option<Measurement> {
        let example = EXAMPLES.iter().find(|example| example.name == name)?;
        let mut setup = Setup::usual(example.protocol)?;
        for (key, value) in example.cluster {
            setup.cluster_mut().set(key, value).ok()?;
        }
        let shared = Timing::default().changed(&setup, example.shared).ok()?;
        let timings = example.timings.iter().map(|settings| shared.changed(&setup, settings).ok());
        let timings = timings.collect::<Option<_>>()?;
        Measurement::new(setup.into(), Vec::new(), timings, Some(example.limit))
    }
}
