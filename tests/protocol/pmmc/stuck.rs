//! Regression tests in which Paxos Made Moderately Complex must make progress despite lost messages or state.

use crate::common::Run;
use crate::common::lessons::played;
use crate::common::pmmc::{advance, cluster, holds};
use paxoscope::check::{Property, judge};
use paxoscope::protocol::{Act, NodeId, Role, Value};
use paxoscope::sim::{Event, RandomSchedule, Schedule, World};

fn answered(world: &World) -> usize {
    world.ledger().calls.iter().filter(|call| call.answer.is_some()).count()
}

/// Acceptor a3 misses the ballot, and a1, which adopted it, crashes. A majority is still up.
#[test]
fn acceptor_that_missed_the_scout_can_replace_a_crashed_one() {
    for accept in ["equal", "at-least"] {
        for schedule in
            [Schedule::Synchronous, Schedule::RoundRobin, Schedule::Random(RandomSchedule::calm(1))]
        {
            for policy in ["by-hand", "ping", "at-once"] {
                let mut run = Run::with("pmmc", &[("accept", accept), ("office", policy), ("leaders", "1")]);
                if policy == "by-hand" {
                    run.play(&["L0 prepares 0"]);
                }
                run.play(&["drop L0>a3", "L0>a1", "L0>a2", "a1>L0", "a2>L0", "crash a1"]);
                advance(&mut run.world, &schedule, 4_000);
                assert_eq!(answered(&run.world), 3, "{accept} {policy} {schedule:?}");
            }
        }
    }
}

/// R2 executes a slot for which it never proposed, and then collects it. R2 must not use that slot for its next
/// proposal.
#[test]
fn replica_does_not_propose_for_a_collected_slot() {
    let mut run = Run::with("pmmc", &[("collect", "yes"), ("leaders", "1")]);
    run.play(&["C1 sends", "C1>R1", "drop C1>R2", "L0 prepares 0"]);
    advance(&mut run.world, &Schedule::InOrder, 0);
    while let Some(id) = run.world.in_flight().first().map(|packet| packet.id) {
        run.apply(&Event::Deliver(id)).expect("the message is in flight");
    }
    assert_eq!(answered(&run.world), 1);
    run.play(&["crash R1"]);
    advance(&mut run.world, &Schedule::Synchronous, 4_000);
    assert_eq!(answered(&run.world), 3);
}

/// A replica that keeps its proposals but loses its log no longer knows which configuration they belong to.
#[test]
fn proposals_from_before_a_crash_go_to_their_configuration() {
    let settings = "clients=2 requests=5 configurations=2 window=2 leaders=1 keep-requests=yes keep-decisions=no \
                    operations=Put%k%1;Reconfigure%2;Get%k;Append%k%2";
    let start = cluster(settings);
    for seed in 0..4_000 {
        let mut world = start.clone();
        let schedule = RandomSchedule {
            loss: 20,
            crash: 20,
            restart: 150,
            crashed_max: 1,
            patience: 15,
            ..RandomSchedule::calm(seed)
        };
        for _ in 0..300 {
            let Some(event) = schedule.next(&world) else { break };
            world.apply(&event).expect("scheduled events are enabled");
        }
        for property in [Property::SlotAgreement, Property::LogsAgree, Property::Linearizable] {
            assert!(holds(property, &world), "seed {seed}: {:?}", judge(property, &world));
        }
    }
}

/// The linearizability check includes commands given directly to a replica, even after all replicas lose their logs.
#[test]
fn direct_commands_count_towards_linearizability() {
    let mut world = cluster("requests=1 operations=Get%k1 keep-decisions=no");
    let of = |role: Role| world.setup().with_role(role).collect::<Vec<NodeId>>();
    let (replicas, client, leader) = (of(Role::Replica), of(Role::Client)[0], of(Role::Leader)[0]);
    let deliver_all = |world: &mut World| {
        while let Some(id) = world.in_flight().first().map(|packet| packet.id) {
            world.apply(&Event::Deliver(id)).expect("the message is in flight");
        }
    };
    world.apply(&Event::Act(leader, Act::Prepare { round: 0 })).expect("the event is enabled");
    world.apply(&Event::Request(replicas[0], Value::new("Put k1 v9"))).expect("the event is enabled");
    deliver_all(&mut world);
    world.apply(&Event::Act(client, Act::Ask)).expect("the event is enabled");
    deliver_all(&mut world);
    assert_eq!(answered(&world), 1);
    assert!(holds(Property::Linearizable, &world));
    for replica in replicas {
        world.apply(&Event::Crash(replica)).expect("the node is up");
    }
    assert!(holds(Property::Linearizable, &world), "{:?}", judge(Property::Linearizable, &world));
}

/// L0 is elected a second time. Rejections of late p2a messages from its first ballot must not count as acceptances of
/// its second.
#[test]
fn rejection_of_an_old_pvalue_does_not_accept_a_new_one() {
    for accept in ["equal", "at-least"] {
        let mut run = Run::with("pmmc", &[("clients", "2"), ("requests", "1"), ("accept", accept)]);
        run.play(&[
            "C1 sends",
            "C1>R1 request",
            "R1>L0 propose",
            "C2 sends",
            "C2>R2 request",
            "R2>L1 propose",
        ]);
        run.play(&["L0 prepares 0", "L0>a1 prepare", "L0>a2 prepare", "a1>L0 promise", "a2>L0 promise"]);
        run.play(&["L1 prepares 0", "L1>a1 prepare", "L1>a2 prepare", "L1>a3 prepare"]);
        // Only a3 rejects the pvalue now. L0's messages to a1 and a2 are still in flight.
        run.play(&["L0>a3 accept 0", "a3>L0 accepted", "L0 prepares 1"]);
        run.play(&["L0>a1 prepare 1", "L0>a2 prepare 1", "a1>L0 promise 1", "a2>L0 promise 1"]);
        run.play(&["L0>a1 accept 0", "L0>a2 accept 0"]);
        // The acceptors need not reply to the stale pvalues.
        for answer in ["a1>L0 accepted", "a2>L0 accepted"] {
            if run.count(answer) > 0 {
                run.play(&[answer]);
            }
        }
        assert_eq!(run.count("L0>R1 success"), 0, "{accept}: no acceptor has accepted anything");
        run.play(&["L0>a1 accept 1", "L0>a2 accept 1", "a1>L0 accepted", "a2>L0 accepted"]);
        assert_eq!(run.count("L0>R1 success"), 1, "{accept}");
    }
}

/// R1 remembers `slot_in` but not its log, so its window is closed. R2, which could send its state, is down.
#[test]
fn replica_that_keeps_only_its_requests_asks_for_forgotten_slots() {
    const CLUSTER: &str = "protocol: pmmc\nleaders: 1\nclients: 0\nwindow: 1\napplication: none\n\
                           keep-requests: yes\nkeep-decisions: no";
    const SCRIPT: &str = "L0 prepares; R1 wants A; deliver all until quiet; \
                          crash R2; reboot R1; R1 wants B; deliver all until quiet";
    for (rule, count) in [("", 2), ("\nforgotten-slots: ignored", 0)] {
        let history = played(&format!("{CLUSTER}{rule}"), SCRIPT);
        let world = history.world();
        let replica = world.setup().nodes().find(|&id| world.setup().name(id) == "R1").expect("R1");
        assert_eq!(world.node(replica).executed().expect("a replica").len(), count, "{rule}");
    }
}
