//! The coordinator collects votes, decides and announces the decision.

use super::{Config, Context, Message, Out, Phases, Rule, Site};
use crate::{Act, Count, Field, FieldKey, FieldValue, NodeId, NodeSet, NodeState, Outcome};

/// The coordinator of a transaction.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Coordinator {
    /// The state common to both roles.
    pub site: Site,
    /// The participants that voted yes.
    pub yes: NodeSet,
    /// The participants that acknowledged the pre-commit (three-phase commit).
    pub acks: NodeSet,
    /// Whether the coordinator has announced its decision since it last started.
    pub has_told: bool,
}

impl Coordinator {
    /// The next local action, if any.
    pub(super) fn act(&self) -> Option<Act> {
        match self.site.outcome() {
            None => (self.site.state == NodeState::Init).then_some(Act::Begin),
            Some(_) if self.has_told => None,
            Some(Outcome::Commit) => Some(Act::SendCommit),
            Some(Outcome::Abort) => Some(Act::SendAbort),
        }
    }

    pub(super) fn on_act(&mut self, ctx: Context<'_>, act: Act, out: &mut Out) {
        match act {
            Act::Begin => self.begin(ctx.config, out),
            Act::SendCommit => self.announce(ctx.config, Outcome::Commit, out),
            Act::SendAbort => self.announce(ctx.config, Outcome::Abort, out),
            _ => {}
        }
    }

    /// Phase 2 (Gray): announces the decision. It is already in the log, so a crash cannot change it.
    fn announce(&mut self, config: &Config, outcome: Outcome, out: &mut Out) {
        out.rule(Rule::TellDecision { state: outcome.state() });
        out.broadcast(config.participant_ids(), &Message::Decision(outcome));
        self.has_told = true;
    }

    /// Phase 1 (Gray): asks every participant to vote.
    fn begin(&mut self, config: &Config, out: &mut Out) {
        out.rule(Rule::AskForVotes {});
        let request = if config.phases == Phases::Two { Message::Prepare } else { Message::CanCommit };
        out.broadcast(config.participant_ids(), &request);
        self.site.wait_in(NodeState::Wait, out);
    }

    pub(super) fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: Message, out: &mut Out) {
        match message {
            Message::Vote(is_yes) => self.on_vote(ctx.config, from, is_yes, out),
            Message::Ack => self.on_ack(ctx.config, from, out),
            Message::Inquire => self.site.answer(from, out),
            Message::State(state) | Message::Recovering(state) => self.site.on_state(ctx, from, state, out),
            // Only the coordinator sends these messages, so it never receives them.
            Message::Prepare | Message::CanCommit | Message::PreCommit | Message::Decision(_) => {}
        }
    }

    /// One no aborts, and only a unanimous yes commits (Gray). Three-phase commit pre-commits first (Skeen).
    fn on_vote(&mut self, config: &Config, from: NodeId, is_yes: bool, out: &mut Out) {
        match (self.site.state, is_yes) {
            (NodeState::Wait, false) => {
                out.rule(Rule::DecideAbort { from });
                self.site.decide(Outcome::Abort, out);
            }
            (NodeState::Wait, true) => {
                self.yes.insert(from);
                let have = self.yes.len();
                let need = config.count();
                match config.phases {
                    _ if have < need => out.rule(Rule::CountYes { have, need }),
                    Phases::Two => {
                        out.rule(Rule::DecideCommit { need });
                        self.site.decide(Outcome::Commit, out);
                    }
                    _ => {
                        out.rule(Rule::SendPreCommit { need });
                        self.site.wait_logged(NodeState::PreCommit, out);
                        out.broadcast(config.participant_ids(), &Message::PreCommit);
                    }
                }
            }
            _ => out.rule(Rule::LateVote { from }),
        }
    }

    /// Commits once every participant is in PRECOMMIT (Skeen).
    fn on_ack(&mut self, config: &Config, from: NodeId, out: &mut Out) {
        // The participants may have decided while the coordinator was down, so after a restart it must ask.
        if self.site.state != NodeState::PreCommit || self.site.is_recovering {
            return out.rule(Rule::LateAck { from });
        }
        self.acks.insert(from);
        let have = self.acks.len();
        let need = config.count();
        if have < need {
            out.rule(Rule::CountAck { have, need });
        } else {
            out.rule(Rule::AcksSuffice { need });
            self.site.decide(Outcome::Commit, out);
        }
    }

    /// Handles a timeout while waiting for votes, acknowledgements or the decision.
    pub(super) fn on_timeout(&mut self, ctx: Context<'_>, out: &mut Out) {
        let need = ctx.config.count();
        match self.site.state {
            // Gray: aborting is safe, because no commit or pre-commit has been sent.
            NodeState::Wait => {
                out.rule(Rule::AbortUnanswered { have: self.yes.len(), need });
                self.site.decide(Outcome::Abort, out);
            }
            NodeState::PreCommit if self.site.is_recovering => {
                out.rule(Rule::AskAround {});
                self.site.ask(ctx, out);
            }
            // Skeen and Stonebraker: a silent node is presumed down, and will ask when it recovers.
            NodeState::PreCommit => {
                out.rule(Rule::CommitUnacknowledged { have: self.acks.len(), need });
                self.site.decide(Outcome::Commit, out);
            }
            _ => {}
        }
    }

    /// Recovers from the log (Gray). Without a record, no commit or pre-commit can have been sent, so the
    /// coordinator aborts. After a pre-commit it must ask, because the participants may have decided without
    /// it.
    pub(super) fn on_start(&mut self, ctx: Context<'_>, out: &mut Out) {
        match self.site.record {
            Some(NodeState::PreCommit) => {
                out.rule(Rule::RecoverInDoubt { state: NodeState::PreCommit });
                self.site.ask(ctx, out);
            }
            Some(state) => out.rule(Rule::RecoverDecision { state }),
            None if self.site.is_recovering => {
                out.rule(Rule::PresumeAbort {});
                self.site.decide(Outcome::Abort, out);
            }
            None => {}
        }
    }

    pub(super) fn fields(&self, config: &Config) -> Vec<Field> {
        let count = |key, nodes: NodeSet| {
            let need = config.count();
            let of = config.count();
            Field { key, value: FieldValue::Count(Count { have: nodes.len(), need, of }), stable: false }
        };
        let mut fields = vec![self.site.state_field(), count(FieldKey::YesVotes, self.yes)];
        if config.phases != Phases::Two {
            fields.push(count(FieldKey::Acks, self.acks));
            fields.push(self.site.undecided_field(config.count()));
        }
        fields.push(self.site.record_field());
        fields
    }
}
