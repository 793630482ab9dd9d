//! Finds out what a blocked cluster is waiting for, by trying it.

use super::fair::running;
use super::run::Continuation;
use crate::lack;
use protocol::{Act, NodeSet, Role};
use sim::{Event, World};

/// Something that only the world outside the protocol can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remedy {
    /// The held messages are released.
    Release,
    Heal,
    /// This many of these nodes restart.
    Restart(u32, NodeSet),
    /// The network heals, or one of these nodes restarts.
    HealOrRestart(NodeSet),
    HealAndRestart(NodeSet),
    /// One of these proposers starts a ballot.
    Ballot(NodeSet),
    Request,
}

/// Returns the simplest remedy that works.
pub(super) fn remedy(run: &Continuation<'_>) -> Option<Remedy> {
    let world = run.world();
    let down = world.down();
    // Any remedy would seem to work on a timed run that only needs more time.
    if world.time().is_some() && gets_served(run.clone()) {
        return None;
    }
    let held = world.in_flight().iter().filter(|packet| packet.is_held);
    if helps(run, held.map(|packet| Event::Release(packet.id))) {
        return Some(Remedy::Release);
    }
    let sufficient: NodeSet = down.iter().filter(|&node| helps(run, [Event::Restart(node)])).collect();
    if helps(run, [Event::Heal]) {
        return Some(if sufficient.is_empty() { Remedy::Heal } else { Remedy::HealOrRestart(sufficient) });
    }
    if !sufficient.is_empty() {
        return Some(Remedy::Restart(1, sufficient));
    }
    if let Some(needed) = fewest_restarts(run, None).filter(|_| down.len() > 1) {
        return Some(Remedy::Restart(
            needed.len(),
            if any_suffice(run, needed.len()) { down } else { needed },
        ));
    }
    if !world.cuts().is_empty()
        && let Some(needed) = fewest_restarts(run, Some(&Event::Heal))
    {
        return Some(Remedy::HealAndRestart(needed));
    }
    // A proposer whose timer runs starts ballots by itself.
    let prepares =
        world.progress().into_iter().filter(|event| matches!(event, Event::Act(_, Act::Prepare { .. })));
    let prepares = prepares.filter(|prepare| world.timers().is_empty() && helps(run, [prepare.clone()]));
    let proposers: NodeSet = prepares.filter_map(|prepare| prepare.node()).collect();
    if !proposers.is_empty() {
        return Some(Remedy::Ballot(proposers));
    }
    helps(run, new_requests(world)).then_some(Remedy::Request)
}

/// Returns nodes whose restart helps, none of which can be left out.
fn fewest_restarts(run: &Continuation<'_>, first: Option<&Event>) -> Option<NodeSet> {
    let suffice =
        |nodes: &NodeSet| helps(run, first.cloned().into_iter().chain(nodes.iter().map(Event::Restart)));
    let all = Some(run.world().down()).filter(suffice)?;
    Some(all.iter().fold(all, |needed, node| {
        let mut fewer = needed;
        fewer.remove(node);
        if suffice(&fewer) { fewer } else { needed }
    }))
}

/// Whether every choice of this many nodes that are down helps by restarting. Each is tried, unless there are too many.
fn any_suffice(run: &Continuation<'_>, count: u32) -> bool {
    const DOWN_MAX: u32 = 6;
    let down = run.world().down();
    let mut choices = down.subsets().filter(|nodes| nodes.len() == count);
    down.len() <= DOWN_MAX && choices.all(|nodes| helps(run, nodes.iter().map(Event::Restart)))
}

/// A new command for each node that can propose it.
fn new_requests(world: &World) -> Vec<Event> {
    let takes_requests = |&node: &_| match world.setup().first_slot() {
        Some(_) => world.node(node).leads() || world.setup().role(node) == Role::Replica,
        None => world.timers().is_empty() && world.setup().quorums().is_some(),
    };
    running(world)
        .iter()
        .filter(takes_requests)
        .map(|node| Event::Request(node, world.unused_command()))
        .collect()
}

/// Whether these moves let the cluster finish its job.
fn helps(blocked: &Continuation<'_>, moves: impl IntoIterator<Item = Event>) -> bool {
    let mut run = blocked.clone();
    for event in moves {
        run.replayer.act(&run.world().by_hand(event));
    }
    let has_moved = run.replayer.position() > blocked.replayer.position();
    let still_lacks_quorum = lack(blocked.world()).is_some() && lack(run.world()).is_some();
    has_moved && !still_lacks_quorum && gets_served(run)
}

fn gets_served(mut run: Continuation<'_>) -> bool {
    run.renew();
    run.play();
    run.is_served()
}
