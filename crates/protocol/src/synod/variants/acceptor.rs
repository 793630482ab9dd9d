//! Acceptors that depart from Paxos.

use crate::synod::acceptor::send_accepted;
use crate::synod::{Accepting, Acceptor, Config, Message, Out, Promises, Repeats, Rule};
use crate::{Ballot, Bug, NodeId, Proposal};

pub fn on_message(acceptor: &mut Acceptor, config: &Config, from: NodeId, message: &Message, out: &mut Out) {
    match message {
        Message::Prepare(n) => on_prepare(acceptor, config, from, *n, out),
        Message::Accept(proposal) => on_accept(acceptor, config, from, proposal, out),
        Message::Promise(..) | Message::Accepted(_) | Message::Success(_) | Message::Reject(..) => {}
    }
}

/// Phase 1b (*Paxos Made Simple* §2.2), with the variants that promise where the paper refuses.
fn on_prepare(acceptor: &mut Acceptor, config: &Config, from: NodeId, n: Ballot, out: &mut Out) {
    let order = |promised| config.numbering.compare(n, promised);
    let rule = match acceptor.promised {
        // Harmless while ballots are unique: repeating a promise.
        Some(promised) if config.switches.repeats == Repeats::Promised && order(promised).is_eq() => {
            Rule::PromiseAgain { n }
        }
        // Bug: promising a ballot that is not higher.
        Some(promised) if config.switches.promises == Promises::Ignored && order(promised).is_le() => {
            out.bug(Bug::PromisesLower);
            Rule::PromiseAnyway { n, promised }
        }
        _ => return acceptor.on_prepare(config, from, n, out),
    };
    out.rule(rule);
    acceptor.promise(from, n, out);
}

/// Phase 2b (*Paxos Made Simple* §2.2), with the variants that break the promise or do not raise it.
fn on_accept(acceptor: &mut Acceptor, config: &Config, from: NodeId, proposal: &Proposal, out: &mut Out) {
    let is_higher = |ballot: Ballot| config.is_above(ballot, Some(proposal.ballot));
    let accepting = config.switches.accepting;
    let rule = match acceptor.promised.filter(|&promised| is_higher(promised)) {
        // Bug: accepting below the promise.
        Some(promised) if config.switches.promises != Promises::Kept => {
            out.bug(Bug::AcceptsLower);
            Rule::AcceptAnyway { proposal: proposal.clone(), promised }
        }
        // Accepting without raising the promise: a bug if a lower proposal can then replace this one.
        None if accepting != Accepting::RaisesPromise => Rule::AcceptUnbound { proposal: proposal.clone() },
        _ => return acceptor.on_accept(config, from, proposal, out),
    };
    out.rule(rule);
    let holds_higher = acceptor.accepted.as_ref().is_some_and(|last| is_higher(last.ballot));
    let leaves_promise_low = config.is_above(proposal.ballot, acceptor.promised);
    if accepting == Accepting::KeepsLast && (holds_higher || leaves_promise_low) {
        out.bug(Bug::KeepsLastVote);
    }
    if !(accepting == Accepting::KeepsHighest && holds_higher) {
        acceptor.accepted = Some(proposal.clone());
    }
    send_accepted(config, from, proposal, out);
}

/// Bug: state that is not on stable storage.
pub fn on_crash(acceptor: &mut Acceptor, config: &Config) {
    acceptor.promised.take_if(|_| config.switches.promised.is_volatile());
    acceptor.accepted.take_if(|_| config.switches.accepted.is_volatile());
}

pub fn bugs_in_crash(acceptor: &Acceptor, config: &Config) -> impl Iterator<Item = Bug> {
    let loses_promise = acceptor.promised.is_some() && config.switches.promised.is_volatile();
    let loses_vote = acceptor.accepted.is_some() && config.switches.accepted.is_volatile();
    [loses_promise.then_some(Bug::ForgetsPromise), loses_vote.then_some(Bug::ForgetsVote)]
        .into_iter()
        .flatten()
}
