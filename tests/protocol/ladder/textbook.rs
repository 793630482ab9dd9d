//! Textbook Multi-Paxos: no-ops, the commit index, catching up, retries and reconfiguration.

use crate::common::cases::{case, setup};
use crate::common::lessons::played;
use paxoscope::check::{Goal, judge, properties};
use paxoscope::lesson::{parse, run};
use paxoscope::sim::{RandomSchedule, Schedule, World};
use std::rc::Rc;

const DIRECT: &str = "protocol: textbook-multi-paxos\nclients: 0";

/// S1's x stays with S1 alone, while S2 gets y chosen for the same slot.
const LOST_VOTE: &str = "S1 wants x; S1 proposes x; drop every accept; S2 wants y; S2 prepares to S3; \
    deliver every prepare; deliver every promise; S2 proposes y; drop accept S2 -> S1; deliver every accept; \
    deliver every accepted; fire heartbeat S2";

/// The change is executed in slot 1 by S1 alone, and takes effect in slot 2.
const CHANGE: &str = "S1 wants reconfig; S1 proposes reconfig; drop accept S1 -> S3; deliver every accept; \
    deliver every accepted; S1 executes reconfig";
const FIVE: &str = "protocol: textbook-multi-paxos\nclients: 0\nservers: 5\nnew-servers: 2\nwindow: 1";

#[test]
fn gap_is_filled_only_with_no_ops() {
    let released = case("verdicts/gap-never-filled.md");
    let ending = released.find("S2 resends y").expect("the new leader's first step");
    run(&parse("gap", &released).unwrap()).expect("the released rung keeps its meaning");
    let script = "S2 resends no-op\nS2 resends y\ndeliver every accept\ndeliver every accepted\n\
        S2 executes no-op\nS2 executes y\nexpect S2: executed = [y]\nexpect validity holds\n```\n";
    for protocol in ["multi-paxos\nno-ops: yes", "textbook-multi-paxos"] {
        let source = released[..ending].replace("multi-paxos", protocol) + script;
        run(&parse("gap", &source).unwrap()).unwrap_or_else(|error| panic!("{protocol}: {error}"));
    }
}

#[test]
fn commit_index_travels_on_the_next_accept() {
    played(
        DIRECT,
        "S1 wants x; S1 wants y; S1 proposes x; deliver every accept; deliver every accepted; \
         expect cannot: S2 executes x; S1 proposes y; deliver accept S1 -> S2; expect rule mark-chosen at S2; \
         S2 executes x; expect cannot: S2 executes y; expect cannot: S3 executes x; expect messages = 7",
    );
}

#[test]
fn commit_index_stops_at_the_first_open_slot() {
    played(
        DIRECT,
        "S1 wants x; S1 wants y; S1 proposes x; S1 proposes y; deliver accept x S1 -> S2; deliver accept y S1 -> S2; \
         deliver accepted y S2 -> S1; fire heartbeat S1; deliver every heartbeat; expect S2: learned = {}",
    );
}

#[test]
fn follower_asks_for_a_slot_that_it_accepted_in_another_ballot() {
    played(
        DIRECT,
        &format!(
            "{LOST_VOTE}; deliver heartbeat S2 -> S1; expect rule doubt-vote at S1; expect cannot: S1 executes x; \
             deliver inquire S1 -> S2; deliver commit slot 1 S2 -> S1; S1 executes y; \
             expect S1: accepted = {{1:(2,y)}}; expect executed-is-chosen holds"
        ),
    );
}

#[test]
fn follower_that_skips_the_ballot_check_executes_a_command_that_lost() {
    played(
        &format!("{DIRECT}\ncommit: any-ballot"),
        &format!("{LOST_VOTE}; deliver heartbeat S2 -> S1; S1 executes x; expect executed-is-chosen broken"),
    );
}

/// Otherwise its commit index would cover its own losing proposal, which its followers would then mark as chosen.
#[test]
fn leader_steps_down_when_it_learns_a_choice_of_a_higher_ballot() {
    played(
        &format!("{DIRECT}\nservers: 5"),
        "S1 wants x; S1 proposes x; deliver accept S1 -> S3, S4; drop every accept; deliver every accepted; \
         fire heartbeat S1; deliver heartbeat S1 -> S2; drop every heartbeat; hold inquire S2 -> S1; \
         S2 prepares to S3, S4; deliver every prepare; deliver every promise; expect leaders = S1, S2; \
         S5 prepares to S1, S3; deliver every prepare; deliver every promise; S5 proposes x; drop accept S5 -> S2; \
         deliver every accept; deliver every accepted; S1 executes x; \
         release inquire S2 -> S1; deliver inquire S2 -> S1; deliver every commit; expect leaders = S5",
    );
}

#[test]
fn retried_request_is_answered_without_a_second_execution() {
    let script = "C1 asks; deliver every request; S1 proposes m1; deliver every accept; deliver every accepted; \
        S1 executes m1; S1 replies m1; drop every reply; fire retry C1; deliver request C1 -> S1";
    played(
        "protocol: textbook-multi-paxos",
        &format!(
            "{script}; expect cannot: S1 proposes m1; S1 replies m1; deliver every reply; expect C1: results = {{m1: ok}}"
        ),
    );
    played(
        "protocol: textbook-multi-paxos\nduplicates: executed",
        &format!(
            "{script}; S1 proposes m1; deliver every accept; deliver every accepted; S1 executes m1; expect executed-once broken"
        ),
    );
}

#[test]
fn new_server_leads_only_after_it_has_fetched_the_old_slots() {
    played(
        FIVE,
        &format!(
            "{CHANGE}; expect leaders = none; expect cannot: S4 prepares 4; deliver heartbeat S1 -> S4; \
             drop every heartbeat; deliver every inquire; deliver every commit; S4 executes reconfig; \
             S4 wants x; S4 prepares; expect no prepare S4 -> S1, S2; deliver prepare S4 -> S5; \
             deliver every promise; S4 proposes x; deliver accept S4 -> S5; expect chosen slot 2 = x"
        ),
    );
}

#[test]
fn no_ops_fill_the_rest_of_the_window() {
    played(
        &FIVE.replace("window: 1", "window: 2"),
        &format!(
            "{CHANGE}; S1 proposes no-op; deliver every accept; deliver every accepted; S1 executes no-op; expect leaders = none"
        ),
    );
}

#[test]
fn leader_stays_within_the_window() {
    played(FIVE, "S1 wants x; S1 wants y; S1 proposes x; expect cannot: S1 proposes y");
}

#[test]
fn log_is_stuck_if_the_old_servers_retire_before_anyone_has_fetched_it() {
    let waiting = format!("{CHANGE}; drop every heartbeat; S3 wants x");
    let is_stuck = |script: String| Goal::Stuck.is_reached(played(FIVE, &script).world());
    assert!(is_stuck(format!("{waiting}; crash S1, S2")));
    assert!(!is_stuck(format!(
        "{waiting}; fire detector S4; deliver every inquire; deliver every commit; S4 executes reconfig; crash S1, S2"
    )));
}

#[test]
fn every_request_is_served_under_faults() {
    for (seed, settings) in (0..12)
        .zip(["servers=5", "servers=5&promise-quorum=4&accept-quorum=2", "begins=nobody"].iter().cycle())
    {
        let query = format!("textbook-multi-paxos&requests=4&operations=Put k 1;Append k 2;Get k&{settings}");
        let mut world = World::new(Rc::new(setup(&query)));
        for _ in 0..600 {
            let event = RandomSchedule::stormy(seed).next(&world).expect("a timer is always set");
            world.apply(&event).unwrap();
        }
        for node in world.down().iter() {
            world.apply(&paxoscope::sim::Event::Restart(node)).unwrap();
        }
        let rest =
            std::iter::from_fn(|| world.apply(&Schedule::InOrder.next(&world)?).ok()).take(2_000).count();
        assert!(rest < 2_000, "seed {seed}: the run without faults ends");
        for node in world.setup().nodes() {
            assert!(world.node(node).executed().is_none_or(|it| it.len() == 8), "seed {seed}");
        }
        assert!(properties(world.setup()).iter().all(|&it| judge(it, &world).holds()), "seed {seed}");
    }
}
