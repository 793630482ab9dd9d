//! Followers with empty promises, without slots or rounds, or with learns that go only to the leader.

use crate::ladder::{Accepted, Context, Gaps, Leaders, Message, Out, Request, Rule, Server};
use crate::{Ballot, Bug, NodeId, NodeState};

/// Slides 55 and 62: promises a higher round. An empty promise hides earlier votes, which slide 75 repairs.
pub fn on_prepare(server: &mut Server, ctx: Context<'_>, from: NodeId, round: Ballot, out: &mut Out) {
    if ctx.config.promise_carries {
        return server.on_prepare(from, round, out);
    }
    if round <= server.round {
        return out.rule(Rule::IgnorePrepare { round, promised: server.round });
    }
    server.adopt_round(round);
    out.rule(Rule::Promise { round });
    if !server.accepted.is_empty() {
        out.bug(Bug::HidesVotes);
    }
    out.send(from, Message::Promise(round, None));
}

/// Slides 10 and 19: follows the leader's order and, on rungs with learns, acknowledges it.
pub fn on_accept(server: &mut Server, ctx: Context<'_>, slot: u32, proposal: &Accepted, out: &mut Out) {
    let config = ctx.config;
    let votes_as_multi_paxos =
        config.gaps == Gaps::Buffered && config.leaders != Leaders::Alike && !config.overwrites_executed;
    if proposal.round < server.round || votes_as_multi_paxos && config.learns_from_all() {
        return server.on_accept(ctx, slot, proposal, out);
    }
    if proposal.round > server.round {
        server.adopt_round(proposal.round);
    }
    if !config.keeps_slots() {
        out.rule(Rule::FollowOrder { value: proposal.request.value.clone() });
        return server.queue.push(proposal.request.clone());
    }
    if !try_vote(server, ctx, slot, proposal, out) {
        return;
    }
    if config.learns_from_all() {
        server.send_learns(ctx, slot, proposal, out);
    } else if config.has_learns {
        out.send(proposal.by, Message::Learn(proposal.round, proposal.request.clone(), slot));
    }
}

/// Slides 14 and 16: discards or buffers an accept that is out of order. The deck has no rule for two accepts
/// in one slot (slide 53), so those rules are ours.
fn try_vote(server: &mut Server, ctx: Context<'_>, slot: u32, proposal: &Accepted, out: &mut Out) -> bool {
    if server.has_voted(slot, proposal) || server.conflict(ctx, slot, &proposal.request).is_some() {
        return server.try_vote(ctx, slot, proposal, out);
    }
    let value = proposal.request.value.clone();
    let expected = server.first_free_slot();
    match server.accepted.get(slot).cloned() {
        // Without rounds, nothing says which of two accepts for a slot is the later one.
        Some(held) if ctx.config.leaders == Leaders::Alike => {
            let holds = held.request.value;
            if !ctx.config.last_wins || slot <= server.done {
                out.rule(Rule::RefuseOrder { value, slot, holds });
                return false;
            }
            out.rule(Rule::ReplaceOrder { value, slot, holds });
            if held.by == ctx.me {
                server.duty = NodeState::Follower;
            }
            server.learns.set(slot, Vec::new());
        }
        None if ctx.config.gaps == Gaps::Discarded && slot != expected => {
            out.rule(Rule::DiscardOrder { value, slot, expected });
            return false;
        }
        _ => match overwrite(server, ctx, slot, &proposal.request) {
            Some(rule) => {
                out.bug(Bug::DestroysEntry);
                out.rule(rule);
            }
            None => return server.try_vote(ctx, slot, proposal, out),
        },
    }
    server.vote(ctx, slot, proposal.clone(), out);
    true
}

/// Bug: the rule by which a vote for `request` replaces an executed command, if it does.
pub(super) fn overwrite(server: &Server, ctx: Context<'_>, slot: u32, request: &Request) -> Option<Rule> {
    let executed = server.executed_otherwise(slot, request).filter(|_| ctx.config.overwrites_executed)?;
    Some(Rule::OverwriteExecuted { value: request.value.clone(), slot, holds: executed.value.clone() })
}
