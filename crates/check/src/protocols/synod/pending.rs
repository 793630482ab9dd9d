//! The votes that existing ballots can still get in single-decree Paxos, through an accept in flight or one that a
//! proposer in phase 1 may yet send. Ballots that have not been prepared are excluded.
//!
//! A promise reports only votes in lower ballots. One pass from the lowest ballot upwards therefore knows
//! every report that a proposer may get, and so every value that it may propose.

use protocol::synod::{Adoption, Config, Message, Proposer};
use protocol::{Ballot, NodeId, NodeSet, Phase, Proposal, Value};
use sim::World;

/// A pending proposal in an existing ballot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Candidate {
    /// The proposal's ballot.
    pub ballot: Ballot,
    /// The value, or `None` for any value, since the proposer may receive a new request before phase 2.
    pub value: Option<Value>,
    /// The acceptors that may still accept the proposal.
    pub voters: NodeSet,
}

/// A promise's report: the acceptor's last accepted proposal, if any. A value of `None` stands for any value.
type Report = Option<(Ballot, Option<Value>)>;

/// A promise that an uncounted acceptor may still deliver.
struct PossiblePromise {
    /// The least constraining report.
    least: Option<Ballot>,
    /// All reports that the promise may contain.
    reports: Vec<Report>,
}

/// Returns all pending proposals. Those in flight come first, in the order of their messages. Those yet to be
/// sent follow in ballot order.
pub(crate) fn candidates(world: &World, config: &Config) -> Vec<Candidate> {
    let mut candidates = sent(world, config);
    // Process lower ballots first, because their votes may be reported to higher ones.
    let mut preparing: Vec<(Ballot, &Proposer)> = config
        .proposer_ids()
        .filter_map(|id| {
            let proposer = proposer(world, id)?;
            let round = proposer.last.filter(|_| proposer.phase == Phase::Preparing)?;
            Some((Ballot { round, proposer: id }, proposer))
        })
        .collect();
    preparing.sort_by(|(a, _), (b, _)| config.numbering.compare(*a, *b));
    for (ballot, proposer) in preparing {
        let voters: NodeSet =
            config.acceptor_ids().filter(|&id| may_accept(world, config, id, ballot)).collect();
        let possible_promises = possible_promises(world, config, ballot, proposer, &candidates);
        for value in outcomes(config, proposer, &possible_promises) {
            let candidate = Candidate { ballot, value, voters };
            if !voters.is_empty() && !candidates.contains(&candidate) {
                candidates.push(candidate);
            }
        }
    }
    candidates
}

/// Returns the value last requested from a proposer.
pub(crate) fn wanted_value(world: &World, id: NodeId) -> Option<&Value> {
    proposer(world, id)?.wants.as_ref()
}

/// Returns a node's proposer state, if it has one.
fn proposer(world: &World, id: NodeId) -> Option<&Proposer> {
    match world.node(id) {
        protocol::Node::Synod(node) => node.proposer(),
        _ => None,
    }
}

/// Whether this acceptor has not promised a higher ballot.
fn may_accept(world: &World, config: &Config, id: NodeId, ballot: Ballot) -> bool {
    let promised = world.node(id).promised();
    promised.is_none_or(|promised| !config.is_above(promised, Some(ballot)))
}

/// Returns the messages in flight.
fn messages(world: &World) -> impl Iterator<Item = (NodeId, NodeId, &Message)> {
    world.in_flight().iter().filter_map(|packet| match &packet.message {
        protocol::Message::Synod(message) => Some((packet.from, packet.to, message)),
        _ => None,
    })
}

/// Returns the proposals in flight to acceptors that would accept them.
fn sent(world: &World, config: &Config) -> Vec<Candidate> {
    let mut candidates: Vec<Candidate> = Vec::new();
    for (_, to, message) in messages(world) {
        let Message::Accept(Proposal { ballot, value }) = message else { continue };
        if !may_accept(world, config, to, *ballot) {
            continue;
        }
        match candidates
            .iter_mut()
            .find(|candidate| candidate.ballot == *ballot && candidate.value.as_ref() == Some(value))
        {
            Some(candidate) => _ = candidate.voters.insert(to),
            None => candidates.push(Candidate {
                ballot: *ballot,
                value: Some(value.clone()),
                voters: [to].into_iter().collect(),
            }),
        }
    }
    candidates
}

/// Returns the promises that uncounted acceptors may still deliver. One in flight has a fixed report; a future one
/// reports the acceptor's current vote or any that it casts before then.
fn possible_promises(
    world: &World,
    config: &Config,
    ballot: Ballot,
    proposer: &Proposer,
    candidates: &[Candidate],
) -> Vec<PossiblePromise> {
    let known = |accepted: &Proposal| (accepted.ballot, Some(accepted.value.clone()));
    let mut possible_promises = Vec::new();
    let mut counted_acceptors = proposer.promises;
    for (from, to, message) in messages(world) {
        match message {
            Message::Promise(n, accepted)
                if (to, *n) == (ballot.proposer, ballot) && counted_acceptors.insert(from) =>
            {
                let least = accepted.as_ref().map(|accepted| accepted.ballot);
                possible_promises
                    .push(PossiblePromise { least, reports: vec![accepted.as_ref().map(known)] });
            }
            Message::Prepare(n)
                if (from, *n) == (ballot.proposer, ballot)
                    && config.is_above(ballot, world.node(to).promised())
                    && counted_acceptors.insert(to) =>
            {
                let accepted = world.node(to).accepted();
                let later = candidates.iter().filter(|candidate| {
                    candidate.voters.contains(to) && config.is_above(ballot, Some(candidate.ballot))
                });
                let mut reports = vec![accepted.map(known)];
                reports.extend(later.map(|candidate| Some((candidate.ballot, candidate.value.clone()))));
                possible_promises
                    .push(PossiblePromise { least: accepted.map(|accepted| accepted.ballot), reports });
            }
            _ => {}
        }
    }
    possible_promises
}

/// Returns the values that a proposer in phase 1 may end up proposing. `None` stands for any value.
fn outcomes(
    config: &Config,
    proposer: &Proposer,
    possible_promises: &[PossiblePromise],
) -> Vec<Option<Value>> {
    let counted = usize::try_from(proposer.promises.len()).unwrap_or(usize::MAX);
    let missing = usize::try_from(config.promise_quorum()).unwrap_or(0).saturating_sub(counted);
    if config.adoption == Adoption::Own {
        return if possible_promises.len() >= missing { vec![None] } else { Vec::new() };
    }
    let reported = proposer.reported.as_ref().map(|reported| reported.ballot);
    // Whether enough promises can join the quorum without reporting a higher ballot.
    let can_be_highest = |highest: Option<Ballot>| {
        let fits = |least: Option<Ballot>| {
            least.is_none_or(|least| highest.is_some() && !config.is_above(least, highest))
        };
        possible_promises.iter().filter(|promise| fits(promise.least)).count() >= missing
    };
    let mut values = Vec::new();
    // The highest report so far stands if the quorum can be completed without a higher one.
    if can_be_highest(reported) {
        values.push(proposer.reported.as_ref().map(|reported| reported.value.clone()));
    }
    // A higher report replaces it on the same condition.
    let reports = possible_promises.iter().flat_map(|promise| &promise.reports);
    for (ballot, value) in reports.flatten() {
        let may_be_adopted = config.is_above(*ballot, reported) && can_be_highest(Some(*ballot));
        if may_be_adopted && !values.contains(value) {
            values.push(value.clone());
        }
    }
    values
}
