//! Failure detection and the responses to it: continuing alone, becoming leader or running phase 1.

use super::{Accepted, Context, Leaders, Message, Out, Request, Rule, Server, Takeover};
use crate::protocol::{Ballot, NodeId, NodeState, Slots, Timer};

impl Server {
    /// Handles a suspicion that the leader, or the other server, has failed. The suspicion may be wrong: "There is
    /// always a chance of false detection" (slide 40).
    pub(super) fn detect(&mut self, ctx: Context<'_>, out: &mut Out) {
        match ctx.config.takeover {
            Takeover::Never => return,
            Takeover::Alone => {
                self.duty = NodeState::Alone;
                return out.rule(Rule::GoOnAlone {});
            }
            Takeover::Lead => {
                self.duty = NodeState::Leader;
                out.rule(Rule::StartLeading {});
            }
            Takeover::Prepare => self.prepare(ctx, out),
        }
        out.set_timer(Timer::Detector);
    }

    /// Starts phase 1 with this server's next round.
    fn prepare(&mut self, ctx: Context<'_>, out: &mut Out) {
        let Some(round) = ctx.config.next_round(ctx.me, self.round) else {
            return out.rule(Rule::Outranked { promised: self.round });
        };
        self.adopt_round(round);
        self.promises = [ctx.me].into_iter().collect();
        (self.reports, self.reported_done) = (self.accepted.clone(), self.done);
        out.rule(Rule::TakeOver { round });
        out.broadcast(ctx.config.others(ctx.me), &Message::Prepare(round));
        self.lead_if_promised(ctx, out);
    }

    /// Handles a prepare (phase 1a).
    pub(super) fn on_prepare(&mut self, ctx: Context<'_>, from: NodeId, round: Ballot, out: &mut Out) {
        // A promise that reports entries may be repeated, because the leader retransmits until it arrives.
        let is_repeat = round == self.round && ctx.config.promise_carries && from == round.proposer;
        if round <= self.round && !is_repeat {
            return out.rule(Rule::IgnorePrepare { round, promised: self.round });
        }
        self.adopt_round(round);
        let reports = ctx.config.promise_carries.then(|| (self.accepted.clone(), self.done));
        out.rule(match &reports {
            Some((accepted, _)) if !accepted.is_empty() => Rule::PromiseWithReport { round },
            _ => Rule::Promise { round },
        });
        out.send(from, Message::Promise(round, reports));
    }

    /// Handles a promise (phase 1b).
    pub(super) fn on_promise(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        round: Ballot,
        reports: Option<&(Slots<Accepted>, u32)>,
        out: &mut Out,
    ) {
        if round == self.round && self.leads() {
            return self.on_late_promise(ctx, from, reports.map(|(_, done)| *done), out);
        }
        if round != self.round || self.promises.is_empty() {
            return out.rule(Rule::LatePromise { from });
        }
        self.promises.insert(from);
        if let Some((accepted, done)) = reports {
            self.merge(accepted);
            self.reported_done = self.reported_done.min(*done);
        }
        let (have, need) = (self.promises.len(), ctx.config.majority());
        out.rule(Rule::CountPromise { from, have, need });
        self.lead_if_promised(ctx, out);
    }

    /// Handles a promise that arrives after this server became leader. If the sender lags behind all earlier senders,
    /// more entries must be resent: a leader also resends after the merge (slide 78).
    fn on_late_promise(&mut self, ctx: Context<'_>, from: NodeId, done: Option<u32>, out: &mut Out) {
        let Some(done) = done.filter(|_| ctx.config.promise_carries) else {
            return out.rule(Rule::LatePromise { from });
        };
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
        out.rule(Rule::MustResend { count: u32::try_from(self.resend.len()).unwrap_or(u32::MAX) });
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

    /// Merges reported entries, keeping the one with the highest round for each slot.
    fn merge(&mut self, accepted: &Slots<Accepted>) {
        for (slot, entry) in accepted.iter() {
            if self.reports.get(slot).is_none_or(|known| known.round < entry.round) {
                self.reports.set(slot, entry.clone());
            }
        }
    }

    /// Becomes leader once a majority, including this server, has promised. Reported entries must be resent first,
    /// except those that the whole majority has executed.
    fn lead_if_promised(&mut self, ctx: Context<'_>, out: &mut Out) {
        if self.promises.len() < ctx.config.majority() {
            return;
        }
        self.duty = NodeState::Leader;
        out.rule(Rule::Lead { round: self.round });
        if ctx.config.promise_carries && ctx.config.leaders != Leaders::Alike {
            let open = self.reports.iter().filter(|(slot, _)| *slot > self.reported_done);
            let requests = open.map(|(slot, entry)| (slot, entry.request.clone()));
            self.resend = requests.collect::<crate::protocol::Map<u32, Request>>();
            if !self.resend.is_empty() {
                let count = u32::try_from(self.resend.len()).unwrap_or(u32::MAX);
                out.rule(Rule::MustResend { count });
            }
        }
        self.reports = Slots::default();
    }
}
