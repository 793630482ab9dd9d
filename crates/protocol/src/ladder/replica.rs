//! The replicated state machine, which executes the chosen commands in slot order. Executing and replying are separate
//! steps because a server can crash between them (slides 26 to 29).

use super::{Accepted, Context, Message, Out, Request, Rule, Server};
use crate::{Bug, NodeId, Observation, Sequence, Value};

/// The rule that reports an execution, given the command and the server's new state.
pub(super) type ExecutionRule = fn(Value, (Sequence, NodeId)) -> Rule;

impl Server {
    /// Receives a client's request (slide 10). One that has already been executed is answered again.
    pub(super) fn on_request(&mut self, ctx: Context<'_>, request: Request, out: &mut Out) {
        let value = request.value.clone();
        if let Some(state) =
            self.executed.through(&value).filter(|_| !ctx.config.textbook().executes_duplicates)
        {
            out.rule(Rule::KnowExecuted { value });
            if request.client.is_some() && !self.owed.iter().any(|(owed, _)| *owed == request) {
                self.owed.push((request, state));
            }
        } else if self.pending.contains(&request) {
            out.rule(Rule::KnowRequest { value });
        } else {
            out.rule(Rule::HearRequest { value });
            self.pending.push(request);
        }
    }

    /// The proposal that may be executed next.
    pub(super) fn executable(&self, ctx: Context<'_>) -> Option<Accepted> {
        self.next_chosen(|slot| self.chosen(ctx, slot))
    }

    /// Executes the next slot (slide 86).
    pub(super) fn execute(&mut self, ctx: Context<'_>, out: &mut Out) {
        let Some(chosen) = self.executable(ctx) else { return };
        self.decide(ctx, chosen.clone());
        self.apply(ctx, chosen.request, |value, state| Rule::ExecuteLearned { value, state }, out);
    }

    /// Applies a command to the state. Two leaders may have given it a slot each, but it takes effect only once.
    pub(super) fn apply(&mut self, ctx: Context<'_>, request: Request, rule: ExecutionRule, out: &mut Out) {
        let value = request.value.clone();
        ctx.config.observe(Observation::LearnedIn(self.done, value.clone()), out);
        self.pending.retain(|other| other.value != value);
        if ctx.config.is_no_op(&value) {
            return out.rule(Rule::SkipNoOp { slot: self.done });
        }
        if self.executed.contains(&value) {
            if !ctx.config.textbook().executes_duplicates {
                return out.rule(Rule::SkipExecuted { value });
            }
            out.bug(Bug::ExecutesTwice);
        }
        self.executed = self.executed.then(value.clone());
        out.rule(rule(value, (self.executed.clone(), ctx.me)));
        if request.client.is_some() && (self.leads() || !ctx.config.has_retrying_clients()) {
            self.owed.push((request, self.executed.clone()));
        }
    }

    /// Replies with the server's state as of the request's execution (slide 4).
    pub(super) fn reply(&mut self, ctx: Context<'_>, index: usize, out: &mut Out) {
        if index >= self.owed.len() {
            return;
        }
        let (request, state) = self.owed.remove(index);
        if let Some(client) = request.client {
            out.rule(Rule::reply(ctx, client, &state));
            out.send(client, Message::Reply(state, ctx.me));
        }
    }
}
