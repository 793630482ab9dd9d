//! Searches three-phase commit under accurate timeouts.

use paxoscope::sim::{Event, World};
use std::collections::BTreeSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

/// Returns the enabled events under accurate timeouts, which fire only if nothing else can happen. A crash may cut a
/// broadcast short, and a restart takes longer than any message.
fn accurate_events(world: &World, may_crash: bool) -> Vec<Event> {
    let mut events = world.enabled();
    let is_quiet = !events.iter().any(|event| matches!(event, Event::Deliver(_) | Event::Act(..)));
    events.retain(|event| match event {
        Event::Deliver(_) | Event::Act(..) => true,
        Event::Fire(..) | Event::Restart(_) => is_quiet,
        Event::Crash(_) => may_crash,
        Event::Drop(id) => world.packet(*id).is_some_and(|packet| world.is_down(packet.from)),
        _ => false,
    });
    events
}

fn fingerprint(world: &World) -> u64 {
    let hasher = BuildHasherDefault::<DefaultHasher>::default();
    let nodes: Vec<_> = world.setup().nodes().map(|id| (world.node(id), world.timers_of(id))).collect();
    let mut messages: Vec<_> =
        world.in_flight().iter().map(|it| hasher.hash_one((it.from, it.to, &it.message))).collect();
    messages.sort_unstable();
    hasher.hash_one((nodes, messages, world.down()))
}

/// Whether `holds` is true of every state that is reachable with at most `crashes` crashes.
pub fn always(start: World, crashes: u8, holds: fn(&World) -> bool) -> bool {
    let (mut stack, mut seen) = (vec![(start, crashes)], BTreeSet::new());
    while let Some((world, crashes)) = stack.pop() {
        if !holds(&world) {
            return false;
        }
        for event in accurate_events(&world, crashes > 0) {
            let (next, _) = world.step(&event).expect("enabled");
            let crashes = crashes - u8::from(matches!(event, Event::Crash(_)));
            if seen.insert((fingerprint(&next), crashes)) {
                stack.push((next, crashes));
            }
        }
    }
    true
}
