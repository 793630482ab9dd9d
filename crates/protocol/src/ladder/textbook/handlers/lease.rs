//! Leases (*Paxos Made Live* §5.2). While a quorum's grants run, no rival can finish phase 1.
//!
//! The leader counts its lease from before it asks, and the others count their grants from when the request arrives.
//! Halfway through, the leader asks again. A round's grants therefore count until its second renewal after, which is
//! before any of them ends. In a timed run the leader also counts a shorter period, in case its clock is slow.

use super::reads::Reader;
use crate::ladder::Rule;
use crate::ladder::textbook::ReadState;
use crate::{Ballot, Bug, Grant, Input, NodeId, Timer};

impl Reader<'_> {
    /// A new leader asks for a lease as soon as no grant binds it.
    pub(super) fn keep_lease(&mut self) {
        if self.has_leases() && self.server.leads() && self.state.grant.is_none() {
            self.out.rule(Rule::AskForLease {});
            self.ask_for_grants();
        }
    }

    /// Begins a new round. The grants of the round before last then count for nothing, because they are about to end.
    pub(super) fn on_renewal(&mut self) {
        if !self.server.leads() || self.state.leader.rival.is_some() {
            return self.on_expiry();
        }
        let held_lease = self.state.holds_lease(self.ctx);
        self.ask_for_grants();
        if self.state.holds_lease(self.ctx) {
            return self.out.rule(Rule::RenewLease {});
        }
        if held_lease {
            self.out.rule(Rule::EndLease {});
        }
        self.out.rule(Rule::AskForLease {});
    }

    fn ask_for_grants(&mut self) {
        self.state.grant = Some(Grant::To(self.ctx.me));
        self.out.set_timer(self.leaders_timer());
        self.begin_round();
    }

    /// Under an erratum, the leader waits for its lease to end.
    fn leaders_timer(&self) -> Timer {
        if self.ctx.config.renews_leases() { Timer::Renewal } else { Timer::Lease }
    }

    /// A grant to a leader with a higher ballot may replace an older one. That leader has finished phase 1, so the older
    /// grant is part of no lease that still runs.
    pub(super) fn grant(&mut self, leader: NodeId) {
        self.out.rule(Rule::GrantLease { leader });
        self.state.grant = Some(Grant::To(leader));
        self.out.cancel_timer(Timer::Renewal);
        self.out.set_timer(Timer::Lease);
    }

    /// Handles the grant that completes a quorum.
    pub(super) fn begin_lease(&mut self) {
        if self.ctx.config.textbook().counts_lease_from_replies {
            // Deliberate bug: the grants have been running while the replies travelled.
            self.out.bug(Bug::CountsLeaseFromReplies);
            self.out.rule(Rule::RestartLease {});
            self.out.set_timer(self.leaders_timer());
        } else {
            self.out.rule(Rule::HoldLease {});
        }
    }

    /// Whether only a grant keeps this server from promising a ballot.
    pub(super) fn is_barred(&self, ballot: Ballot) -> bool {
        let is_rival = self.state.grant.is_some_and(|grant| grant != Grant::To(ballot.proposer));
        is_rival && ballot >= self.server.round
    }

    pub(super) fn on_barred_prepare(&mut self, ballot: Ballot, prepare: Input<'_>) {
        if self.ctx.config.textbook().ignores_grants {
            self.out.bug(Bug::BreaksGrant);
            return self.server.handle(self.ctx, prepare, self.out);
        }
        self.out.rule(match self.state.grant {
            Some(Grant::To(leader)) if leader != self.ctx.me => Rule::KeepGrant { ballot, leader },
            Some(Grant::To(_)) => Rule::KeepLease { ballot },
            _ => Rule::KeepForgottenGrant { ballot },
        });
        if self.server.leads() {
            self.state.leader.rival = self.state.leader.rival.max(Some(ballot));
        }
    }

    /// A candidate counts its own promise, so standing would break the grant too.
    pub(super) fn wait_for_grant(&mut self) {
        self.out.rule(Rule::WaitForGrant {});
        self.out.set_timer(Timer::Detector);
    }

    /// Ends a grant or a lease. A leader that has seen a higher ballot makes way, because that ballot's owner ignores it and
    /// would otherwise stay behind for ever.
    pub(super) fn on_expiry(&mut self) {
        let grant = self.state.grant.take();
        let is_own = grant == Some(Grant::To(self.ctx.me));
        self.out.rule(if is_own { Rule::EndLease {} } else { Rule::EndGrant {} });
        if let Some(ballot) = self.state.leader.rival {
            self.out.rule(Rule::YieldToRival { ballot });
            self.server.adopt_round(ballot);
        }
    }

    pub(super) fn on_crash(&mut self) {
        self.server.handle(self.ctx, Input::Crash, self.out);
        *self.state =
            ReadState { grant: self.has_leases().then_some(Grant::Forgotten), ..ReadState::default() };
    }

    /// A restarted server waits a whole period, which outlasts any grant that it has forgotten.
    pub(super) fn on_start(&mut self) {
        self.server.handle(self.ctx, Input::Start, self.out);
        if self.state.grant == Some(Grant::Forgotten) {
            self.out.rule(Rule::WaitAfterRestart {});
            self.out.set_timer(Timer::Lease);
        }
    }
}
