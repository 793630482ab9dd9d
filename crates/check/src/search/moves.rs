//! The events that a search tries in a state.
//!
//! Identical messages to one node count as one move, because the node cannot tell them apart.

use crate::{Bounds, checks};
use protocol::{Act, Ballot, NodeId, NodeSet};
use sim::{Event, MsgId, Packet, World};
use std::rc::Rc;

/// Returns the events that a search considers in a state, in a fixed order. Deliveries to crashed nodes are omitted,
/// because leaving a message in flight allows everything that losing it does.
pub(super) fn moves(world: &World, bounds: &Bounds) -> Vec<Event> {
    let is_move = |event: &Event| match event {
        Event::Deliver(id) => {
            let packet = world.packet(*id);
            packet.is_some_and(|packet| !world.is_down(packet.to)) && !is_repeated(world, *id)
        }
        // Without a first phase, sending the value is all there is to starting a proposal.
        Event::Act(node, Act::SendAccept) if bounds.proposals == 0 => {
            world.node(*node).eager_act(world.setup(), *node) == Some(Act::SendAccept)
        }
        _ => true,
    };
    let mut moves: Vec<Event> = world.progress().into_iter().filter(is_move).collect();
    moves.extend(requests(world));
    let is_first_copy = |id: &MsgId| !is_repeated(world, *id);
    let packets = || world.in_flight().iter().map(|packet| packet.id).filter(is_first_copy);
    if bounds.drops > 0 {
        moves.extend(packets().map(Event::Drop));
    }
    if bounds.duplicates > 0 {
        moves.extend(packets().map(Event::Duplicate));
    }
    for node in world.setup().nodes() {
        if world.is_down(node) {
            moves.extend((bounds.restarts > 0).then_some(Event::Restart(node)));
        } else if bounds.crashes > 0 {
            moves.push(Event::Crash(node));
        }
    }
    if bounds.partitions > 0 {
        moves.extend(splits(world));
    }
    moves
}

/// The highest ballot in a search's root. A run by hand can leave a proposer many ballots behind, and preparing them one by
/// one would exhaust the bound on proposals.
#[derive(Clone, Copy)]
pub(super) struct BallotToBeat(Option<Ballot>);

impl BallotToBeat {
    pub(super) fn of(root: &World) -> Self {
        let setup = root.setup();
        let ballots = setup.nodes().flat_map(|id| [root.node(id).last_ballot(id), root.node(id).promised()]);
        BallotToBeat(ballots.flatten().max_by(|a, b| setup.numbering().compare(*a, *b)))
    }

    /// Returns [`moves`], and a prepare above this ballot for each proposer whose next ballot is not.
    pub(super) fn moves(self, world: &World, bounds: &Bounds) -> Vec<Event> {
        let mut all = moves(world, bounds);
        if let Some(highest) = self.0 {
            all.extend(all.iter().filter_map(|event| world.raised_above(event, highest)).collect::<Vec<_>>());
        }
        all
    }
}

/// Returns all two-way partitions, or the heal event if the cluster is partitioned.
pub(super) fn splits(world: &World) -> Vec<Event> {
    if !world.cuts().is_empty() {
        return vec![Event::Heal];
    }
    if !Bounds::can_split(world.setup()) {
        return Vec::new();
    }
    let nodes: Vec<NodeId> = world.setup().splittable().collect();
    let links = world.setup().links();
    // The first node is always on the first side, so no partition is listed twice.
    let sides = (0..(1_u32 << (nodes.len() - 1)) - 1).map(|mask| {
        let is_first = |position: usize| position == 0 || mask >> (position - 1) & 1 == 1;
        let side = |wanted: bool| -> NodeSet {
            let members = nodes.iter().enumerate().filter(|(position, _)| is_first(*position) == wanted);
            members.map(|(_, node)| *node).collect()
        };
        [side(true), side(false)]
    });
    let cuts_a_link = |[first, second]: &[NodeSet; 2]| {
        links.iter().any(|link| {
            first.contains(link.low) && second.contains(link.high)
                || second.contains(link.low) && first.contains(link.high)
        })
    };
    sides.filter(cuts_a_link).map(|sides| Event::Partition(sides.to_vec())).collect()
}

/// Returns the requests that may be made directly to a node, in a cluster without clients.
fn requests(world: &World) -> Vec<Event> {
    let setup = world.setup();
    let candidates = checks(setup).workload.direct_requests(setup).into_iter().filter(|(id, value)| {
        let node = world.node(*id);
        !world.is_down(*id) && node.takes_requests() && !node.would_repeat(setup, value)
    });
    candidates.map(|(node, value)| Event::Request(node, value)).collect()
}

/// Whether an identical older message is in flight, making this one redundant as a move.
fn is_repeated(world: &World, id: MsgId) -> bool {
    let Some(packet) = world.packet(id) else { return false };
    let same = |other: &&Rc<Packet>| {
        (other.from, other.to, &other.message) == (packet.from, packet.to, &packet.message)
    };
    world.in_flight().iter().take_while(|other| other.id < id).any(|other| same(&other))
}
