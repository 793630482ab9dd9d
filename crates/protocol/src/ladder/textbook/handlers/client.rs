//! A client sends each request to the server that answered last. After a timeout it sends the same request to all.

use super::Out;
use crate::ladder::{Client, Context, Message, Request, Rule};
use crate::{Input, NodeId, Observation, Sequence, Timer, Value};

impl Client {
    /// A client sends its command to the leader, and retries with the same command (Ousterhout and Ongaro,
    /// *Implementing Replicated Logs with Paxos*).
    pub(super) fn handle(&mut self, ctx: Context<'_>, input: Input<'_>, out: &mut Out) {
        match input {
            Input::Act(act) => {
                self.sent += 1;
                self.submit(ctx, ctx.config.request(ctx.me, self.sent - 1), act.addressee(), out);
            }
            Input::Request(value) => self.submit(ctx, value, None, out),
            Input::Timer(_) => {
                let Some(value) = &self.waits_for else { return };
                out.rule(Rule::RetryRequest { value: value.clone() });
                send(ctx, ctx.config.server_ids(), value, out);
            }
            Input::Message(from, crate::Message::Ladder(Message::Reply(state, _))) => {
                self.on_reply(ctx, from, state, out);
            }
            Input::Crash => self.on_crash(),
            Input::Message(..) | Input::Start => {}
        }
    }

    fn submit(&mut self, ctx: Context<'_>, value: Value, addressee: Option<NodeId>, out: &mut Out) {
        let answered_last = self.seen.last().map(|(_, server)| *server);
        let to = addressee.or(answered_last).unwrap_or(NodeId(0));
        out.rule(Rule::SendRequest { value: ctx.config.in_full(&value), to });
        out.observe(ctx.config.invocation(value.clone()));
        send(ctx, [to].into_iter(), &value, out);
        self.waits_for = Some(value);
    }

    /// Takes the first reply to the pending request. A reply is the server's state, which ends with the request.
    fn on_reply(&mut self, ctx: Context<'_>, from: NodeId, state: &Sequence, out: &mut Out) {
        let Some(value) = self.waits_for.take_if(|value| state.latest_first().next() == Some(value)) else {
            return out.rule(Rule::IgnoreReply { from });
        };
        let result = ctx.config.result(state);
        out.rule(Rule::TakeReply { value: value.clone(), result: result.clone(), from });
        if ctx.config.has_result(&value) {
            out.observe(Observation::Answered(value, result));
        }
        self.remember(state, from);
        out.cancel_timer(Timer::Retry);
    }
}

fn send(ctx: Context<'_>, to: impl Iterator<Item = NodeId>, value: &Value, out: &mut Out) {
    out.broadcast(to, &Message::Request(Request { value: value.clone(), client: Some(ctx.me) }).into());
    out.set_timer(Timer::Retry);
}
