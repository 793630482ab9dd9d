//! The steps that a proposer can take on its own. The schedule decides when it takes them.

use super::{Config, Context, Learning, Out, Proposer, Rule, variants};
use crate::protocol::{Act, Ballot, Phase, Timer, Value};

impl Proposer {
    pub(super) fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        let mut acts = Vec::new();
        acts.extend(self.eager_act(ctx));
        if self.wants.is_some() {
            acts.extend(self.next_round(ctx).map(|round| Act::Prepare { round }));
        }
        acts
    }

    pub(super) fn allows(&self, ctx: Context<'_>, act: Act) -> bool {
        match act {
            // Any number will do that is higher than its own last one: uniqueness lies in the pair, or in the
            // disjoint sequences from which a bare number is offered. A bare one that is written out may be another
            // proposer's, which §2.5 forbids. That is not refused, as sequences that meet only give a warning: the
            // experiment `shared-numbers` shows what may go wrong then, and the properties notice it.
            Act::Prepare { round } => {
                self.wants.is_some() && (self.last.unwrap_or(0) + 1..=Config::ROUND_MAX).contains(&round)
            }
            Act::SendAccept => variants::proposer::may_send_accept(self, ctx.config) && self.wants.is_some(),
            Act::SendSuccess => {
                self.phase == Phase::Chosen
                    && !self.announced
                    && ctx.config.learning == Learning::ViaProposer
                    && !ctx.config.learners.is_empty()
            }
            _ => false,
        }
    }

    pub(super) fn eager_act(&self, ctx: Context<'_>) -> Option<Act> {
        [Act::SendAccept, Act::SendSuccess].into_iter().find(|&act| self.allows(ctx, act))
    }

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

    pub(super) fn on_request(&mut self, value: Value, out: &mut Out) {
        out.rule(Rule::Want { value: value.clone() });
        self.wants = Some(value);
    }

    pub(super) fn on_timer(&mut self, ctx: Context<'_>, timer: Timer, out: &mut Out) {
        match timer {
            Timer::Retry => {
                if let Some(round) = self.next_round(ctx) {
                    let n = Ballot { round, proposer: ctx.me };
                    self.prepare(ctx, n, Rule::Retry { n }, out);
                }
            }
            // Votes of a commitment and the clock of an election are none of its business.
            Timer::Timeout | Timer::Heartbeat | Timer::Retransmit | Timer::Detector => {}
        }
    }

    fn next_round(&self, ctx: Context<'_>) -> Option<u32> {
        ctx.config.next_round(ctx.me, self.last.unwrap_or(0).max(self.heard))
    }
}
