//! Livelock support for Paxos Made Moderately Complex: ballot canonicalization, and when a leader may retry.

use crate::interface::canonical::{CanonicalBallots, Contention, hash_of, sum};
use protocol::pmmc::{Answers, Command, Config, ElectionPolicy, Leader, Message, Node, Pvalues, Vote};
use protocol::{Act, Ballot, NodeId, NodeSet, Role};
use sim::{Event, Packet, World};

impl Contention for Config {
    /// Fingerprints a state. Acceptors of one configuration are symmetric, together with their messages and other
    /// nodes' records of them. Only the highest pvalue per slot matters, as in a promise. Pvalues for a sole command
    /// are omitted because every leader proposes it regardless. Backoff is omitted because it only affects timers.
    fn fingerprint(&self, world: &World) -> u64 {
        let only = only_command(self, world);
        let canonical = canonical(world, only);
        let is_acceptor = |id: NodeId| world.setup().role(id) == Role::Acceptor;
        let messages = messages(world)
            .map(|(packet, message)| (packet.from, packet.to, canonical.pmmc_message(message, only)));
        let (voting, other): (Vec<_>, Vec<_>) =
            messages.partition(|(from, to, _)| is_acceptor(*from) || is_acceptor(*to));
        let hash_node = |id: NodeId| match node(world, id)? {
            Node::Replica(replica) => Some(hash_of(&(id, replica))),
            Node::Client(client) => Some(hash_of(&(id, client))),
            Node::Leader(leader) => Some(hash_of(&(id, canonical.leader(leader, next(world, id), only)))),
            Node::Acceptor(acceptor) => {
                let own = voting.iter().filter(|(from, to, _)| *from == id || *to == id);
                let messages = sum(&mut own.map(|(from, to, fingerprint)| {
                    hash_of(&((*from != id).then_some(*from), (*to != id).then_some(*to), fingerprint))
                }));
                let configuration =
                    (0..self.configurations).find(|&c| self.acceptor_ids(c).any(|acceptor| acceptor == id));
                let ballot = acceptor.ballot.map(|ballot| canonical.ballot(ballot));
                let own = (
                    ballot,
                    canonical.highest(&acceptor.accepted, only),
                    acceptor.collected,
                    world.is_down(id),
                );
                Some(hash_of(&(
                    configuration,
                    own,
                    messages,
                    counted_by(world, id),
                    voted(world, &canonical, id),
                )))
            }
        };
        let nodes = sum(&mut world.setup().nodes().filter_map(hash_node));
        hash_of(&(nodes, sum(&mut other.iter().map(hash_of)), world.cuts()))
    }

    fn independent_event(&self, world: &World) -> Option<Event> {
        let is_single_command = self.clients == 1 && is_one_command(world);
        let only = only_command(self, world);
        let ask = |client: NodeId| Some(Event::Act(client, *world.acts(client).first()?));
        let is_free = |packet: &Packet, message: &Message| match message {
            // With a single command, all replicas make the same proposal regardless of timing.
            Message::Request(_) => is_single_command,
            Message::Propose(..) => is_single_command && !self.elects_per_slot,
            Message::Ping | Message::Pong => true,
            _ => match node(world, packet.to) {
                Some(Node::Leader(leader)) => changes_nothing(self, leader, message, only),
                _ => false,
            },
        };
        let mut messages = messages(world).filter(|(packet, _)| !world.is_down(packet.to));
        let free = messages.find(|(packet, message)| is_free(packet, message));
        let free = free.map(|(packet, _)| Event::Deliver(packet.id));
        free.or_else(|| self.client_ids().filter(|_| is_single_command).find_map(ask))
    }

    /// If leaders retry immediately on preemption, delivering the preempting reply starts a new ballot.
    fn preparing_node(&self, world: &World, event: &Event) -> Option<NodeId> {
        match event {
            Event::Act(node, Act::Prepare { .. }) => Some(*node),
            Event::Deliver(id) if self.office == ElectionPolicy::AtOnce => {
                let mut messages = messages(world).filter(|(packet, _)| packet.id == *id);
                messages
                    .find(|(packet, message)| preempts(world, packet, message))
                    .map(|(packet, _)| packet.to)
            }
            _ => None,
        }
    }

    /// Whether a leader has outstanding replies. A leader waits for all replies to its scout and commanders. If it
    /// retries immediately, the first rejection makes the remaining ones stale.
    fn is_busy(&self, world: &World, leader: NodeId) -> bool {
        messages(world).any(|(packet, message)| {
            involves(leader, packet, message)
                && !(self.office == ElectionPolicy::AtOnce && preempts(world, packet, message))
        })
    }

    /// Whether a cycle may start here. An elected leader starts phase 2 immediately, so the network is never empty
    /// while leaders compete. A cycle starts at a retry instead. Other messages must have arrived by then, since they
    /// are never resent.
    fn can_start_cycle(&self, world: &World, moves: &[Event]) -> bool {
        commands(world).next().is_some()
            && messages(world).all(|(_, message)| is_voting(message))
            && moves.iter().any(|event| self.preparing_node(world, event).is_some())
    }

    fn must_retry(&self, world: &World) -> NodeSet {
        let has_messages =
            |&leader: &NodeId| messages(world).any(|(packet, message)| involves(leader, packet, message));
        world.setup().with_role(Role::Leader).filter(has_messages).collect()
    }
}

/// Whether a message is between an acceptor and a scout or commander.
fn is_voting(message: &Message) -> bool {
    matches!(message, Message::P1a(_) | Message::P1b(..) | Message::P2a(..) | Message::P2b(..))
}

/// Whether a message is to or from this leader's scout or commanders.
fn involves(leader: NodeId, packet: &Packet, message: &Message) -> bool {
    is_voting(message) && (packet.from == leader || packet.to == leader)
}

/// Whether a reply reports a higher ballot to a leader that is still waiting for that reply.
fn preempts(world: &World, packet: &Packet, message: &Message) -> bool {
    let Some(Node::Leader(leader)) = node(world, packet.to) else { return false };
    match message {
        Message::P1b(ballot, ..) => leader.scout.is_some() && *ballot > leader.ballot,
        Message::P2b(ballot, slot, asked) => {
            *asked == leader.ballot && *ballot > *asked && leader.commanders.get(slot).is_some()
        }
        _ => false,
    }
}

/// Whether a reply is merely counted, or is stale for a leader that receives all replies before retrying.
fn changes_nothing(config: &Config, leader: &Leader, message: &Message, only: Option<&Command>) -> bool {
    let is_enough = |replied: NodeSet| replied.len() + 1 >= config.quorum();
    match message {
        Message::P1b(ballot, accepted, _) => leader.scout.as_ref().is_none_or(|scout| {
            let has_report = || reported(accepted, only).next().is_some();
            let is_counted = config.waits && !is_enough(scout.heard);
            *ballot < leader.ballot || (*ballot == leader.ballot && is_counted && !has_report())
        }),
        Message::P2b(ballot, slot, asked) => {
            let commander = leader.commanders.get(slot).filter(|_| *asked == leader.ballot);
            commander.is_none_or(|active| *ballot == leader.ballot && !is_enough(active.heard))
        }
        _ => false,
    }
}

/// Returns the relevant pvalues in a promise.
fn reported<'a>(accepted: &'a Pvalues, only: Option<&'a Command>) -> impl Iterator<Item = (u32, &'a Vote)> {
    accepted.highest().filter(move |(_, vote)| Some(&vote.command) != only)
}

fn node(world: &World, id: NodeId) -> Option<&Node> {
    match world.node(id) {
        protocol::Node::Pmmc(node) => Some(node),
        _ => None,
    }
}

/// Returns the messages in flight.
fn messages(world: &World) -> impl Iterator<Item = (&Packet, &Message)> {
    world.in_flight().iter().filter_map(|packet| match &packet.message {
        protocol::Message::Pmmc(message) => Some((&**packet, message)),
        _ => None,
    })
}

/// Returns the replicas' undecided commands.
fn commands(world: &World) -> impl Iterator<Item = &Command> {
    let replicas = world.setup().nodes().filter_map(|id| match node(world, id)? {
        Node::Replica(replica) => Some(replica),
        _ => None,
    });
    replicas.flat_map(|replica| replica.requests.iter().chain(replica.proposals.values()))
}

/// Whether at most one command is undecided.
fn is_one_command(world: &World) -> bool {
    let asked = messages(world).filter_map(|(_, message)| match message {
        Message::Request(command) | Message::Propose(_, command) => Some(command),
        _ => None,
    });
    let mut all = commands(world).chain(asked);
    let first = all.next();
    all.all(|command| Some(command) == first)
}

/// Returns the only undecided command, provided that no other can be submitted before it is decided and that
/// commanders do not count earlier acceptances of it.
fn only_command<'a>(config: &Config, world: &'a World) -> Option<&'a Command> {
    let is_single_client = config.clients == 1 && config.answers != Answers::Command;
    commands(world).next().filter(|_| is_single_client && is_one_command(world))
}

/// Returns the ballot that a leader would prepare now, or `None` if it cannot prepare.
fn next(world: &World, leader: NodeId) -> Option<Ballot> {
    world.acts(leader).into_iter().find_map(|act| match act {
        Act::Prepare { round } => Some(Ballot { round, proposer: leader }),
        _ => None,
    })
}

/// Returns the scouts and commanders that have counted a reply from this acceptor.
fn counted_by(world: &World, acceptor: NodeId) -> Vec<(NodeId, Option<u32>)> {
    let mut all = Vec::new();
    for id in world.setup().with_role(Role::Leader) {
        let Some(Node::Leader(leader)) = node(world, id) else { continue };
        let scout = leader.scout.iter().filter(|scout| scout.heard.contains(acceptor));
        all.extend(scout.map(|_| (id, None)));
        let commanders = leader.commanders.iter().filter(|(_, commander)| commander.heard.contains(acceptor));
        all.extend(commanders.map(|(slot, _)| (id, Some(*slot))));
    }
    all
}

/// Fingerprints an acceptor's past votes for proposals that are still in flight.
fn voted(world: &World, canonical: &CanonicalBallots, acceptor: NodeId) -> u64 {
    let is_in_flight = |slot: u32, ballot: Ballot| {
        messages(world)
            .any(|(_, message)| matches!(message, Message::P2a(b, s, _) if (*b, *s) == (ballot, slot)))
    };
    let pages = (0..).zip(world.ledger().slots.pages());
    let votes =
        pages.flat_map(|(slot, page)| page.votes.iter().map(move |(proposal, by)| (slot, proposal, by)));
    let own =
        votes.filter(|(slot, proposal, by)| by.contains(acceptor) && is_in_flight(*slot, proposal.ballot));
    sum(&mut own
        .map(|(slot, proposal, _)| hash_of(&(slot, canonical.ballot(proposal.ballot), &proposal.value))))
}

/// Returns the ballot renaming for a state. A leader advances from its ballot, or from the next if it is about to
/// retry.
fn canonical(world: &World, only: Option<&Command>) -> CanonicalBallots {
    let mut low = Vec::new();
    let mut floors = Vec::new();
    let mut visit = |ballot: Ballot| low.push(ballot.round);
    for id in world.setup().nodes() {
        match node(world, id) {
            Some(Node::Leader(leader)) => {
                if !world.is_down(id) {
                    floors.push(next(world, id).unwrap_or(leader.ballot).round);
                }
                let reports = leader.scout.iter().flat_map(|scout| scout.pvalues.iter());
                let reports = reports.filter(|(_, vote)| Some(&vote.command) != only);
                reports.for_each(|(_, vote)| visit(vote.ballot));
            }
            Some(Node::Acceptor(acceptor)) => {
                acceptor.ballot.into_iter().for_each(&mut visit);
                reported(&acceptor.accepted, only).for_each(|(_, vote)| visit(vote.ballot));
            }
            _ => {}
        }
    }
    for (_, message) in messages(world) {
        match message {
            Message::P1a(ballot) | Message::P2a(ballot, ..) => visit(*ballot),
            Message::P1b(ballot, accepted, _) => {
                visit(*ballot);
                reported(accepted, only).for_each(|(_, vote)| visit(vote.ballot));
            }
            Message::P2b(ballot, _, asked) => [*ballot, *asked].into_iter().for_each(&mut visit),
            _ => {}
        }
    }
    // Rounds start at 0, and ballots of the same round are ordered by leader.
    CanonicalBallots::new(low, 0, floors.into_iter().min().unwrap_or(0), u32::MAX, 1)
}

impl CanonicalBallots {
    fn vote(&self, (slot, vote): (u32, &Vote)) -> u64 {
        hash_of(&(slot, self.ballot(vote.ballot), &vote.command))
    }

    /// Fingerprints the accepted pvalues that matter in a promise.
    fn highest(&self, accepted: &Pvalues, only: Option<&Command>) -> u64 {
        sum(&mut reported(accepted, only).map(|entry| self.vote(entry)))
    }

    /// Fingerprints a leader. If it is about to retry, its next ballot replaces its current one.
    fn leader(&self, leader: &Leader, next: Option<Ballot>, only: Option<&Command>) -> u64 {
        let ballot = self.ballot(next.unwrap_or(leader.ballot));
        let scout = leader.scout.as_ref().map(|scout| {
            let reports = scout.pvalues.iter().filter(|(_, vote)| Some(&vote.command) != only);
            (sum(&mut reports.map(|entry| self.vote(entry))), scout.collected, &scout.told)
        });
        let is_preempted = leader.seen.is_some();
        let commanders: Vec<&u32> = leader.commanders.keys().collect();
        hash_of(&(
            next.is_some(),
            leader.is_active,
            ballot,
            is_preempted,
            &leader.proposals,
            scout,
            commanders,
            &leader.progress,
        ))
    }

    fn pmmc_message(&self, message: &Message, only: Option<&Command>) -> u64 {
        match message {
            Message::P1a(ballot) => hash_of(&(1, self.ballot(*ballot))),
            Message::P1b(ballot, accepted, collected) => {
                hash_of(&(2, self.ballot(*ballot), self.highest(accepted, only), collected))
            }
            Message::P2a(ballot, slot, command) => hash_of(&(3, self.ballot(*ballot), slot, command)),
            Message::P2b(ballot, slot, asked) => {
                hash_of(&(4, self.ballot(*ballot), slot, self.ballot(*asked)))
            }
            other => hash_of(other),
        }
    }
}
