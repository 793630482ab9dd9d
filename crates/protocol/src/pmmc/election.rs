//! Election policies, which decide when a leader starts phase 1 (slide "When to run for office"; paper, section 3).

use super::{Context, ElectionPolicy, Leader, Message, Out, Rule};
use crate::{Ballot, NodeId, NodeSet, Timer};

/// A preempted leader's backoff state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Rival {
    /// The leader that preempted this one, and that this one monitors.
    pub watches: Option<NodeId>,
    /// The number of ticks since the preemption or the rival's last reply.
    pub silence: u32,
    /// The timeout in ticks, minus one.
    extra: u32,
}

impl Rival {
    /// The maximum timeout, in ticks. Longer waits would be tedious to watch.
    const TIMEOUT_MAX: u32 = 64;

    /// The number of silent ticks after which the leader starts phase 1 again.
    pub fn patience(self) -> u32 {
        1 + self.extra
    }

    /// Doubles the timeout (multiplicative increase).
    fn on_preempted(&mut self, by: NodeId) {
        let patience = (self.patience() * 2).min(Self::TIMEOUT_MAX);
        *self = Rival { watches: Some(by), silence: 0, extra: patience - 1 };
    }

    /// Shortens the timeout by one tick (additive decrease).
    pub(super) fn on_decision(&mut self) {
        self.extra = self.extra.saturating_sub(1);
    }
}

impl Leader {
    /// Figure 7: a leader starts by spawning a scout. Some election policies postpone that.
    pub(super) fn on_start(&mut self, ctx: Context<'_>, out: &mut Out) {
        let runs_at_start = ctx.config.office != ElectionPolicy::ByHand && !ctx.config.elects_per_slot;
        let is_first = ctx.config.leader_ids(ctx.config.configuration_of(ctx.me)).next() == Some(ctx.me);
        if runs_at_start {
            self.run(ctx, out);
        } else if !ctx.config.elects_per_slot && (!is_first || self.is_ballot_used) {
            // The other leaders wait for the first one, which waits only after it has failed once.
            self.seen = self.seen.or(self.is_ballot_used.then_some(self.ballot));
            self.rival.watches = Some(ctx.me);
            out.set_timer(Timer::Detector);
        }
    }

    /// Whether the leader is waiting for another leader to fail before it starts phase 1.
    pub(super) fn is_waiting(&self) -> bool {
        self.rival.watches.is_some()
    }

    pub(super) fn stop_waiting(&mut self, out: &mut Out) {
        if self.rival.watches.take().is_some() {
            out.cancel_timer(Timer::Detector);
            out.cancel_timer(Timer::Heartbeat);
        }
        self.rival.silence = 0;
    }

    /// Responds to preemption according to the election policy (section 3).
    pub(super) fn wait(&mut self, ctx: Context<'_>, by: Ballot, out: &mut Out) {
        match ctx.config.office {
            ElectionPolicy::AtOnce => self.run(ctx, out),
            ElectionPolicy::ByHand => {
                self.rival.watches = Some(by.proposer);
                out.set_timer(Timer::Detector);
            }
            ElectionPolicy::Ping => {
                self.rival.on_preempted(by.proposer);
                self.ping(by.proposer, out);
            }
        }
    }

    fn ping(&self, rival: NodeId, out: &mut Out) {
        out.rule(Rule::Ping { rival, patience: self.rival.patience() });
        out.send(rival, Message::Ping);
        out.set_timer(Timer::Heartbeat);
    }

    /// Section 3: a preempted leader waits as long as its rival answers.
    pub(super) fn on_pong(&mut self, from: NodeId, out: &mut Out) {
        if self.rival.watches == Some(from) {
            self.rival.silence = 0;
            out.rule(Rule::RivalAlive { rival: from });
        } else {
            out.rule(Rule::LatePong { from });
        }
    }

    /// Handles a clock tick (section 3). Starts phase 1 if the rival has timed out, and otherwise pings it
    /// again.
    pub(super) fn on_tick(&mut self, ctx: Context<'_>, out: &mut Out) {
        let Some(rival) = self.rival.watches else { return };
        self.rival.silence += 1;
        if self.rival.silence >= self.rival.patience() {
            out.rule(Rule::RivalSilent { rival });
            self.run(ctx, out);
        } else {
            self.ping(rival, out);
        }
    }

    /// Whether the failure detector would be right to fire: no reachable leader of this configuration is active.
    pub(super) fn suspects(&self, ctx: Context<'_>, reachable: NodeSet, leaders: NodeSet) -> bool {
        let rivals: NodeSet = ctx.config.rivals_of(ctx.me).collect();
        !self.is_active && reachable.intersection(leaders).intersection(rivals).is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backoff_doubles_and_shrinks_within_bounds() {
        let mut rival = Rival::default();
        let mut waits = Vec::new();
        for _ in 0..8 {
            rival.on_preempted(NodeId(3));
            waits.push(rival.patience());
        }
        assert_eq!(waits, [2, 4, 8, 16, 32, 64, 64, 64]);
        rival.on_decision();
        assert_eq!(rival.patience(), 63);
        (0..100).for_each(|_| rival.on_decision());
        assert_eq!(rival.patience(), 1);
    }
}
