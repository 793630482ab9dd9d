//! The leader orders requests, retransmits accepts, counts learns and commits.

use super::{Accepted, Context, Executes, Learned, Message, Out, Request, Rule, Server};
use crate::protocol::{Ballot, NodeId, NodeSet};

impl Server {
    /// Returns the requests that the leader may order: those pending and not known to be ordered already.
    pub(super) fn proposable(&self, ctx: Context<'_>) -> Vec<Request> {
        let must_wait = !self.resend.is_empty() || (ctx.config.stops_and_waits && self.awaits_learn(ctx));
        let is_full = ctx.config.is_single_decree && self.next_slot(ctx) > 1;
        if !self.leads() || !ctx.config.has_leader || must_wait || is_full {
            return Vec::new();
        }
        let is_ordered = |request: &&Request| {
            self.queue.contains(request)
                || self.accepted_from(self.done + 1).any(|entry| entry.request.value == request.value)
        };
        self.pending.iter().filter(|request| !is_ordered(request)).cloned().collect()
    }

    /// Iterates over the accepted entries from `slot` onwards.
    fn accepted_from(&self, slot: u32) -> impl Iterator<Item = &Accepted> {
        (slot..=self.accepted.highest()).filter_map(|slot| self.accepted.get(slot))
    }

    /// The next free slot.
    fn next_slot(&self, ctx: Context<'_>) -> u32 {
        if ctx.config.keeps_slots() { self.accepted.free_from(self.done + 1) } else { self.ordered + 1 }
    }

    /// Whether an entry that this server ordered in the current round still lacks enough learns.
    fn awaits_learn(&self, ctx: Context<'_>) -> bool {
        ctx.config.has_learns && self.learned_to < self.accepted.highest()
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
            entry.by == ctx.me && entry.round == self.round && self.learned(ctx, slot, entry.round) < need
        };
        while slot < self.accepted.highest()
            && !self.accepted.get(slot + 1).is_some_and(|entry| is_open(entry, slot + 1))
        {
            slot += 1;
        }
        slot
    }

    /// The number of other servers known to have accepted a slot in a round.
    pub(super) fn learned(&self, ctx: Context<'_>, slot: u32, round: Ballot) -> u32 {
        let mut by = self.learned_by(slot, round);
        by.remove(ctx.me);
        by.len()
    }

    /// The servers known to have accepted a slot in a round.
    fn learned_by(&self, slot: u32, round: Ballot) -> NodeSet {
        let learns = self.learns.get(slot).into_iter().flatten();
        let mut in_round = learns.filter(|learned| learned.round == round);
        in_round.next().map(|learned| learned.by).unwrap_or_default()
    }

    /// Orders a request by assigning it the next slot and broadcasting an accept.
    pub(super) fn propose(&mut self, ctx: Context<'_>, index: usize, out: &mut Out) {
        let Some(request) = self.proposable(ctx).into_iter().nth(index) else { return };
        let slot = self.next_slot(ctx);
        let value = request.value.clone();
        out.rule(if ctx.config.has_numbers {
            Rule::OrderNumbered { value, slot }
        } else {
            Rule::Order { value }
        });
        self.order(ctx, slot, request, out);
    }

    /// The slots to resend, each with its decided command if it has one, and otherwise with the reported command.
    pub(super) fn resends(&self, ctx: Context<'_>) -> impl Iterator<Item = (u32, &Request)> {
        self.resend
            .iter()
            .map(move |(&slot, reported)| (slot, self.conflict(ctx, slot, reported).unwrap_or(reported)))
    }

    /// Resends, in the current round, an accept from an earlier round that a promise reported (slide 76).
    pub(super) fn resend(&mut self, ctx: Context<'_>, index: usize, out: &mut Out) {
        let Some((slot, request)) = self.resends(ctx).nth(index).map(|(slot, r)| (slot, r.clone())) else {
            return;
        };
        self.resend.remove(&slot);
        out.rule(Rule::ResendReported { value: request.value.clone(), slot });
        self.order(ctx, slot, request, out);
    }

    fn order(&mut self, ctx: Context<'_>, slot: u32, request: Request, out: &mut Out) {
        let sent = if ctx.config.has_numbers { slot } else { 0 };
        out.broadcast(ctx.config.others(ctx.me), &Message::Accept(self.round, request.clone(), sent));
        self.ordered += 1;
        self.learned_to = self.learned_to.min(slot - 1);
        self.settled_to = self.settled_to.min(slot - 1);
        self.told_until = self.told_until.min(slot - 1);
        if ctx.config.keeps_slots() {
            if ctx.config.learns_from_all() {
                self.record_learn(slot, self.round, &request, ctx.me);
            }
            self.accept(ctx, slot, Accepted { round: self.round, by: ctx.me, request }, out);
        } else {
            self.queue.push(request);
        }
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
        let by = self.learned_by(open + 1, entry.round);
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

    /// Handles a learn (phase 2b). It counts only for entries that this server ordered, except with all-to-all
    /// learning.
    pub(super) fn on_learn(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        round: Ballot,
        request: &Request,
        slot: u32,
        out: &mut Out,
    ) {
        let ordered = self.accepted.get(slot);
        let is_own = ordered
            .is_some_and(|own| own.by == ctx.me && own.round == round && own.request.value == request.value);
        let value = request.value.clone();
        if !is_own && !ctx.config.learns_from_all() {
            return out.rule(Rule::IgnoreLearn { value, from });
        }
        self.record_learn(slot, round, request, from);
        // With all-to-all learning, the learns already include the server's own acceptance.
        let have = self.learned_by(slot, round).len() + u32::from(!ctx.config.learns_from_all());
        out.rule(Rule::NoteLearn { value, from, have, need: ctx.config.majority() });
    }

    /// Records that the server `by` has accepted a request for a slot in a round.
    pub(super) fn record_learn(&mut self, slot: u32, round: Ballot, request: &Request, by: NodeId) {
        let mut learns = self.learns.get(slot).cloned().unwrap_or_default();
        match learns.iter_mut().find(|learned| learned.round == round) {
            Some(learned) => {
                learned.by.insert(by);
            }
            None => learns.push(Learned { round, request: request.clone(), by: [by].into_iter().collect() }),
        }
        self.learns.set(slot, learns);
    }

    /// Returns the next slot to commit: executed, ordered by this server, learned by a majority and not yet announced.
    /// The executed request may differ from the one that this server ordered, if another leader was faster.
    pub(super) fn commit_due(&self, ctx: Context<'_>) -> Option<(u32, &Accepted)> {
        if ctx.config.executes != Executes::OnCommit {
            return None;
        }
        let executed =
            (self.told_until + 1..=self.done).filter_map(|slot| Some((slot, self.accepted.get(slot)?)));
        let is_learned =
            |slot: u32, entry: &Accepted| self.learned(ctx, slot, entry.round) + 1 >= ctx.config.majority();
        // Proceed in slot order, waiting for slots that are pending in this round.
        executed
            .filter(|(_, entry)| entry.by == ctx.me)
            .find(|(slot, entry)| entry.round == self.round || is_learned(*slot, entry))
            .filter(|(slot, entry)| is_learned(*slot, entry))
    }

    /// Broadcasts a commit for a request that this server ordered and executed (slide 87).
    pub(super) fn send_commit(&mut self, ctx: Context<'_>, out: &mut Out) {
        let Some((slot, entry)) = self.commit_due(ctx) else { return };
        out.rule(Rule::SendCommit { value: entry.request.value.clone() });
        let commit = Message::Commit(entry.round, entry.request.clone(), slot);
        out.broadcast(ctx.config.others(ctx.me), &commit);
        self.told_until = slot;
    }

    /// Handles a commit from the leader.
    pub(super) fn on_commit(
        &mut self,
        from: NodeId,
        round: Ballot,
        request: &Request,
        slot: u32,
        out: &mut Out,
    ) {
        out.rule(Rule::NoteCommit { value: request.value.clone(), from });
        self.commits.set(slot, Accepted { round, by: from, request: request.clone() });
    }
}
