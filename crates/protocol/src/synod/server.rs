//! A server is both proposer and acceptor (Helwer). It sends messages to itself as to any other server.

use super::{Acceptor, Context, Learner, Message, Out, Proposer, variants};
use crate::{Field, FieldKey, FieldValue, NodeId, Phase, Value};

/// A server that is both proposer and acceptor.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// The proposer state.
    pub proposer: Proposer,
    /// The acceptor state.
    pub acceptor: Acceptor,
    /// The value that another server has announced.
    announced: Option<Value>,
}

impl Server {
    /// An idle server with an optional value to propose.
    pub fn new(wants: Option<Value>) -> Self {
        Server { proposer: Proposer::new(wants), acceptor: Acceptor::default(), announced: None }
    }

    pub(super) fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::Prepare(_) | Message::Accept(_) => {
                variants::acceptor::on_message(&mut self.acceptor, ctx.config, from, message, out);
                self.share_promised_round();
            }
            Message::Success(_) => {
                let mut learner = Learner { learned: self.learned(), ..Learner::default() };
                learner.on_message(ctx.config, from, message, out);
                self.announced = learner.learned;
            }
            _ => variants::proposer::on_message(&mut self.proposer, ctx, from, message, out),
        }
    }

    /// Each role keeps only its stable storage (*Paxos Made Simple* §2.5).
    pub(super) fn on_crash(&mut self, ctx: Context<'_>) {
        variants::proposer::on_crash(&mut self.proposer, ctx);
        variants::acceptor::on_crash(&mut self.acceptor, ctx.config);
        self.announced = None;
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
        fields.push(Field {
            key: FieldKey::Learned,
            value: FieldValue::Value(self.learned()),
            stable: false,
        });
        fields
    }

    /// The value that the server knows to be chosen, from an announcement or from the votes for its own proposal.
    fn learned(&self) -> Option<Value> {
        let own = self.proposer.proposal.as_ref().filter(|_| self.proposer.phase == Phase::Chosen);
        self.announced.as_ref().or(own.map(|proposal| &proposal.value)).cloned()
    }
}
