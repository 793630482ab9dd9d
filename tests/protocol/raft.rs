//! Raft: elections, replication, commitment, clients, and timers that count down.

use crate::common::cases::setup;
use crate::common::lessons::played;
use crate::common::seeds;
use paxoscope::check::{Property, judge, properties};
use paxoscope::protocol::{NodeId, Timer};
use paxoscope::sim::{Event, RandomSchedule, Schedule, World};
use std::rc::Rc;

const FRESH: &str = "protocol: raft\nclients: 0";
const LED: &str = "protocol: raft\nclients: 0\nbegins: first";
const WITH_CLIENT: &str = "protocol: raft\nbegins: first";

/// Makes a server time out, and delivers the votes.
fn elect(server: &str, voter: &str) -> String {
    format!(
        "fire election {server}; deliver RequestVote {server} -> {voter}; drop every RequestVote; \
         deliver vote {voter} -> {server}; drop every AppendEntries"
    )
}

#[test]
fn server_votes_once_per_term_even_after_a_restart() {
    let script =
        "fire election S1, S2; deliver RequestVote S1 -> S3; reboot S3; deliver RequestVote S2 -> S3";
    played(FRESH, &format!("{script}; expect rule raft-already-voted at S3; expect S3: votedFor = S1"));
    played(
        &format!("{FRESH}\nkeep-vote: no"),
        &format!("{script}; deliver every vote; expect leaders = S1, S2; expect election-safety broken"),
    );
}

#[test]
fn duplicated_vote_counts_once() {
    played(
        &format!("{FRESH}\nservers: 5"),
        "fire election S1; deliver RequestVote S1 -> S2; duplicate vote S2 -> S1; deliver every vote; \
         expect S1: state = candidate, votes = 2/3",
    );
}

#[test]
fn last_term_decides_a_vote_before_length() {
    let script = format!(
        "S1 wants x; S1 wants y; drop every AppendEntries; {}; S2 wants z; deliver AppendEntries S2 -> S3; \
         drop every AppendEntries; reboot S1; fire election S1; drop every RequestVote; fire election S1; \
         deliver RequestVote S1 -> S3",
        elect("S2", "S3")
    );
    played(
        LED,
        &format!("{script}; expect rule raft-older-log at S3; expect S3: currentTerm = 3, votedFor = none"),
    );
    played(
        &format!("{LED}\nvotes: longest-log"),
        &format!("{script}; deliver every vote; expect leader-completeness broken"),
    );
}

#[test]
fn late_call_deletes_nothing_without_a_conflict() {
    let script =
        "S1 wants x; S1 wants y; deliver 2nd AppendEntries S1 -> S2; deliver AppendEntries x S1 -> S2";
    played(LED, &format!("{script}; expect S2: log = 1 1"));
    played(&format!("{LED}\ntruncate: always"), &format!("{script}; expect S2: log = 1"));
}

#[test]
fn follower_commits_no_entry_beyond_the_call() {
    played(
        &format!("{LED}\nbatch: 1"),
        &format!(
            "S1 wants x; deliver every AppendEntries; deliver every success; S1 wants y; drop every AppendEntries; {}; \
             S2 wants z; deliver AppendEntries S2 -> S3; deliver success S3 -> S2; expect S2: commitIndex = 2; \
             drop every AppendEntries; {}; fire heartbeat S3; deliver AppendEntries S3 -> S1; \
             expect rule raft-other-entry at S1; expect S1: applied = [x], log = 1 1; deliver reject S1 -> S3; \
             deliver AppendEntries z S3 -> S1; expect S1: log = 1 2",
            elect("S2", "S3"),
            elect("S3", "S2")
        ),
    );
}

#[test]
fn entry_of_an_earlier_term_commits_only_with_a_new_one() {
    let script = format!(
        "S1 wants x; deliver AppendEntries S1 -> S2; drop every AppendEntries; drop every success; {}; \
         fire heartbeat S2; deliver AppendEntries S2 -> S1; deliver success S1 -> S2",
        elect("S2", "S3")
    );
    played(
        LED,
        &format!(
            "{script}; expect rule raft-wait-for-own-term at S2; expect S2: commitIndex = 0; S2 wants y; \
             deliver AppendEntries y S2 -> S1; deliver success S1 -> S2; expect S2: applied = [x, y]"
        ),
    );
    played(&format!("{LED}\ncommit: any-term"), &format!("{script}; expect S2: commitIndex = 1"));
}

#[test]
fn crash_keeps_only_the_persistent_state() {
    played(
        LED,
        "S1 wants x; deliver every AppendEntries; deliver every success; reboot S1; \
         expect S1: state = follower, currentTerm = 1, votedFor = S1, log = 1, commitIndex = 0, applied = []",
    );
}

#[test]
fn retried_command_is_applied_once() {
    played(
        WITH_CLIENT,
        &format!(
            "C1 asks; deliver every request; deliver every AppendEntries; drop every success; {}; fire retry C1; \
             deliver request C1 -> S2; expect S2: log = 1 2; deliver every AppendEntries; deliver every success; \
             expect S2: applied = [m1], commitIndex = 2; deliver reply S2 -> C1; expect C1: answered = m1",
            elect("S2", "S3")
        ),
    );
}

#[test]
fn follower_redirects_a_client() {
    played(
        WITH_CLIENT,
        "C1 asks; drop every request; fire retry C1; deliver request C1 -> S2; drop every request; \
         deliver redirect S2 -> C1; expect in flight: request C1 -> S1",
    );
}

#[test]
fn lost_disk_violates_the_other_properties() {
    let twice =
        format!("{}; S1 wants x; deliver AppendEntries S1 -> S2; wipe S1; wipe S3", elect("S1", "S3"));
    let again =
        format!("{twice}; drop every AppendEntries; drop every success; {}; S1 wants y", elect("S1", "S3"));
    played(
        FRESH,
        &format!(
            "{again}; expect log-matching broken; expect state-machine-safety holds; deliver every AppendEntries; \
             deliver every success; fire heartbeat S1; deliver every AppendEntries; expect state-machine-safety broken"
        ),
    );
}

/// No bug makes a leader lose entries, so the state is put together by hand.
#[test]
fn leader_that_loses_an_entry_violates_append_only() {
    let [before, after] = ["S1 wants x", "S1 wants x; S1 wants y"].map(|script| played(LED, script));
    assert!(judge(Property::LeaderAppendOnly, after.world()).holds());
    assert!(
        judge(Property::LeaderAppendOnly, &after.world().with_node_of(NodeId(0), before.world()))
            .is_violated()
    );
}

fn play(world: &mut World, schedule: &Schedule, steps: u32) -> Vec<Event> {
    let step = |_| {
        let event = schedule.next(world).expect("a timer is always set");
        world.apply(&event).expect("the event is enabled");
        event
    };
    (0..steps).map(step).collect()
}

fn cluster(settings: &str) -> World {
    World::new(Rc::new(setup(&format!("raft&{settings}"))))
}

fn elections(events: &[Event]) -> usize {
    events.iter().filter(|event| matches!(event, Event::Fire(_, Timer::Detector))).count()
}

/// The last two properties say that a server applies only what a majority has accepted, as in Multi-Paxos.
#[test]
fn stormy_runs_are_safe_and_then_finish() {
    for seed in seeds::of(0..140) {
        let mut world = cluster(&format!("servers={}&clients=2&batch={}", 1 + seed % 7, 1 + seed % 3));
        play(
            &mut world,
            &Schedule::Random(RandomSchedule { cut: 10, mend: 30, ..RandomSchedule::stormy(seed) }),
            500,
        );
        for event in world.down().iter().map(Event::Restart).chain([Event::Heal]) {
            world.apply(&event).ok();
        }
        play(&mut world, &Schedule::InOrder, 1_500);
        let more = [Property::SlotAgreement, Property::ExecutedIsChosen];
        for &property in properties(world.setup()).iter().chain(&more) {
            assert!(judge(property, &world).holds(), "seed {seed}: {property:?}");
        }
        assert!(
            world.ledger().all_chosen().map(|it| &it.value).collect::<paxoscope::protocol::Set<_>>().len()
                == 6,
            "seed {seed}"
        );
    }
}

#[test]
fn heartbeats_keep_a_leader_in_office() {
    for schedule in [Schedule::InOrder, Schedule::Synchronous, Schedule::RoundRobin] {
        let mut world = cluster("servers=5&begins=first");
        assert_eq!(elections(&play(&mut world, &schedule, 600)), 0, "{schedule:?}");
        assert_eq!(world.served(), 3);
    }
}

#[test]
fn random_timeouts_split_some_votes_and_end_every_split() {
    let rounds = |steps| {
        let mut world = cluster("clients=0&begins=first");
        play(&mut world, &Schedule::InOrder, steps);
        world.apply(&Event::Crash(NodeId(0))).unwrap();
        play(&mut world, &Schedule::InOrder, 100);
        world.node(world.leaders().iter().next().expect("a new leader")).promised().unwrap().round - 1
    };
    let splits = (0..100).filter(|&at| rounds(5 * at) > 1).count();
    assert!((10..50).contains(&splits), "{splits}");
}

#[test]
fn equal_timeouts_split_the_vote_forever() {
    let mut world = cluster("timeouts=equal");
    assert!(elections(&play(&mut world, &Schedule::InOrder, 500)) > 50);
    assert!(world.ledger().led.is_empty());
}
