//! Everything that the checker needs to know about one cluster.

use super::abstraction::Reducible;
use super::backlog::Backlog;
use super::canonical::Contention;
use super::driver::BallotDriver;
use super::standstill::NeededQuorum;
use super::workload::Workload;
use crate::definitions::experiment::Experiments;
use crate::{Bounds, Goal, Preset, Property};
use protocol::{Node, Setup};
use serde::{Deserialize, Serialize};
use sim::{Event, Packet, World};

/// The checker's configuration for one cluster. There are no defaults, so every protocol sets every field.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
#[derive(Clone, Copy)]
pub struct Checks<'a> {
    /// The properties that the page shows and a search checks by default.
    pub properties: &'static [Property],
    /// Whether handlers report promises and votes, so that [`Property::PromisesKept`] can be evaluated.
    pub records_promises: bool,
    pub has_leader: bool,
    /// Whether "can this value be chosen?" is offered for each configured value.
    pub has_value_goals: bool,
    pub needed_quorum: NeededQuorum,
    /// How the livelock search identifies states, or why it does not apply.
    pub livelock: Result<&'a dyn Contention, NoLivelock>,
    /// The state abstraction, if there is one.
    pub reduction: Option<&'a dyn Reducible>,
    /// Identifies messages that no shortest run delivers. `None` is always sound.
    pub obsolescence: Option<&'a dyn Obsolescence>,
    /// The result that coverage counts.
    pub milestone: Option<Milestone>,
    /// Whether a second node can take over as leader or proposer. If so, a verdict warns when none did.
    pub changes_leader: bool,
    /// The standard check.
    pub preset: &'a dyn HasPreset,
    /// The clusters, commands, invariants and assumptions of the random search.
    pub workload: &'a dyn Workload,
    /// `None` if the ballot search does not apply.
    pub ballots: Option<&'a dyn BallotDriver>,
    /// What counts as outstanding and completed work, for the goal `stuck`.
    pub backlog: &'a dyn Backlog,
    pub experiments: &'static Experiments,
}

impl Checks<'_> {
    /// The violations that the protocol rules out under its assumptions.
    pub fn claimed_goals(&self) -> Vec<Goal> {
        let claimed = self.properties.iter().copied().filter(|&property| self.workload.claims(property));
        claimed.map(Goal::Breaks).collect()
    }
}

/// The reason why a livelock search does not apply.
#[derive(Clone, Copy)]
pub enum NoLivelock {
    FixedOrder,
    OneCoordinator,
    DrivenByClocks,
    NoQuorums,
    UnknownCode,
}

/// The result that a protocol works towards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Milestone {
    Choice,
    Decision,
    Execution,
}

pub trait HasPreset {
    /// The preset with this cluster's rules.
    fn preset(&self) -> Preset;

    /// Returns the preset's opening for this very cluster, if the opening depends on its size.
    fn opening(&self) -> Option<Vec<Event>> {
        None
    }

    /// Removes the options under which an exhaustive search of this cluster would never end.
    fn bounded(&self, setup: Setup) -> Setup {
        setup
    }
}

/// A protocol that can identify obsolete messages.
pub trait Obsolescence {
    /// Whether no shortest run delivers this message, now or later, in a search from `root` without restarts.
    fn is_obsolete(&self, packet: &Packet, receiver: &Node, root: &World, bounds: &Bounds) -> bool;
}
