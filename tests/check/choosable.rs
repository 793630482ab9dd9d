//! `choosable` derives from the acceptors' state and the messages in flight exactly the values that an exhaustive
//! search can still choose.

use crate::common::oracles::choosable::{VALUES, is_relevant, reachable};
use paxoscope::check::{Prospect, choosable};
use paxoscope::protocol::synod::{Adoption, Config, Message};
use paxoscope::protocol::{self, Act, Member, NodeId, Numbering, Setup, Value};
use paxoscope::sim::{Event, World};
use std::rc::Rc;

/// A deterministic linear congruential generator with Knuth's constants.
struct Lcg(u64);

impl Lcg {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from((self.0 >> 33) % bound as u64).expect("the value fits")
    }
}

/// Returns the end of a random run with message loss and crashes, in which two proposers use at most two ballots each.
fn walk(config: &Config, seed: u64) -> World {
    let mut rng = Lcg(seed);
    let mut world = World::new(Rc::new(Setup::Synod(config.clone())));
    for _ in 0..4 + rng.below(40) {
        let weighed = world.enabled().into_iter().map(|event| (weight(&world, &event), event));
        let events: Vec<Event> = weighed.flat_map(|(weight, event)| vec![event; weight]).collect();
        if events.is_empty() {
            break;
        }
        let (next, _) = world.step(&events[rng.below(events.len())]).expect("the event is enabled");
        // Prefer states shortly before a value is chosen, which are the interesting cases.
        if next.ledger().chosen.is_empty() || !world.ledger().chosen.is_empty() || rng.below(12) == 0 {
            world = next;
        }
    }
    world
}

/// Returns an event's weight in a random walk. Deliveries and accepts are favoured, so that some runs choose a value.
fn weight(world: &World, event: &Event) -> usize {
    match event {
        Event::Act(node, Act::Prepare { round }) => usize::from(node.0 < 2 && *round <= 4),
        Event::Act(..) => 8,
        Event::Restart(_) => 3,
        Event::Crash(_) => usize::from(world.down().is_empty() && world.steps().is_multiple_of(4)),
        Event::Drop(_) => usize::from(world.steps().is_multiple_of(3)),
        Event::Deliver(id) if is_relevant(&world.packet(*id).expect("in flight").message) => 5,
        _ => 0,
    }
}

/// Compares `choosable` with the search in many states. Returns the numbers of open, bound and decided states.
fn compare(config: &Config, seeds: u64) -> [usize; 3] {
    let (mut counts, mut incomplete) = ([0; 3], 0);
    for seed in 0..seeds {
        let world = walk(config, seed);
        let answer = choosable(&world).expect("single-decree Paxos");
        let (found, is_complete) = reachable(&world);
        incomplete += u64::from(!is_complete);
        for value in VALUES {
            let is_allowed = answer.allows(&Value::new(value));
            assert!(
                is_allowed == found.contains(value) || is_allowed && !is_complete,
                "seed {seed}, {value}: {answer:#?}\n{world:#?}"
            );
        }
        let kind = match (world.ledger().chosen.is_empty(), answer.any.is_some()) {
            (false, _) => 2,
            (true, true) => 0,
            (true, false) => 1,
        };
        counts[kind] += 1;
    }
    assert!(incomplete * 4 <= seeds, "{incomplete} of {seeds} searches did not complete");
    counts
}

/// Three proposers, of which two are active, and three acceptors.
fn two() -> Config {
    Config::apart(3, 3, 0)
}

#[test]
fn choosable_matches_search_with_separate_roles_in_ci() {
    let counts = compare(&two(), 250);
    assert!(counts.iter().all(|&count| count >= 3), "open, bound and decided: {counts:?}");
}

#[test]
fn choosable_matches_search_with_plain_ballots_in_ci() {
    let counts = compare(&Config { numbering: Numbering::Plain, ..two() }, 250);
    assert!(counts.iter().all(|&count| count >= 2), "{counts:?}");
}

#[test]
fn choosable_matches_search_with_combined_roles_in_ci() {
    let members = Member::numbered('S', 3, &[Some("foo"), Some("bar"), None]);
    let counts = compare(&Config::servers(&members, Adoption::Highest), 120);
    assert!(counts.iter().all(|&count| count >= 2), "{counts:?}");
}

#[test]
fn choosable_matches_search_with_flexible_quorums() {
    for (promise, accept) in [(3, 1), (3, 2)] {
        let config = Config { promise_quorum: Some(promise), accept_quorum: Some(accept), ..two() };
        let counts = compare(&config, 40);
        assert!(counts[2] > 0, "{counts:?}");
    }
}

#[test]
fn choosable_matches_search_without_adoption() {
    compare(&Config { adoption: Adoption::Own, ..two() }, 20);
}

/// The analysis relies on these rules, so it gives no result without them.
#[test]
fn choosable_is_unavailable_if_a_rule_is_disabled() {
    for (key, option) in
        [("promises", "prepare-only"), ("waits", "no"), ("adoption", "first"), ("keep-promise", "no")]
    {
        let mut config = two();
        config.set_rule(key, option).expect("a valid option");
        assert_eq!(choosable(&World::new(Rc::new(Setup::Synod(config)))), None, "{key}");
    }
}

/// Plays a run in which A1 accepts foo, and the accepts to the other acceptors are lost.
fn one_accepts() -> World {
    let mut world = World::new(Rc::new(Setup::Synod(two())));
    let a = NodeId(0);
    world.apply(&Event::Act(a, Act::Prepare { round: 1 })).expect("the event is enabled");
    for _ in 0..2 {
        while let Some(packet) = world.in_flight().iter().find(|packet| is_relevant(&packet.message)) {
            let is_lost = matches!(packet.message, protocol::Message::Synod(Message::Accept(_)))
                && packet.to != NodeId(3);
            let event = if is_lost { Event::Drop(packet.id) } else { Event::Deliver(packet.id) };
            world.apply(&event).expect("the message is in flight");
        }
        let _ = world.apply(&Event::Act(a, Act::SendAccept));
    }
    world
}

#[test]
fn prospects_name_the_supporting_acceptors() {
    let world = one_accepts();
    let answer = choosable(&world).expect("single-decree Paxos");
    let [(foo, of_foo), (bar, of_bar)] = &answer.values[..] else { panic!("{answer:?}") };
    assert_eq!([foo.as_str(), bar.as_str()], ["foo", "bar"]);
    let Prospect::Adoptable { promises, open: None, .. } = of_foo else { panic!("{of_foo:?}") };
    assert_eq!(promises.len(), 3, "no acceptor has accepted a higher ballot");
    let Prospect::Free(free) = of_bar else { panic!("{of_bar:?}") };
    assert_eq!(free.iter().collect::<Vec<_>>(), [NodeId(4), NodeId(5)]);
}
