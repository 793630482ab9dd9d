//! Checker support for a student's code. `check/lab/` builds its verdicts on this.

mod ballots;

use super::{Backlog, Checks, HasPreset, Milestone, NeededQuorum, NoLivelock};
use crate::check::experiments::Experiments;
use crate::check::random::workload::Workload;
use crate::check::{Preset, Property};
use crate::protocol::script::Config;
use crate::protocol::{Act, Node, Setup};
use crate::sim::{Event, World};

/// Only outcomes are checked. A safe program need not keep the invariants of the usual proof.
const PROPERTIES: [Property; 4] =
    [Property::Agreement, Property::Validity, Property::LearnedIsChosen, Property::CodeRuns];

/// The highest ballot in a random run. With few ballots, runs are short and most handler calls are cached.
const BALLOT_MAX: u32 = 6;

pub(super) fn checks(config: &Config) -> Checks<'_> {
    Checks {
        properties: &PROPERTIES,
        records_promises: true,
        has_leader: false,
        has_value_goals: true,
        needed_quorum: NeededQuorum::BothPhases,
        livelock: Err(NoLivelock::UnknownCode),
        reduction: None,
        obsolescence: None,
        milestone: Some(Milestone::Choice),
        changes_leader: true,
        preset: config,
        workload: config,
        ballots: Some(config),
        backlog: config,
        experiments: &Experiments::NONE,
    }
}

impl HasPreset for Config {
    fn preset(&self) -> Preset {
        Preset::new(Setup::Script(self.resized(2, 3)))
    }
}

impl Workload for Config {
    fn larger_clusters(&self) -> Vec<Setup> {
        [3, 4, 5].map(|acceptors| Setup::Script(self.resized(3, acceptors))).into()
    }

    fn commands(&self, _: &World) -> Vec<&'static str> {
        Vec::new()
    }

    fn admits(&self, _: &World, event: &Event) -> bool {
        !matches!(event, Event::Act(_, Act::Prepare { round }) if *round > BALLOT_MAX)
    }
}

impl Backlog for Config {
    fn is_outstanding(&self, world: &World) -> bool {
        world.ledger().chosen.is_empty() && world.setup().proposers().any(|node| !world.is_down(node))
    }

    fn completed(&self, _: &Node) -> u32 {
        0
    }
}
