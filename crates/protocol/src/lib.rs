//! The protocols, each a pure, deterministic state machine.
//!
//! [`Setup`], [`Node`], [`Message`] and [`Rule`] have one variant per protocol, so the simulator, lessons and interface
//! need no generics. A protocol implements [`Cluster`], [`Actor`] and [`ProtocolMessage`], and declares its rules with
//! `rules!`. Its handlers write messages, timers, applied rules and observations to [`Out`].
//!
//! This module imports no other layer, reads no clock and uses no randomness.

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
pub(crate) mod errata;
mod fields;
mod ids;
pub mod ladder;
mod letters;
pub(crate) mod log_entry;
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
pub(crate) use letters::is_name;
pub use letters::{is_letter, is_letter_or_digit, is_plain};
pub use message::{Content, Detail, ProtocolMessage};
pub(crate) use node::Trace;
pub use node::{Effects, Input};
pub use registry::{Message, Node, Rule, Setup};
pub use rules::Cited;
pub(crate) use saturating::saturating_u32;
pub use sequence::Sequence;
pub use settings::{Member, SettingError};
pub use sorted::{Map, Set};
pub use state::{NodeState, Outcome};
pub use vocabulary::{Act, Fact, MessageKind, Phase, Timer};

pub(crate) use vocabulary::Grant;
