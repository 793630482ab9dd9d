//! Livelock support for single-decree Paxos: ballot canonicalization, and when a proposer may retry.

use crate::interface::canonical::{CanonicalBallots, Contention, hash_of, sum};
use protocol::synod::{Acceptor, Config, Layout, Message, Node, Proposer};
use protocol::{Ballot, NodeId, NodeSet, Phase, Proposal};
use sim::{Event, Packet, World};

impl Contention for Config {
    fn fingerprint(&self, world: &World) -> u64 {
        fingerprint(world, self)
    }

    fn independent_event(&self, world: &World) -> Option<Event> {
        let free = world.in_flight().iter().find(|packet| is_free(world, self, packet));
        free.map(|packet| Event::Deliver(packet.id))
    }

    /// Eager proposers send their accepts with the last promise, so a duel never empties the network. Every cycle has a prepare.
    fn can_start_cycle(&self, world: &World, enabled: &[Event]) -> bool {
        world.in_flight().is_empty()
            || self.eager && enabled.iter().any(|event| self.preparing_node(world, event).is_some())
    }

    fn must_retry(&self, world: &World) -> NodeSet {
        let ballots = world.in_flight().iter().filter_map(|packet| packet.message.ballot());
        ballots.filter(|_| self.eager).map(|ballot| ballot.proposer).collect()
    }

    fn is_over(&self, world: &World) -> bool {
        !world.ledger().chosen.is_empty()
    }
}

/// Whether the delivery time is irrelevant. This holds for messages to learners and to proposers, which keep their
/// ballot until delivery. The exception is a promise that reports a proposal, since it may or may not join the quorum.
fn is_free(world: &World, config: &Config, packet: &Packet) -> bool {
    let protocol::Message::Synod(message) = &packet.message else { return false };
    if config.layout != Layout::Apart || config.eager {
        return false;
    }
    match (message, proposer(world, packet.to)) {
        (Message::Promise(n, Some(_)), Some(proposer)) => {
            proposer.phase != Phase::Preparing || proposer.last != Some(n.round)
        }
        (Message::Prepare(_) | Message::Accept(_), _) => false,
        _ => true,
    }
}

/// Returns a state's fingerprint. Acceptors on separate nodes are symmetric.
///
/// It omits everything that cannot affect whether a value is chosen: learners, which send nothing; the replies counted
/// by a proposer in phase 2; timers, since retrying is also a local action; and history, except votes for proposals
/// still in flight.
fn fingerprint(world: &World, config: &Config) -> u64 {
    let canonical = canonical(world, config);
    let is_symmetric = config.layout == Layout::Apart;
    let messages: Vec<(NodeId, NodeId, &Message)> = messages(world).collect();
    let hash_proposer = |id: NodeId| Some(hash_of(&(id, canonical.proposer(proposer(world, id)?))));
    let hash_acceptor = |id: NodeId| {
        let node = world.node(id);
        let own = (
            (!is_symmetric).then_some(id),
            node.promised().map(|promised| canonical.ballot(promised)),
            node.accepted().map(|accepted| canonical.proposal(accepted)),
        );
        let messages = || messages.iter().filter(|(from, to, _)| *from == id || *to == id);
        let in_flight = sum(&mut messages().map(|(from, to, message)| {
            hash_of(&((*from != id).then_some(*from), (*to != id).then_some(*to), canonical.message(message)))
        }));
        let counted = config.proposer_ids().filter(|&proposer| is_counted(world, proposer, id));
        hash_of(&(
            own,
            in_flight,
            counted.collect::<NodeSet>(),
            accepted(world, config, &canonical, id),
            world.is_down(id),
        ))
    };
    let proposers = sum(&mut config.proposer_ids().filter_map(hash_proposer));
    hash_of(&(proposers, sum(&mut config.acceptor_ids().map(hash_acceptor)), world.cuts()))
}

/// Returns the messages in flight.
fn messages(world: &World) -> impl Iterator<Item = (NodeId, NodeId, &Message)> {
    world.in_flight().iter().filter_map(|packet| match &packet.message {
        protocol::Message::Synod(message) => Some((packet.from, packet.to, message)),
        _ => None,
    })
}

/// Whether a proposer in phase 1 has counted an acceptor's promise.
fn is_counted(world: &World, id: NodeId, acceptor: NodeId) -> bool {
    proposer(world, id)
        .is_some_and(|proposer| proposer.phase == Phase::Preparing && proposer.promises.contains(acceptor))
}

/// Fingerprints an acceptor's past votes for proposals that are still in flight.
fn accepted(world: &World, config: &Config, canonical: &CanonicalBallots, id: NodeId) -> u64 {
    let mut known: Vec<&Proposal> = Vec::new();
    for (_, _, message) in messages(world) {
        if let Message::Accept(proposal) = message
            && !known.contains(&proposal)
        {
            known.push(proposal);
        }
    }
    let has_accepted = |proposal: &&&Proposal| {
        let ballot = config.numbering.canonical(proposal.ballot);
        let canonical = Proposal { ballot, value: proposal.value.clone() };
        world.ledger().acceptances.get(&canonical).is_some_and(|nodes| nodes.contains(id))
    };
    let parts = known.iter().filter(has_accepted).map(|proposal| hash_of(&canonical.proposal(proposal)));
    parts.fold(0, u64::wrapping_add)
}

/// Returns the ballot renaming for a state.
fn canonical(world: &World, config: &Config) -> CanonicalBallots {
    // A proposer's first ballot does not depend on the others' ballots.
    let floor = |proposer: &Proposer| proposer.last.map_or(0, |last| last.max(proposer.heard));
    let floors: Vec<(u32, u32)> = (config.proposers.iter().zip(config.proposer_ids()))
        .filter(|(_, id)| !world.is_down(*id))
        .filter_map(|(own, id)| Some((own.first, proposer(world, id)?)))
        .filter(|(_, proposer)| proposer.wants.is_some())
        .map(|(first, proposer)| (first, floor(proposer)))
        .collect();
    let level = floors.iter().map(|(_, floor)| *floor).min().unwrap_or(0);
    let mut low = Vec::new();
    let mut record = |ballot: Ballot| low.push(ballot.round);
    for id in world.setup().nodes() {
        let protocol::Node::Synod(own) = world.node(id) else { continue };
        visit_ballots(own, &mut record);
    }
    for packet in world.in_flight() {
        let protocol::Message::Synod(message) = &packet.message else { continue };
        map_message(message, &mut |ballot| {
            record(ballot);
            ballot
        });
    }
    // No proposer may be shifted below its initial round.
    let above_first = floors.iter().map(|(first, floor)| floor.saturating_sub(*first)).min().unwrap_or(0);
    CanonicalBallots::new(low, 1, level, above_first, config.stride())
}

impl CanonicalBallots {
    fn proposal(&self, proposal: &Proposal) -> Proposal {
        Proposal { ballot: self.ballot(proposal.ballot), value: proposal.value.clone() }
    }

    fn message(&self, message: &Message) -> Message {
        map_message(message, &mut |ballot| self.ballot(ballot))
    }

    fn proposer(&self, proposer: &Proposer) -> Proposer {
        let rename = |proposal: &Option<Proposal>| proposal.as_ref().map(|proposal| self.proposal(proposal));
        Proposer {
            last: proposer.last.map(|last| self.round(last)),
            // `heard` matters only if it exceeds the proposer's last round.
            heard: if proposer.heard > proposer.last.unwrap_or(0) { self.round(proposer.heard) } else { 0 },
            reports: proposer.reports.iter().map(|report| self.proposal(report)).collect(),
            reported: rename(&proposer.reported),
            proposal: rename(&proposer.proposal),
            promises: NodeSet::default(),
            acceptances: NodeSet::default(),
            ..proposer.clone()
        }
    }
}

/// Returns a node's proposer state, if it has one.
pub fn proposer(world: &World, id: NodeId) -> Option<&Proposer> {
    match world.node(id) {
        protocol::Node::Synod(node) => node.proposer(),
        _ => None,
    }
}

/// Visits the node's ballots that are only used in comparisons.
fn visit_ballots(node: &Node, visit: &mut impl FnMut(Ballot)) {
    let visit_proposer = |proposer: &Proposer, visit: &mut dyn FnMut(Ballot)| {
        // The last round is comparison-only if a higher one has been seen. The proposer id is a placeholder.
        proposer.last.into_iter().for_each(|round| visit(Ballot { round, ..Ballot::UNNUMBERED }));
        let proposals = proposer.reports.iter().chain(&proposer.reported).chain(&proposer.proposal);
        proposals.for_each(|proposal| visit(proposal.ballot));
    };
    let visit_acceptor = |acceptor: &Acceptor, visit: &mut dyn FnMut(Ballot)| {
        acceptor.promised.into_iter().for_each(&mut *visit);
        acceptor.accepted.iter().for_each(|accepted| visit(accepted.ballot));
    };
    match node {
        Node::Proposer(proposer) => visit_proposer(proposer, visit),
        Node::Acceptor(acceptor) => visit_acceptor(acceptor, visit),
        Node::Server(server) => {
            visit_proposer(&server.proposer, visit);
            visit_acceptor(&server.acceptor, visit);
        }
        Node::Learner(_) => {}
    }
}

/// Maps the ballots in a message.
fn map_message(message: &Message, map_ballot: &mut impl FnMut(Ballot) -> Ballot) -> Message {
    let mut map_proposal =
        |proposal: &Proposal| Proposal { ballot: map_ballot(proposal.ballot), value: proposal.value.clone() };
    match message {
        Message::Accept(proposal) => Message::Accept(map_proposal(proposal)),
        Message::Accepted(proposal) => Message::Accepted(map_proposal(proposal)),
        Message::Success(proposal) => Message::Success(map_proposal(proposal)),
        Message::Promise(n, accepted) => {
            let accepted = accepted.as_ref().map(map_proposal);
            Message::Promise(map_ballot(*n), accepted)
        }
        Message::Prepare(n) => Message::Prepare(map_ballot(*n)),
        Message::Reject(n, promised) => Message::Reject(map_ballot(*n), map_ballot(*promised)),
    }
}
