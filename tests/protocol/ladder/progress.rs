//! Liveness on the ladder: every request is served if faults are temporary, lagging servers catch up, and the runs that
//! the deck calls stuck are stuck.

use crate::common::fault_profile::{FaultProfile, play};
use crate::common::rungs::{cluster, lengths, nodes, with_requests};
use paxoscope::protocol::ladder::Rung;
use paxoscope::protocol::{NodeId, Role, Timer, Value};
use paxoscope::sim::{Event, RandomSchedule, Schedule, World};

const DETERMINISTIC: [Schedule; 3] = [Schedule::InOrder, Schedule::Synchronous, Schedule::RoundRobin];

/// Runs a schedule for at most `steps` steps. Returns whether it finished.
fn advance(world: &mut World, schedule: &Schedule, steps: u32) -> bool {
    for _ in 0..steps {
        let Some(event) = schedule.next(world) else { return true };
        world.apply(&event).expect("scheduled events are enabled");
    }
    schedule.next(world).is_none()
}

/// Restarts every crashed node and heals every link.
fn repair(world: &mut World) {
    for node in world.down().iter() {
        world.apply(&Event::Restart(node)).expect("the node is down");
    }
    if !world.cuts().is_empty() {
        world.apply(&Event::Heal).expect("a link is cut");
    }
}

/// Submits one more request through the first client.
fn ask(world: &mut World, value: &str) {
    let client = nodes(world, Role::Client)[0];
    world.apply(&Event::Request(client, Value::new(value))).expect("clients take requests");
}

fn fire(world: &mut World, server: u8) {
    world.apply(&Event::Fire(NodeId(server), Timer::Detector)).expect("the failure detector is running");
}

/// The highest rung orders a single request, so clients with other requests wait forever.
#[test]
fn every_rung_serves_every_client_without_faults() {
    for (key, rung) in Rung::ALL {
        for schedule in DETERMINISTIC {
            let mut world = cluster(key, "clients=3 requests=20");
            let is_done = advance(&mut world, &schedule, 3_000);
            let all = if rung == Rung::Paxos { 1 } else { 60 };
            let lengths = lengths(&world);
            assert!(lengths.iter().all(|&length| length == all), "{key} {schedule:?}: {lengths:?}");
            assert_eq!(is_done, rung != Rung::Paxos, "{key} {schedule:?}");
            assert!(world.leaders().len() <= 1, "{key} {schedule:?}: a live leader is not suspected");
        }
    }
}

#[test]
fn multi_paxos_serves_every_client_after_the_leader_has_crashed() {
    for servers in ["servers=3", "servers=5"] {
        for schedule in DETERMINISTIC {
            for crash_at in (0..400).step_by(7) {
                let mut world = cluster("multi-paxos", &format!("{servers} clients=3 requests=20"));
                advance(&mut world, &schedule, crash_at);
                world.apply(&Event::Crash(NodeId(0))).expect("the node is up");
                advance(&mut world, &schedule, 3_000);
                let context = format!("{servers} {schedule:?} {crash_at}");
                assert!(lengths(&world)[1..].iter().all(|&length| length == 60), "{context}");
                assert_eq!(world.leaders().iter().collect::<Vec<_>>(), [NodeId(1)], "{context}");
                // The old leader catches up after it restarts.
                repair(&mut world);
                assert!(advance(&mut world, &schedule, 2_000), "{context}");
                assert!(
                    lengths(&world).iter().all(|&length| length == 60),
                    "{context}: {:?}",
                    lengths(&world)
                );
            }
        }
    }
}

/// A follower that crashes between accepting and executing receives no further messages until the next request.
#[test]
fn restarted_follower_catches_up_on_the_next_request() {
    for (rung, servers) in [
        ("leader-change", 3),
        ("all-to-all-learn", 5),
        ("await-commit", 5),
        ("multi-paxos", 3),
        ("multi-paxos", 5),
    ] {
        for crash_at in (0..120).step_by(5) {
            let mut world = cluster(rung, &format!("servers={servers} clients=3 requests=20"));
            advance(&mut world, &Schedule::Synchronous, crash_at);
            world.apply(&Event::Crash(NodeId(2))).expect("the node is up");
            advance(&mut world, &Schedule::Synchronous, 900);
            repair(&mut world);
            advance(&mut world, &Schedule::Synchronous, 4_000);
            ask(&mut world, "late");
            assert!(advance(&mut world, &Schedule::Synchronous, 1_000), "{rung} {crash_at}");
            assert!(
                lengths(&world).iter().all(|&length| length == 61),
                "{rung} {crash_at}: {:?}",
                lengths(&world)
            );
        }
    }
}

#[test]
fn partitioned_server_catches_up() {
    for schedule in DETERMINISTIC {
        let mut world = cluster("multi-paxos", "clients=3 requests=20");
        advance(&mut world, &schedule, 100);
        let group = |nodes: &[u8]| nodes.iter().copied().map(NodeId).collect();
        world.apply(&Event::Partition(vec![group(&[0]), group(&[1, 2])])).expect("two groups");
        // The failure detectors are accurate here, because the leader is unreachable.
        advance(&mut world, &schedule, 1_500);
        assert_eq!(lengths(&world)[1..], [60, 60], "{schedule:?}: the majority makes progress");
        assert!(lengths(&world)[0] < 10, "{schedule:?}: the isolated leader does not");
        repair(&mut world);
        assert!(advance(&mut world, &schedule, 2_000), "{schedule:?}");
        assert_eq!(lengths(&world), [60; 3], "{schedule:?}");
    }
}

#[test]
fn retransmission_recovers_from_loss() {
    for rung in ["retransmit", "retrans-accept", "wait-for-learn", "leader-change", "multi-paxos"] {
        for seed in 0..20 {
            let mut world = cluster(rung, "clients=3 requests=20");
            let lossy = RandomSchedule { loss: 200, duplication: 50, ..RandomSchedule::calm(seed) };
            for _ in 0..8_000 {
                let Some(event) = Schedule::Random(lossy.clone()).next(&world) else { break };
                // No server has failed, so stop before a failure detector fires.
                let is_false = matches!(event, Event::Fire(_, Timer::Detector));
                if is_false {
                    break;
                }
                world.apply(&event).expect("scheduled events are enabled");
            }
            advance(&mut world, &Schedule::Synchronous, 2_000);
            assert!(
                lengths(&world).iter().all(|&length| length == 60),
                "{rung} {seed}: {:?}",
                lengths(&world)
            );
        }
    }
}

/// Once faults stop, all clients are served and all servers have executed the same number of requests.
#[test]
fn multi_paxos_recovers_after_random_faults() {
    let faults = FaultProfile {
        lost: 80,
        duplicated: 40,
        crash: 25,
        crashes_max: 6,
        down_max: 2,
        restart: 50,
        detect: 40,
        cut: 25,
        ..FaultProfile::CALM
    };
    for (rung, settings) in [
        ("multi-paxos", "clients=3 requests=3"),
        ("multi-paxos", "servers=5 clients=3 requests=3"),
        ("await-commit", "clients=3 requests=3"),
        ("leader-change", "clients=3 requests=3"),
    ] {
        for seed in 0..1_000 {
            let mut world = cluster(rung, settings);
            play(&mut world, &faults, seed, 150, None);
            repair(&mut world);
            let context = || format!("{rung} {settings} {seed}");
            advance(&mut world, &Schedule::Synchronous, 2_000);
            ask(&mut world, "late");
            assert!(
                advance(&mut world, &Schedule::Synchronous, 1_000),
                "{}: {:?}",
                context(),
                lengths(&world)
            );
            assert!(
                lengths(&world).iter().all(|&length| length == 10),
                "{}: {:?}",
                context(),
                lengths(&world)
            );
        }
    }
}

/// Slide 17: a lost accept is never recovered, whether the follower discards or buffers later ones.
#[test]
fn lost_accept_stalls_a_follower_without_retransmission() {
    for rung in ["discard", "buffer"] {
        let mut world = with_requests(rung, "");
        let order = Schedule::Synchronous.next(&world).expect("the leader orders");
        world.apply(&order).expect("the event is enabled");
        let accept = world.in_flight()[0].id;
        world.apply(&Event::Drop(accept)).expect("the message is in flight");
        advance(&mut world, &Schedule::Synchronous, 500);
        assert_eq!(lengths(&world), [2, 0], "{rung}");
    }
}

/// Slide 60: with names, no other server can lead after the highest-ranked one has. With rounds, any server can.
#[test]
fn leadership_can_be_regained_with_rounds_but_not_names() {
    for (rung, leader) in [("leader-names", None), ("round-numbers", Some(NodeId(0)))] {
        let mut world = with_requests(rung, "");
        fire(&mut world, 2);
        advance(&mut world, &Schedule::Synchronous, 500);
        assert_eq!(world.leaders().iter().collect::<Vec<_>>(), [NodeId(2)], "{rung}");
        world.apply(&Event::Crash(NodeId(2))).expect("the node is up");
        ask(&mut world, "late");
        advance(&mut world, &Schedule::Synchronous, 500);
        assert_eq!(world.leaders().iter().next(), leader, "{rung}");
        assert_eq!(lengths(&world)[..2], if leader.is_some() { [3, 3] } else { [2, 2] }, "{rung}");
    }
}
