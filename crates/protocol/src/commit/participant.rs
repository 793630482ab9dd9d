//! A participant: votes, and then waits for the decision.

use super::{Config, Context, Message, Out, Phases, Rule, Site};
use crate::{Field, FieldKey, FieldValue, Member, NodeId, NodeState, Observation, Outcome, Timer, Value};

/// A participant in a transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Participant {
    /// The state common to both roles.
    pub site: Site,
    /// Whether the participant will vote yes.
    pub votes_yes: bool,
}

impl Participant {
    /// Creates a participant with its configured vote.
    pub fn new(member: &Member) -> Self {
        let votes_yes = Config::vote(member.wants.as_ref()).unwrap_or(true);
        Participant { site: Site::default(), votes_yes }
    }

    /// Whether the participant must learn the decision from another node. This holds after a yes vote in two-phase
    /// commit, and after a yes vote followed by a crash in three-phase commit.
    pub(super) fn must_wait(&self, phases: Phases) -> bool {
        let has_voted = matches!(self.site.state, NodeState::Ready | NodeState::PreCommit);
        has_voted && (phases == Phases::Two || self.site.is_recovering)
    }

    /// Our addition: the user sets the vote that the participant will cast.
    pub(super) fn on_request(&mut self, value: Value, out: &mut Out) {
        self.votes_yes = Config::vote(Some(&value)).unwrap_or(self.votes_yes);
        out.rule(Rule::ChangeVote { value });
    }

    pub(super) fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: Message, out: &mut Out) {
        match message {
            Message::Prepare | Message::CanCommit => self.vote(from, out),
            Message::PreCommit => self.on_pre_commit(from, out),
            Message::Decision(outcome) => self.site.on_decision(outcome, from, out),
            Message::Inquire => self.on_inquire(from, out),
            Message::State(state) | Message::Recovering(state) => self.site.on_state(ctx, from, state, out),
            // Only the coordinator receives these messages.
            Message::Vote(_) | Message::Ack => {}
        }
    }

    /// Casts the vote (Gray). A yes is logged before it is sent, because the participant must then remain
    /// able to commit.
    fn vote(&mut self, from: NodeId, out: &mut Out) {
        let is_yes = match self.site.state {
            NodeState::Init if self.votes_yes => {
                out.rule(Rule::VoteYes {});
                self.site.wait_logged(NodeState::Ready, out);
                true
            }
            NodeState::Init => {
                out.rule(Rule::VoteNo {});
                self.site.decide(Outcome::Abort, out);
                false
            }
            NodeState::Abort => {
                out.rule(Rule::VoteAborted {});
                false
            }
            _ => return out.rule(Rule::VoteOnce {}),
        };
        out.observe(Observation::Voted(is_yes));
        out.send(from, Message::Vote(is_yes));
    }

    /// Skeen: only READY leads to PRECOMMIT, so a late pre-commit cannot undo a decision.
    fn on_pre_commit(&mut self, from: NodeId, out: &mut Out) {
        let state = self.site.state;
        if state != NodeState::Ready {
            return out.rule(Rule::IgnorePreCommit { state });
        }
        out.rule(Rule::TakePreCommit {});
        self.site.wait_logged(NodeState::PreCommit, out);
        out.send(from, Message::Ack);
    }

    /// Answers an inquiry (Bernstein, Hadzilacos and Goodman, chapter 7). A participant that has not voted
    /// aborts, which is safe because a commit needs its yes vote.
    fn on_inquire(&mut self, from: NodeId, out: &mut Out) {
        if self.site.state == NodeState::Init {
            out.rule(Rule::AbortWhenAsked { from });
            self.site.decide(Outcome::Abort, out);
            return out.send(from, Message::State(self.site.state));
        }
        self.site.answer(from, out);
    }

    /// Handles a timeout. After a yes vote, two-phase commit must ask for the decision, while three-phase commit
    /// decides alone.
    pub(super) fn on_timeout(&mut self, ctx: Context<'_>, out: &mut Out) {
        match self.site.state {
            _ if self.must_wait(ctx.config.phases) => {
                out.rule(Rule::AskAround {});
                self.site.ask(ctx, out);
            }
            // Gray: aborting is safe, because a commit needs this participant's yes vote.
            NodeState::Init => {
                out.rule(Rule::AbortUnasked {});
                self.site.decide(Outcome::Abort, out);
            }
            // Simplified three-phase commit, unsafe on purpose: the next two arms guess the others' states.
            NodeState::Ready => {
                out.rule(Rule::AbortReady {});
                self.site.decide(Outcome::Abort, out);
            }
            NodeState::PreCommit => {
                out.rule(Rule::CommitPreCommitted {});
                self.site.decide(Outcome::Commit, out);
            }
            _ => {}
        }
    }

    /// Recovers from the log (Gray). A participant with no logged yes vote aborts, because the transaction
    /// cannot have committed.
    pub(super) fn on_start(&mut self, ctx: Context<'_>, out: &mut Out) {
        match self.site.record {
            None if self.site.is_recovering => {
                out.rule(Rule::RecoverUnvoted {});
                self.site.decide(Outcome::Abort, out);
            }
            None => out.set_timer(Timer::Timeout),
            Some(state) if state.outcome().is_some() => out.rule(Rule::RecoverDecision { state }),
            Some(state) => {
                out.rule(Rule::RecoverInDoubt { state });
                self.site.ask(ctx, out);
            }
        }
    }

    pub(super) fn fields(&self, config: &Config) -> Vec<Field> {
        vec![
            self.site.state_field(),
            Field { key: FieldKey::Vote, value: FieldValue::Flag(self.votes_yes), stable: false },
            self.site.undecided_field(config.count()),
            self.site.record_field(),
        ]
    }
}
