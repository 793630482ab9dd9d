//! Learns that go only to the leader, and followers that rely on the leader's accept or commit.

use crate::ladder::{Accepted, Context, Executes, Out, Request, Rule, Server};
use crate::{Ballot, NodeId};

/// Slide 19: a learn acknowledges an accept.
pub fn on_learn(
    server: &mut Server,
    ctx: Context<'_>,
    from: NodeId,
    slot: u32,
    round: Ballot,
    request: &Request,
    out: &mut Out,
) {
    if ctx.config.learns_from_all() {
        return server.on_learn(ctx, from, slot, round, request, out);
    }
    let value = request.value.clone();
    // A learn for another leader's accept is no vote for this one (slide 56).
    let is_own = |vote: &Accepted| vote.by == ctx.me && vote.round == round && vote.request.value == value;
    if !server.accepted.get(slot).is_some_and(is_own) {
        return out.rule(Rule::IgnoreLearn { value, from });
    }
    server.count_vote(slot, round, request, from);
    let have = server.voters(slot, round).len() + 1;
    out.rule(Rule::NoteLearn { value, from, have, need: ctx.config.accept_quorum() });
}

/// The proposal that learns or a commit show to be chosen for a slot.
fn chosen(server: &Server, ctx: Context<'_>, slot: u32) -> Option<Accepted> {
    match ctx.config.executes {
        Executes::OnAccept => None,
        Executes::OnCommit => server.commits.get(slot).cloned(),
        Executes::OnLearns => server.chosen(ctx, slot),
    }
}

pub(super) fn next_chosen(server: &Server, ctx: Context<'_>) -> Option<Accepted> {
    if ctx.config.proposes_one_at_a_time() {
        server.next_chosen(|slot| chosen(server, ctx, slot))
    } else {
        chosen(server, ctx, server.done + 1)
    }
}

/// Whether the other servers' learns complete a majority with this server's vote.
pub fn is_confirmed(server: &Server, ctx: Context<'_>, slot: u32, vote: &Accepted) -> bool {
    server.other_votes(ctx, slot, vote.round) + 1 >= ctx.config.accept_quorum()
}

pub fn learned_entry(server: &Server, ctx: Context<'_>, slot: u32) -> Option<Accepted> {
    let counts_own = ctx.config.waits_for_learn && ctx.config.executes != Executes::OnLearns;
    let own = server.accepted.get(slot).filter(|vote| counts_own && vote.by == ctx.me);
    chosen(server, ctx, slot).or_else(|| own.filter(|vote| is_confirmed(server, ctx, slot, vote)).cloned())
}

impl Server {
    /// Returns the server's next slot and the number of votes that it knows of there, if it is waiting for a quorum.
    pub fn next_tally(&self, ctx: Context<'_>) -> Option<(u32, u32)> {
        let slot = 1 + if ctx.config.has_commit_index() { self.commit_index() } else { self.done };
        if ctx.config.learns_from_all() {
            return Some((slot, self.learns.get(slot)?.iter().max_by_key(|tally| tally.round)?.by.len()));
        }
        // The leader's own vote is implicit.
        let own = self.accepted.get(slot).filter(|vote| ctx.config.waits_for_learn && vote.by == ctx.me)?;
        let is_counting = !ctx.config.has_commit_index() || self.leads() && own.round == self.round;
        is_counting.then(|| (slot, self.other_votes(ctx, slot, own.round) + 1))
    }
}
