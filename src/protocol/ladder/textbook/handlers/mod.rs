//! The handlers that textbook Multi-Paxos adds to the rung's.
//!
//! They need the feature `full`, because their messages and rules are additions to released types.

mod client;
mod commit;
mod handover;
mod lease;
mod message;
mod reads;
mod server;

pub use message::Message;

use super::ReadState;
use crate::protocol::ladder::{Context, Node, Rule};
use crate::protocol::{self, Input};
use reads::Reader;

/// The handlers send both the rung's messages and their own.
type Out = protocol::Out<protocol::Message, Rule>;

impl Node {
    /// Handles one input in textbook Multi-Paxos. A server has a [`ReadState`] if the leader answers reads without the log.
    pub(crate) fn handle_extended(
        &mut self,
        ctx: Context<'_>,
        reads: Option<&mut ReadState>,
        input: Input<'_>,
    ) -> Out {
        let mut out = Out::default();
        match (self, reads) {
            (Node::Server(server), Some(state)) => Reader { server, state, ctx, out: &mut out }.handle(input),
            (Node::Server(server), None) => server.handle(ctx, input, &mut out),
            (Node::Client(client), _) => client.handle(ctx, input, &mut out),
        }
        out
    }
}
