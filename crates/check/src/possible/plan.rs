//! Turns the events that the search has found into a short run of the simulator.

use protocol::{Map, Setup};
use sim::{Envelope, Event, History, LocalHistory, NodeEvent, World};
use std::rc::Rc;

/// The number of steps that shortening may replay.
const REPLAYED_MAX: usize = 20_000;

/// Leaves out each step of another node, last first, without which the run still ends as it should.
pub(super) fn shorten(
    local: &LocalHistory,
    events: &[NodeEvent],
    ends_well: impl Fn(&World) -> bool,
) -> Vec<NodeEvent> {
    let mut world = World::new(Rc::clone(&local.setup));
    // The state before each step, and the number of steps after which each message has been sent.
    let mut states = Vec::new();
    let mut sent_after: Map<Envelope, usize> =
        world.in_flight().iter().map(|packet| (Envelope::of(packet), 0)).collect();
    for (index, event) in events.iter().enumerate() {
        states.push(world.clone());
        for packet in world.apply_at_node(event).expect("the search has taken this step").sent {
            sent_after.get_or_insert(Envelope::of(&packet), index + 1);
        }
    }
    let mut replayed = 0;
    // The later steps that stay, last first.
    let mut kept: Vec<&NodeEvent> = Vec::new();
    for (index, (event, mut world)) in events.iter().zip(states).enumerate().rev() {
        let mut sent_since = Vec::new();
        let mut replay = |later: &&NodeEvent| {
            replayed += 1;
            let is_sent = |envelope: &Rc<Envelope>| {
                sent_after.get(&**envelope).is_some_and(|&steps| steps <= index)
                    || sent_since.contains(&**envelope)
            };
            let is_possible = replayed < REPLAYED_MAX && later.envelope().is_none_or(is_sent);
            let step = is_possible.then(|| world.apply_at_node(later)).flatten();
            step.map(|step| sent_since.extend(step.sent.iter().map(|packet| Envelope::of(packet)))).is_some()
        };
        if event.node() == local.node || !kept.iter().rev().all(&mut replay) || !ends_well(&world) {
            kept.push(event);
        }
    }
    kept.into_iter().rev().cloned().collect()
}

/// Plays the events on the simulator. The network duplicates a message that arrives again later.
pub(super) fn play(setup: &Rc<Setup>, events: &[NodeEvent]) -> History {
    let mut history = History::new(Rc::clone(setup));
    for (index, event) in events.iter().enumerate() {
        let event = match event {
            NodeEvent::Local(event) => event.clone(),
            NodeEvent::Receive(envelope) => {
                let in_flight = history.world().in_flight().iter();
                let copies: Vec<_> = in_flight
                    .filter(|packet| Envelope::of(packet) == **envelope)
                    .map(|packet| packet.id)
                    .collect();
                if copies.len() == 1 && events[index + 1..].contains(event) {
                    history.act(&Event::Duplicate(copies[0])).expect("the message is in flight");
                }
                Event::Deliver(*copies.first().expect("the message has been sent"))
            }
        };
        history.act(&event).expect("the search has taken this step");
    }
    history
}
