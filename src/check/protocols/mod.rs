//! The protocol-specific parts of the checker, with one folder per protocol.

pub(crate) mod attempts;
pub(crate) mod bank;
pub(crate) mod commit;
pub(crate) mod election;
pub(crate) mod ladder;
pub(crate) mod pmmc;
#[cfg(feature = "full")]
pub(crate) mod raft;
#[cfg(feature = "full")]
mod script;
pub(crate) mod synod;

use super::Property;
use super::ballots::driver::BallotDriver;
use super::experiments::Experiments;
use super::preset::HasPreset;
use super::random::workload::Workload;
use super::search::abstraction::Reducible;
use super::search::canonical::Contention;
use super::search::coverage::Milestone;
use super::search::partial_order::Obsolescence;
use super::search::stuck::Backlog;
use crate::protocol::{Node, NodeSet, Setup};
use crate::sim::World;

/// The checker's configuration for one cluster. There are no defaults, so every protocol sets every field.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
#[derive(Clone, Copy)]
pub(crate) struct Checks<'a> {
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

/// The quorum that must be reachable for a new proposal to be chosen.
#[derive(Clone, Copy)]
pub(crate) enum NeededQuorum {
    /// The cluster has no fixed quorum.
    None,
    BothPhases,
    /// A proposer can start phase 2 without a quorum of running acceptors.
    Phase2,
    Phase2OnceElected,
    /// Both phases need a quorum among the current members, which this function returns.
    #[cfg_attr(
        not(feature = "full"),
        expect(dead_code, reason = "only textbook Multi-Paxos changes its members")
    )]
    Among(fn(&World) -> NodeSet),
}

/// The reason why a livelock search does not apply.
#[derive(Clone, Copy)]
pub(crate) enum NoLivelock {
    FixedOrder,
    OneCoordinator,
    DrivenByClocks,
    NoQuorums,
    #[cfg(feature = "full")]
    UnknownCode,
}

/// Returns the nodes that are up.
fn running(world: &World) -> impl Iterator<Item = &Node> {
    world.setup().nodes().filter(|&id| !world.is_down(id)).map(|id| world.node(id))
}

pub(crate) fn checks(setup: &Setup) -> Checks<'_> {
    match setup {
        Setup::Synod(config) => synod::checks(config),
        Setup::Attempt(config) => attempts::checks(config),
        Setup::Commit(config) => commit::checks(config),
        Setup::Election(config) => election::checks(config),
        Setup::Bank(config) => bank::checks(config),
        Setup::Ladder(config) => ladder::checks(config),
        Setup::Pmmc(config) => pmmc::checks(config),
        #[cfg(feature = "full")]
        Setup::Script(config) => script::checks(config),
        #[cfg(feature = "full")]
        Setup::Raft(config) => raft::checks(config),
    }
}
