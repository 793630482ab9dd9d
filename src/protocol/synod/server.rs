//! A server is both proposer and acceptor (Helwer). It sends messages to itself as to any other server.

use super::{Acceptor, Context, Message, Out, Proposer, variants};
use crate::protocol::{Field, NodeId, Value};

/// A server that is both proposer and acceptor.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// The proposer state.
    pub proposer: Proposer,
    /// The acceptor state.
    pub acceptor: Acceptor,
}

impl Server {
    /// An idle server with an optional value to propose.
    pub fn new(wants: Option<Value>) -> Self {
        Server { proposer: Proposer::new(wants), acceptor: Acceptor::default() }
    }

    pub(super) fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::Prepare(_) | Message::Accept(_) => {
                variants::acceptor::on_message(&mut self.acceptor, ctx.config, from, message, out);
                self.share_promised_round();
            }
            _ => variants::proposer::on_message(&mut self.proposer, ctx, from, message, out),
        }
    }

    pub(super) fn on_crash(&mut self, ctx: Context<'_>) {
        variants::proposer::on_crash(&mut self.proposer, ctx);
        variants::acceptor::on_crash(&mut self.acceptor, ctx.config);
        self.share_promised_round();
    }

    /// Passes the acceptor's promised ballot to the proposer, so that it does not prepare a lower one.
    fn share_promised_round(&mut self) {
        let promised = self.acceptor.promised.map_or(0, |promised| promised.round);
        self.proposer.heard = self.proposer.heard.max(promised);
    }

    pub(super) fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let mut fields = self.proposer.fields(ctx);
        fields.extend(self.acceptor.fields(ctx.config));
        fields
    }
}
