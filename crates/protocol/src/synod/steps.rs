//! A proposer's local actions. The schedule decides when they happen.
//!
//! Sending accept requests is a separate step from reaching a quorum of promises, because the proposer may crash or
//! receive another promise in between. Eager mode takes that step immediately.
//!
//! A proposer can run a ballot without a value of its own, to find out what was chosen (§2.3). A server in both roles can
//! also announce a chosen value. Both steps are allowed but never listed, so that schedulers, and therefore seeds, do not
//! depend on them.

use super::{Adoption, Config, Context, Layout, Learning, Out, Proposer, Rule, variants};
use crate::{Act, Ballot, Phase, Timer, Value};

impl Proposer {
    pub(super) fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        let mut acts = Vec::new();
        acts.extend(self.eager_act(ctx));
        if self.wants.is_some() {
            acts.extend(self.next_round(ctx).map(|round| Act::Prepare { round }));
        }
        acts
    }

    pub(super) fn optional_acts(&self, ctx: Context<'_>) -> Vec<Act> {
        let inquiry =
            self.next_round(ctx).filter(|_| self.wants.is_none()).map(|round| Act::Prepare { round });
        let announcement = (ctx.config.layout == Layout::Together).then_some(Act::SendSuccess);
        inquiry.into_iter().chain(announcement).filter(|&act| self.allows(ctx, act)).collect()
    }

    pub(super) fn allows(&self, ctx: Context<'_>, act: Act) -> bool {
        match act {
            // Any round above the proposer's last one is allowed. Ballots are unique because they include the proposer
            // or, for plain integers, come from disjoint sequences. An explicitly given integer may belong to another
            // proposer, which §2.5 forbids. Like overlapping sequences, this is allowed: the `shared-numbers`
            // experiment shows the consequences, and the checker detects them.
            Act::Prepare { round } => (self.last.unwrap_or(0) + 1..=Config::ROUND_MAX).contains(&round),
            Act::SendAccept => {
                let adopts = self.reported.is_some() && ctx.config.adoption != Adoption::Own;
                variants::proposer::may_send_accept(self, ctx.config) && (self.wants.is_some() || adopts)
            }
            Act::SendSuccess => {
                self.phase == Phase::Chosen
                    && !self.announced
                    && ctx.config.learning == Learning::ViaProposer
                    && (ctx.config.layout == Layout::Together || !ctx.config.learners.is_empty())
            }
            _ => false,
        }
    }

    pub(super) fn eager_act(&self, ctx: Context<'_>) -> Option<Act> {
        let announcement = (ctx.config.layout == Layout::Apart).then_some(Act::SendSuccess);
        [Act::SendAccept].into_iter().chain(announcement).find(|&act| self.allows(ctx, act))
    }

    /// Takes a step of *Paxos Made Simple*: phase 1a, phase 2a (§2.2) or the announcement (§2.3).
    pub(super) fn on_act(&mut self, ctx: Context<'_>, act: Act, out: &mut Out) {
        match act {
            Act::Prepare { round } => {
                let n = Ballot { round, proposer: ctx.me };
                let rule = if self.last.is_none() { Rule::Prepare { n } } else { Rule::PrepareAgain { n } };
                self.prepare(ctx, n, rule, out);
            }
            Act::SendAccept => variants::proposer::send_accept(self, ctx, out),
            Act::SendSuccess => self.send_success(ctx, out),
            _ => {}
        }
    }

    /// Records a value to propose (*Paxos Made Simple* §2.1).
    pub(super) fn on_request(&mut self, value: Value, out: &mut Out) {
        out.rule(Rule::Want { value: value.clone() });
        self.wants = Some(value);
    }

    /// Progress requires a retry with a higher ballot (*Paxos Made Simple* §2.4).
    pub(super) fn on_timer(&mut self, ctx: Context<'_>, timer: Timer, out: &mut Out) {
        if timer == Timer::Retry
            && let Some(round) = self.next_round(ctx)
        {
            let n = Ballot { round, proposer: ctx.me };
            self.prepare(ctx, n, Rule::Retry { n }, out);
        }
    }

    fn next_round(&self, ctx: Context<'_>) -> Option<u32> {
        ctx.config.next_round(ctx.me, self.last.unwrap_or(0).max(self.heard))
    }
}
