//! In a faulty cluster, clients receive results that no single copy of the store could return.

use paxoscope::check::{Bounds, Finder, Goal, Outcome, Property};
use paxoscope::lesson::{examine, parse, run};
use paxoscope::sim::World;
use std::rc::Rc;

/// Two acceptors reject A, but the commander counts their replies as acceptances. The other leader decides B for the
/// same slot.
const STALE: &str = "---
title: T
summary: S
protocol: pmmc
terms: krishnamurthy
clients: 2
requests: 1
operations: Put k1 v1; Get k1
answers: any
---

## P

```run
C1 asks
deliver request C1 -> R1
drop request C1 -> R2
deliver propose R1 -> L0
drop propose R1 -> L1
L0 prepares
deliver p1a L0 -> a1, a2
deliver p1b a1, a2 -> L0
L1 prepares
deliver p1a L1 -> a2, a3
deliver p1b a2, a3 -> L1
deliver p2a L0 -> a2, a3
deliver p2b a2, a3 -> L0
deliver decision L0 -> R1
deliver response R1 -> C1
expect C1: results = {A: ok}
expect linearizable holds
C2 asks
deliver request C2 -> R2
deliver propose R2 -> L1
deliver p2a L1 -> a2, a3
deliver p2b a2, a3 -> L1
deliver decision L1 -> R2
deliver response R2 -> C2
expect C2: results = {B: none}
expect logs-agree broken
expect linearizable broken
```
";

#[test]
fn counting_every_reply_causes_a_stale_read() {
    let lesson = parse("t", STALE).unwrap_or_else(|error| panic!("{error}"));
    let errors: Vec<String> = examine(&lesson).1.iter().map(ToString::to_string).collect();
    assert!(errors.is_empty(), "{errors:#?}");
}

/// Three deliveries remain: the second acceptor's reply, the decision and the response. No shorter run exists.
#[test]
fn search_finds_the_shortest_run_to_the_stale_read() {
    const MISSING: usize = 3;
    let lesson = parse("t", STALE).unwrap_or_else(|error| panic!("{error}"));
    let events = run(&lesson).unwrap_or_else(|error| panic!("{error}")).events;
    let mut world = World::new(Rc::clone(&lesson.setup));
    for event in &events[..events.len() - MISSING] {
        world.apply(event).expect("the event is enabled");
    }
    let goal = Goal::Breaks(Property::Linearizable);
    let (outcome, _) = Finder::new(world, Bounds::default(), vec![goal.clone()]).run();
    let Outcome::Found(found, path) = outcome else { panic!("{outcome:?}") };
    assert_eq!((found, path.len()), (goal, MISSING), "{path:?}");
}
