//! The events that follow a user's action without a decision of theirs. They are ordinary events, so a run that includes
//! them is stored and shared like any other.

use super::{first_timer, has_news, spontaneous};
use crate::{Event, World};
use protocol::{Act, NodeId, Role, Timer};

/// The maximum number of events that one gesture applies.
const EVENTS_MAX: usize = 400;

/// Returns the routine local steps that are due: ordering, resending, executing and replying.
pub fn routine_steps(world: &World) -> Vec<Event> {
    play(world, next_routine).0
}

/// Returns the events that finish the work in progress without faults. Held messages stay, and no client sends a new
/// request. While a client waits, leaders start phase 1 and timers fire, unless that does not get it an answer either.
pub fn completion(world: &World) -> Vec<Event> {
    let persistent = |world: &World| {
        let is_request = |event: &Event| matches!(event, Event::Act(_, Act::Ask));
        let retry = || spontaneous(world).find(|event| !is_request(event)).or_else(|| first_timer(world));
        next_due(world).or_else(|| is_client_waiting(world).then(retry).flatten())
    };
    match play(world, persistent) {
        (events, end) if !is_client_waiting(&end) => events,
        _ => play(world, next_due).0,
    }
}

fn play(world: &World, next: impl Fn(&World) -> Option<Event>) -> (Vec<Event>, World) {
    let mut events = Vec::new();
    let mut world = world.clone();
    while events.len() < EVENTS_MAX
        && let Some(event) = next(&world).map(|event| world.with_unused_ballot(event))
        && let Ok((after, _)) = world.step(&event)
    {
        world = after;
        events.push(event);
    }
    (events, world)
}

fn next_routine(world: &World) -> Option<Event> {
    first_act(world, |act| {
        matches!(act, Act::Propose { .. } | Act::Resend { .. } | Act::Execute { .. } | Act::Reply { .. })
    })
}

/// Returns the oldest delivery, or else a local step or a heartbeat that continues the work in progress.
fn next_due(world: &World) -> Option<Event> {
    let continues =
        |act| matches!(act, Act::SendAccept | Act::SendSuccess | Act::SendCommit | Act::SendAbort);
    let oldest = world.in_flight().iter().find(|packet| !packet.is_held);
    oldest
        .map(|packet| Event::Deliver(packet.id))
        .or_else(|| next_routine(world))
        .or_else(|| first_act(world, continues))
        .or_else(|| {
            let leader = world.leaders().iter().find(|&leader| has_news(world, leader) == Some(true))?;
            Some(Event::Fire(leader, Timer::Heartbeat))
        })
}

fn first_act(world: &World, is_wanted: impl Fn(Act) -> bool) -> Option<Event> {
    let mut nodes = world.setup().nodes();
    nodes.find_map(|node| Some(Event::Act(node, world.acts(node).into_iter().find(|&act| is_wanted(act))?)))
}

pub fn is_client_waiting(world: &World) -> bool {
    world.setup().with_role(Role::Client).any(|client| awaits_answer(world, client))
}

/// Whether a node is a running client with an unanswered request.
pub fn awaits_answer(world: &World, node: NodeId) -> bool {
    !world.is_down(node) && world.node(node).unanswered_request().is_some()
}
