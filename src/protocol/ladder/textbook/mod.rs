//! Multi-Paxos as textbooks describe it, built on the ladder's `multi-paxos` rung.
//!
//! Phase 1, voting and execution are the rung's handlers, with several slots in flight and no-ops for gaps. This module
//! adds the rest. It follows Lamport's *Paxos Made Simple* §3, and takes the commit index from Ousterhout and Ongaro's
//! lecture *Implementing Replicated Logs with Paxos*.
//!
//! | File | Contents |
//! |---|---|
//! | `server.rs` | dispatch and timers |
//! | `commit.rs` | the commit index, and catching up |
//! | `membership.rs` | reconfiguration |
//! | `client.rs` | clients that retry, and the results of their operations |
//! | `options.rs` | settings and deliberate bugs |
//!
//! The handlers need the feature `full`, because their messages and rules are additions to released types.

#[cfg(feature = "full")]
mod client;
#[cfg(feature = "full")]
mod commit;
#[cfg(feature = "full")]
mod handover;
mod membership;
#[cfg(feature = "full")]
mod message;
mod options;
#[cfg(feature = "full")]
mod server;

#[cfg(feature = "full")]
pub use message::Message;
pub(super) use options::Options;

/// The protocol's key.
pub const KEY: &str = "textbook-multi-paxos";

/// The command that replaces the old servers with the new ones.
pub const RECONFIGURE: &str = "reconfig";

/// The handlers send both the rung's messages and their own.
#[cfg(feature = "full")]
type Out = crate::protocol::Out<crate::protocol::Message, super::Rule>;

#[cfg(feature = "full")]
impl super::Node {
    /// Handles one input in textbook Multi-Paxos.
    pub(crate) fn handle_textbook(
        &mut self,
        ctx: super::Context<'_>,
        input: crate::protocol::Input<'_>,
    ) -> Out {
        let mut out = Out::default();
        match self {
            super::Node::Server(server) => server.handle(ctx, input, &mut out),
            super::Node::Client(client) => client.handle(ctx, input, &mut out),
        }
        out
    }
}
