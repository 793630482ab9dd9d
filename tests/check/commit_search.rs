//! Exhaustive searches of small two-phase and three-phase commit clusters, and random runs of larger ones.

use crate::common::search::{Found, Move, search};
use paxoscope::check::{Property, Verdict, judge};
use paxoscope::protocol::{MessageKind, NodeId, NodeSet, Outcome, Setup};
use paxoscope::sim::{Event, RandomSchedule, World};
use std::ops::Range;
use std::rc::Rc;

const COORDINATOR: NodeId = NodeId(0);

fn start(protocol: &str, participants: &str) -> World {
    let mut setup = Setup::usual(protocol).expect("a protocol");
    setup.cluster_mut().set("participants", participants).expect("a valid setting");
    World::new(Rc::new(setup))
}

/// The faults that a search may inject.
#[derive(Clone, Debug, Hash)]
struct Faults {
    /// The number of crashes remaining.
    crashes: u32,
    /// The nodes that may crash.
    crashable: NodeSet,
    /// Whether crashed nodes may restart.
    may_restart: bool,
    /// Whether timeouts may be inaccurate. Otherwise they fire only after the coordinator has crashed.
    are_timeouts_wrong: bool,
}

/// No crashes, and therefore no timeouts.
fn no_faults() -> Faults {
    Faults { crashes: 0, crashable: NodeSet::default(), may_restart: false, are_timeouts_wrong: false }
}

/// The coordinator may crash permanently.
fn coordinator_crash() -> Faults {
    Faults { crashes: 1, crashable: [COORDINATOR].into_iter().collect(), ..no_faults() }
}

/// One of these nodes may crash and restart, and any timeout may be inaccurate.
fn all_faults(crashable: &[u8]) -> Faults {
    Faults {
        crashes: 1,
        crashable: crashable.iter().copied().map(NodeId).collect(),
        may_restart: true,
        are_timeouts_wrong: true,
    }
}

/// Returns the possible moves. A message may be delayed forever, which is equivalent to losing it. A node does not
/// repeat an inquiry while the last one or its replies are in flight, because that would only add duplicates.
fn moves(world: &World, faults: &Faults) -> Vec<Move<Faults>> {
    let is_asking = |node: NodeId| {
        world.in_flight().iter().any(|packet| match packet.message.kind() {
            MessageKind::Inquire => packet.from == node,
            MessageKind::State => packet.to == node,
            _ => false,
        })
    };
    let is_considered = |event: &Event| match event {
        Event::Fire(node, _) => {
            (faults.are_timeouts_wrong || world.is_down(COORDINATOR)) && !is_asking(*node)
        }
        _ => true,
    };
    let progress = world.progress().into_iter().filter(is_considered);
    let mut moves: Vec<Move<Faults>> = progress.map(|event| Move::step(event, faults.clone())).collect();
    if faults.crashes > 0 {
        let left = Faults { crashes: faults.crashes - 1, ..faults.clone() };
        let crashable = faults.crashable.iter().filter(|&node| !world.is_down(node));
        moves.extend(crashable.map(|node| Move::step(Event::Crash(node), left.clone())));
    }
    if faults.may_restart {
        moves.extend(world.down().iter().map(|node| Move::step(Event::Restart(node), faults.clone())));
    }
    moves
}

fn breaks(property: Property) -> impl Fn(&World) -> bool {
    move |world| !judge(property, world).holds()
}

fn is_unsafe(world: &World) -> bool {
    breaks(Property::SameDecision)(world) || breaks(Property::UnanimousCommit)(world)
}

fn explore(protocol: &str, participants: &str, faults: Faults, goal: impl Fn(&World) -> bool) -> Found {
    search(start(protocol, participants), faults, moves, goal)
}

fn length(found: &Found) -> Option<usize> {
    found.run.as_ref().map(|(steps, _)| *steps)
}

/// Asserts that the goal is unreachable, and returns the number of states.
#[track_caller]
fn exhausted(found: &Found) -> usize {
    assert_eq!(found.run, None);
    found.states
}

/// Participants with the same vote are symmetric, so only the first needs to crash.
#[test]
fn two_phase_commit_is_safe_if_the_coordinator_crashes() {
    assert_eq!(exhausted(&explore("two-phase-commit", "P1; P2", all_faults(&[0]), is_unsafe)), 55_310);
}

#[test]
fn two_phase_commit_is_safe_if_a_participant_crashes_in_ci() {
    assert_eq!(exhausted(&explore("two-phase-commit", "P1; P2", all_faults(&[1]), is_unsafe)), 185_571);
}

#[test]
fn two_phase_commit_is_safe_with_a_no_vote() {
    let no = |crashable| explore("two-phase-commit", "P1; P2 wants no", all_faults(crashable), is_unsafe);
    assert_eq!(exhausted(&no(&[0, 1, 2])), 10_376);
}

#[test]
fn two_phase_commit_blocks_when_the_coordinator_crashes() {
    let blocked = explore("two-phase-commit", "P1; P2", coordinator_crash(), breaks(Property::NonBlocking));
    let (steps, events) = blocked.run.expect("the protocol blocks");
    assert_eq!(steps, 7, "{events:?}");
    let mut world = start("two-phase-commit", "P1; P2");
    for event in &events {
        world.apply(event).expect("the event is enabled");
    }
    let (one, coordinator) =
        (|node| [NodeId(node)].into_iter().collect(), [COORDINATOR].into_iter().collect());
    let verdict = judge(Property::NonBlocking, &world);
    assert!(
        verdict == Verdict::WaitForDown(one(1), coordinator)
            || verdict == Verdict::WaitForDown(one(2), coordinator),
        "{verdict:?}"
    );
}

#[test]
fn two_phase_commit_does_not_block_without_crashes() {
    let faults = Faults { are_timeouts_wrong: true, ..no_faults() };
    let never = explore("two-phase-commit", "P1; P2", faults, breaks(Property::NonBlocking));
    assert_eq!(exhausted(&never), 14_967);
}

/// Matches the table for the deck's scenario: nine events, with timeouts only after the coordinator has crashed.
#[test]
fn three_phase_commit_disagrees_in_nine_events() {
    let is_split = breaks(Property::SameDecision);
    let split = explore("three-phase-commit", "P1; P2", coordinator_crash(), &is_split);
    assert_eq!(length(&split), Some(9), "{:?}", split.run);
    // With an inaccurate timeout, no crash is needed.
    let faults = Faults { are_timeouts_wrong: true, ..no_faults() };
    let wrong = explore("three-phase-commit", "P1; P2", faults, &is_split);
    assert_eq!(length(&wrong), Some(7), "{:?}", wrong.run);
}

#[test]
fn three_phase_commit_is_safe_with_accurate_timeouts() {
    let no_faults = explore("three-phase-commit", "P1; P2", no_faults(), breaks(Property::SameDecision));
    assert_eq!(exhausted(&no_faults), 22);
    // After the coordinator crashes, all of its messages arrive before any timeout fires.
    let patient = |world: &World, faults: &Faults| {
        let is_silent = world.in_flight().is_empty();
        let mut moves = moves(world, faults);
        moves.retain(|considered| is_silent || !matches!(considered.event, Event::Fire(..)));
        moves
    };
    let world = start("three-phase-commit", "P1; P2");
    let patient = search(world, coordinator_crash(), patient, breaks(Property::SameDecision));
    assert_eq!(exhausted(&patient), 56);
}

#[test]
fn three_phase_commit_does_not_block_when_the_coordinator_crashes() {
    let never = explore("three-phase-commit", "P1; P2", coordinator_crash(), breaks(Property::NonBlocking));
    assert_eq!(exhausted(&never), 135);
    let unanimous =
        explore("three-phase-commit", "P1; P2 wants no", all_faults(&[0]), breaks(Property::UnanimousCommit));
    assert_eq!(exhausted(&unanimous), 563);
}

/// A random schedule with every kind of fault and short timeouts.
fn faulty_schedule(seed: u64) -> RandomSchedule {
    RandomSchedule {
        crash: 40,
        restart: 150,
        crashed_max: 3,
        cut: 20,
        mend: 150,
        patience: 12,
        ..RandomSchedule::stormy(seed)
    }
}

fn play(protocol: &str, seed: u64, steps: usize) -> World {
    let participants = if seed.is_multiple_of(8) { "P1; P2; P3 wants no" } else { "P1; P2; P3" };
    let mut world = start(protocol, participants);
    let schedule = faulty_schedule(seed);
    for _ in 0..steps {
        let Some(event) = schedule.next(&world) else { break };
        world.apply(&event).expect("scheduled events are enabled");
    }
    world
}

/// Plays one run per seed. Returns the numbers of runs that end with a commit, an abort and a blocked node. Logged
/// decisions are permanent, so checking the final state is enough.
fn count_outcomes(seeds: Range<u64>) -> (usize, usize, usize) {
    let (mut commits, mut aborts, mut blocked) = (0, 0, 0);
    for seed in seeds {
        let world = play("two-phase-commit", seed, 30);
        assert!(!is_unsafe(&world), "seed {seed}: {:?}", world.ledger().decisions);
        let decided = |outcome| usize::from(world.ledger().deciders(outcome).next().is_some());
        commits += decided(Outcome::Commit);
        aborts += decided(Outcome::Abort);
        blocked += usize::from(breaks(Property::NonBlocking)(&world));
    }
    (commits, aborts, blocked)
}

#[test]
fn two_phase_commit_is_safe_in_random_runs() {
    assert_eq!(count_outcomes(0..50_000), (20_575, 29_269, 113));
}

#[test]
fn two_phase_commit_is_safe_in_more_random_runs() {
    assert_eq!(count_outcomes(50_000..100_000), (20_603, 29_270, 134));
}

#[test]
fn three_phase_commit_disagrees_in_a_random_run() {
    let is_split =
        |seed: &u64| !judge(Property::SameDecision, &play("three-phase-commit", *seed, 60)).holds();
    assert_eq!((0..1000).find(is_split), Some(5));
}
