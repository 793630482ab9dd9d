//! Property checking. Properties are evaluated live on the current run. A model checker explores all schedules within
//! given bounds and either verifies the properties or finds a shortest counterexample. It calls the real handlers through
//! [`sim`], and returns data: other crates put that into words.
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
pub mod breaking;
pub mod continuation;
mod definitions;
mod experiments;
mod interface;
pub mod lab;
pub mod local_states;
pub mod logs;
pub mod possible;
mod preset;
mod properties;
mod protocols;
mod random;
mod search;
mod shrink;
pub mod spec;
mod standard;
pub mod typed_table;

pub use ballots::BallotSearch;
pub use definitions::bounds::{Bounds, BoundsError, Spent};
pub use definitions::counterexample::{Counterexample, Violation};
pub use definitions::experiment::{Damage, Experiment, Trouble};
pub use definitions::goal::Goal;
pub use definitions::invariant::Invariant;
pub use definitions::preset::Preset;
pub use definitions::property::{Property, Verdict};
pub use interface::canonical::Contention;
pub use interface::checks::{Milestone, NoLivelock};
pub use interface::standstill::Lack;
pub use logs::{LogTable, log_problems, log_tables};
pub use properties::quorums::{QuorumPair, quorum_pairs};
pub use properties::standstill::{lack, reached_voters};
pub use properties::{first_violation, judge, judged_properties, properties};
pub use protocols::checks;
pub use protocols::ladder::witness as ladder_witness;
pub use protocols::pmmc::experiments::LOG_EXPERIMENTS;
pub use protocols::pmmc::witness as pmmc_witness;
pub use protocols::raft::{outlook as raft_outlook, reach as raft_reach};
pub use protocols::synod::choosable::{Prospect, choosable, missing_rule};
pub use protocols::synod::idle::{Idle, idle_actions};
pub use protocols::synod::reach::parse::lacks_value;
pub use protocols::synod::reach::search::{Target, plan_within};
pub use protocols::synod::reach::witness::witness;
pub use protocols::synod::reach::{
    Impossibility, LastVote, Obstacle, ReachError, Reachability, VoteTable, problem_sheet, reach,
};
pub use protocols::synod::refinement::{
    Breach, Natural, SpecMessage, SpecState, Taken, Vote, enabled_actions, explain, natural,
};
pub use random::{RandomProgress, RandomSearch};
pub use search::coverage::{Coverage, Shortage};
pub use search::{Finder, Limit, Outcome, Search, SearchProgress, canonical_fingerprint};
pub use standard::StandardCheck;

pub(crate) use ballots::BallotCoverage;
