//! Paxos Made Moderately Complex recovers from random faults with any combination of harmless settings. Every client is
//! served once faults stop, even if an acceptor, a replica and all leaders but one stay down.

use crate::common::fault_profile::Rng;
use crate::common::pmmc::{cluster, holds, serve};
use crate::common::seeds;
use paxoscope::check::Property;
use paxoscope::protocol::{NodeId, Role, Value};
use paxoscope::sim::{Event, RandomSchedule, Schedule, World};

/// Picks a random option.
fn pick<'a>(rng: &mut Rng, options: &[&'a str]) -> &'a str {
    let index = rng.below(options.len() as u64);
    options[usize::try_from(index).expect("the value fits")]
}

/// Returns random settings. Leaders that retry at once can livelock, so that policy gets a single leader.
fn random_settings(common: &str, rng: &mut Rng) -> String {
    let drawn = [
        ("clients", ["1", "2", "3"].as_slice()),
        ("replicas", &["2", "3"]),
        ("acceptors", &["3", "3", "4", "5"]),
        ("window", &["1", "2", "5"]),
        ("accept", &["equal", "at-least"]),
        ("phase-1", &["once", "once", "every-slot"]),
        ("pvalues", &["all", "latest"]),
        ("first-slot", &["1", "0"]),
        ("requests", &["2", "4"]),
        ("keep-requests", &["no", "yes"]),
        ("keep-leader-proposals", &["no", "yes"]),
    ];
    let mut settings: Vec<String> = Vec::new();
    for (key, values) in drawn {
        settings.push(format!("{key}={}", pick(rng, values)));
    }
    let policy =
        pick(rng, &["office=at-once leaders=1", "office=ping leaders=3", "office=by-hand leaders=2"]);
    settings.extend([policy, common].map(str::to_owned));
    settings.join(" ")
}

fn advance(world: &mut World, schedule: &Schedule, steps: u32) {
    for _ in 0..steps {
        let Some(event) = schedule.next(world) else { return };
        world.apply(&event).expect("scheduled events are enabled");
    }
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

fn of(world: &World, role: Role) -> Vec<NodeId> {
    world.setup().with_role(role).collect()
}

/// Injects and repairs random faults, crashes some nodes permanently, and asserts that each client's next command is
/// served.
fn recover(common: &str, seeds: u64, to_crash: fn(&World, &mut Rng) -> Vec<NodeId>) {
    let first: u64 = common.bytes().map(u64::from).sum::<u64>() * 1_000_000;
    for seed in seeds::of(first..first + seeds) {
        let mut rng = Rng::new(seed);
        let settings = random_settings(common, &mut rng);
        let mut world = cluster(&settings);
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
            60 + u32::try_from(rng.below(150)).expect("the value fits"),
        );
        repair(&mut world);
        for node in to_crash(&world, &mut rng) {
            world.apply(&Event::Crash(node)).expect("the node is up");
        }
        for client in of(&world, Role::Client) {
            world.apply(&Event::Request(client, Value::new("late"))).expect("clients take requests");
        }
        let schedule = match rng.below(4) {
            0 => Schedule::InOrder,
            1 => Schedule::Synchronous,
            2 => Schedule::RoundRobin,
            _ => Schedule::Random(RandomSchedule::calm(seed)),
        };
        let context = format!("{settings}, seed {seed}, {schedule:?}, down: {:?}", world.down());
        assert!(serve(&mut world, &schedule, 15_000), "{context}");
        assert!(holds(Property::Linearizable, &world) && holds(Property::LogsAgree, &world), "{context}");
    }
}

fn no_nodes(_: &World, _: &mut Rng) -> Vec<NodeId> {
    Vec::new()
}

/// Picks an acceptor, a replica and all leaders but one.
fn tolerated_crashes(world: &World, rng: &mut Rng) -> Vec<NodeId> {
    let mut leaders = of(world, Role::Leader);
    leaders.remove(usize::try_from(rng.below(leaders.len() as u64)).expect("the value fits"));
    for role in [Role::Acceptor, Role::Replica] {
        let nodes = of(world, role);
        leaders.push(nodes[usize::try_from(rng.below(nodes.len() as u64)).expect("the value fits")]);
    }
    leaders
}

#[test]
fn clients_are_served_once_faults_stop() {
    recover("", 2_000, no_nodes);
    recover("keep-decisions=no", 1_000, no_nodes);
}

#[test]
fn clients_are_served_despite_permanent_crashes() {
    recover("", 2_000, tolerated_crashes);
}

#[test]
fn clients_are_served_with_garbage_collection() {
    recover("collect=yes", 1_000, no_nodes);
    recover("collect=yes", 1_000, tolerated_crashes);
}

#[test]
fn clients_are_served_with_reconfiguration() {
    let operations = "operations=Put%k%1;Reconfigure%2;Get%k;Append%k%2;Reconfigure%1";
    recover(&format!("configurations=2 {operations}"), 1_500, no_nodes);
    recover(&format!("configurations=2 collect=yes {operations}"), 1_000, no_nodes);
}
