//! Multi-Paxos as textbooks describe it, built on the ladder's `multi-paxos` rung.
//!
//! Phase 1, voting and execution are the rung's handlers, with several slots in flight and no-ops for gaps. This module
//! adds the rest. It follows Lamport's *Paxos Made Simple* §3, and takes the commit index from Ousterhout and Ongaro's
//! lecture *Implementing Replicated Logs with Paxos*.
//!
//! | File | Contents |
//! |---|---|
//! | `differences.rs` | where the shared handlers behave differently |
//! | `handlers/server.rs` | dispatch and timers |
//! | `handlers/commit.rs` | the commit index, and catching up |
//! | `handlers/client.rs` | clients that retry, and the results of their operations |
//! | `membership.rs`, `handlers/handover.rs` | reconfiguration |
//! | `reads.rs`, `handlers/reads.rs` | reads without the log |
//! | `node.rs` | what other layers ask a node about reads |
//! | `handlers/lease.rs` | leases and grants |
//! | `options.rs` | settings and deliberate bugs |
//!
//! The commit index and the members are computed from the log, so they cannot disagree with it.

mod differences;
mod handlers;
mod membership;
mod node;
mod options;
mod reads;

pub use handlers::Message;
pub(super) use options::Options;
pub use options::Reads;
pub use reads::ReadState;

/// The protocol's key.
pub const KEY: &str = "textbook-multi-paxos";

/// The command that replaces the old servers with the new ones.
pub const RECONFIGURE: &str = "reconfig";
