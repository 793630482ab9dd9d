//! The parts shared by the coordinator and participants: state, log and queries to other nodes.

use super::{Context, Message, Out, Rule};
use crate::{
    Count, Field, FieldKey, FieldValue, NodeId, NodeSet, NodeState, Observation, Outcome, Standing, Timer,
};

/// The part of a node that does not depend on its role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Site {
    /// The node's protocol state.
    pub state: NodeState,
    /// The last log record, kept on stable storage.
    pub record: Option<NodeState>,
    /// The nodes that have replied that they are undecided; `None` before the first inquiry.
    pub undecided: Option<NodeSet>,
    /// Whether the node has crashed and is still undecided. Skeen's timeout rules assume a node that has always been
    /// up, so they do not apply to it.
    pub is_recovering: bool,
}

impl Default for Site {
    fn default() -> Self {
        Site { state: NodeState::Init, record: None, undecided: None, is_recovering: false }
    }
}

impl Site {
    /// The decision, if known.
    pub fn outcome(&self) -> Option<Outcome> {
        self.state.outcome()
    }

    /// Enters a waiting state and sets the timeout.
    pub(super) fn wait_in(&mut self, state: NodeState, out: &mut Out) {
        self.state = state;
        out.set_timer(Timer::Timeout);
    }

    /// Logs a waiting state, then enters it.
    pub(super) fn wait_logged(&mut self, state: NodeState, out: &mut Out) {
        self.record = Some(state);
        self.wait_in(state, out);
    }

    /// Logs an irrevocable decision.
    pub(super) fn decide(&mut self, outcome: Outcome, out: &mut Out) {
        let state = outcome.state();
        *self = Site { state, record: Some(state), undecided: None, is_recovering: false };
        out.cancel_timer(Timer::Timeout);
        out.observe(Observation::Decided(outcome));
    }

    /// Handles a decision received from another node. A node never reverses its own (Bernstein, Hadzilacos
    /// and Goodman, chapter 7, AC2).
    pub(super) fn on_decision(&mut self, outcome: Outcome, from: NodeId, out: &mut Out) {
        let state = outcome.state();
        match self.outcome() {
            Some(own) if own == outcome => out.rule(Rule::KnowDecision { state }),
            Some(own) => out.rule(Rule::KeepDecision { state, kept: own.state() }),
            None => {
                out.rule(Rule::ObeyDecision { state, from });
                self.decide(outcome, out);
            }
        }
    }

    /// Asks all other nodes for the decision, and sets a timer to retry. This is cooperative termination
    /// (Bernstein, Hadzilacos and Goodman, chapter 7).
    pub(super) fn ask(&mut self, ctx: Context<'_>, out: &mut Out) {
        self.ask_only(ctx.config.others(ctx.me), out);
    }

    /// Asks these nodes for their states.
    pub(super) fn ask_only(&mut self, nodes: impl Iterator<Item = NodeId>, out: &mut Out) {
        self.undecided = Some(NodeSet::default());
        out.broadcast(nodes, &Message::Inquire);
        out.set_timer(Timer::Timeout);
    }

    /// Answers an inquiry with the node's state (Bernstein, Hadzilacos and Goodman, chapter 7).
    pub(super) fn answer(&self, from: NodeId, out: &mut Out) {
        let state = self.state;
        out.rule(match self.outcome() {
            Some(_) => Rule::TellState { state, from },
            None => Rule::TellDoubt { state, from },
        });
        out.send(from, Message::State(state));
    }

    /// Handles the reply to an inquiry (Bernstein, Hadzilacos and Goodman, chapter 7).
    pub(super) fn on_state(&mut self, ctx: Context<'_>, from: NodeId, state: NodeState, out: &mut Out) {
        match (state.outcome(), &mut self.undecided) {
            (Some(outcome), _) => self.on_decision(outcome, from, out),
            (None, Some(undecided)) => {
                undecided.insert(from);
                let have = undecided.len();
                let need = ctx.config.count();
                out.rule(Rule::NoteDoubt { state, from, have, need });
            }
            (None, None) => out.rule(Rule::StaleAnswer { from }),
        }
    }

    /// Returns the state after a crash, which only the log survives.
    pub(super) fn after_crash(&self) -> Site {
        let state = self.record.unwrap_or(NodeState::Init);
        Site { state, record: self.record, undecided: None, is_recovering: state.outcome().is_none() }
    }

    /// Returns how the node can reach a decision, given whether it must wait for another node.
    pub(super) fn standing(&self, must_wait: bool) -> Option<Standing> {
        match (self.outcome(), self.undecided) {
            (Some(_), _) => None,
            (None, _) if !must_wait => Some(Standing::MayDecide),
            (None, None) => Some(Standing::MayAsk),
            (None, Some(undecided)) => Some(Standing::MustHear(undecided)),
        }
    }

    pub(super) fn state_field(&self) -> Field {
        Field { key: FieldKey::State, value: FieldValue::State(self.state), stable: false }
    }

    pub(super) fn record_field(&self) -> Field {
        Field { key: FieldKey::Log, value: FieldValue::Record(self.record), stable: true }
    }

    /// The field that counts how many of the other nodes are undecided.
    pub(super) fn undecided_field(&self, others: u32) -> Field {
        let have = self.undecided.unwrap_or_default().len();
        let value = FieldValue::Count(Count { have, need: others, of: others });
        Field { key: FieldKey::Undecided, value, stable: false }
    }
}
