//! Searches the other orders in which the messages in flight can arrive.

use crate::{Bounds, Finder, Goal, Outcome, judged_properties};
use sim::{ClockEvent, Event, World};

/// The search runs on the page's thread, while the user waits for a verdict.
const STATES_MAX: u32 = 20_000;

/// What is known about the orders of delivery that a continuation has not taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Orders {
    NotSearched,
    AllSafe,
    /// The search has reached its limit without finding a violation.
    NotAllTried,
    /// The usual order is safe, but this continuation takes one that is not.
    Violating,
}

/// Returns the events of an order that violates a safety property, or else what the search has shown. Up to `timers`
/// timeouts may come between the deliveries.
pub(super) fn violating_order(world: &World, timers: u8) -> Result<Vec<Event>, Orders> {
    // With the clock running, the messages would have only one order.
    let stop = world.timing().map(|_| Event::Clock(ClockEvent::Stop));
    let held = world.in_flight().iter().filter(|packet| packet.is_held);
    let mut root = world.clone();
    for event in stop.iter().cloned().chain(held.map(|packet| Event::Drop(packet.id))) {
        root.apply(&event).expect("this event is enabled");
    }
    let goals = judged_properties(world).filter(|property| property.is_safety()).map(Goal::Breaks).collect();
    let bounds = Bounds { proposals: 0, timers, depth: 1_000, ..Bounds::default() };
    match Finder::new(root, bounds, goals).advance(STATES_MAX) {
        Some(Outcome::Found(_, events)) => Ok(stop.into_iter().chain(events.iter().cloned()).collect()),
        Some(Outcome::Complete) => Err(Orders::AllSafe),
        Some(Outcome::Stopped(_)) | None => Err(Orders::NotAllTried),
    }
}
