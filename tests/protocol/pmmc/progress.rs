//! Liveness of Paxos Made Moderately Complex: clients are served if faults are temporary, a crashed leader is replaced,
//! and lagging replicas catch up.

use crate::common::fault_profile::Rng;
use crate::common::pmmc::{advance, cluster, holds, serve};
use crate::common::seeds;
use paxoscope::check::Property;
use paxoscope::protocol::{Act, NodeId, Role, Value};
use paxoscope::sim::{Event, RandomSchedule, Schedule, World};

const DETERMINISTIC: [Schedule; 3] = [Schedule::InOrder, Schedule::Synchronous, Schedule::RoundRobin];

fn of(world: &World, role: Role) -> Vec<NodeId> {
    world.setup().with_role(role).collect()
}

/// Returns the number of commands that each replica has executed.
fn lengths(world: &World) -> Vec<u32> {
    let length = |node: NodeId| world.node(node).executed().map_or(0, paxoscope::protocol::Sequence::len);
    of(world, Role::Replica).into_iter().map(length).collect()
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

/// Returns the fault-free schedules under which this election policy makes progress. Leaders that retry at once can
/// preempt each other forever under a deterministic schedule, so they get only random ones.
fn fault_free(policy: &str) -> Vec<Schedule> {
    let random = (0..20).map(|seed| Schedule::Random(RandomSchedule::calm(seed)));
    let deterministic = DETERMINISTIC.into_iter().filter(|_| policy != "at-once");
    deterministic.chain(random).collect()
}

#[test]
fn every_client_is_served_if_nothing_fails() {
    for policy in ["by-hand", "ping", "at-once"] {
        for settings in
            ["", "accept=at-least", "phase-1=every-slot", "collect=yes", "leaders=1 replicas=1", "window=1"]
        {
            for schedule in fault_free(policy) {
                let settings = format!("clients=3 requests=4 replicas=3 office={policy} {settings}");
                let mut world = cluster(&settings);
                assert!(
                    serve(&mut world, &schedule, 6_000),
                    "{settings} {schedule:?}: {:?}",
                    lengths(&world)
                );
                assert!(holds(Property::Linearizable, &world), "{settings} {schedule:?}");
            }
        }
    }
}

/// The crash is tried at many points in the run.
#[test]
fn crashed_leader_is_replaced() {
    for policy in ["by-hand", "ping", "at-once"] {
        for schedule in fault_free(policy) {
            for crash_at in (0..160).step_by(8) {
                let mut world = cluster(&format!("clients=2 requests=5 leaders=3 office={policy}"));
                advance(&mut world, &schedule, crash_at);
                let leader = world.leaders().iter().next().unwrap_or(of(&world, Role::Leader)[0]);
                world.apply(&Event::Crash(leader)).expect("the node is up");
                let context = format!("{policy} {schedule:?} {crash_at}");
                assert!(serve(&mut world, &schedule, 8_000), "{context}: {:?}", lengths(&world));
            }
        }
    }
}

/// After both nodes restart, every replica executes every command.
#[test]
fn clients_are_served_with_an_acceptor_and_a_replica_down() {
    for policy in ["by-hand", "ping", "at-once"] {
        for schedule in fault_free(policy) {
            for crash_at in (0..120).step_by(8) {
                let mut world = cluster(&format!("clients=2 requests=5 replicas=3 office={policy}"));
                advance(&mut world, &schedule, crash_at);
                for node in [of(&world, Role::Acceptor)[0], of(&world, Role::Replica)[0]] {
                    world.apply(&Event::Crash(node)).expect("the node is up");
                }
                let context = format!("{policy} {schedule:?} {crash_at}");
                assert!(serve(&mut world, &schedule, 8_000), "{context}: {:?}", lengths(&world));
                repair(&mut world);
                advance(&mut world, &schedule, 2_000);
                assert_eq!(lengths(&world), [10; 3], "{context}");
            }
        }
    }
}

/// Injects random faults, then stops them. Asserts that every client is served and that all replicas catch up.
fn recover(settings: &str, seeds: u64) {
    for seed in seeds::of(0..seeds) {
        let mut rng = Rng::new(seed);
        let mut world = cluster(settings);
        let faulty = RandomSchedule {
            loss: 150,
            cut: 20,
            mend: 60,
            crashed_max: 4,
            patience: 15,
            ..RandomSchedule::stormy(seed)
        };
        advance(
            &mut world,
            &Schedule::Random(faulty),
            80 + u32::try_from(rng.below(150)).expect("the value fits"),
        );
        repair(&mut world);
        let schedules = fault_free(if settings.contains("office=at-once") { "at-once" } else { "" });
        let schedule =
            schedules[usize::try_from(rng.below(schedules.len() as u64)).expect("the value fits")].clone();
        let context = format!("{settings}, seed {seed}, {schedule:?}");
        assert!(serve(&mut world, &schedule, 12_000), "{context}: {:?}", lengths(&world));
        // One more command lets lagging replicas detect that they are behind.
        let client = of(&world, Role::Client)[0];
        world.apply(&Event::Request(client, Value::new("late"))).expect("clients take requests");
        assert!(serve(&mut world, &schedule, 4_000), "{context}: late");
        advance(&mut world, &schedule, 2_000);
        let lengths = lengths(&world);
        assert!(lengths.iter().all(|&length| length == lengths[0]), "{context}: {lengths:?}");
    }
}

#[test]
fn clients_are_served_after_faults() {
    for policy in ["by-hand", "ping"] {
        for accept in ["equal", "at-least"] {
            recover(&format!("clients=2 requests=4 office={policy} accept={accept} replicas=3"), 250);
        }
    }
    recover("clients=2 requests=4 office=at-once leaders=2", 250);
}

#[test]
fn clients_are_served_after_faults_with_any_storage_setting() {
    for keeps in ["keep-decisions=no", "keep-requests=yes", "keep-leader-proposals=yes"] {
        recover(&format!("clients=2 requests=4 office=ping {keeps} replicas=3"), 250);
    }
    recover("clients=2 requests=4 phase-1=every-slot", 250);
    recover("clients=2 requests=4 phase-1=every-slot office=ping leaders=3", 250);
}

#[test]
fn clients_are_served_after_faults_with_reconfiguration() {
    let operations = "operations=Put%k%1;Reconfigure%2;Get%k;Append%k%2";
    for policy in ["by-hand", "ping"] {
        for window in [1, 2, 5] {
            recover(
                &format!(
                    "clients=2 requests=4 configurations=2 window={window} office={policy} {operations}"
                ),
                150,
            );
        }
    }
}

/// Progress must not depend on the speed of the leaders' timers.
#[test]
fn leaders_that_ping_each_other_do_not_deadlock() {
    for seed in 0..500 {
        let mut world = cluster("clients=1 requests=3 office=ping leaders=4 acceptors=5");
        let schedule = RandomSchedule { patience: 2, latency_max: 40, ..RandomSchedule::calm(seed) };
        assert!(serve(&mut world, &Schedule::Random(schedule), 20_000), "seed {seed}");
    }
}

/// The deck warns of this case: under a round-robin schedule, leaders that retry at once livelock, and leaders that
/// ping do not.
#[test]
fn leaders_that_retry_at_once_can_livelock() {
    let is_served = |policy: &str| {
        let settings = format!("clients=3 requests=4 replicas=3 office={policy} collect=yes");
        serve(&mut cluster(&settings), &Schedule::RoundRobin, 6_000)
    };
    assert_eq!([is_served("at-once"), is_served("ping")], [false, true]);
}

/// A leader that is started manually while another is active adopts the accepted pvalues and continues.
#[test]
fn manually_started_leader_takes_over() {
    for schedule in fault_free("by-hand") {
        let mut world = cluster("clients=2 requests=6");
        let second = of(&world, Role::Leader)[1];
        advance(&mut world, &schedule, 50);
        if let Some(&act) = world.acts(second).first() {
            assert!(matches!(act, Act::Prepare { .. }), "{act:?}");
            world.apply(&Event::Act(second, act)).expect("the event is enabled");
        }
        assert!(serve(&mut world, &schedule, 6_000), "{schedule:?}: {:?}", lengths(&world));
    }
}
