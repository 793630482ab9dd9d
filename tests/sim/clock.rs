//! Moves by hand, timelines and changes of settings in timed runs.

use super::timed::{DUEL, ONE_PROPOSER, RAFT, end_time, play};
use crate::common::source::files;
use paxoscope::lesson::{parse, run};
use paxoscope::share::{Run, parse_file, parse_link, write_file, write_link};
use paxoscope::sim::Time;
use paxoscope::text::Terms;

const LED: &str = "protocol: raft\nclients: 0\nbegins: first";

/// Plays a script under today's clock only. Its last line rules out the reading as a stored lesson.
#[track_caller]
fn holds(cluster: &str, timing: &str, script: &str) {
    end_time(cluster, timing, &format!("{script}\nset time: off\nset time: on\nat 0 ms set time: on"));
}

#[test]
fn lessons_about_the_clock_hold() {
    let cases = files(&["tests/cases/clock"], &[".md"]);
    assert!(cases.len() >= 19);
    for file in cases {
        let result = parse("case", &file.text).and_then(|lesson| run(&lesson));
        assert_eq!(result.err(), None, "{}", file.path);
    }
}

#[test]
fn move_by_hand_happens_now_even_if_it_is_due_next() {
    for (cluster, timing, script) in [
        (ONE_PROPOSER, "starts: 50", "A prepares"),
        (ONE_PROPOSER, "", "A prepares\ndeliver every prepare\ndeliver every promise"),
        (ONE_PROPOSER, "loss: 100%", "A prepares to A3\ndrop every prepare"),
        (RAFT, "crashes: S1 50", "crash S1"),
        (RAFT, "timeouts: 150", "fire every election"),
    ] {
        assert_eq!(end_time(cluster, &format!("delays: 10\n{timing}"), script), Time::ZERO, "{script}");
    }
}

#[test]
fn stored_lesson_keeps_the_times_of_the_first_clock() {
    for (script, time) in
        [("fire election S1", 1500), ("set delays: S1-S3 200\nwait until time > 1 ms\ncrash S2, S3", 1500)]
    {
        let script = format!("{script}\nexpect time = {} ms", Time(time));
        assert_eq!(end_time(RAFT, "delays: 10\ntimeouts: 150", &script), Time(time));
    }
}

/// These links from the first release with a clock all end at 300 ms.
#[test]
fn stored_links_keep_their_times() {
    for (run, link) in [
        (
            "a silent new leader",
            "1sMluYwTEXTBOOKbMULTIbPAXOSkwRZAhqaU9mEmBEGINSnppwJwbHTD0dDELAYSnTT8wljSZBghyiaU6acmswQkNUKMKlCxYiSSUfRYA",
        ),
        (
            "a planned crash that did not happen",
            "135znZ9EAVOTBFkCGppT2YSYEQYg1KeikIpJ9MPRMJEBIcRKdNVN1pyYTAMh0KOqFHVCjqhRg",
        ),
        ("a move that advanced the clock", "1jQ-DaEQBU-QHoimQYIcomlOmnZzMAoWCxZIg"),
        (
            "a local read through the log",
            "1tqZoYkTEXTBOOKbMULTIbPAXOSkyIgAaU9LOCAL64eoOfSjsroQNdArUgZQN0KHJGahkKHQodChg",
        ),
    ] {
        let history = parse_link(&format!("#/run/{link}")).expect(run).history().expect(run);
        assert_eq!(history.world().time(), Some(Time::ms(300)), "{run}");
    }
}

#[test]
fn timeline_gives_messages_times_before_and_after_their_delay() {
    let script = "at 1 ms A prepares
        at 3 ms deliver prepare A -> A1
        at 25 ms crash A3
        expect A2: promised = none
        at 40 ms deliver prepare A -> A2
        at 45 ms deliver accept A -> A1
        expect chosen = none
        at 0.06 s deliver every accept
        expect chosen = foo";
    assert_eq!(end_time(ONE_PROPOSER, "delays: 10", script), Time::ms(60));
    holds(ONE_PROPOSER, "delays: 10", "A prepares\nat 10 deliver prepare A -> A3, A1\nexpect time = 10");
    holds(ONE_PROPOSER, "delays: 10", "A prepares\nat 10ms drop every prepare\nexpect A1: promised = none");
}

#[test]
fn timeline_places_crashes_and_losses() {
    for line in ["at 10 ms reboot A1", "at 20 ms crash A3\nat 30 ms drop prepare A -> A1\ndrop every accept"]
    {
        holds(
            ONE_PROPOSER,
            "delays: 10; A->A2 15",
            &format!("A prepares\n{line}\nexpect A1: promised = none"),
        );
    }
    let fourth_heartbeat = "at 405 ms drop AppendEntries S1 -> S2\nexpect on time = yes";
    holds(LED, "timeouts: 900\nheartbeat: 100", fourth_heartbeat);
}

#[test]
fn timeline_line_affects_only_its_own_heartbeat() {
    let textbook = "protocol: textbook-multi-paxos\nclients: 0";
    let timing = "delays: 10\ntimeouts: 150\nheartbeat: 100";
    for line in [
        "at 305 ms drop heartbeat S1 -> S2",
        "at 335 ms drop heartbeat S1 -> S2",
        "at 345 ms deliver heartbeat S1 -> S2",
        "at 345 ms deliver every heartbeat",
        "at 245 ms deliver heartbeat S1 -> S3\nat 305 ms drop heartbeat S1 -> S2\nat 340 ms deliver heartbeat S1 -> S3",
    ] {
        holds(textbook, timing, &format!("{line}\nexpect leaders = S1\nexpect S2: promised = 1"));
    }
    let two_drops = "at 230 ms drop AppendEntries S1 -> S2\nat 230 ms drop AppendEntries S1 -> S3";
    holds(
        "protocol: raft\nclients: 0\nbegins: first",
        "delays: 10",
        &format!("{two_drops}\nexpect leaders = S1"),
    );
}

#[test]
fn timeline_delays_a_message_past_its_own_retransmission() {
    for time in [245, 255, 265, 290] {
        let script = format!(
            "at 200 ms S1 wants x\nat {time} ms deliver AppendEntries 1 x S1 -> S2\nexpect time = {time}"
        );
        holds(LED, "delays: 10\nheartbeat: 50\ntimeouts: 900", &script);
    }
}

#[test]
fn timeline_gives_two_lines_on_one_link_a_message_each() {
    let textbook = "protocol: textbook-multi-paxos\nclients: 0";
    for first in ["at 330 ms deliver", "at 305 ms drop"] {
        let script =
            format!("{first} heartbeat S1 -> S2\nat 340 ms deliver heartbeat S1 -> S2\nexpect in flight: 0");
        holds(textbook, "delays: 10\ntimeouts: 350\nheartbeat: 100", &script);
    }
}

#[test]
fn timeline_line_means_the_latest_of_several_retries() {
    let script = "at 0 ms crash A2; at 0 ms crash A3; at 1 ms A prepares
        at 90 ms deliver prepare A -> A1
        expect A1: promised = (2,A)";
    holds(ONE_PROPOSER, "delays: 10\ntimeouts: 50", &script.replace("; ", "\n"));
}

#[test]
fn pmmc_client_retries_only_its_pending_request() {
    let retry = |text| play("protocol: pmmc", "", &format!("C1 wants foo\nC1 retries {text}")).err();
    assert_eq!(retry("foo"), None);
    assert!(retry("bar").is_some_and(|error| error.contains("no earlier request")));
}

#[test]
fn setting_one_link_or_node_keeps_the_others() {
    for (before, change, after) in [
        ("delays: 50; A-A1 5", "delays: A->A2 7", "delays = 50; A-A1 5; A->A2 7"),
        ("delays: 50; A->A1 5", "delays: A1-A 7", "delays = 50; A-A1 7"),
        ("delays: 50; A-A1 5", "delays: 20", "delays = 20"),
        ("timeouts: 70; A 30", "timeouts: B 40", "timeouts = 70; A 30; B 40"),
        ("delays: 1\nstarts: 5", "starts: B 20", "starts = 5; B 20"),
        ("delays: 1\nstarts: 5", "starts: none; B 20", "starts = B 20"),
        ("delays: 1\ncrashes: A1 9", "crashes: A2 20", "crashes = A1 9; A2 20"),
    ] {
        holds(DUEL, before, &format!("set {change}\nexpect {after}"));
        holds(DUEL, before, &format!("set time: off\nset {change}\nexpect {after}"));
    }
}

#[test]
fn planned_crash_happens_exactly_once() {
    for (crashes, script) in [
        ("S2 100", "reboot S2\nwait until S2: down\nexpect time = 100"),
        ("S2 100", "wait 100\nrestart S2\nset delays: 5\nwait 200\nexpect S2: up"),
        ("S2 100", "crash S2\nwait 150\nrestart S2\nwait 50\nexpect S2: up"),
        ("leader 100", "fire election S3\nwait 100\nexpect S3: down\nwait 2 s\nexpect any leader"),
    ] {
        holds(LED, &format!("delays: 10\ncrashes: {crashes}"), script);
    }
    holds(RAFT, "timeouts: 900; S2 100\ncrashes: leader 5", "wait until S2: down\nexpect time = 120");
}

#[test]
fn wait_for_a_time_ends_at_that_time() {
    for condition in ["time = 33", "time >= 33", "time > 32.9", "any leader; time >= 33"] {
        assert_eq!(end_time(LED, "delays: 10", &format!("wait until {condition}")), Time::ms(33));
    }
    assert_eq!(end_time(ONE_PROPOSER, "delays: 10", "wait until time = 33"), Time::ms(33));
}

#[test]
fn new_leader_stays_if_a_round_trip_is_below_the_timeout() {
    for delay in [40, 55, 70] {
        let cluster = "protocol: textbook-multi-paxos\nservers: 5\nclients: 0\nbegins: nobody";
        let script = "S1 prepares\nwait 2 s\nexpect S5: promised = 1\nexpect on time = yes";
        holds(cluster, &format!("delays: {delay}\ntimeouts: 150"), script);
    }
}

#[test]
fn retry_at_another_server_is_the_same_request_and_can_be_stored() {
    for (protocol, field) in [("raft", "applied"), ("textbook-multi-paxos", "executed")] {
        let cluster = format!("protocol: {protocol}\nclients: 1\nbegins: first");
        let retry = |issuer, text| {
            let script = format!(
                "{issuer} wants Deposit $50\nwait 100\ncrash S1\nwait until leaders = S2\nS2 retries {text}\nwait 99
                expect S2: {field} = [Deposit $50]"
            );
            play(&cluster, "timeouts: 300; S2 150", &script)
        };
        for issuer in ["S1", "C1"] {
            let history = retry(issuer, "Deposit $50").expect("the retry matches");
            let stored = Run::of_line(&history, Terms::Standard, None);
            assert_eq!(parse_link(&write_link(&stored).expect("a link")).as_ref(), Ok(&stored));
            assert_eq!(parse_file(&write_file(&stored)), Ok(stored));
            assert!(retry(issuer, "Deposit $5").is_err_and(|error| error.contains("no earlier request")));
        }
    }
}

#[test]
fn typed_operations_have_results_without_a_list() {
    let cluster = "protocol: textbook-multi-paxos";
    holds(cluster, "delays: 10", "C1 wants Deposit $5\nwait 99\nexpect C1: results = {Deposit $5: $105}");
    let local = "C1 wants Get k\nwait 20\nexpect C1: results = {Get k: none}";
    holds(cluster, "reads: local\ndelays: 10", local);
}
