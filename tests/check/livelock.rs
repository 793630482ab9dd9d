//! The livelock search finds the duel as the shortest fair loop, and finds no loop with a single proposer.

use crate::common::fault_profile::Rng;
use app::loopless;
use paxoscope::check::{Bounds, Goal, Limit, Outcome, Search, SearchProgress, canonical_fingerprint};
use paxoscope::protocol::synod::Config;
use paxoscope::protocol::{Act, Link, Role, Setup};
use paxoscope::sim::{Event, World};
use std::collections::BTreeMap;
use std::rc::Rc;

fn world(proposers: usize, acceptors: usize, settings: &[(&str, &str)]) -> World {
    let mut setup = Setup::Synod(Config::apart(proposers, acceptors, 0));
    for (key, value) in settings {
        setup.cluster_mut().set(key, value).expect("a setting");
    }
    World::new(Rc::new(setup))
}

fn explore(world: &World, bounds: &str) -> (Outcome, SearchProgress) {
    let bounds = Bounds::parse(bounds).expect("bounds");
    Search::new(world.clone(), bounds, vec![Goal::Livelock(None)]).run()
}

/// Returns the index at which the loop begins, the run's events and the search's progress.
#[track_caller]
fn livelock(world: &World) -> (usize, Vec<Event>, SearchProgress) {
    match explore(world, "memory=2000 depth=1000") {
        (Outcome::Found(Goal::Livelock(Some(begin)), events), progress) => (begin as usize, events, progress),
        other => panic!("{other:?}"),
    }
}

/// Returns every state along a run, including the first.
fn states_along(start: &World, events: &[Event]) -> Vec<World> {
    let mut states_along = vec![start.clone()];
    for event in events {
        let (after, _) = states_along.last().expect("a state").step(event).expect("the event is enabled");
        states_along.push(after);
    }
    states_along
}

fn fingerprint(world: &World) -> u64 {
    canonical_fingerprint(world).expect("single-decree Paxos")
}

/// Asserts that nothing is chosen, that every message sent in the loop arrives within it, and that the loop restores
/// the state up to ballot renumbering. Also asserts that equivalent moves can repeat the loop.
#[track_caller]
fn assert_duel(start: &World, begin: usize, events: &[Event]) {
    let all = states_along(start, events);
    assert!(all.iter().all(|world| world.ledger().chosen.is_empty()));
    let (first, last) = (&all[begin], all.last().expect("a state"));
    assert!(first.in_flight().is_empty() && last.in_flight().is_empty());
    assert_eq!(fingerprint(first), fingerprint(last));
    let prepares = |node: u8| {
        let is_prepare =
            |event: &&Event| matches!(event, Event::Act(id, Act::Prepare { .. }) if id.0 == node);
        events[begin..].iter().filter(is_prepare).count()
    };
    assert_eq!([0, 1].map(prepares), [1, 1]);
    assert_repeats(start, begin, events);
}

/// Each proposer prepares once and sends its accepts once. With three acceptors, that takes 1 + 3 + 3 + 1 + 3 steps
/// each.
#[test]
fn duel_of_two_proposers_is_the_shortest_loop_in_ci() {
    let start = world(2, 3, &[]);
    let (begin, events, progress) = livelock(&start);
    assert_eq!((begin, events.len() - begin), (14, 22));
    assert_duel(&start, begin, &events);
    // The state space is finite although ballots grow without bound.
    assert_eq!((progress.states, progress.generated, progress.depth), (360_382, 1_074_370, 114));
}

#[test]
fn fewer_acceptors_give_a_shorter_loop() {
    for (acceptors, settings, expected) in [
        (1, &[][..], (6, 10)),
        // One acceptor can block a quorum of two, so B never reaches phase 2.
        (2, &[], (18, 13)),
        (2, &[("rejections", "answered")], (20, 15)),
        (2, &[("promise-quorum", "1")], (10, 16)),
    ] {
        let start = world(2, acceptors, settings);
        let (begin, events, _) = livelock(&start);
        assert_eq!((begin, events.len() - begin), expected, "{acceptors} {settings:?}");
        assert_duel(&start, begin, &events);
    }
}

/// A learner takes no part in the duel. It only adds one delivery for each acceptance.
#[test]
fn learner_only_adds_deliveries_to_the_loop() {
    let setup = Setup::Synod(Config::apart(2, 2, 1));
    let start = World::new(Rc::new(setup));
    let (begin, events, _) = livelock(&start);
    assert_eq!((begin, events.len() - begin), (19, 14));
    assert_duel(&start, begin, &events);
}

#[test]
fn single_proposer_has_no_livelock() {
    for settings in [&[][..], &[("rejections", "answered")], &[("promise-quorum", "3")]] {
        let (outcome, progress) = explore(&world(1, 3, settings), "");
        assert_eq!(outcome, Outcome::Complete, "{settings:?}");
        assert!(progress.states > 10);
    }
}

#[test]
fn search_that_hits_a_limit_is_inconclusive() {
    assert_eq!(explore(&world(2, 3, &[]), "depth=12").0, Outcome::Stopped(Limit::Depth));
    let split = split_vote("attempt-3");
    assert_eq!(explore(&split, "memory=1 depth=1000").0, Outcome::Stopped(Limit::Memory));
    // The states visited before the limit are still checked for loops.
    let (outcome, progress) = explore(&world(2, 3, &[]), "memory=1 depth=1000");
    assert!(matches!(outcome, Outcome::Found(..)) && progress.frontier > 0, "{outcome:?}");
}

/// States with equal fingerprints have successors with equal fingerprints.
#[test]
fn renumbering_ballots_preserves_successors() {
    let successors = |world: &World| {
        let mut fingerprints: Vec<u64> = world
            .progress()
            .iter()
            .filter(|event| !matches!(event, Event::Fire(..)))
            .map(|event| fingerprint(&world.step(event).expect("the event is enabled").0))
            .collect();
        fingerprints.sort_unstable();
        fingerprints.dedup();
        fingerprints
    };
    let mut compared = 0;
    for settings in [&[][..], &[("rejections", "answered")], &[("adoption", "first")]] {
        let mut known: BTreeMap<u64, (u32, Vec<u64>)> = BTreeMap::new();
        for seed in 0..120 {
            let mut rng = Rng::new(seed);
            let mut world = world(2, 2, settings);
            for _ in 0..120 {
                let mut events = world.progress();
                events.retain(|event| !matches!(event, Event::Fire(..)));
                let index = rng.below(events.len() as u64);
                let Some(event) = events.get(usize::try_from(index).expect("the value fits")) else { break };
                let (after, _) = world.step(event).expect("the event is enabled");
                if !after.ledger().chosen.is_empty() {
                    continue;
                }
                world = after;
                let highest = world.setup().proposers().filter_map(|id| world.node(id).last_ballot(id));
                let highest = highest.map(|ballot| ballot.round).max().unwrap_or(0);
                let (first_round, expected) =
                    known.entry(fingerprint(&world)).or_insert((highest, successors(&world)));
                if *first_round != highest {
                    assert_eq!(*expected, successors(&world), "{first_round} and {highest}");
                    compared += 1;
                }
            }
        }
    }
    assert!(compared > 200, "{compared}");
}

/// A protocol has canonical fingerprints if and only if it supports the livelock goal. Otherwise the page explains why
/// not.
#[test]
fn livelock_goal_needs_competing_proposers_without_clocks() {
    for text in ["livelock", "livelock 14"] {
        assert_eq!(Goal::parse(text).map(|goal| goal.write()).as_deref(), Some(text));
    }
    let mut without = Vec::new();
    for key in Setup::KEYS {
        let start = cluster(key, "");
        let fits = Goal::Livelock(None).fits(start.setup());
        assert_eq!(canonical_fingerprint(&start).is_some(), fits, "{key}");
        assert_eq!(loopless(start.setup()).is_none(), fits, "{key}");
        without.extend((!fits).then_some(key));
    }
    assert!(
        ["bank", "two-phase-commit", "election", "wait-for-learn-3"].iter().all(|key| without.contains(key))
    );
    assert!(
        !["attempt-1", "attempt-4", "pmmc", "leader-names", "paxos"].iter().any(|key| without.contains(key))
    );
}

/// Builds a protocol's default cluster with space-separated `key=value` settings.
fn cluster(key: &str, settings: &str) -> World {
    let mut setup = Setup::usual(key).expect("a known protocol");
    for (key, value) in settings.split_whitespace().filter_map(|setting| setting.split_once('=')) {
        setup.cluster_mut().set(key, value).expect("a setting");
    }
    World::new(Rc::new(setup))
}

/// Builds one of Helwer's attempts, in which every server wants a different value.
fn split_vote(key: &str) -> World {
    let mut setup = Setup::usual(key).expect("a known protocol");
    setup.cluster_mut().set("servers", "S1 wants a; S2 wants b; S3 wants c").expect("a setting");
    World::new(Rc::new(setup))
}

/// Asserts, for any protocol, that nothing is chosen, that the messages in flight at the start of the loop arrive
/// within it, and that the loop can be repeated.
#[track_caller]
fn assert_repeats(start: &World, begin: usize, events: &[Event]) {
    let all = states_along(start, events);
    assert!(all.iter().all(|world| world.ledger().all_chosen().next().is_none()));
    let (first, last) = (&all[begin], all.last().expect("a state"));
    assert_eq!(fingerprint(first), fingerprint(last));
    assert!(first.in_flight().iter().all(|packet| last.packet(packet.id).is_none()));
    let mut world = last.clone();
    for _ in 0..2 {
        for next in &all[begin + 1..] {
            let leads_there =
                |event: &Event| world.step(event).is_ok_and(|(to, _)| fingerprint(&to) == fingerprint(next));
            let event = world.progress().into_iter().find(leads_there).expect("the same move");
            world.apply(&event).expect("the event is enabled");
        }
    }
    assert!(world.ledger().all_chosen().next().is_none());
}

/// Returns the start and length of the shortest loop, if any, and asserts that the loop repeats.
#[track_caller]
fn shortest(start: &World) -> Option<(usize, usize)> {
    match explore(start, "memory=2000 depth=1000").0 {
        Outcome::Found(Goal::Livelock(Some(begin)), events) => {
            let begin = begin as usize;
            assert_repeats(start, begin, &events);
            Some((begin, events.len() - begin))
        }
        Outcome::Complete => None,
        other => panic!("{other:?}"),
    }
}

/// With one acceptor, a leader needs 5 steps to prepare, be adopted, propose and be rejected, while the other leader is
/// elected. A leader that retries at once saves a step. The deck warns of this case.
#[test]
fn leaders_duel_for_the_slots_of_a_log() {
    let expected = [
        ("acceptors=1", Some((12, 10))),
        ("acceptors=1 replicas=1", Some((9, 10))),
        ("acceptors=1 replicas=1 office=at-once", Some((8, 8))),
        ("acceptors=1 replicas=1 clients=2", Some((13, 14))),
        ("acceptors=1 replicas=1 clients=0", Some((8, 10))),
        ("acceptors=2 replicas=1", Some((12, 10))),
        ("", Some((17, 14))),
        ("acceptors=1 leaders=1", None),
    ];
    let found = expected.map(|(settings, _)| (settings, shortest(&cluster("pmmc", settings))));
    assert_eq!(found, expected);
}

/// On the ladder, servers keep preempting each other, because a failure detector may always be wrong. With names as
/// ballots, the ballots run out and the duel ends.
#[test]
fn ladder_servers_duel_unless_ballots_run_out() {
    let expected = [("paxos", Some((21, 13))), ("multi-paxos", Some((17, 13))), ("leader-names", None)];
    let found = expected.map(|(rung, _)| (rung, shortest(&cluster(rung, "clients=1"))));
    assert_eq!(found, expected);
}

/// Three servers that have each accepted their own value retry forever, sending three messages each time. If acceptors
/// accept every value, one server reaches a majority.
#[test]
fn split_vote_is_a_livelock_if_every_server_retries() {
    let expected = [("attempt-1", Some((27, 12))), ("attempt-2", None)];
    let found = expected.map(|(key, _)| (key, shortest(&split_vote(key))));
    assert_eq!(found, expected);
}

/// Two of three acceptors are a majority. Messages to the third are lost, and no proposer waits for it.
#[test]
fn proposers_duel_although_a_node_is_down() {
    for (mut start, down) in [
        (world(2, 3, &[]), Role::Acceptor),
        (cluster("pmmc", "replicas=1"), Role::Acceptor),
        (cluster("multi-paxos", "clients=1"), Role::Server),
    ] {
        let node = start.setup().with_role(down).next().expect("a node with the role");
        start.apply(&Event::Crash(node)).expect("the node is up");
        assert!(shortest(&start).is_some(), "{}", start.setup().key());
    }
}

/// An isolated proposer retries forever, but that is not a livelock, because its messages never arrive.
#[test]
fn isolated_proposer_is_not_a_livelock() {
    let mut start = world(1, 2, &[]);
    let proposer = start.setup().proposers().next().expect("a proposer");
    for acceptor in start.setup().with_role(Role::Acceptor).collect::<Vec<_>>() {
        start.apply(&Event::Cut(Link::new(proposer, acceptor))).expect("there is a link");
    }
    assert_eq!(shortest(&start), None);
}

#[test]
fn eager_proposers_duel_without_emptying_the_network() {
    let start = world(2, 1, &[("eager", "yes")]);
    let (begin, events, _) = livelock(&start);
    assert!(states_along(&start, &events).iter().all(|world| world.ledger().chosen.is_empty()));
    assert_repeats(&start, begin, &events);
    assert_eq!(explore(&world(1, 1, &[("eager", "yes")]), "depth=1000").0, Outcome::Complete);
}
