//! The protocols, each a pure, deterministic state machine.
//!
//! [`Setup`], [`Node`], [`Message`] and [`Rule`] have one variant per protocol, so the simulator, lessons and interface
//! need no generics. A protocol implements [`Cluster`], [`Actor`] and [`ProtocolMessage`], and declares its rules with
//! `rules!`. Its handlers write messages, timers, applied rules and observations to [`Out`].
//!
//! This crate knows no network, reads no clock and uses no randomness. It depends on none of our other crates.
//!
//! To read Paxos, start at `synod/acceptor.rs` and `synod/proposer.rs`. `cargo test`, in this crate's folder, runs
//! `tests/paxos.rs` against them.

#[macro_use]
mod rules;
#[macro_use]
mod dispatch;
#[macro_use]
mod registry;

mod actor;
pub mod attempts;
pub mod bank;
mod bug;
mod chunks;
mod cluster;
pub mod commit;
pub mod election;
pub mod errata;
mod fields;
mod ids;
pub mod ladder;
mod letters;
pub mod log_entry;
mod message;
mod node;
pub mod pmmc;
pub mod raft;
pub mod spelling;
pub mod script;
mod saturating;
mod sequence;
mod settings;
mod resize;
mod setup;
mod sorted;
mod state;
pub mod store;
pub mod synod;
mod vocabulary;

pub use actor::{Actor, Context, Observation, Out, Standing, TimerChange};
pub use bug::{Bug, Premise};
pub use chunks::{Chunks, Slots};
pub use cluster::{Cluster, ConfigError, ConfigWarning, Link, Quorums};
pub use fields::{Count, Field, FieldKey, FieldValue, LearnEntry, SlotEntry};
pub use ids::{Ballot, NodeId, NodeSet, Numbering, Proposal, Role, Value};
pub use letters::{is_letter, is_letter_or_digit, is_name, is_plain};
pub use message::{Content, Detail, ProtocolMessage};
pub use node::{Effects, Input, Trace};
pub use registry::{Message, Node, Rule, Setup};
pub use rules::Cited;
pub use saturating::saturating_u32;
pub use sequence::Sequence;
pub use settings::{Member, SettingError};
pub use sorted::{Map, Set};
pub use state::{NodeState, Outcome};
pub use vocabulary::{Act, Fact, Grant, MessageKind, Phase, Timer};
