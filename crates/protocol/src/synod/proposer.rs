//! The proposer: phases 1a and 2a (*Paxos Made Simple* §2.2), and announcing the chosen value to the learners.

use super::{Config, Context, Layout, Message, Out, Rule};
use crate::{Ballot, NodeId, NodeSet, Observation, Phase, Proposal, Timer, Value};

/// A proposer's state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Proposer {
    /// The last round used. By default it is on stable storage, so that no ballot is used twice (§2.5).
    pub last: Option<u32>,
    /// The value to propose if no promise reports an accepted proposal.
    pub wants: Option<Value>,
    /// The highest round reported in a rejection.
    pub heard: u32,
    /// The phase of the current ballot.
    pub phase: Phase,
    /// The acceptors that have promised the current ballot.
    pub promises: NodeSet,
    /// The reported proposals in arrival order. Only variants that need them record them.
    pub reports: Vec<Proposal>,
    /// The proposal whose value will be adopted: in Paxos, the highest-numbered one reported.
    pub reported: Option<Proposal>,
    /// The proposal sent in phase 2a.
    pub proposal: Option<Proposal>,
    /// The acceptors known to have accepted `proposal`.
    pub acceptances: NodeSet,
    /// Whether the chosen value has been announced to the learners.
    pub announced: bool,
}

impl Proposer {
    /// An idle proposer with an optional value to propose.
    pub fn new(wants: Option<Value>) -> Self {
        Proposer {
            last: None,
            wants,
            heard: 0,
            phase: Phase::Idle,
            promises: NodeSet::default(),
            reports: Vec::new(),
            reported: None,
            proposal: None,
            acceptances: NodeSet::default(),
            announced: false,
        }
    }

    /// The current ballot, or `None` while idle.
    pub(super) fn ballot(&self, ctx: Context<'_>) -> Option<Ballot> {
        let round = self.last.filter(|_| self.phase != Phase::Idle)?;
        Some(Ballot { round, proposer: ctx.me })
    }

    /// Phase 1a: abandons any earlier ballot and sends a prepare request for `n` to the acceptors.
    pub(super) fn prepare(&mut self, ctx: Context<'_>, n: Ballot, rule: Rule, out: &mut Out) {
        *self = Proposer {
            last: Some(n.round),
            heard: self.heard,
            phase: Phase::Preparing,
            ..Proposer::new(self.wants.take())
        };
        out.rule(rule);
        out.broadcast(ctx.config.acceptor_ids(), &Message::Prepare(n));
        out.set_timer(Timer::Retry);
    }

    /// Counts each acceptor's promise for the current ballot once, and keeps the highest-numbered proposal
    /// reported (§2.2, phase 2a).
    pub(super) fn on_promise(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        n: Ballot,
        accepted: Option<&Proposal>,
        out: &mut Out,
    ) {
        // A promise for a lower ballot does not rule out further votes below this one.
        if self.ballot(ctx) != Some(n) {
            return out.rule(Rule::StalePromise { n });
        }
        if self.phase != Phase::Preparing {
            return out.rule(Rule::LatePromise { n });
        }
        if !self.promises.insert(from) {
            return out.rule(Rule::RepeatedPromise { n, from });
        }
        let highest = self.reported.as_ref().map(|reported| reported.ballot);
        if let Some(accepted) = accepted
            && ctx.config.is_above(accepted.ballot, highest)
        {
            self.reported = Some(accepted.clone());
        }
        let have = self.promises.len();
        let need = ctx.config.promise_quorum();
        out.rule(if ctx.config.may_lead(self.promises) {
            Rule::PromiseQuorum { n, have, need }
        } else {
            Rule::CountPromise { n, have, need }
        });
    }

    /// Phase 2 may start once a quorum has promised.
    pub(super) fn may_send_accept(&self, config: &Config) -> bool {
        self.phase == Phase::Preparing && config.may_lead(self.promises)
    }

    /// Picks the value of the highest-numbered proposal among the promises, or the proposer's own if they report none
    /// (P2c).
    pub(super) fn choose_value(&self, n: Ballot, out: &mut Out) -> (Value, Rule) {
        if let Some(reported) = self.reported.clone() {
            let value = reported.value.clone();
            (value.clone(), Rule::Adopt { n, value, reported })
        } else {
            let value = self.own_value(out);
            (value.clone(), Rule::ProposeOwn { n, value })
        }
    }

    /// Proposes the proposer's own value. This is the only way for a new value to enter the protocol.
    pub(super) fn own_value(&self, out: &mut Out) -> Value {
        let value = self.wants.clone().expect("a proposer with nothing to adopt needs a value for phase 2");
        out.observe(Observation::Proposed(value.clone()));
        value
    }

    /// Phase 2a: asks the acceptors to accept the proposal.
    pub(super) fn send_accept(&mut self, config: &Config, proposal: Proposal, out: &mut Out) {
        out.observe(Observation::Led(proposal.ballot, self.promises));
        out.observe(Observation::Issued(None, proposal.clone()));
        out.broadcast(config.acceptor_ids(), &Message::Accept(proposal.clone()));
        out.set_timer(Timer::Retry);
        self.proposal = Some(proposal);
        self.phase = Phase::Accepting;
    }

    /// Handles an accepted message (§2.2). Only votes for the current proposal count.
    pub(super) fn on_accepted(&mut self, config: &Config, from: NodeId, proposal: &Proposal, out: &mut Out) {
        if self.proposal.as_ref() == Some(proposal) {
            self.count_vote(config, from, proposal, out);
        } else {
            out.rule(Rule::StaleAccepted { n: proposal.ballot });
        }
    }

    /// Counts a vote. The proposal is chosen once a quorum of distinct acceptors has voted for it.
    pub(super) fn count_vote(&mut self, config: &Config, from: NodeId, proposal: &Proposal, out: &mut Out) {
        let n = proposal.ballot;
        if !self.acceptances.insert(from) {
            return out.rule(Rule::RepeatedAccepted { n, from });
        }
        let have = self.acceptances.len();
        let need = config.accept_quorum();
        let proposal = proposal.clone();
        if self.phase == Phase::Chosen {
            out.rule(Rule::MoreAccepted { proposal, have });
        } else if config.chooses(self.acceptances) {
            self.phase = Phase::Chosen;
            out.observe(Observation::Learned(proposal.value.clone()));
            out.rule(Rule::KnowChosen { proposal, have, need });
            out.cancel_timer(Timer::Retry);
        } else {
            out.rule(Rule::CountAccepted { proposal, have, need });
        }
    }

    /// Records the promised round so that the next ballot exceeds it (§2.2, last paragraph). The retry timer
    /// decides when to give up.
    pub(super) fn on_reject(&mut self, ctx: Context<'_>, n: Ballot, promised: Ballot, out: &mut Out) {
        if self.ballot(ctx) != Some(n) {
            return out.rule(Rule::StaleRejection { n });
        }
        self.heard = self.heard.max(promised.round);
        out.rule(if promised == n { Rule::HearRepeat { n } } else { Rule::HearRejection { n, promised } });
    }

    /// §2.3: the proposer acts as the distinguished learner, and announces the chosen value.
    pub(super) fn send_success(&mut self, ctx: Context<'_>, out: &mut Out) {
        let proposal = self.proposal.clone().expect("the chosen proposal is stored");
        self.announced = true;
        out.rule(Rule::Announce { proposal: proposal.clone() });
        let success = Message::Success(proposal);
        match ctx.config.layout {
            Layout::Apart => out.broadcast(ctx.config.learner_ids(), &success),
            Layout::Together => out.broadcast(ctx.config.acceptor_ids().filter(|&id| id != ctx.me), &success),
        }
    }

    /// A crash loses everything but the last ballot (§2.5). The configured value is requested again.
    pub(super) fn on_crash(&mut self, ctx: Context<'_>) {
        let wants = ctx.config.proposers[ctx.me.index()].wants.clone();
        *self = Proposer { last: self.last, ..Proposer::new(wants) };
    }
}
