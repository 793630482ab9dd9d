//! Livelock support for rungs that use majorities: ballot canonicalization, and when a server may abandon its round.
//!
//! A server takes over when its failure detector fires, and a detector may always be wrong.

use crate::interface::canonical::{CanonicalBallots, Contention, hash_of, sum};
use protocol::ladder::{Accepted, Config, Leaders, Learned, Message, Node, Request, Server};
use protocol::{Ballot, Context, NodeId, NodeSet, NodeState, Role, Slots, Timer};
use sim::{Event, Packet, World};

impl Contention for Config {
    fn needs_false_suspicion(&self) -> bool {
        true
    }

    /// Fingerprints a state, omitting timers, the arrival order of requests (a leader may pick any), promises to an
    /// established leader, and learns that can never reach a quorum.
    fn fingerprint(&self, world: &World) -> u64 {
        let canonical = canonical(world, self);
        let hash_node = |id: NodeId| match node(world, id)? {
            Node::Server(server) => {
                let reads = world.node(id).read_state();
                Some(hash_of(&(id, world.is_down(id), canonical.server(world, self, server), reads)))
            }
            Node::Client(client) => Some(hash_of(&(id, world.is_down(id), client.sent, &client.waits_for))),
        };
        let nodes = sum(&mut world.setup().nodes().filter_map(hash_node));
        let message = |(packet, message): (&Packet, &Message)| {
            hash_of(&(packet.from, packet.to, canonical.ladder_message(message), voters(world, message)))
        };
        let additions = sum(&mut textbook_messages(world).map(|Packet { from, to, message, .. }| {
            let subject = (message.request(), message.slot(), message.commit_index(), message.wanted_slots());
            let read = message.read_round().map(|round| (round, message.kind()));
            hash_of(&(from, to, message.ballot().map(|ballot| canonical.ballot(ballot)), subject, read))
        }));
        hash_of(&(nodes, sum(&mut messages(world).map(message)), additions, world.cuts()))
    }

    fn independent_event(&self, world: &World) -> Option<Event> {
        let is_free = |packet: &Packet, message: &Message| {
            let Some(Node::Server(server)) = node(world, packet.to) else { return true };
            match message {
                Message::Prepare(round) | Message::Accept(round, ..) => *round < server.round,
                Message::Promise(round, _) => {
                    *round < server.round || (world.node(packet.to).leads() && server.reported_done == 0)
                }
                // These messages are only counted or stored.
                Message::Request(_) | Message::Learn(..) | Message::Commit(..) | Message::Reply(..) => true,
            }
        };
        let is_outranked = |sent: &&Packet| {
            sent.message.ballot().is_some_and(|ballot| Some(ballot) < world.node(sent.to).promised())
        };
        let free =
            messages(world).filter(|(packet, message)| is_free(packet, message)).map(|(packet, _)| packet);
        let free =
            free.chain(textbook_messages(world).filter(is_outranked)).filter(|sent| !world.is_down(sent.to));
        // Merged states may hold their messages in another order, and must still make the same move.
        let free = free
            .min_by_key(|sent| (sent.to, sent.from, &sent.message))
            .map(|packet| Event::Deliver(packet.id));
        let ask = |client: NodeId| Some(Event::Act(client, *world.acts(client).first()?));
        free.or_else(|| self.client_ids().find_map(ask))
    }

    fn preparing_node(&self, world: &World, event: &Event) -> Option<NodeId> {
        match event {
            // A leader has no reason to take over. A server outside the configuration, or with a grant, cannot.
            &Event::Fire(me, Timer::Detector) if !world.node(me).leads() => {
                let is_member = world.node(me).server()?.members(Context { config: self, me }).contains(me);
                (is_member && world.node(me).grant().is_none()).then_some(me)
            }
            _ => None,
        }
    }

    fn can_start_cycle(&self, world: &World, _: &[Event]) -> bool {
        let is_pending =
            |id: NodeId| matches!(node(world, id), Some(Node::Server(server)) if !server.pending.is_empty());
        world.in_flight().is_empty() && self.server_ids().any(is_pending)
    }
}

fn node(world: &World, id: NodeId) -> Option<&Node> {
    world.node(id).ladder()
}

/// Returns the messages in flight.
fn messages(world: &World) -> impl Iterator<Item = (&Packet, &Message)> {
    world.in_flight().iter().filter_map(|packet| match &packet.message {
        protocol::Message::Ladder(message) => Some((&**packet, message)),
        _ => None,
    })
}

/// Returns the messages in flight that only textbook Multi-Paxos has.
fn textbook_messages(world: &World) -> impl Iterator<Item = &Packet> {
    world
        .in_flight()
        .iter()
        .map(|packet| &**packet)
        .filter(|packet| !matches!(packet.message, protocol::Message::Ladder(_)))
}

/// Returns the servers that have ever accepted this message's proposal.
fn voters(world: &World, message: &Message) -> NodeSet {
    let Message::Accept(round, request, slot) = message else { return NodeSet::default() };
    let page = world.ledger().slots.page(*slot);
    let mut votes = page.into_iter().flat_map(|page| &page.votes);
    let own = votes.find(|(proposal, _)| proposal.ballot == *round && proposal.value == request.value);
    own.map_or_default(|(_, nodes)| *nodes)
}

/// Returns the ballot renaming for a state. A server advances from its current round in strides of the cluster size.
/// Named ballots are finite and need no renaming.
fn canonical(world: &World, config: &Config) -> CanonicalBallots {
    if config.leaders != Leaders::Rounds {
        return CanonicalBallots::new(Vec::new(), 0, 0, 0, 1);
    }
    let mut low = Vec::new();
    let mut floors = Vec::new();
    let mut visit = |ballot: Ballot| low.push(ballot.round);
    let entries = |entries: &Slots<Accepted>, visit: &mut dyn FnMut(Ballot)| {
        entries.iter().for_each(|(_, entry)| visit(entry.round));
    };
    for id in world.setup().with_role(Role::Server) {
        let Some(Node::Server(server)) = node(world, id) else { continue };
        if !world.is_down(id) && server.members(Context { config, me: id }).contains(id) {
            floors.push(server.round.round);
        }
        visit(server.round);
        for all in [&server.accepted, &server.reports, &server.commits] {
            entries(all, &mut visit);
        }
        for (_, learned) in relevant_learns(world, config, server) {
            visit(learned.round);
        }
    }
    for (_, message) in messages(world) {
        match message {
            Message::Accept(round, ..)
            | Message::Learn(round, ..)
            | Message::Commit(round, ..)
            | Message::Prepare(round)
            | Message::Promise(round, _) => visit(*round),
            Message::Request(_) | Message::Reply(..) => {}
        }
        if let Message::Promise(_, Some((accepted, _))) = message {
            entries(accepted, &mut visit);
        }
    }
    textbook_messages(world).filter_map(|packet| packet.message.ballot()).for_each(visit);
    CanonicalBallots::new(low, 0, floors.into_iter().min().unwrap_or(0), u32::MAX, config.servers.into())
}

/// Returns the received learns that still matter: those that suffice to execute, concern the last accepted proposal, or
/// concern one that may still be accepted or learned.
fn relevant_learns<'a>(world: &World, config: &Config, server: &'a Server) -> Vec<(u32, &'a Learned)> {
    let is_under_way = |slot: u32, round: Ballot| {
        messages(world).any(|(_, message)| match message {
            Message::Accept(r, _, s) | Message::Learn(r, _, s) => (*r, *s) == (round, slot),
            _ => false,
        })
    };
    let counts = |(slot, learned): &(u32, &Learned)| {
        learned.by.len() >= config.majority()
            || server.accepted.get(*slot).is_some_and(|entry| entry.round == learned.round)
            || is_under_way(*slot, learned.round)
    };
    let all =
        server.learns.iter().flat_map(|(slot, learns)| learns.iter().map(move |learned| (slot, learned)));
    all.filter(counts).collect()
}

impl CanonicalBallots {
    fn entries(&self, entries: &Slots<Accepted>) -> u64 {
        let entry = |(slot, entry): (u32, &Accepted)| {
            hash_of(&(slot, self.ballot(entry.round), entry.by, &entry.request))
        };
        sum(&mut entries.iter().map(entry))
    }

    fn server(&self, world: &World, config: &Config, server: &Server) -> u64 {
        let mut pending: Vec<&Request> = server.pending.iter().collect();
        pending.sort_unstable();
        let learns = relevant_learns(world, config, server).into_iter();
        let learns = sum(&mut learns
            .map(|(slot, tally)| hash_of(&(slot, self.ballot(tally.round), &tally.request, tally.by))));
        // Once promises are no longer counted, only the execution progress they reported matters.
        let is_open = !server.promises.is_empty();
        let is_counting = is_open && server.duty != NodeState::Leader;
        let promised = is_counting.then(|| (server.promises, self.entries(&server.reports)));
        let leadership =
            (server.duty, self.ballot(server.round), promised, is_open.then_some(server.reported_done));
        let entries =
            (self.entries(&server.accepted), self.entries(&server.commits), learns, server.learned_to);
        let execution = (server.done, &server.executed, &server.owed, server.told_until);
        hash_of(&(leadership, &server.resend, pending, entries, execution))
    }

    fn ladder_message(&self, message: &Message) -> u64 {
        let hash_slot_message = |kind: u8, round: &Ballot, request: &Request, slot: u32| {
            hash_of(&(kind, self.ballot(*round), request, slot))
        };
        match message {
            Message::Accept(round, request, slot) => hash_slot_message(1, round, request, *slot),
            Message::Learn(round, request, slot) => hash_slot_message(2, round, request, *slot),
            Message::Commit(round, request, slot) => hash_slot_message(3, round, request, *slot),
            Message::Prepare(round) => hash_of(&(4, self.ballot(*round))),
            Message::Promise(round, reports) => {
                let reports = reports.as_ref().map(|(accepted, done)| (self.entries(accepted), done));
                hash_of(&(5, self.ballot(*round), reports))
            }
            other => hash_of(other),
        }
    }
}
