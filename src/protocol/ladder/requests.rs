//! Receiving, executing and answering requests. Executing and replying are separate steps because a server can crash
//! between them (slides 26 to 29).

use super::{Accepted, Context, Executes, Message, Out, Request, Rule, Server};
use crate::protocol::{NodeState, Observation, Value};

impl Server {
    /// Handles a request. If it has already been executed, schedules another reply.
    pub(super) fn on_request(&mut self, ctx: Context<'_>, request: Request, out: &mut Out) {
        let value = request.value.clone();
        if let Some(state) = self.executed.through(&value) {
            out.rule(Rule::KnowExecuted { value });
            let is_owed = self.owed.iter().any(|(owed, _)| *owed == request);
            if request.client.is_some() && !is_owed {
                self.owed.push((request, state));
            }
        } else if self.pending.contains(&request) {
            out.rule(Rule::KnowRequest { value });
        } else {
            let rule = if ctx.config.has_leader {
                Rule::HearRequest { value }
            } else {
                Rule::HearRequestAlone { value }
            };
            out.rule(rule);
            self.pending.push(request);
        }
    }

    /// Returns the requests that may be executed next. There is at most one, except that a server running alone may
    /// pick any.
    pub(super) fn executable(&self, ctx: Context<'_>) -> Vec<Request> {
        let next = self.accepted.get(self.done + 1);
        if !ctx.config.has_leader {
            return self.pending.first().cloned().into_iter().collect();
        }
        if self.duty == NodeState::Alone {
            return next.map_or_else(|| self.pending.clone(), |entry| vec![entry.request.clone()]);
        }
        if !ctx.config.keeps_slots() {
            return self.queue.first().cloned().into_iter().collect();
        }
        let ordered = next.filter(|entry| self.may_execute(ctx, entry)).cloned();
        let chosen = ordered.or_else(|| self.known_chosen(ctx));
        chosen.map(|entry| entry.request).into_iter().collect()
    }

    /// Whether the entry accepted for the next slot may be executed.
    fn may_execute(&self, ctx: Context<'_>, entry: &Accepted) -> bool {
        let is_own = entry.by == ctx.me;
        match ctx.config.executes {
            // A server executes its own entry after learns in that round, even if it is no longer leader (slides 31,
            // 44, 79).
            Executes::OnAccept | Executes::OnCommit if is_own => {
                !ctx.config.waits_for_learn
                    || self.learned(ctx, self.done + 1, entry.round) >= ctx.config.majority() - 1
            }
            // The accept is an implicit learn (slide 38).
            Executes::OnAccept => true,
            Executes::OnCommit | Executes::OnLearns => false,
        }
    }

    /// Returns the entry known to be chosen for the next slot, from learns or a commit.
    ///
    /// If the leader orders one request at a time, a later slot chosen in the same round also proves that the accepted
    /// entry is chosen. Learns and commits lost in a crash or in transit therefore do no harm.
    fn known_chosen(&self, ctx: Context<'_>) -> Option<Accepted> {
        let slot = self.done + 1;
        if let Some(chosen) = self.chosen_at(ctx, slot) {
            return Some(chosen);
        }
        let held =
            self.accepted.get(slot).filter(|_| ctx.config.stops_and_waits && ctx.config.waits_for_learn)?;
        let highest = self.learns.highest().max(self.commits.highest());
        let later = (slot + 1..=highest).rev().find_map(|later| self.chosen_at(ctx, later))?;
        (later.round == held.round).then(|| held.clone())
    }

    /// The entry of a slot that this server has learned to be chosen.
    pub(crate) fn learned_entry(&self, ctx: Context<'_>, slot: u32) -> Option<Accepted> {
        let is_confirmed = |entry: &&Accepted| {
            entry.by == ctx.me
                && ctx.config.waits_for_learn
                && ctx.config.executes != Executes::OnLearns
                && self.learned(ctx, slot, entry.round) + 1 >= ctx.config.majority()
        };
        self.chosen_at(ctx, slot).or_else(|| self.accepted.get(slot).filter(is_confirmed).cloned())
    }

    /// Returns the entry that learns or a commit show to be chosen for a slot.
    fn chosen_at(&self, ctx: Context<'_>, slot: u32) -> Option<Accepted> {
        match ctx.config.executes {
            Executes::OnAccept => None,
            Executes::OnCommit => self.commits.get(slot).cloned(),
            Executes::OnLearns => {
                let mut learns = self.learns.get(slot)?.iter();
                let learned = learns.find(|learned| learned.by.len() >= ctx.config.majority())?;
                let (round, request) = (learned.round, learned.request.clone());
                Some(Accepted { round, by: round.proposer, request })
            }
        }
    }

    /// Executes a request and schedules the reply to its client.
    pub(super) fn execute(&mut self, ctx: Context<'_>, index: usize, out: &mut Out) {
        let Some(request) = self.executable(ctx).into_iter().nth(index) else { return };
        let value = request.value.clone();
        if ctx.config.has_leader {
            self.mark_executed(ctx, &request);
        }
        if ctx.config.has_quorums() {
            out.observe(Observation::LearnedIn(self.done, value.clone()));
        }
        self.pending.retain(|other| other.value != value);
        if self.executed.contains(&value) {
            // Two leaders ordered the same request, so execute it only once.
            return out.rule(Rule::SkipExecuted { value });
        }
        self.executed = self.executed.then(value.clone());
        let state = (self.executed.clone(), ctx.me);
        out.rule(match (self.duty, ctx.config.has_leader) {
            (NodeState::Alone, _) => Rule::ExecuteAlone { value, state },
            (_, false) => Rule::ExecuteFirst { value, state },
            _ => self.execution_rule(ctx, value, state),
        });
        if request.client.is_some() {
            self.owed.push((request, self.executed.clone()));
        }
    }

    fn execution_rule(
        &self,
        ctx: Context<'_>,
        value: Value,
        state: (crate::protocol::Sequence, crate::protocol::NodeId),
    ) -> Rule {
        let is_own = self.accepted.get(self.done).is_some_and(|entry| entry.by == ctx.me);
        match ctx.config.executes {
            Executes::OnLearns => Rule::ExecuteLearned { value, state },
            Executes::OnCommit if !is_own => Rule::ExecuteCommitted { value, state },
            _ if is_own && ctx.config.waits_for_learn => Rule::ExecuteAfterLearn { value, state },
            _ => Rule::ExecuteOrdered { value, state },
        }
    }

    /// Marks the request's slot as executed, or removes the request from the queue.
    fn mark_executed(&mut self, ctx: Context<'_>, request: &Request) {
        if ctx.config.keeps_slots() {
            let chosen = self.known_chosen(ctx).filter(|chosen| chosen.request == *request);
            let slot = self.done + 1;
            let held = self.accepted.get(slot).map(|entry| entry.round);
            if held.is_none() && self.duty == NodeState::Alone {
                self.write(ctx, slot, Accepted { round: self.round, by: ctx.me, request: request.clone() });
            } else if let Some(chosen) = chosen.filter(|chosen| held.is_none_or(|held| held < chosen.round)) {
                // Store the chosen entry, so that the log has no gap when the server promises or leads.
                self.write(ctx, slot, chosen);
            }
            self.done = slot;
        } else {
            self.queue.retain(|other| other != request);
        }
    }

    /// Replies with the server's state as of the request's execution.
    pub(super) fn reply(&mut self, ctx: Context<'_>, index: usize, out: &mut Out) {
        if index >= self.owed.len() {
            return;
        }
        let (request, state) = self.owed.remove(index);
        if let Some(client) = request.client {
            out.rule(Rule::Reply { to: client, state: (state.clone(), ctx.me) });
            out.send(client, Message::Reply(state, ctx.me));
        }
    }
}
