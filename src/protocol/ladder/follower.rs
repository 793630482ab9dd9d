//! A follower's handling of accept messages.

use super::{Accepted, Context, Gaps, Leaders, Message, Out, Request, Rule, Server};
use crate::protocol::{Ballot, NodeId, NodeState, Observation, Proposal};

impl Server {
    /// Handles an accept (phase 2a).
    pub(super) fn on_accept(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        round: Ballot,
        request: &Request,
        slot: u32,
        out: &mut Out,
    ) {
        if round < self.round {
            return out.rule(Rule::IgnoreOld { round, promised: self.round });
        }
        if round > self.round {
            self.adopt_round(round);
        }
        if !ctx.config.keeps_slots() {
            out.rule(Rule::FollowOrder { value: request.value.clone() });
            return self.queue.push(request.clone());
        }
        let entry = Accepted { round, by: from, request: request.clone() };
        if self.try_accept(ctx, slot, entry, out) && ctx.config.has_learns {
            self.send_learn(ctx, from, round, request, slot, out);
        }
    }

    /// Adopts a round and becomes a follower.
    pub(super) fn adopt_round(&mut self, round: Ballot) {
        self.round = round;
        self.duty = NodeState::Follower;
        self.promises = crate::protocol::NodeSet::default();
        self.resend = crate::protocol::Map::default();
    }

    /// Stores an accepted entry, if the configuration allows it. Returns whether to answer with a learn.
    fn try_accept(&mut self, ctx: Context<'_>, slot: u32, entry: Accepted, out: &mut Out) -> bool {
        let value = entry.request.value.clone();
        let expected = self.accepted.free_from(self.done + 1);
        // A server can learn a decision without a message from its leader, so an older leader's accept may get this
        // far.
        if let Some(decided) = self.conflict(ctx, slot, &entry.request) {
            out.rule(Rule::RefuseOrder { value, slot, holds: decided.value.clone() });
            return false;
        }
        let held = self.accepted.get(slot).cloned();
        match held {
            Some(held) if held.request.value == entry.request.value && held.round == entry.round => {
                out.rule(Rule::KnowOrder { value, slot });
            }
            Some(held) if ctx.config.leaders == Leaders::Alike => {
                let holds = held.request.value.clone();
                if !ctx.config.last_wins || slot <= self.done {
                    out.rule(Rule::RefuseOrder { value, slot, holds });
                    return false;
                }
                out.rule(Rule::ReplaceOrder { value, slot, holds });
                self.abandon_proposal(ctx, &held);
                self.learns.set(slot, Vec::new());
                self.accept(ctx, slot, entry, out);
            }
            None if ctx.config.gaps == Gaps::Discarded && slot != expected => {
                out.rule(Rule::DiscardOrder { value, slot, expected });
                return false;
            }
            Some(_) if self.overwritten(ctx, slot, &entry.request).is_some() => {
                self.accept(ctx, slot, entry, out);
            }
            held => {
                out.rule(match held {
                    Some(_) if slot <= self.done => Rule::AcceptExecuted { value, slot },
                    None if slot > expected => Rule::BufferOrder { value, slot },
                    _ => Rule::AcceptOrder { value, slot },
                });
                self.accept(ctx, slot, entry, out);
            }
        }
        true
    }

    /// Accepts an entry for a slot. A leader proposes an entry by accepting it first.
    pub(super) fn accept(&mut self, ctx: Context<'_>, slot: u32, entry: Accepted, out: &mut Out) {
        let proposal = Proposal { ballot: entry.round, value: entry.request.value.clone() };
        if let Some(executed) = self.overwritten(ctx, slot, &entry.request) {
            out.rule(Rule::overwrite_executed(proposal.value.clone(), slot, executed.value.clone()));
        }
        if entry.by == ctx.me && ctx.config.has_quorums() {
            out.observe(Observation::Issued(Some(slot), proposal.clone()));
        }
        out.observe(Observation::AcceptedIn(slot, proposal));
        self.write(ctx, slot, entry);
    }

    /// The last accept wins: the server abandons its own proposal for this slot and stops leading.
    fn abandon_proposal(&mut self, ctx: Context<'_>, held: &Accepted) {
        if held.by == ctx.me {
            self.duty = NodeState::Follower;
        }
    }

    /// Rebuilds the learns lost in a crash. Each log entry shows that this server and the entry's leader accepted it.
    pub(super) fn restore_learns(&mut self, ctx: Context<'_>) {
        if !ctx.config.learns_from_all() {
            return;
        }
        let (accepted, done) = (self.accepted.clone(), self.done);
        for (slot, entry) in accepted.iter().filter(|(slot, _)| *slot > done) {
            self.record_learn(slot, entry.round, &entry.request, ctx.me);
            self.record_learn(slot, entry.round, &entry.request, entry.by);
        }
    }

    /// Sends a learn to the leader, or to all servers with all-to-all learning. A duplicate accept is also answered,
    /// since the first answer may have been lost.
    fn send_learn(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        round: Ballot,
        request: &Request,
        slot: u32,
        out: &mut Out,
    ) {
        let learn = Message::Learn(round, request.clone(), slot);
        if ctx.config.learns_from_all() {
            // The server's own acceptance counts, and the accept counts as the leader's learn (slide 86).
            self.record_learn(slot, round, request, ctx.me);
            self.record_learn(slot, round, request, from);
            out.broadcast(ctx.config.others(ctx.me), &learn);
        } else {
            out.send(from, learn);
        }
    }
}
