//! Links, lesson addresses, seeds and run files. Each line of `runs.jsonl` has the arguments of `export`, then the
//! cursor, the number of events and a CRC-32 of those events and the messages they sent.

use paxoscope::lesson::{self, library, start_library};
use paxoscope::share::{Run, parse_cluster, write_events};
use paxoscope::sim::{History, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use serde_json::{Value, json};
use std::path::Path;
use std::rc::Rc;
use tools::read_run;

#[test]
fn released_runs_replay_unchanged() {
    let cases: Vec<&str> = include_str!("runs.jsonl").lines().collect();
    assert_eq!(cases.len(), 303);
    for case in cases {
        let (arguments, expected): (Vec<String>, (usize, usize, u32)) =
            serde_json::from_str(case).expect(case);
        let history = load(&arguments);
        let trace = write_events(&Run::of_line(&history, Terms::Standard, None));
        let trace: Value = serde_json::from_str(&trace).expect("JSON");
        let events = trace["events"].as_array().expect("events");
        let facts: Vec<Value> = events.iter().take(expected.1).map(facts).collect();
        let checksum = crc32fast::hash(json!(facts).to_string().replace(',', ", ").as_bytes());
        assert_eq!((history.position(), facts.len(), checksum), expected, "{arguments:?}");
    }
}

fn facts(event: &Value) -> Value {
    let sent = event["sent"].as_array().expect("messages").iter();
    let sent: Value = sent.map(|message| json!([message["kind"], message["from"], message["to"]])).collect();
    json!([event["event"], event["at"], sent])
}

fn load(arguments: &[String]) -> History {
    let option = |name: &str| {
        arguments.windows(2).find(|pair| pair[0] == name).map(|pair| pair[1].parse().expect("a number"))
    };
    let source = &arguments[0];
    let text = match source.split_once(':') {
        Some(("lesson", address)) => return lesson_at(address),
        Some(("sandbox", query)) => return sandbox(query, option("--seed"), option("--steps").unwrap_or(40)),
        _ if source.starts_with('#') => source.clone(),
        _ => std::fs::read_to_string(Path::new("compat").join(source)).expect(source),
    };
    read_run(&text).expect(source).history().expect(source)
}

fn lesson_at(address: &str) -> History {
    let (slug, stop) = address.split_once(':').unwrap_or((address, ""));
    let (lessons, starts) = (library(), start_library());
    let lesson = lessons.iter().chain(&*starts).find(|lesson| lesson.slug == slug).expect(slug);
    let run = lesson::run(lesson).expect(slug);
    let mut history = History::new(Rc::clone(&lesson.setup));
    for event in &run.events {
        history.act(event).expect(slug);
    }
    history.seek(run.stops[stop.parse().unwrap_or(run.stops.len() - 1)].events);
    history
}

fn sandbox(query: &str, seed: Option<u64>, steps: u64) -> History {
    let schedule = seed.map_or(Schedule::InOrder, |seed| Schedule::Random(RandomSchedule::calm(seed)));
    let mut history = History::new(Rc::new(parse_cluster(query).expect(query)));
    for _ in 0..steps {
        let Some(event) = schedule.next(history.world()) else { break };
        history.act(&event).expect(query);
    }
    history
}
