//! The leader of Multi-Paxos. It runs phase 1 once for all slots, proposes the reported commands again, and then needs
//! only phase 2 for each new command.

use super::{Accepted, Context, Message, Out, Request, Rule, Server};
use crate::saturating_u32;
use crate::{Ballot, NodeId, NodeState, Observation, Proposal, Slots, Value};
use std::collections::BTreeSet;

impl Server {
    /// Phase 1a: promises one of this server's own rounds, and asks the others to do the same (slide 55).
    pub(super) fn prepare(&mut self, ctx: Context<'_>, round: Ballot, out: &mut Out) {
        self.adopt_round(round);
        self.promises.insert(ctx.me);
        (self.reports, self.reported_done) = (self.accepted.clone(), self.done);
        out.rule(Rule::TakeOver { round });
        out.broadcast(self.peers(ctx), &Message::Prepare(round));
    }

    /// Collects a promise, keeping the reported vote with the highest round for each slot (slides 55 and 75).
    pub(super) fn on_promise(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        round: Ballot,
        (votes, executed): &(Slots<Accepted>, u32),
        out: &mut Out,
    ) {
        if round == self.round && self.leads() {
            return self.on_late_promise(from, *executed, out);
        }
        // A promise for a lower round does not rule out further votes below this one.
        if !self.is_preparing(round) {
            return out.rule(Rule::LatePromise { from });
        }
        for (slot, vote) in votes.iter() {
            if self.reports.get(slot).is_none_or(|highest| highest.round < vote.round) {
                self.reports.set(slot, vote.clone());
            }
        }
        self.reported_done = self.reported_done.min(*executed);
        self.count_promise(ctx, from, out);
        if self.has_quorum(ctx) {
            self.lead(ctx, out);
        }
    }

    /// Whether this server is collecting promises for a round.
    pub(super) fn is_preparing(&self, round: Ballot) -> bool {
        round == self.round && self.is_candidate()
    }

    /// Whether this server has started phase 1 and lacks a quorum of promises.
    pub fn is_candidate(&self) -> bool {
        !self.leads() && !self.promises.is_empty()
    }

    pub(super) fn count_promise(&mut self, ctx: Context<'_>, from: NodeId, out: &mut Out) {
        self.promises.insert(from);
        out.rule(Rule::CountPromise { from, have: self.promises.len(), need: ctx.config.promise_quorum() });
    }

    pub(super) fn has_quorum(&self, ctx: Context<'_>) -> bool {
        self.promises.len() >= ctx.config.promise_quorum()
    }

    /// Ends phase 1. A reported command may have been chosen, so it must be proposed again, unless the whole majority
    /// has executed it (slide 76). If followers can ask for chosen commands, it is enough that this server has.
    ///
    /// Nothing is chosen in a slot without a report, so a no-op can fill it and unblock the later ones.
    pub(super) fn lead(&mut self, ctx: Context<'_>, out: &mut Out) {
        self.duty = NodeState::Leader;
        out.rule(Rule::Lead { round: self.round });
        let reports = std::mem::take(&mut self.reports);
        let settled = if ctx.config.recovers_own_backlog() { self.done } else { self.reported_done };
        let no_op = || ctx.config.fills_gaps.then(Request::no_op);
        let command = |slot| match (reports.get(slot), self.learned_command(ctx, slot)) {
            (Some(vote), _) => Some(vote.request.clone()),
            // Followers will ask for it.
            (None, Some(_)) if ctx.config.recovers_own_backlog() && slot > reports.highest() => None,
            (None, learned) => learned.or_else(no_op),
        };
        let slots = settled + 1..=reports.highest().max(self.last_learned(ctx));
        self.resend = slots.filter_map(|slot| Some((slot, command(slot)?))).collect();
        if !self.resend.is_empty() {
            out.rule(self.must_resend());
        }
    }

    pub(super) fn must_resend(&self) -> Rule {
        Rule::MustResend { count: saturating_u32(self.resend.len()) }
    }

    /// The slots to propose again, each with its decided command if it has one, and otherwise with the reported command.
    pub(super) fn resends(&self, ctx: Context<'_>) -> impl Iterator<Item = (u32, Request)> {
        self.resend.iter().map(move |(&slot, reported)| {
            let decided =
                self.conflict(ctx, slot, reported).cloned().or_else(|| self.learned_command(ctx, slot));
            (slot, decided.unwrap_or_else(|| reported.clone()))
        })
    }

    /// The command of a slot that this server has learned, but not executed. After a lost disk, no promise may report it.
    fn learned_command(&self, ctx: Context<'_>, slot: u32) -> Option<Request> {
        let is_open = ctx.config.keeps_learned() && slot > self.done;
        is_open.then(|| self.learned_entry(ctx, slot))?.map(|entry| entry.request)
    }

    /// The highest slot with a [`Server::learned_command`], or 0.
    fn last_learned(&self, ctx: Context<'_>) -> u32 {
        let heard_of = self.done + 1..=self.learns.highest().max(self.commits.highest());
        heard_of.rev().find(|&slot| self.learned_command(ctx, slot).is_some()).unwrap_or(0)
    }

    /// The slot for a new command.
    pub(super) fn next_slot(&self, ctx: Context<'_>) -> u32 {
        let mut slot = self.first_free_slot();
        while self.learned_command(ctx, slot).is_some() {
            slot = self.accepted.free_from(slot + 1);
        }
        slot
    }

    /// The requests that the leader may propose: none until the reported slots and its last proposal are settled.
    pub(super) fn proposable(&self) -> Vec<Request> {
        if self.leads() && self.resend.is_empty() && self.learned_to >= self.accepted.highest() {
            self.unordered()
        } else {
            Vec::new()
        }
    }

    /// The pending requests that have no slot yet.
    pub(super) fn unordered(&self) -> Vec<Request> {
        if self.pending.is_empty() {
            return Vec::new();
        }
        let open = (self.done + 1..=self.accepted.highest()).filter_map(|slot| self.accepted.get(slot));
        let ordered: BTreeSet<&Value> = open.map(|vote| &vote.request.value).collect();
        self.pending.iter().filter(|request| !ordered.contains(&request.value)).cloned().collect()
    }

    /// Phase 2a for a reported command (slide 76).
    pub(super) fn propose_again(&mut self, ctx: Context<'_>, slot: u32, request: Request, out: &mut Out) {
        self.resend.remove(&slot);
        let value = request.value.clone();
        out.rule(if ctx.config.is_no_op(&value) {
            Rule::FillGap { slot }
        } else if ctx.config.ignores_reports && self.unordered().iter().all(|own| own.value == value) {
            Rule::ResendWithoutOwn { value, slot }
        } else {
            Rule::ResendReported { value, slot }
        });
        self.send_accepts(ctx, slot, request, out);
    }

    /// Phase 2a for a new command (slides 10 and 13).
    pub(super) fn propose(&mut self, ctx: Context<'_>, request: Request, out: &mut Out) {
        let slot = self.next_slot(ctx);
        out.rule(Rule::OrderNumbered { value: request.value.clone(), slot });
        self.send_accepts(ctx, slot, request, out);
    }

    /// Sends a proposal to the other servers, and votes for it.
    pub(super) fn send_accepts(&mut self, ctx: Context<'_>, slot: u32, request: Request, out: &mut Out) {
        let round = self.round;
        out.broadcast(self.peers(ctx), &Message::Accept(round, request.clone(), slot));
        self.await_learns(slot);
        self.count_own_vote(ctx, slot, &request);
        ctx.config.observe(
            Observation::Issued(Some(slot), Proposal { ballot: round, value: request.value.clone() }),
            out,
        );
        self.vote(ctx, slot, Accepted { round, by: ctx.me, request }, out);
    }
}
