//! Servers that execute without a leader, without slots, alone, or before they know that a majority has voted.

use super::learner::{is_confirmed, next_chosen};
use crate::NodeState;
use crate::ladder::replica::ExecutionRule;
use crate::ladder::{Accepted, Context, Executes, Out, Request, Rule, Server};

/// Slide 4: without a leader, a server queues requests for execution as they arrive.
pub fn on_request(server: &mut Server, ctx: Context<'_>, request: Request, out: &mut Out) {
    if ctx.config.has_leader || server.executed.contains(&request.value) || server.pending.contains(&request)
    {
        return server.on_request(ctx, request, out);
    }
    out.rule(Rule::HearRequestAlone { value: request.value.clone() });
    server.pending.push(request);
}

fn executes_as_multi_paxos(server: &Server, ctx: Context<'_>) -> bool {
    ctx.config.learns_from_all() && ctx.config.proposes_one_at_a_time() && server.duty != NodeState::Alone
}

/// The requests that may be executed next. There is at most one, except that a server running alone may pick any.
pub fn executable(server: &Server, ctx: Context<'_>) -> Vec<Request> {
    let vote = server.accepted.get(server.done + 1);
    let next = if executes_as_multi_paxos(server, ctx) {
        server.executable(ctx).map(|chosen| chosen.request)
    } else if ctx.config.has_commit_index() {
        server.commits.get(server.done + 1).map(|chosen| chosen.request.clone())
    } else if !ctx.config.has_leader {
        server.pending.first().cloned()
    } else if server.duty == NodeState::Alone {
        return vote.map_or_else(|| server.pending.clone(), |vote| vec![vote.request.clone()]);
    } else if !ctx.config.keeps_slots() {
        server.queue.first().cloned()
    } else {
        let trusted = vote.filter(|vote| trusts(server, ctx, vote)).cloned();
        trusted.or_else(|| next_chosen(server, ctx)).map(|entry| entry.request)
    };
    next.into_iter().collect()
}

/// Whether the server executes its vote for the next slot without learns from everyone or a commit.
fn trusts(server: &Server, ctx: Context<'_>, vote: &Accepted) -> bool {
    match ctx.config.executes {
        // A server executes its own entry after learns in that round, even if it is no longer leader (slides 31, 44, 79).
        Executes::OnAccept | Executes::OnCommit if vote.by == ctx.me => {
            !ctx.config.waits_for_learn || is_confirmed(server, ctx, server.done + 1, vote)
        }
        // The accept is an implicit learn (slide 38).
        Executes::OnAccept => true,
        Executes::OnCommit | Executes::OnLearns => false,
    }
}

/// Executes a request on arrival (slide 4), on an accept (10), after learns (31, 86) or on a commit (87).
pub fn execute(server: &mut Server, ctx: Context<'_>, index: usize, out: &mut Out) {
    if executes_as_multi_paxos(server, ctx) {
        return server.execute(ctx, out);
    }
    let Some(request) = executable(server, ctx).into_iter().nth(index) else { return };
    if ctx.config.keeps_slots() {
        let own = || Accepted { round: server.round, by: ctx.me, request: request.clone() };
        let vote = server.accepted.get(server.done + 1).cloned();
        let chosen = next_chosen(server, ctx).filter(|chosen| chosen.request == request);
        let is_own_choice = vote.is_none() && server.duty == NodeState::Alone;
        let entry = chosen.or(vote).filter(|_| !is_own_choice).unwrap_or_else(own);
        server.decide(ctx, entry);
    } else {
        server.queue.retain(|other| *other != request);
    }
    server.apply(ctx, request, execution_rule(server, ctx), out);
}

/// The rule that explains the execution of slot `server.done`.
fn execution_rule(server: &Server, ctx: Context<'_>) -> ExecutionRule {
    let is_own = server.accepted.get(server.done).is_some_and(|entry| entry.by == ctx.me);
    match ctx.config.executes {
        _ if server.duty == NodeState::Alone => |value, state| Rule::ExecuteAlone { value, state },
        _ if !ctx.config.has_leader => |value, state| Rule::ExecuteFirst { value, state },
        Executes::OnLearns => |value, state| Rule::ExecuteLearned { value, state },
        Executes::OnCommit if !is_own => |value, state| Rule::ExecuteCommitted { value, state },
        _ if is_own && ctx.config.waits_for_learn => |value, state| Rule::ExecuteAfterLearn { value, state },
        _ => |value, state| Rule::ExecuteOrdered { value, state },
    }
}
