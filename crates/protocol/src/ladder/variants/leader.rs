//! Leaders that take over without phase 1 or without reports, order requests without slots, or do not wait for learns.

use super::acceptor::overwrite;
use crate::ladder::{Accepted, Context, Message, Out, Request, Rule, Server, Takeover};
use crate::{Ballot, Bug, NodeId, NodeState, Slots, Timer};

/// Handles a suspicion that the leader, or the other server, has failed. The suspicion may be wrong: "There is always a
/// chance of false detection" (slide 40).
pub fn on_suspicion(server: &mut Server, ctx: Context<'_>, out: &mut Out) {
    match ctx.config.takeover {
        Takeover::Never => return,
        Takeover::Alone => {
            server.duty = NodeState::Alone;
            return out.rule(Rule::GoOnAlone {});
        }
        Takeover::Lead => {
            server.duty = NodeState::Leader;
            out.rule(Rule::StartLeading {});
        }
        Takeover::Prepare => match ctx.config.next_round(ctx.me, server.round) {
            Some(round) => take_over(server, ctx, round, out),
            None => out.rule(Rule::Outranked { promised: server.round }),
        },
    }
    out.set_timer(Timer::Detector);
}

/// Slide 55: an explicit leader change, which is phase 1a.
pub fn take_over(server: &mut Server, ctx: Context<'_>, round: Ballot, out: &mut Out) {
    server.prepare(ctx, round, out);
    lead_if_promised(server, ctx, out);
}

/// Slide 55: leads once a majority has promised, counting this server.
pub fn on_promise(
    server: &mut Server,
    ctx: Context<'_>,
    from: NodeId,
    round: Ballot,
    report: Option<&(Slots<Accepted>, u32)>,
    out: &mut Out,
) {
    match report {
        Some(report) => server.on_promise(ctx, from, round, report, out),
        None if server.is_preparing(round) => {
            server.count_promise(ctx, from, out);
            lead_if_promised(server, ctx, out);
        }
        None => out.rule(Rule::LatePromise { from }),
    }
}

fn lead_if_promised(server: &mut Server, ctx: Context<'_>, out: &mut Out) {
    if server.has_quorum(ctx) {
        if !ctx.config.promise_carries && !server.reports.is_empty() {
            // With empty promises, a leader ignores its own votes too.
            out.bug(Bug::HidesVotes);
            server.reports = Slots::default();
        }
        server.lead(ctx, out);
    }
}

pub fn proposable(server: &Server, ctx: Context<'_>) -> Vec<Request> {
    let config = ctx.config;
    if !config.has_leader || config.is_single_decree && server.next_slot(ctx) > 1 {
        Vec::new()
    } else if config.stops_and_waits {
        server.proposable()
    } else if server.leads() && server.resend.is_empty() && server.may_propose(ctx, server.next_slot(ctx)) {
        let mut requests = server.unordered();
        requests.retain(|request| !server.queue.contains(request));
        // Without further requests, no-ops complete the old configuration (*Paxos Made Simple* §3).
        if requests.is_empty()
            && server.first_new_slot(ctx).is_some_and(|first| server.next_slot(ctx) < first)
        {
            requests.push(Request::no_op());
        }
        requests
    } else {
        Vec::new()
    }
}

/// Slides 10 and 13: the leader orders a request, with a sequence number on the rungs that have them.
pub fn propose(server: &mut Server, ctx: Context<'_>, index: usize, out: &mut Out) {
    let Some(request) = proposable(server, ctx).into_iter().nth(index) else { return };
    if ctx.config.keeps_slots() {
        return server.propose(ctx, request, out);
    }
    let value = request.value.clone();
    let slot = server.ordered + 1;
    let (rule, number) = if ctx.config.has_numbers {
        (Rule::OrderNumbered { value, slot }, slot)
    } else {
        (Rule::Order { value }, 0)
    };
    out.rule(rule);
    out.broadcast(ctx.config.others(ctx.me), &Message::Accept(server.round, request.clone(), number));
    server.await_learns(slot);
    server.queue.push(request);
}

/// Deliberate bug: the waiting request that takes the place of the command reported for an undecided slot.
pub fn replacement(server: &Server, ctx: Context<'_>, slot: u32) -> Option<Request> {
    let is_open = || slot > server.done && server.learned_entry(ctx, slot).is_none();
    let reported = server.resend.get(&slot).filter(|_| ctx.config.ignores_reports && is_open())?;
    let is_new = |request: &Request| server.resend.values().all(|other| other.value != request.value);
    server.unordered().into_iter().find(is_new).filter(|_| !ctx.config.is_no_op(&reported.value))
}

/// Slide 76: a new leader resends a reported request in its own round.
pub fn propose_again(server: &mut Server, ctx: Context<'_>, index: usize, out: &mut Out) {
    let Some((slot, request)) = server.resends(ctx).nth(index) else {
        return;
    };
    if let Some(own) = replacement(server, ctx, slot) {
        server.resend.remove(&slot);
        out.bug(Bug::IgnoresReport);
        out.rule(Rule::ReplaceReported { value: own.value.clone(), slot, holds: request.value });
        return server.send_accepts(ctx, slot, own, out);
    }
    let overwrite = overwrite(server, ctx, slot, &request);
    server.propose_again(ctx, slot, request, out);
    if let Some(rule) = overwrite {
        out.bug(Bug::DestroysEntry);
        out.rule(rule);
    }
}
