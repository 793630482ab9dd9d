//! A client sends each request to every server and accepts a reply from any of them.

use super::{Config, Context, Message, Out, Request, Rule};
use crate::{Act, Field, FieldKey, FieldValue, NodeId, Observation, Sequence, Timer, Value};

/// The maximum number of received states that a client displays.
const SHOWN_MAX: usize = 8;

/// A client with at most one pending request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    /// The number of generated requests sent so far.
    pub sent: u32,
    /// The pending request.
    pub waits_for: Option<Value>,
    /// The most recently received states, each with the server that sent it.
    pub seen: Vec<(Sequence, NodeId)>,
}

impl Client {
    pub(super) fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        let is_free = self.waits_for.is_none() && self.sent < ctx.config.requests;
        is_free.then_some(Act::Ask).into_iter().collect()
    }

    /// Sends the next generated request.
    pub(super) fn ask_next(&mut self, ctx: Context<'_>, out: &mut Out) {
        let value = ctx.config.request(ctx.me, self.sent);
        self.sent += 1;
        self.ask(ctx, value, out);
    }

    /// Sends this request to every server (slide 6).
    pub(super) fn ask(&mut self, ctx: Context<'_>, value: Value, out: &mut Out) {
        out.rule(Rule::Ask { value: value.clone() });
        ctx.config.observe(Observation::Asked(value.clone()), out);
        send(ctx, &value, out);
        self.waits_for = Some(value);
        out.set_timer(Timer::Retry);
    }

    /// Resends the pending request after a timeout. This is our addition: the deck's requests always arrive.
    pub(super) fn ask_again(&mut self, ctx: Context<'_>, out: &mut Out) {
        if let Some(value) = &self.waits_for {
            out.rule(Rule::AskAgain { value: value.clone() });
            send(ctx, value, out);
            out.set_timer(Timer::Retry);
        }
    }

    /// Slides 4 and 7: a reply is a server's state, and the client detects identical replies.
    pub(super) fn on_message(&mut self, from: NodeId, message: &Message, out: &mut Out) {
        let Message::Reply(state, _) = message else { return };
        let is_known = self.seen.iter().any(|(seen, _)| seen == state);
        let fact = (state.clone(), from);
        out.rule(if is_known { Rule::SeeAgain { state: fact } } else { Rule::See { state: fact } });
        out.observe(crate::Observation::Saw(state.clone()));
        self.remember(state, from);
        if self.waits_for.as_ref().is_some_and(|value| state.contains(value)) {
            self.waits_for = None;
            out.cancel_timer(Timer::Retry);
        }
    }

    pub(super) fn remember(&mut self, state: &Sequence, from: NodeId) {
        if self.seen.len() == SHOWN_MAX {
            self.seen.remove(0);
        }
        self.seen.push((state.clone(), from));
    }

    /// Discards the pending request. The states already seen survive a crash.
    pub(super) fn on_crash(&mut self) {
        self.waits_for = None;
    }

    pub(super) fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let result = |(state, _): &(Sequence, NodeId)| {
            Some((state.latest_first().next()?.clone(), ctx.config.result(state)))
        };
        let (key, value) = if ctx.config.replies_with_results() {
            (FieldKey::Results, FieldValue::Pairs(self.seen.iter().filter_map(result).collect()))
        } else {
            (FieldKey::Seen, FieldValue::Seen(self.seen.clone()))
        };
        vec![
            Field {
                key: FieldKey::WaitsFor,
                value: FieldValue::Value(self.waits_for.clone()),
                stable: false,
            },
            Field { key, value, stable: true },
        ]
    }
}

fn send(ctx: Context<'_>, value: &Value, out: &mut Out) {
    let request = Request { value: value.clone(), client: Some(ctx.me) };
    out.broadcast(Config::server_ids(ctx.config), &Message::Request(request));
}
