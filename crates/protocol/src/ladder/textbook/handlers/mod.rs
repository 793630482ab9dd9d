//! The handlers that textbook Multi-Paxos adds to the rung's.

mod client;
mod commit;
mod handover;
mod lease;
mod message;
mod reads;
mod server;

pub use message::Message;

use crate::Input;
use crate::ladder::{Context, Node, Rule};
use reads::Reader;

/// The handlers send both the rung's messages and their own.
type Out = crate::Out<crate::Message, Rule>;

impl crate::Node {
    /// Handles one input in textbook Multi-Paxos.
    pub(crate) fn handle_extended(&mut self, ctx: Context<'_>, input: Input<'_>) -> Out {
        let mut out = Out::default();
        match self {
            // `World::under` may have put the server into a cluster with other reads.
            Self::Ladder(Node::Server(server)) if ctx.config.has_leader_reads() => {
                let mut state = server.reads.take().unwrap_or_default();
                Reader { server, state: &mut state, ctx, out: &mut out }.handle(input);
                server.reads = Some(state);
            }
            Self::Ladder(Node::Server(server)) => server.handle(ctx, input, &mut out),
            Self::Ladder(Node::Client(client)) => client.handle(ctx, input, &mut out),
            _ => unreachable!("a node runs in a cluster of its own protocol"),
        }
        out
    }
}
