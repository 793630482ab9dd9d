//! The acceptor of *Paxos Made Simple* §2.2. Deliberate bugs are in [`super::variants`].

use super::{Config, Learning, Message, Out, Rejections, Rule};
use crate::{Ballot, NodeId, Observation, Proposal};

/// An acceptor. Both fields are on stable storage (§2.5), so a crash changes nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptor {
    /// The highest promised ballot.
    pub promised: Option<Ballot>,
    /// The accepted proposal with the highest ballot.
    pub accepted: Option<Proposal>,
}

impl Acceptor {
    /// Phase 1b: promises `n` if it is higher than every ballot promised so far.
    pub(super) fn on_prepare(&mut self, config: &Config, from: NodeId, n: Ballot, out: &mut Out) {
        if let Some(promised) = self.promised
            && config.numbering.compare(n, promised).is_le()
        {
            return refuse(config, Request::Prepare, from, n, promised, out);
        }
        out.rule(match self.accepted.clone() {
            None => Rule::PromiseFresh { n },
            Some(accepted) => Rule::PromiseReport { n, accepted },
        });
        // Promising and reporting are one step, so no vote in a lower ballot can follow the report.
        self.promise(from, n, out);
    }

    /// Phase 2b: accepts a proposal unless a higher ballot has been promised.
    pub(super) fn on_accept(&mut self, config: &Config, from: NodeId, proposal: &Proposal, out: &mut Out) {
        let n = proposal.ballot;
        if let Some(promised) = self.promised
            && config.numbering.compare(n, promised).is_lt()
        {
            return refuse(config, Request::Accept, from, n, promised, out);
        }
        out.rule(Rule::Accept { proposal: proposal.clone() });
        // Raising the promise keeps a lower proposal from overwriting this one.
        self.promised = Some(n);
        self.accepted = Some(proposal.clone());
        send_accepted(config, from, proposal, out);
    }

    /// Records a promise and reports the accepted proposal with it.
    pub(super) fn promise(&mut self, proposer: NodeId, n: Ballot, out: &mut Out) {
        self.promised = Some(n);
        out.observe(Observation::Promised(n));
        out.send(proposer, Message::Promise(n, self.accepted.clone()));
    }
}

/// Reports a vote to the proposer, and to the learners if they count votes themselves (§2.3).
pub(super) fn send_accepted(config: &Config, proposer: NodeId, proposal: &Proposal, out: &mut Out) {
    out.observe(Observation::Accepted(proposal.clone()));
    let accepted = Message::Accepted(proposal.clone());
    if config.learning == Learning::Direct {
        out.broadcast(config.learner_ids(), &accepted);
    }
    out.send(proposer, accepted);
}

#[derive(Clone, Copy)]
enum Request {
    Prepare,
    Accept,
}

/// Refuses a request. Ignoring it is always safe; a nack only lets the proposer find out sooner.
fn refuse(config: &Config, request: Request, from: NodeId, n: Ballot, promised: Ballot, out: &mut Out) {
    out.rule(match (config.rejections, request) {
        (Rejections::Silent, Request::Prepare) => Rule::IgnorePrepare { n, promised },
        (Rejections::Silent, Request::Accept) => Rule::IgnoreAccept { n, promised },
        (Rejections::Answered, Request::Prepare) => Rule::RejectPrepare { n, promised },
        (Rejections::Answered, Request::Accept) => Rule::RejectAccept { n, promised },
    });
    if config.rejections == Rejections::Answered {
        out.send(from, Message::Reject(n, promised));
    }
}
