//! Raft with one rule changed. Each experiment starts with S1 as the leader of three servers.

use crate::definitions::experiment::{Experiments, Opening};
use crate::{Damage, Experiment, Property, Trouble};
use protocol::raft::{Config, KEY};
use protocol::{Cluster, MessageKind, NodeId, Timer, Value};
use sim::{Event, History};

pub(super) const EXPERIMENTS: Experiments =
    Experiments { list: &LIST, openings: &OPENINGS, ..Experiments::NONE };

macro_rules! experiment {
    ($key:literal, $setting:expr, $trouble:ident, $property:ident, $steps:literal) => {
        Experiment {
            key: $key,
            construction: KEY,
            settings: &[("clients", "0"), ("begins", "first"), $setting],
            shares_numbers: false,
            trouble: Trouble::$trouble(1),
            breaks: Some(Damage { property: Property::$property, steps: $steps }),
        }
    };
}

const LIST: [Experiment; 6] = [
    experiment!("raft-any-log", ("votes", "any-log"), proposals, LeaderCompleteness, 4),
    experiment!("raft-longest-log", ("votes", "longest-log"), proposals, LeaderCompleteness, 8),
    experiment!("raft-forgotten-vote", ("keep-vote", "no"), crashing, ElectionSafety, 7),
    experiment!("raft-old-replies", ("replies", "any-term"), proposals, ElectionSafety, 5),
    experiment!("raft-truncation", ("truncate", "always"), proposals, LeaderCompleteness, 5),
    experiment!("raft-old-commit", ("commit", "any-term"), proposals, LeaderCompleteness, 11),
];

const OPENINGS: [Opening; 6] = [
    Opening { experiment: LIST[0].key, timers: 1, play: |run| play(run, &[command()]) },
    Opening { experiment: LIST[1].key, timers: 1, play: |run| play(run, &[command(), election()]) },
    Opening { experiment: LIST[2].key, timers: 1, play: |run| play(run, &[election()]) },
    Opening { experiment: LIST[3].key, timers: 1, play: |run| play(run, &[election(), election()]) },
    Opening { experiment: LIST[4].key, timers: 1, play: |run| play(run, &[heartbeat(), command()]) },
    Opening { experiment: LIST[5].key, timers: 2, play: two_rivals },
];

/// S1's entry x reaches nobody. S2 wins term 2 with the votes of all, and its entry y reaches nobody either.
fn two_rivals(run: &mut History) {
    for event in [command(), election(), Event::Request(NodeId(1), Value::new("y"))] {
        play(run, &[event]);
        while let Some(packet) = run.world().in_flight().first() {
            let is_lost = packet.message.kind() == MessageKind::Accept;
            play(run, &[if is_lost { Event::Drop(packet.id) } else { Event::Deliver(packet.id) }]);
        }
    }
}

fn command() -> Event {
    Event::Request(NodeId(0), Value::new("x"))
}

fn heartbeat() -> Event {
    Event::Fire(NodeId(0), Timer::Heartbeat)
}

fn election() -> Event {
    Event::Fire(NodeId(1), Timer::Detector)
}

fn play(run: &mut History, events: &[Event]) {
    for event in events {
        run.act(event).expect("the opening is tested");
    }
}

/// Returns the opening and the number of further timeouts that expose a cluster's first bug. Without a bug, they cover
/// two leader changes. The opening names no message, so that it suits a cluster of any size.
pub(super) fn opening_for(config: &Config) -> (Vec<Event>, u8) {
    let rules = config.rules();
    let is_tested = |experiment: &Experiment| {
        rules.iter().any(|(key, value)| experiment.settings.contains(&(key, value)))
    };
    // The last bug lies too deep for such an opening, so the random part finds it.
    let index = LIST[..LIST.len() - 1].iter().position(is_tested).unwrap_or(1);
    let run = LIST[index].start().expect("the experiment is tested");
    (run.events().cloned().collect(), OPENINGS[index].timers)
}
