//! Timed runs: their results against figures worked out by hand, their errors, and their round trips.

use crate::common::cases::{case, setup};
use crate::common::fault_profile::Rng;
use crate::common::seeds;
use paxoscope::lesson::{parse, record, run};
use paxoscope::share::{Run, parse_file, parse_itf, parse_link, write_file, write_itf, write_link};
use paxoscope::sim::{ClockEvent, Event, History, NetworkPreset, Schedule, Time, Timing, World};
use paxoscope::text::Terms;
use std::rc::Rc;

pub(super) const ONE_PROPOSER: &str =
    "protocol: synod\nproposers: A wants foo\nacceptors: A1 A2 A3\nlearners: none";
pub(super) const DUEL: &str =
    "protocol: synod\nproposers: A wants foo; B wants bar\nacceptors: A1 A2 A3\nlearners: none";
pub(super) const RAFT: &str = "protocol: raft\nservers: 3\nclients: 0";

/// Plays a script. Returns its history, or the message of its first error.
pub(super) fn play(cluster: &str, timing: &str, script: &str) -> Result<History, String> {
    let source = format!("---\ntitle: T\n{cluster}\n{timing}\n---\n## P\n```run\n{script}\n```\n");
    let lesson = parse("test", &source).map_err(|error| error.to_string())?;
    let mut history = History::new(Rc::clone(&lesson.setup));
    for event in &run(&lesson).map_err(|error| error.to_string())?.events {
        history.act(event).expect("the event is enabled");
    }
    Ok(history)
}

#[track_caller]
pub(super) fn end_time(cluster: &str, timing: &str, script: &str) -> Time {
    let history = play(cluster, timing, script).unwrap_or_else(|error| panic!("{error}"));
    history.world().time().expect("time is on")
}

#[test]
fn lone_proposer_knows_the_decision_after_four_delays() {
    for delay in [1, 10, 37] {
        let timing = format!("delays: {delay}\ntimeouts: 1000\nstarts: 0");
        assert_eq!(end_time(ONE_PROPOSER, &timing, "wait until any chosen"), Time::ms(3 * delay));
        assert_eq!(end_time(ONE_PROPOSER, &timing, "wait until A: state = chosen"), Time::ms(4 * delay));
    }
}

#[test]
fn stable_leader_knows_the_decision_after_two_delays() {
    for (protocol, field) in [("textbook-multi-paxos", "executed"), ("raft", "applied")] {
        for delay in [1, 10, 37] {
            let cluster = format!("protocol: {protocol}\nservers: 5\nclients: 0\nbegins: first");
            let script = format!("S1 wants x\nwait until S1: {field} = [x]");
            assert_eq!(end_time(&cluster, &format!("delays: {delay}"), &script), Time::ms(2 * delay));
        }
    }
}

#[test]
fn proposers_in_step_never_choose_until_they_back_off() {
    const TIMING: &str = "delays: 10\ntimeouts: 30\nstarts: 0; B 15";
    assert_eq!(end_time(DUEL, TIMING, "wait 3 s\nexpect chosen = none"), Time::ms(3000));
    for policy in ["random", "exponential"] {
        let timing = format!("{TIMING}\nretry: {policy}");
        assert!(end_time(DUEL, &timing, "wait until any chosen") < Time::ms(3000));
    }
}

#[test]
fn exam_elections_end_as_their_keys_say() {
    for (name, elected_at) in [("first-wins", Some(260)), ("rival-wins", Some(230)), ("split-vote", None)] {
        let source = case(&format!("time/{name}.md"));
        let check = |source: &str| run(&parse(name, source).expect("a lesson")).map(|it| it.expectations);
        assert_eq!(check(&source), Ok(1), "{name}");
        if let Some(time) = elected_at {
            let until = |time| format!("wait until any leader\nexpect time = {time} ms");
            assert_eq!(check(&source.replace("wait 320 ms", &until(time))), Ok(2), "{name}");
            assert!(check(&source.replace("wait 320 ms", &until(time + 1))).is_err(), "{name}");
        }
    }
}

#[test]
fn ties_go_to_crashes_then_messages_then_timeouts() {
    // S1's request reaches S2 at 110 ms.
    for (timing, expected) in [
        ("timeouts: 900; S1 100; S2 110", "S2: votedFor = S1"),
        ("timeouts: 900; S1 100; S2 109.9", "S2: votedFor = S2"),
        ("timeouts: 900; S1 100\ncrashes: S2 110", "S2: currentTerm = 0"),
        // Of two candidates with the same timeout, the first in the list sends first.
        ("timeouts: 900; S2 100; S1 100", "S3: votedFor = S1"),
    ] {
        end_time(RAFT, &format!("delays: 10\n{timing}"), &format!("wait 115 ms\nexpect {expected}"));
    }
}

#[test]
fn heartbeats_keep_a_leader_only_if_they_are_in_time() {
    let cluster = format!("{RAFT}\nbegins: first");
    for (timing, expected) in [
        ("heartbeat: 80", "S2: currentTerm = 1"),
        ("heartbeat: 120", "S2: currentTerm = 2"),
        ("heartbeat: 80\nloss: 100%", "S2: state = candidate"),
    ] {
        let timing = format!("delays: 10\ntimeouts: 400; S2 100\n{timing}");
        end_time(&cluster, &timing, &format!("wait 190 ms\nexpect {expected}"));
    }
}

#[test]
fn seed_decides_every_range() {
    let elected_at = |seed| {
        end_time(RAFT, &format!("delays: 5..15\ntimeouts: 150..300\nseed: {seed}"), "wait until any leader")
    };
    let times = [1, 2, 3].map(elected_at);
    assert_eq!(times, [1, 2, 3].map(elected_at));
    // A lesson that names a seed must keep its run.
    assert_eq!(times, [2851, 1681, 2057].map(Time));
}

#[test]
fn bad_settings_name_their_cause() {
    for (timing, cause) in [
        ("delays: 0", "time of zero"),
        ("delays: 10; S1-S2 0..5", "time of zero"),
        ("timeouts: 0", "time of zero"),
        ("delays: 10\nheartbeat: 0", "time of zero"),
        ("delays: -5", "negative"),
        ("delays: 10; S1-S2 -5", "negative"),
        ("timeouts: 300..150", "reversed"),
        ("delays: 99999999999999999999999", "too long"),
        ("timeouts: 150..3600001", "too long"),
        ("delays: 0.01", "too fine"),
        ("delays: fast", "not a time"),
        ("delays: 10\nstarts: 0...30", "not a time"),
        ("delays: 5. ..30", "not a time"),
        ("timeouts: 1.500..3.000", "two ways"),
        ("timeouts: 150; S2 1.000 ms", "two ways"),
        ("delays: 10; S1->S2 5; S1->S2 6", "second time"),
        ("delays: 10; S1<-S2 5", "not a link"),
        ("delays: 10; S1-S9 5", "not a link"),
        ("delays: 10; S1-S1 5", "not a link"),
        ("delays: 10; S1-S2 5; S2-S1 6", "second time"),
        ("timeouts: 150; S9 160", "no node"),
        ("delays: 10\nloss: 101%", "not a loss rate"),
        ("delays: 10\nloss: 0.5", "not a loss rate"),
        ("delays: 10\nretry: never", "not a retry policy"),
        ("delays: 10\ncrashes: 100", "names no node"),
    ] {
        let error = play(RAFT, timing, "crash S1").err().unwrap_or_default();
        assert!(error.contains(cause), "{timing}: {error}");
    }
}

#[test]
fn bad_waits_name_their_cause() {
    for (cluster, timing, script, cause) in [
        (RAFT, "", "wait 10 ms", "time is off"),
        ("protocol: two-phase-commit", "delays: 10", "wait 10 ms", "no timed runs"),
        (RAFT, "", "at 5 ms crash S1", "time is off"),
        (RAFT, "delays: 10", "at 5 ms", "a time and one move"),
        (RAFT, "delays: 10", "at 5 ms crash S1\nat 4 ms crash S2", "already shows 5 ms"),
        (RAFT, "delays: 10", "wait until any leader; time <= 100 ms", "has run out"),
        (RAFT, "delays: 3600 s", "wait 3600 s", "messages in flight"),
        (ONE_PROPOSER, "delays: 10\nstarts: 0", "wait until chosen = bar", "foo"),
        (RAFT, "delays: 10", "wait 0 ms", "time of zero"),
        (RAFT, "delays: 10", "wait -1 ms", "negative"),
        (RAFT, "delays: 10", "wait 4000 s", "too long"),
        (RAFT, "delays: 10", "wait 3000 s", "exceeds the limit"),
        (ONE_PROPOSER, "delays: 10", "wait until any chosen", "never end"),
    ] {
        let error = play(cluster, timing, script).err().unwrap_or_default();
        assert!(error.contains(cause), "{script}: {error}");
    }
}

/// Whether a tenth of a millisecond can pass before an event is due.
fn is_later(due: &Event, world: &World) -> bool {
    let mut after = world.clone();
    after.apply(due).expect("the event is enabled");
    after.time() > world.time().map(|now| now + Time(1))
}

/// A timed run with occasional pauses, and events that are chosen as if by hand.
pub(crate) fn disturbed_run(cluster: &str, seed: u64) -> History {
    let setup = Rc::new(setup(cluster));
    let mut rng = Rng::new(seed);
    let timing = Timing::usual(&setup).on(NetworkPreset::Lossy, &setup).with_seed(seed);
    let mut history = History::new(setup);
    history.act(&Event::Clock(ClockEvent::Set(Rc::new(timing)))).expect("the cluster can be timed");
    for _ in 0..60 {
        let by_hand = history.world().enabled();
        let index = usize::try_from(rng.below(by_hand.len() as u64)).expect("the index fits");
        let event = match (rng.below(16), Schedule::InOrder.next(history.world())) {
            (0, Some(due)) if is_later(&due, history.world()) => Event::Clock(ClockEvent::Wait(Time(1))),
            (1, _) | (_, None) => history.world().by_hand(by_hand[index].clone()),
            (2, Some(due)) => history.world().by_hand(due),
            (_, Some(due)) => due,
        };
        let before = history.world().time();
        history.act(&event).expect("the event is enabled");
        assert!(history.world().time() >= before, "{cluster}, seed {seed}: time runs backwards");
    }
    history
}

#[test]
fn timed_runs_survive_links_files_traces_and_recording() {
    for cluster in ["synod", "textbook-multi-paxos", "raft"] {
        for seed in seeds::of(0..12) {
            let history = disturbed_run(cluster, seed);
            let shared = Run::of_line(&history, Terms::Standard, None);
            let link = parse_link(&write_link(&shared).expect("the run fits")).expect("a link");
            let file = parse_file(&write_file(&shared)).expect("a run file");
            let trace = parse_itf(&write_itf(&shared)).expect("a trace");
            for reopened in [link, file, trace] {
                assert_eq!(reopened.history().expect("a run").world(), history.world(), "{cluster} {seed}");
            }
            let source = record("T", &history, Terms::Standard).expect("every step has a line");
            let replayed = run(&parse("recorded", &source).expect("a lesson")).expect("the lesson passes");
            assert!(replayed.events.iter().eq(history.events()), "{cluster} {seed}\n{source}");
        }
    }
}
