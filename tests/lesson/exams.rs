//! Schedules from exams and papers, and the script commands and expectations that they need.

use crate::common::cases::case;
use crate::common::lessons::played;
use paxoscope::check::{Bounds, Finder, Goal, Outcome, Property, choosable};
use paxoscope::lesson::{parse, record, run};
use paxoscope::share::{Run, parse_file, parse_itf, parse_link, write_file, write_itf, write_link};
use paxoscope::sim::{Event, History};
use paxoscope::text::Terms;

const EXAMS: [&str; 8] = [
    "chosen-slot",
    "learn-by-asking",
    "local-read",
    "partition-client",
    "reboot",
    "servers-learn",
    "still-possible",
    "wipe-one",
];

const SYNOD: &str = "proposers: P wants x; Q wants y\nacceptors: A B C\nnumbers: plain";
const SERVERS: &str = "proposers: S1 wants x\nacceptors: S1 S2 S3";
const VOTE: &str =
    "P prepares; deliver every prepare; deliver every promise; P sends accept; deliver accept P -> A";

fn exam(name: &str) -> String {
    case(&format!("exams/{name}.md"))
}

fn play(source: &str) -> Result<History, String> {
    let lesson = parse("case", source).map_err(|error| error.to_string())?;
    let mut history = History::new(lesson.setup.clone());
    for event in run(&lesson).map_err(|error| error.to_string())?.events {
        history.act(&event).expect("the lesson has been played");
    }
    Ok(history)
}

/// Appends lines to an exam's script.
fn continued(name: &str, lines: &str) -> Result<History, String> {
    play(&format!("{}\n```run\n{lines}\n```\n", exam(name)))
}

fn script(settings: &str, lines: &str) -> Result<History, String> {
    play(&format!(
        "---\ntitle: T\n{settings}\n---\n```run\n{}\n```\n",
        lines.replace("; ", "\n").replace(" & ", "; ")
    ))
}

#[track_caller]
fn assert_fails(result: Result<History, String>, cause: &str) {
    let error = result.expect_err(cause);
    assert!(error.contains(cause), "{error}");
}

#[test]
fn every_exam_holds_and_survives_every_format() {
    for name in EXAMS {
        let history = play(&exam(name)).unwrap_or_else(|error| panic!("{name}: {error}"));
        let run = Run::of(&history, Terms::Standard, None);
        let events = |read: Run| (read.setup, read.events);
        assert_eq!(events(parse_link(&write_link(&run).unwrap()).unwrap()), events(run.clone()), "{name}");
        assert_eq!(events(parse_file(&write_file(&run)).unwrap()), events(run.clone()), "{name}");
        assert_eq!(events(parse_itf(&write_itf(&run)).unwrap()), events(run.clone()), "{name}");
        let recorded = play(&record("T", &history, Terms::Standard).unwrap()).unwrap();
        assert!(recorded.events().eq(history.events()), "{name}");
    }
}

#[test]
fn chosen_slot_compares_one_slot() {
    assert_fails(continued("chosen-slot", "expect chosen slot 2 = A"), "found chosen slot 2 = B");
    assert_fails(continued("chosen-slot", "expect chosen slot 2 = none"), "found chosen slot 2 = B");
    assert_fails(continued("chosen-slot", "expect chosen slot 3 = C"), "found chosen slot 3 = none");
    assert_fails(continued("chosen-slot", "expect chosen slot 0 = none"), "starts at slot 1");
    assert_fails(continued("chosen-slot", "expect chosen slot 2"), "chosen slot N = VALUE");
    assert_fails(script(SYNOD, "expect chosen slot 1 = none"), "has no log");
}

#[test]
fn possible_is_exact_in_single_decree_paxos() {
    let chosen = format!("{VOTE}; deliver accept P -> B");
    script(SYNOD, &format!("{VOTE}; expect possible: chosen = y; expect impossible: chosen = z")).unwrap();
    script(SYNOD, &format!("{chosen}; expect possible: chosen = x; expect impossible: chosen = y")).unwrap();
    assert_fails(script(SYNOD, &format!("{chosen}; expect possible: chosen = y")), "no continuation leads");
    assert_fails(script(SYNOD, &format!("{VOTE}; expect impossible: chosen = y")), "a continuation that");
    assert_fails(script(SYNOD, "expect possible: possible: chosen = x"), "nested");
}

#[test]
fn possible_searches_for_other_facts_but_never_claims_a_proof() {
    let chosen = format!("{VOTE}; deliver accept P -> B");
    let stubborn = format!("{SYNOD}\nadoption: own");
    script(&stubborn, &format!("{chosen}; expect possible: agreement broken")).unwrap();
    script(SYNOD, &format!("{chosen}; expect possible: C: accepted = (2, x) & Q: state = chosen")).unwrap();
    assert_fails(script(SYNOD, &format!("{chosen}; expect possible: agreement broken")), "random runs");
    assert_fails(script(SYNOD, &format!("{chosen}; expect impossible: agreement broken")), "can be proved");
    continued("chosen-slot", "expect possible: chosen slot 3 = C").unwrap();
    assert_fails(
        continued("chosen-slot", "expect possible: chosen slot 2 = C"),
        "no continuation leads there",
    );
}

#[test]
fn ballot_is_closed_once_it_cannot_get_a_quorum() {
    let overtaken = format!("{VOTE}; Q prepares; deliver prepare Q -> A, B; expect ballot 1 open");
    script(
        SYNOD,
        &format!("{overtaken}; deliver prepare Q -> C; expect ballot 1 closed; expect ballot 2 open"),
    )
    .unwrap();
    assert_fails(script(SYNOD, &format!("{overtaken}; expect ballot 1 closed")), "still may: 2");
}

#[test]
fn reboot_crashes_only_a_running_node() {
    let last = |lines: &str, count: usize| -> Vec<Event> {
        let events: Vec<Event> = played(SYNOD, lines).events().cloned().collect();
        events[events.len() - count..].to_vec()
    };
    assert_eq!(last("reboot A", 2), last("crash A; restart A", 2));
    assert_eq!(last("A reboots", 2), last("crash A; reboot A", 2));
    assert_fails(script(SYNOD, "restart A"), "the node is up");
}

#[test]
fn wiped_acceptor_lets_a_second_value_be_chosen() {
    let chosen = format!("{VOTE}; deliver accept P -> B");
    let finds_disagreement = |lines: &str| {
        let world = script(SYNOD, lines).unwrap().world().as_ref().clone();
        let goals = vec![Goal::Breaks(Property::Agreement)];
        matches!(Finder::new(world, Bounds::default(), goals).run().0, Outcome::Found(..))
    };
    let wiped = format!("{chosen}; wipe B; expect B: up; expect B: promised = none, accepted = none");
    assert!(finds_disagreement(&wiped));
    assert!(!finds_disagreement(&format!("{chosen}; reboot B")));
    assert_eq!(choosable(script(SYNOD, &wiped).unwrap().world()), None);
}

#[test]
fn wiped_leader_restarts_as_a_follower_and_a_wiped_replica_catches_up() {
    script("protocol: multi-paxos", "expect leaders = S1; wipe S1; expect leaders = none").unwrap();
    let lines = "wipe R1\nexpect R1: slot_out = 1\nexpect rule catch-up at R1";
    continued("chosen-slot", lines).unwrap();
}

#[test]
fn nodes_may_still_be_called_wipe_and_reboot() {
    script("proposers: wipe wants x; reboot wants y\nacceptors: A", "wipe prepares; reboot prepares")
        .unwrap();
}

#[test]
fn servers_learn_from_an_announcement_and_forget_it_in_a_crash() {
    continued("servers-learn", "expect S1: learned = x\nexpect S2: learned = x\nexpect S3: learned = none")
        .unwrap();
    continued("servers-learn", "expect learned-is-chosen holds\nreboot S2\nexpect S2: learned = none")
        .unwrap();
    assert_fails(script(SERVERS, "S1 prepares; S1 sends decided"), "This can't happen");
}

#[test]
fn server_without_a_value_can_only_adopt_one() {
    let asked = "S3 prepares; deliver every prepare; deliver every promise; S3 sends accept";
    assert_fails(script(SERVERS, asked), "no value");
    continued("learn-by-asking", "deliver every accepted\nexpect S3: learned = x\nexpect validity holds")
        .unwrap();
}

#[test]
fn reads_through_the_log_are_not_answered_locally() {
    assert_fails(play(&exam("local-read").replace("reads: local", "reads: log")), "no such message");
}

#[test]
fn partition_may_omit_clients_but_no_other_node() {
    let cluster = "protocol: pmmc\nclients: 2";
    let lines = "partition C1 R1 L0 a1 a2 | R2 L1 a3; C2 asks; expect in flight: request C2 -> R1, R2";
    let run = Run::of(&script(cluster, lines).unwrap(), Terms::Standard, None);
    assert_eq!(parse_link(&write_link(&run).unwrap()).unwrap().events, run.events);
    assert_fails(script(cluster, "partition C1 R1 L0 a1 a2 | R2 L1"), "exactly one");
    assert_fails(script(cluster, "partition C1 R1 L0 a1 a2 | C1 R2 L1 a3"), "exactly one");
}
