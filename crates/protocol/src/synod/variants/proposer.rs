//! Proposers that depart from Paxos.

use crate::synod::{Adoption, Choice, Config, Context, Counting, Message, Out, Proposer, Proposes, Rule};
use crate::{Ballot, Bug, NodeId, NodeSet, Observation, Phase, Proposal, Value};

pub fn on_message(proposer: &mut Proposer, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
    match message {
        Message::Promise(n, accepted) => count_promise(proposer, ctx, from, *n, accepted.as_ref(), out),
        Message::Accepted(proposal) => count_vote(proposer, ctx, from, proposal, out),
        Message::Reject(n, promised) => proposer.on_reject(ctx, *n, *promised, out),
        Message::Prepare(_) | Message::Accept(_) | Message::Success(_) => {}
    }
}

/// Counts a promise, perhaps for another sender or ballot than its own.
fn count_promise(
    proposer: &mut Proposer,
    ctx: Context<'_>,
    from: NodeId,
    n: Ballot,
    accepted: Option<&Proposal>,
    out: &mut Out,
) {
    let counted = proposer.promises;
    let sender = credited_sender(ctx.config, from, counted);
    let ballot = credited_ballot(proposer, ctx, n);
    on_promise(proposer, ctx, sender, ballot, accepted, out);
    if proposer.promises == counted {
        return;
    }
    if sender != from {
        out.bug(Bug::CountsPromiseTwice(from));
    }
    if ballot != n {
        out.bug(Bug::CountsOtherPromise(n));
    }
}

/// Counts a vote, perhaps for another sender or ballot than its own, or towards too small a quorum.
fn count_vote(proposer: &mut Proposer, ctx: Context<'_>, from: NodeId, vote: &Proposal, out: &mut Out) {
    let counted = proposer.acceptances;
    let had_learned = proposer.phase == Phase::Chosen;
    let sender = credited_sender(ctx.config, from, counted);
    let config = &super::for_learning(ctx.config);
    if counts_equal_value(proposer, config, vote) {
        proposer.count_vote(config, sender, vote, out);
    } else {
        proposer.on_accepted(config, sender, vote, out);
    }
    if proposer.acceptances == counted {
        return;
    }
    if sender != from {
        out.bug(Bug::CountsVoteTwice(from));
    }
    if proposer.proposal.as_ref() != Some(vote) {
        out.bug(Bug::CountsOtherVote(vote.ballot));
    }
    if !had_learned && proposer.phase == Phase::Chosen && !ctx.config.chooses(proposer.acceptances) {
        out.bug(Bug::LearnsEarly);
    }
}

/// Bug: counting messages instead of senders. A duplicate is credited to an id that no node has.
fn credited_sender(config: &Config, from: NodeId, counted: NodeSet) -> NodeId {
    let counts_again = config.switches.counting == Counting::Messages
        && counted.contains(from)
        && counted.len() < config.acceptor_count();
    if counts_again { NodeSet(!counted.0).iter().last().unwrap_or(from) } else { from }
}

/// Bug: counting a promise for an earlier ballot towards the current ballot.
fn credited_ballot(proposer: &Proposer, ctx: Context<'_>, n: Ballot) -> Ballot {
    let counts_stale = ctx.config.switches.counting == Counting::Stale && proposer.phase == Phase::Preparing;
    proposer.ballot(ctx).filter(|_| counts_stale).unwrap_or(n)
}

/// Bug: counting a vote for the same value in another ballot.
fn counts_equal_value(proposer: &Proposer, config: &Config, vote: &Proposal) -> bool {
    config.switches.choice == Choice::Values
        && proposer.proposal.as_ref().is_some_and(|own| own.value == vote.value)
}

/// Collects a promise for phase 2a. Adopting any report but the highest is a deliberate bug against P2c.
fn on_promise(
    proposer: &mut Proposer,
    ctx: Context<'_>,
    from: NodeId,
    n: Ballot,
    accepted: Option<&Proposal>,
    out: &mut Out,
) {
    let adopt = match ctx.config.adoption {
        Adoption::Highest | Adoption::Own => return proposer.on_promise(ctx, from, n, accepted, out),
        Adoption::First => adopt_first,
        Adoption::MostFrequent => adopt_most_frequent,
    };
    let counted = proposer.promises;
    proposer.on_promise(ctx, from, n, None, out);
    if let Some(accepted) = accepted
        && proposer.promises != counted
    {
        adopt(proposer, accepted);
    }
}

/// Bug: keeping the first report instead of the highest.
fn adopt_first(proposer: &mut Proposer, accepted: &Proposal) {
    proposer.reported.get_or_insert_with(|| accepted.clone());
}

/// Bug: keeping the value that most acceptors report.
fn adopt_most_frequent(proposer: &mut Proposer, accepted: &Proposal) {
    proposer.reports.push(accepted.clone());
    let times = |value: &Value| proposer.reports.iter().filter(|report| report.value == *value).count();
    if proposer.reported.as_ref().is_none_or(|reported| times(&accepted.value) > times(&reported.value)) {
        proposer.reported = Some(accepted.clone());
    }
}

/// Bug: starting phase 2 without a quorum of promises.
pub fn may_send_accept(proposer: &Proposer, config: &Config) -> bool {
    proposer.may_send_accept(config)
        || config.switches.proposes == Proposes::Immediately && proposer.phase == Phase::Preparing
}

/// Phase 2a (*Paxos Made Simple* §2.2), with the deliberate bugs that pick the wrong value or start early.
pub fn send_accept(proposer: &mut Proposer, ctx: Context<'_>, out: &mut Out) {
    let n = proposer.ballot(ctx).expect("a proposer in phase 1 has a ballot");
    let (value, mut rule) = match (ctx.config.adoption, proposer.reported.clone()) {
        (Adoption::Highest, _) | (_, None) => proposer.choose_value(n, out),
        (Adoption::First, Some(reported)) => {
            out.bug(Bug::PicksOtherReport);
            (reported.value.clone(), Rule::AdoptFirst { n, value: reported.value.clone(), reported })
        }
        (Adoption::MostFrequent, Some(reported)) => {
            out.bug(Bug::PicksOtherReport);
            (reported.value.clone(), Rule::AdoptMostFrequent { n, value: reported.value.clone(), reported })
        }
        // Bug: ignoring the reports.
        (Adoption::Own, Some(reported)) => {
            out.bug(Bug::IgnoresReport);
            let value = proposer.own_value(out);
            (value.clone(), Rule::ProposeOwnAnyway { n, value, reported })
        }
    };
    if !proposer.may_send_accept(ctx.config) {
        let have = proposer.promises.len();
        let need = ctx.config.promise_quorum();
        out.bug(Bug::ProposesEarly);
        rule = Rule::ProposeEarly { n, value: value.clone(), have, need };
    }
    out.rule(rule);
    proposer.send_accept(ctx.config, Proposal { ballot: n, value }, out);
    // The ledger records the acceptors that really promised, without the fake ids from `credited_sender`.
    for observation in &mut out.observations {
        if let Observation::Led(_, promises) = observation {
            *promises = promises.intersection(ctx.config.acceptor_ids().collect());
        }
    }
}

/// Bug: a last ballot that is not on stable storage, and so may be used again.
pub fn on_crash(proposer: &mut Proposer, ctx: Context<'_>) {
    proposer.on_crash(ctx);
    proposer.last.take_if(|_| ctx.config.switches.last_ballot.is_volatile());
}

pub fn bug_in_crash(proposer: &Proposer, config: &Config) -> Option<Bug> {
    (proposer.last.is_some() && config.switches.last_ballot.is_volatile()).then_some(Bug::ForgetsBallot)
}
