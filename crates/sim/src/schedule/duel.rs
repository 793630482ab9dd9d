//! An adversarial scheduler that sustains a livelock. Each proposer collects its promises, but the other prepares a
//! higher ballot before the accept requests arrive (Paxos Made Simple §2.4).

use crate::{Event, Packet, World};
use protocol::{Act, Ballot, MessageKind, NodeId};
use std::rc::Rc;

/// Returns the duel's next event, or `None` if fewer than two live proposers can prepare.
pub(crate) fn next(world: &World) -> Option<Event> {
    let duellists: Vec<NodeId> =
        world.setup().proposers().filter(|&node| prepare_of(world, node).is_some()).collect();
    if duellists.len() < 2 {
        return None;
    }
    deliver_harmless(world).or_else(|| late_accept(world, &duellists)).or_else(|| {
        duellists.iter().min_by_key(|&&node| latest(world, node)).and_then(|&node| prepare_of(world, node))
    })
}

fn prepare_of(world: &World, node: NodeId) -> Option<Event> {
    let prepare = world.acts(node).into_iter().find(|act| matches!(act, Act::Prepare { .. }))?;
    Some(Event::Act(node, prepare))
}

/// Returns the delivery of the oldest message that cannot cause an acceptance.
fn deliver_harmless(world: &World) -> Option<Event> {
    let harmless = |packet: &&Rc<Packet>| {
        let is_too_late = || {
            let promised = world.node(packet.to).promised();
            let requested = packet.message.ballot();
            let ballots = promised.zip(requested);
            ballots.is_some_and(|(promised, requested)| {
                world.setup().numbering().compare(promised, requested).is_gt()
            })
        };
        !packet.is_held && (packet.message.kind() != MessageKind::Accept || is_too_late())
    };
    world.in_flight().iter().find(harmless).map(|packet| Event::Deliver(packet.id))
}

/// Returns a step that sends accept requests after another proposer has prepared a higher ballot.
fn late_accept(world: &World, duellists: &[NodeId]) -> Option<Event> {
    let late = |node: NodeId| duellists.iter().any(|&other| latest(world, other) > latest(world, node));
    let may_send = |node: NodeId| world.acts(node).contains(&Act::SendAccept);
    duellists
        .iter()
        .find(|&&node| late(node) && may_send(node))
        .map(|&node| Event::Act(node, Act::SendAccept))
}

/// Returns the last ballot that a proposer prepared.
fn latest(world: &World, proposer: NodeId) -> Option<Ballot> {
    world.node(proposer).last_ballot(proposer)
}
