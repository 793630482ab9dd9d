//! The leader's recovery from lost messages and lagging servers. Safety does not depend on any of it.

use super::{Accepted, Context, Executes, Message, Out, Request, Rule, Server};
use crate::NodeId;

impl Server {
    /// Notes that accepts have been sent for a slot, so that it is retransmitted until the learns arrive.
    pub(super) fn await_learns(&mut self, slot: u32) {
        self.ordered += 1;
        self.learned_to = self.learned_to.min(slot - 1);
        self.settled_to = self.settled_to.min(slot - 1);
        self.told_until = self.told_until.min(slot - 1);
    }

    /// Advances `learned_to` and `settled_to`, skipping slots that this server did not order in the current round.
    pub(super) fn update_learn_progress(&mut self, ctx: Context<'_>) {
        let all = u32::from(ctx.config.servers) - 1;
        let enough = if ctx.config.waits_for_learn { ctx.config.majority() - 1 } else { 1 };
        self.learned_to = self.learned_from(ctx, self.learned_to, enough.min(all));
        self.settled_to = self.learned_from(ctx, self.settled_to, all);
    }

    fn learned_from(&self, ctx: Context<'_>, mut slot: u32, need: u32) -> u32 {
        let is_open = |entry: &Accepted, slot: u32| {
            entry.by == ctx.me && entry.round == self.round && self.other_votes(ctx, slot, entry.round) < need
        };
        while slot < self.accepted.highest()
            && !self.accepted.get(slot + 1).is_some_and(|entry| is_open(entry, slot + 1))
        {
            slot += 1;
        }
        slot
    }

    /// Returns the next slot to retransmit and its recipients. Slots with too few learns come first, then slots that
    /// any server has not learned.
    pub(super) fn unlearned(&self, ctx: Context<'_>) -> Option<(u32, Vec<NodeId>)> {
        if !ctx.config.has_learns || !self.leads() {
            return None;
        }
        let highest = self.accepted.highest();
        let open = [self.learned_to, self.settled_to].into_iter().find(|slot| *slot < highest)?;
        let entry = self.accepted.get(open + 1)?;
        let by = self.voters(open + 1, entry.round);
        // With all-to-all learning and a majority above two, a lagging server also needs the other servers' learns
        // again.
        let is_late = open < self.learned_to && ctx.config.learns_from_all() && ctx.config.majority() > 2;
        let is_asked = |node: &NodeId| is_late || !by.contains(*node);
        Some((open + 1, ctx.config.others(ctx.me).filter(is_asked).collect()))
    }

    /// Handles the retransmission timer. Resends the accept that lacks learns (slide 19) and the prepare that lacks
    /// promises.
    pub(super) fn retransmit(&mut self, ctx: Context<'_>, out: &mut Out) {
        let unpromised = self.unpromised(ctx);
        if !unpromised.is_empty() {
            out.rule(Rule::PrepareAgain { round: self.round });
            out.broadcast(unpromised.into_iter(), &Message::Prepare(self.round));
        }
        let Some((slot, to)) = self.unlearned(ctx) else { return };
        let Some(entry) = self.accepted.get(slot) else { return };
        out.rule(Rule::Retransmit { value: entry.request.value.clone(), slot });
        let again = Message::Accept(entry.round, entry.request.clone(), slot);
        out.broadcast(to.iter().copied(), &again);
        // A follower that missed the accept also missed the commit.
        if ctx.config.executes == Executes::OnCommit && slot <= self.told_until {
            let commit = Message::Commit(entry.round, entry.request.clone(), slot);
            out.broadcast(to.into_iter(), &commit);
        }
    }

    /// Handles a promise that arrives after this server became leader. If the sender lags behind all earlier senders,
    /// more entries must be resent: a leader also resends after the merge (slide 78).
    pub(super) fn on_late_promise(&mut self, from: NodeId, done: u32, out: &mut Out) {
        self.promises.insert(from);
        let more: Vec<(u32, Request)> = (done + 1..=self.reported_done)
            .filter_map(|slot| Some((slot, self.accepted.get(slot)?)))
            .filter(|(_, entry)| entry.round < self.round)
            .map(|(slot, entry)| (slot, entry.request.clone()))
            .collect();
        self.reported_done = self.reported_done.min(done);
        if more.is_empty() {
            return out.rule(Rule::LatePromise { from });
        }
        for (slot, request) in more {
            self.resend.insert(slot, request);
        }
        out.rule(self.must_resend());
    }

    /// Returns the servers whose promises the leader still needs. It leads without them, but only a promise can show
    /// that one of them lags behind the others.
    pub(super) fn unpromised(&self, ctx: Context<'_>) -> Vec<NodeId> {
        if !ctx.config.promise_carries || !self.leads() || self.promises.is_empty() || self.reported_done == 0
        {
            return Vec::new();
        }
        ctx.config.others(ctx.me).filter(|&node| !self.promises.contains(node)).collect()
    }
}
