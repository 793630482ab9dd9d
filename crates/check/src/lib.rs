//! Property checking. Properties are evaluated live on the current run. A model checker explores all schedules within
//! given bounds and either verifies the properties or finds a shortest counterexample.
//!
//! The folders are layers, and no file is part of an import cycle:
//!
//! 1. `definitions/` has the properties, goals and bounds, and `interface/` the traits that a protocol implements.
//! 2. `protocols/` implements them, and `properties/` evaluates single states.
//! 3. `search/` explores simulator states exhaustively, `ballots/` explores them one ballot at a time, and `random/`
//!    samples deeper runs.
//! 4. `standard.rs` combines the searches, `lab/` uses them to judge a student's code, and `breaking.rs` to
//!    find a run that a *What if…* change breaks.
//!
//! `spec/` explores the TLA+ specification, and `logs/` decides whether given logs can occur. `continuation/` plays
//! a run to its end without further faults, and `possible/` finds the runs that a node cannot tell apart.

mod ballots;
pub(crate) mod breaking;
pub mod continuation;
#[cfg(feature = "cross-checks")]
pub mod cross_checks;
mod definitions;
mod experiments;
mod interface;
pub mod lab;
pub(crate) mod local_states;
pub(crate) mod logs;
pub mod possible;
mod preset;
mod properties;
mod protocols;
mod random;
mod search;
mod shrink;
pub mod spec;
mod standard;
pub(crate) mod typed_table;

pub use ballots::{BallotCoverage, BallotSearch};
pub use definitions::bounds::{Bounds, BoundsError, Spent};
pub use definitions::counterexample::{Counterexample, Violation};
pub use definitions::experiment::{Damage, Experiment, Trouble};
pub use definitions::goal::Goal;
pub use definitions::invariant::Invariant;
pub use definitions::preset::Preset;
pub use definitions::property::{Property, Verdict};
pub(crate) use interface::canonical::Contention;
pub(crate) use interface::checks::{Milestone, NoLivelock};
pub use interface::standstill::Lack;
pub(crate) use logs::log_tables;
pub use logs::{LogTable, log_problems};
pub use properties::quorums::{QuorumPair, quorum_pairs};
pub use properties::standstill::lack;
pub(crate) use properties::standstill::reached_voters;
pub(crate) use properties::{first_violation, judged_properties};
pub use properties::{judge, properties};
pub(crate) use protocols::checks;
pub use protocols::pmmc::experiments::LOG_EXPERIMENTS;
pub(crate) use protocols::raft::outlook as raft_outlook;
pub(crate) use protocols::raft::reach as raft_reach;
pub use protocols::synod::choosable::{Choosable, Prospect, choosable, missing_rule};
pub use protocols::synod::idle::{Idle, idle_actions};
pub use protocols::synod::reach::{
    Impossibility, LastVote, Obstacle, ReachError, Reachability, VoteTable, problem_sheet, reach,
};
pub(crate) use protocols::synod::reach::{
    parse::lacks_value,
    search::{Target, plan_within},
    witness::witness,
};
pub use protocols::synod::refinement::{
    Breach, Natural, SpecMessage, SpecState, Taken, Vote, enabled_actions, explain, natural,
};
pub(crate) use protocols::{ladder::witness as ladder_witness, pmmc::witness as pmmc_witness};
pub use random::{RandomProgress, RandomSearch};
pub use search::coverage::Coverage;
pub use search::coverage::Shortage;
pub use search::{Finder, Limit, Outcome, ReducedSearch, Search, SearchProgress, canonical_fingerprint};
pub use standard::StandardCheck;
