//! Property checking. Properties are evaluated live on the current run. A model checker explores all schedules within
//! given bounds and either verifies the properties or finds a shortest counterexample.
//!
//! `properties/` defines the properties, `search/` explores simulator states exhaustively, `ballots/` explores them one
//! ballot at a time, and `random/` samples deeper runs. `spec/` explores the TLA+ specification, and `protocols/` holds the protocol-specific parts.
//! `lab/` combines the searches to judge a student's code.

mod ballots;
#[cfg(feature = "cross-checks")]
#[doc(hidden)]
pub mod cross_checks;
mod experiments;
pub mod lab;
#[cfg(feature = "full")]
pub(crate) mod local_states;
pub(crate) mod logs;
mod preset;
mod properties;
mod protocols;
mod random;
mod search;
mod shrink;
pub mod spec;
mod standard;
pub(crate) mod typed_table;

#[doc(hidden)]
pub use ballots::{BallotCoverage, BallotSearch};
pub use experiments::{Damage, Experiment, Trouble};
pub use logs::{LogTable, log_problems};
pub use preset::Preset;
pub use properties::invariants::Invariant;
pub use properties::quorums::{QuorumPair, quorum_pairs};
#[cfg(feature = "full")]
pub(crate) use properties::standstill::reached_voters;
pub use properties::standstill::{Lack, lack};
pub use properties::{Property, Verdict, judge, properties};
pub use protocols::pmmc::experiments::LOG_EXPERIMENTS;
#[cfg(feature = "full")]
pub(crate) use protocols::raft::outlook as raft_outlook;
#[doc(hidden)]
#[cfg(feature = "full")]
pub(crate) use protocols::raft::reach as raft_reach;
pub use protocols::synod::choosable::{Choosable, Prospect, choosable, missing_rule};
pub(crate) use protocols::synod::experiments::LIST as SYNOD_EXPERIMENTS;
pub use protocols::synod::idle::{Idle, idle_actions};
pub use protocols::synod::reach::{
    Impossibility, LastVote, Obstacle, ReachError, Reachability, VoteTable, problem_sheet, reach,
};
pub(crate) use protocols::synod::reach::{
    search::{Target, plan_within},
    witness::witness,
};
pub use protocols::synod::refinement::{
    Breach, Natural, SpecMessage, SpecState, Taken, Vote, enabled_actions, explain, natural,
};
pub(crate) use protocols::{NoLivelock, checks};
pub(crate) use protocols::{ladder::witness as ladder_witness, pmmc::witness as pmmc_witness};
pub use random::{Counterexample, RandomProgress, RandomSearch, Violation};
pub(crate) use search::canonical::Contention;
pub use search::coverage::Coverage;
pub(crate) use search::coverage::Milestone;
#[doc(hidden)]
pub use search::coverage::Shortage;
pub use search::{
    Bounds, BoundsError, Finder, Goal, Limit, Outcome, ReducedSearch, Search, SearchProgress, Spent,
    canonical_fingerprint,
};
pub use standard::StandardCheck;

#[expect(deprecated, reason = "released names")]
pub use crate::compat::renamed::{BriefSearch, Progress, renumbered_print};

#[expect(deprecated, reason = "released names")]
pub use crate::compat::EXPERIMENTS;
