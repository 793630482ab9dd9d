//! Exporting traces for other tools, and importing theirs.

use crate::common::runs::{line, linear_run, scheduled_events, tree};
use paxoscope::protocol::synod::{Config, Learning};
use paxoscope::protocol::{Act, NodeId, NodeSet, Setup, Value};
use paxoscope::share::{
    FileError, Run, STATES_MAX, TraceError, default_cluster, parse_file, parse_itf, write_events, write_file,
    write_itf, write_shiviz,
};
use paxoscope::sim::{Event, History, RandomSchedule, Schedule, World};
use paxoscope::text::Terms;
use std::collections::BTreeMap;
use std::rc::Rc;

fn usual() -> Config {
    default_cluster().apart().expect("a cluster with separate roles").clone()
}

fn storm(seed: u64, events: usize) -> Run {
    linear_run(usual(), Terms::Standard, &line(&Schedule::Random(RandomSchedule::stormy(seed)), events))
}

fn end(run: &Run) -> World {
    let history = run.history().expect("the run replays");
    World::clone(history.world())
}

#[test]
fn trace_round_trips() {
    for seed in 0..20 {
        let run = storm(seed, 60);
        let trace = write_itf(&run);
        // Apalache reads integers only in this form (its ADR-015).
        assert!(trace.replace(' ', "").contains("{\"#bigint\":\""));
        assert_eq!(parse_itf(&trace), Ok(run));
    }
    let history = tree(&Rc::new(default_cluster()), 3, 80);
    let line = Run::of_line(&history, Terms::Marshall, None);
    let back = parse_itf(&write_itf(&line)).expect("the output parses");
    assert_eq!((back.events, back.terms), (line.events, line.terms));
}

/// Without its list of events, a trace must lead to the same state, though possibly by other events.
#[test]
fn events_are_inferred_from_states() {
    let groups: Vec<NodeSet> =
        [[0, 2].as_slice(), &[1, 3, 4, 5]].map(|group| group.iter().map(|&id| NodeId(id)).collect()).to_vec();
    for seed in 0..20 {
        let mut run = storm(seed, 40);
        if seed % 2 == 0 {
            let mut events: Vec<Event> = run.events.into_iter().map(|(_, event)| event).collect();
            events.extend([
                Event::Partition(groups.clone()),
                Event::Heal,
                Event::Request(NodeId(1), Value::new("new")),
                Event::Act(NodeId(1), paxoscope::protocol::Act::Prepare { round: 1234 }),
            ]);
            let mut world = World::new(Rc::new(default_cluster()));
            events.retain(|event| world.apply(event).is_ok());
            run = linear_run(usual(), Terms::Standard, &events);
        }
        let text = write_itf(&run).replace("\"events\":", "\"others\":");
        let back = parse_itf(&text).expect("every state follows from the one before");
        assert_eq!(end(&back), end(&run), "seed {seed}");
    }
}

/// The trace is in Apalache's style: big integers, sets in another order, the cluster in a variable, and repeated
/// states.
#[test]
fn trace_from_another_tool_is_read() {
    let cluster = r##""cluster": {"protocol": "synod", "eager": false, "learners": [], "acceptors": ["x"],
        "proposers": [{"name": "A", "wants": "v", "first": {"#bigint": "7"}}]}"##;
    let state = |index: u32, promised: &str, down: &str| {
        format!("{{\"#meta\": {{\"index\": {index}}}, {cluster}, \"down\": {{\"#set\": [{down}]}},
            \"acceptors\": {{\"#map\": [[\"x\", {{\"accepted\": {{\"tag\": \"None\", \"value\": {{\"#tup\": []}}}},
            \"promised\": {promised}}}]]}}, \"in_flight\": {{\"#set\": []}} }}")
    };
    let none = "{\"value\": {\"#tup\": []}, \"tag\": \"None\"}";
    let trace = |states: &[String]| format!("{{\"vars\": [], \"states\": [{}]}}", states.join(","));
    let states = [
        state(0, none, ""),
        state(1, none, ""),
        state(2, none, "\"x\", \"x\""),
        state(3, none, "\"A\", \"x\""),
        state(4, none, "\"x\""),
    ];
    let run = parse_itf(&trace(&states)).expect("a valid trace");
    let events: Vec<Event> = run.events.into_iter().map(|(_, event)| event).collect();
    assert_eq!(events, [Event::Crash(NodeId(1)), Event::Crash(NodeId(0)), Event::Restart(NodeId(0))]);
    // No single event crashes two nodes.
    assert_eq!(parse_itf(&trace(&[states[0].clone(), states[3].clone()])), Err(TraceError::Unexplained(1)));
    assert_eq!(parse_itf(&trace(&states[2..])), Err(TraceError::Unexplained(0)));
}

#[test]
fn unreachable_state_is_reported_by_index() {
    let text = write_itf(&storm(1, 30));
    let lines: Vec<&str> = text.lines().collect();
    let state = |index: usize| lines.iter().position(|line| line.contains(&format!("{{\"index\":{index}}}")));
    let gone = state(12).expect("state 12");
    let without: Vec<&str> =
        lines.iter().enumerate().filter(|(at, _)| *at != gone).map(|(_, line)| *line).collect();
    assert_eq!(parse_itf(&without.join("\n")), Err(TraceError::Unexplained(12)));
    let bad = text.replacen("\"kind\":\"prepare\"", "\"kind\":\"prepared\"", 1);
    assert_eq!(parse_itf(&bad), Err(TraceError::Unexplained(1)));
}

#[test]
fn invalid_traces_get_specific_errors() {
    let text = write_itf(&storm(1, 5));
    let long = format!("{{\"states\": [{}0]}}", "0,".repeat(STATES_MAX));
    for (broken, is_expected) in [
        ("[".to_owned(), (|error| matches!(error, TraceError::NotJson(_))) as fn(&TraceError) -> bool),
        ("{}".to_owned(), |error| *error == TraceError::NotItf),
        (r#"{"states": []}"#.to_owned(), |error| *error == TraceError::NotItf),
        (long, |error| *error == TraceError::TooManyStates(STATES_MAX + 1)),
        (
            text.replace("\"cluster\"", "\"clutter\""),
            |error| matches!(error, TraceError::Cluster(FileError::Member { event: None, bad }) if bad.key == "cluster"),
        ),
        (text.replace("\"down\":", "\"d\":").replace("\"cut\":", "\"c\":"), |_| false),
    ] {
        match parse_itf(&broken) {
            // The remaining variables are enough to infer the events.
            Ok(run) => assert_eq!(run.events.len(), 5),
            Err(error) => {
                assert!(is_expected(&error), "{error:?}");
                let message = error.words();
                assert!(message.ends_with('.') && !message.contains("[problem"), "{message}");
            }
        }
    }
    for index in [0, 7] {
        for error in [TraceError::Unknown(index), TraceError::Unexplained(index), TraceError::TooHard(index)]
        {
            let message = error.words();
            assert!(message.ends_with('.') && !message.contains("[problem"), "{message}");
        }
    }
}

/// `ShiViz` requires pairs of lines, and vector clocks in which a node's own entry counts its events and the other
/// entries refer only to earlier events.
#[test]
fn shiviz_log_has_valid_vector_clocks() {
    let config = default_cluster().apart().expect("a cluster with separate roles").clone();
    let odd = Config { acceptors: ["a b", "a_b", "{c}"].map(str::to_owned).to_vec(), ..config };
    for config in [usual(), odd] {
        let setup = Rc::new(Setup::Synod(config.clone()));
        let events = scheduled_events(&setup, &Schedule::Random(RandomSchedule::stormy(9)), 80);
        let log = write_shiviz(&linear_run(config, Terms::Standard, &events));
        let lines: Vec<&str> = log.lines().collect();
        assert!(lines.len() > 60 && lines.len().is_multiple_of(2));
        let mut counts: BTreeMap<String, u64> = BTreeMap::new();
        for pair in lines.chunks(2) {
            let (host, clock) = pair[0].split_once(' ').expect("a host, a space, a clock");
            assert!(!host.is_empty() && !pair[1].is_empty() && !host.contains('{'));
            let clock: BTreeMap<String, u64> = serde_json::from_str(clock).expect("a clock is JSON");
            let own = counts.entry(host.to_owned()).or_default();
            *own += 1;
            assert_eq!(clock[host], *own);
            let has_happened =
                |(node, count): (&String, &u64)| counts.get(node).is_some_and(|known| known >= count);
            assert!(clock.iter().all(has_happened), "{}", pair[0]);
        }
    }
}

#[test]
fn shiviz_log_has_readable_entries() {
    let log = write_shiviz(&linear_run(usual(), Terms::Standard, &line(&Schedule::InOrder, 3)));
    assert!(log.starts_with("A {\"A\":1}\n"), "{log}");
    let lines: Vec<&str> = log.lines().collect();
    assert_eq!(lines[2], "A1 {\"A\":1,\"A1\":1}");
    assert!(lines[3].starts_with("prepare (1,A) ← A: "), "{}", lines[3]);
}

#[test]
fn exported_events_list_their_rules_and_messages() {
    let run = storm(4, 50);
    let json: serde_json::Value = serde_json::from_str(&write_events(&run)).expect("JSON");
    let events = json["events"].as_array().expect("a list");
    assert_eq!(events.len(), run.events.len());
    let history = run.history().expect("the run replays");
    for (event, &id) in events.iter().zip(&history.line()[1..]) {
        let step = history.moment(id).step.as_ref().expect("a step led here");
        let rules: Vec<&str> = step.rules.iter().map(|(_, rule)| rule.key()).collect();
        let written: Vec<&str> = event["rules"]
            .as_array()
            .expect("a list")
            .iter()
            .filter_map(|rule| rule["rule"].as_str())
            .collect();
        assert_eq!(written, rules);
        assert_eq!(event["sent"].as_array().map(Vec::len), Some(step.sent.len()));
        assert_eq!(event["received"].is_null(), step.consumed.is_none());
    }
    assert_eq!(events[0]["step"], 1);
}

#[test]
fn imported_trace_can_be_saved() {
    let run = parse_itf(&write_itf(&storm(2, 40))).expect("a valid trace");
    assert_eq!(parse_file(&write_file(&run)), Ok(run));
    let other = Config { learning: Learning::ViaProposer, learners: Vec::new(), ..usual() };
    let events = scheduled_events(&Rc::new(Setup::Synod(other.clone())), &Schedule::Duel, 30);
    let run = linear_run(other, Terms::Standard, &events);
    assert_eq!(parse_itf(&write_itf(&run)), Ok(run));
}

/// A file crafted to stall the worker: a set of 400,000 numbers to sort, in reverse order.
#[test]
fn trace_with_a_huge_set_is_refused_quickly() {
    let numbers: Vec<String> = (0..400_000).rev().map(|number: u32| number.to_string()).collect();
    let text = format!("{{\"states\": [{{\"x\": {{\"#set\": [{}]}}}}]}}", numbers.join(","));
    assert!(matches!(parse_itf(&text), Err(TraceError::Cluster(_))));
}

/// Traces written until 2026-12-20 have no types, and their messages vary in shape.
#[test]
fn old_traces_stay_readable() {
    for trace in [
        include_str!("early-traces/synod.itf.json"),
        include_str!("early-traces/two-phase-commit.itf.json"),
        include_str!("early-traces/attempt-2.itf.json"),
    ] {
        let run = parse_itf(trace).expect("a released trace");
        assert_eq!(
            run.events.len() + 1,
            trace.matches("\"index\":").count(),
            "one event between consecutive states"
        );
        let now = write_itf(&run);
        assert!(
            now.contains("varTypes") && !trace.contains("varTypes"),
            "only new traces declare their types"
        );
        assert_eq!(parse_itf(&now), Ok(run));
    }
}

/// A timeout and the same action taken manually lead to the same state. The `action` variable distinguishes them.
#[test]
fn action_variable_disambiguates_events() {
    let mut history = History::new(Rc::new(default_cluster()));
    let a = NodeId(0);
    history.act(&Event::Act(a, Act::Prepare { round: 1 })).expect("an enabled event");
    let timer = history.world().timers()[0].timer;
    history.act(&Event::Fire(a, timer)).expect("an enabled event");
    let line: Vec<Event> = history.events().cloned().collect();
    let run = linear_run(
        default_cluster().apart().expect("a cluster with separate roles").clone(),
        Terms::Standard,
        &line,
    );
    let trace: serde_json::Value = serde_json::from_str(&write_itf(&run)).expect("JSON");
    let mut trace = trace.as_object().expect("an object").clone();
    trace.remove("events").expect("an events member");
    let read = parse_itf(&serde_json::to_string(&trace).expect("JSON")).expect("a valid trace");
    assert_eq!(read.events.into_iter().map(|(_, event)| event).collect::<Vec<_>>(), line);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn every_lesson_trace_reopens_without_its_events() {
    let mut failures = Vec::new();
    for (slug, source) in paxoscope::lesson::lesson_sources() {
        let lesson = paxoscope::lesson::parse(slug, source).expect("valid");
        let mut history = History::new(Rc::clone(&lesson.setup));
        let mut has_clock = false;
        for event in &paxoscope::lesson::run(&lesson).expect("valid").events {
            history.act(event).expect("enabled");
            has_clock |= history.world().time().is_some();
        }
        let json = |run: &Run| write_itf(run).parse::<serde_json::Value>().expect("JSON");
        let mut trace = json(&Run::of_line(&history, lesson.terms, None));
        trace.as_object_mut().expect("an object").remove("events");
        // A step of the clock changes no node or message, so it cannot be recovered.
        let states = |mut trace: serde_json::Value| {
            let mut states = std::mem::take(trace["states"].as_array_mut().expect("a list"));
            if has_clock {
                for state in &mut states {
                    state
                        .as_object_mut()
                        .expect("an object")
                        .retain(|key, _| key != "#meta" && key != "action");
                    // Without its clock, a run may set the same timers in another order.
                    state["timers"]["#set"].as_array_mut().expect("a set").sort_by_key(ToString::to_string);
                }
                states.dedup();
            }
            states
        };
        let reopened = parse_itf(&trace.to_string());
        let expected = states(trace);
        match reopened {
            Ok(run) if states(json(&run)) == expected => {}
            other => failures.push((slug, other.err())),
        }
    }
    assert_eq!(failures, []);
}

#[test]
fn released_bank_trace_opens_without_its_events() {
    let run = parse_itf(include_str!("../cases/itf-no-events-bank.itf.json")).expect("a run");
    assert!(matches!(run.events[2].1, Event::Request(NodeId(1), _)));
}
