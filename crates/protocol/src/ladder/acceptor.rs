//! The acceptor of Multi-Paxos. One promise covers every slot, and each slot has its own vote.

use super::{Accepted, Context, Message, Out, Rule, Server};
use crate::{Ballot, Map, NodeId, NodeSet, NodeState};

impl Server {
    /// Phase 1b: promises `round` unless a higher one has been promised, and reports every vote (slides 55
    /// and 75). The round's owner may ask again, because the first promise may have been lost.
    pub(super) fn on_prepare(&mut self, from: NodeId, round: Ballot, out: &mut Out) {
        if round < self.round || round == self.round && from != round.proposer {
            return out.rule(Rule::IgnorePrepare { round, promised: self.round });
        }
        self.adopt_round(round);
        out.rule(if self.accepted.is_empty() {
            Rule::Promise { round }
        } else {
            Rule::PromiseWithReport { round }
        });
        out.send(from, Message::Promise(round, Some((self.accepted.clone(), self.done))));
    }

    /// Phase 2b: votes for a proposal unless a higher round has been promised, and tells every other server
    /// (slides 64 and 86).
    pub(super) fn on_accept(&mut self, ctx: Context<'_>, slot: u32, proposal: &Accepted, out: &mut Out) {
        // The higher round's leader relies on this server's report, which would lack this vote.
        if proposal.round < self.round {
            return out.rule(Rule::IgnoreOld { round: proposal.round, promised: self.round });
        }
        if proposal.round > self.round {
            self.adopt_round(proposal.round);
        }
        if self.try_vote(ctx, slot, proposal, out) {
            self.send_learns(ctx, slot, proposal, out);
        }
    }

    /// Promises a round and becomes a follower.
    pub(super) fn adopt_round(&mut self, round: Ballot) {
        self.round = round;
        self.duty = NodeState::Follower;
        self.promises = NodeSet::default();
        self.resend = Map::default();
    }

    /// Votes for a proposal, unless its slot is decided with another command. Returns whether the server holds the vote.
    pub(super) fn try_vote(
        &mut self,
        ctx: Context<'_>,
        slot: u32,
        proposal: &Accepted,
        out: &mut Out,
    ) -> bool {
        let value = proposal.request.value.clone();
        // A server can learn a decision without a message from its leader, so an older leader's accept may get this far.
        if let Some(decided) = self.conflict(ctx, slot, &proposal.request) {
            out.rule(Rule::RefuseOrder { value, slot, holds: decided.value.clone() });
            return false;
        }
        if self.has_voted(slot, proposal) {
            out.rule(Rule::KnowOrder { value, slot });
            return true;
        }
        out.rule(match self.accepted.get(slot) {
            Some(_) if slot <= self.done => Rule::AcceptExecuted { value, slot },
            None if slot > self.first_free_slot() => Rule::BufferOrder { value, slot },
            _ => Rule::AcceptOrder { value, slot },
        });
        self.vote(ctx, slot, proposal.clone(), out);
        true
    }

    /// Announces a vote. The accept counts as the leader's own learn (slide 86).
    pub(super) fn send_learns(&mut self, ctx: Context<'_>, slot: u32, vote: &Accepted, out: &mut Out) {
        self.count_vote(slot, vote.round, &vote.request, ctx.me);
        self.count_vote(slot, vote.round, &vote.request, vote.by);
        out.broadcast(ctx.config.others(ctx.me), &Message::Learn(vote.round, vote.request.clone(), slot));
    }
}
