//! Run files: round trips, compatibility with old files, and errors for invalid ones.

use crate::common::runs::{linear_run, tree};
use paxoscope::protocol::synod::Config;
use paxoscope::protocol::{Act, ConfigError, NodeId, Setup, Timer, Value};
use paxoscope::scene::timeline;
use paxoscope::share::{
    BadMember, EVENTS_MAX, FILE_MAX, FileError, NAMES_MAX, NotJson, Run, RunError, decode_text,
    default_cluster, parse_file, parse_packed, write_file, write_packed,
};
use paxoscope::sim::{Event, History, Latency, MomentId, NotEnabled, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;

/// A file written by format version 1, which must always stay readable.
const GOLDEN: &str = r#"{
  "paxoscope": 1,
  "cluster": {"protocol":"synod","proposers":[{"name":"A","wants":"foo","first":1},{"name":"B","wants":null,"first":2}],"acceptors":["left","mid","right"],"learners":["L"],"numbers":"pairs","rejections":"answered","learning":"direct","adoption":"highest","promise_quorum":2,"accept_quorum":null,"eager":false},
  "terms": "marshall",
  "schedule": {"play":"random","seed":18446744073709551615,"latency":"memoryless","latency_min":0,"latency_max":25,"reordering":1000,"loss":80,"duplication":60,"crash":15,"restart":60,"crashed_max":2,"cut":0,"mend":0,"patience":30},
  "events": [
    {"id":1,"parent":0,"event":"prepare","node":"A","number":1},
    {"id":2,"parent":1,"event":"deliver","message":0},
    {"id":3,"parent":2,"event":"hold","message":1},
    {"id":4,"parent":3,"event":"release","message":1},
    {"id":5,"parent":4,"event":"duplicate","message":1},
    {"id":6,"parent":5,"event":"drop","message":2},
    {"id":7,"parent":6,"event":"deliver","message":1},
    {"id":8,"parent":7,"event":"deliver","message":3},
    {"id":9,"parent":8,"event":"deliver","message":5},
    {"id":10,"parent":9,"event":"send-accept","node":"A"},
    {"id":11,"parent":2,"event":"request","node":"B","value":"\"b\" \\ é"},
    {"id":12,"parent":11,"event":"fire","node":"A","timer":"retry"},
    {"id":13,"parent":12,"event":"cut","link":["A","mid"]},
    {"id":14,"parent":13,"event":"mend","link":["A","mid"]},
    {"id":15,"parent":14,"event":"partition","groups":[["A","left"],["B","mid","right","L"]]},
    {"id":16,"parent":15,"event":"heal"},
    {"id":17,"parent":16,"event":"crash","node":"mid"},
    {"id":18,"parent":17,"event":"restart","node":"mid"}
  ],
  "names": [
    {"moment":11,"name":"B wants \u003cb> too"}
  ],
  "cursor": 12,
  "end": 18
}
"#;

#[test]
fn version_1_file_is_read_and_written_unchanged() {
    let run = parse_file(GOLDEN).expect("valid input");
    assert_eq!(write_file(&run), GOLDEN);
    let config = run.setup.apart().expect("a cluster with separate roles");
    assert_eq!((config.promise_quorum, config.accept_quorum), (Some(2), None));
    assert_eq!(run.terms, Terms::Marshall);
    assert_eq!(run.schedule, Some(Schedule::Random(RandomSchedule::stormy(u64::MAX))));
    assert_eq!(run.names, [(MomentId(11), "B wants <b> too".to_owned())]);
    let history = run.history().expect("the run replays");
    assert_eq!((history.cursor(), history.position(), history.len()), (MomentId(12), 4, 19));
    assert_eq!(history.line().last(), Some(&MomentId(18)));
}

#[test]
fn tree_round_trips() {
    let golden = parse_file(GOLDEN).expect("valid input").setup;
    for setup in [Rc::new(default_cluster()), golden] {
        for seed in 0..150 {
            let mut history = tree(&setup, seed, 150);
            history.set_name(history.cursor(), &format!("moment {seed}"));
            let schedule = Some(Schedule::Random(RandomSchedule::calm(seed)));
            let run = Run::of(&history, Terms::Standard, schedule);
            let back = parse_file(&write_file(&run)).expect("the output parses");
            assert_eq!(back, run);
            let again = back.history().expect("the run replays");
            assert_eq!(again.len(), history.len());
            assert!(again.names().eq(history.names()), "names are preserved");
            assert_eq!((again.cursor(), again.line()), (history.cursor(), history.line()));
            for index in 0..u32::try_from(history.len()).expect("the count fits in a u32") {
                let (a, b) = (again.moment(MomentId(index)), history.moment(MomentId(index)));
                assert_eq!((&a.world, a.parent, &a.children), (&b.world, b.parent, &b.children));
            }
        }
    }
}

/// A hand-written file may omit every optional member.
#[test]
fn minimal_file_is_accepted() {
    let text = r#"{"paxoscope": 1, "unknown": [1.5, -2],
        "cluster": {"protocol": "synod", "proposers": [{"name": "A", "first": 1}], "acceptors": ["x"], "learners": []},
        "events": [{"event": "request", "node": "A", "value": "v"}, {"event": "prepare", "node": "A", "number": 5}]}"#;
    let run = parse_file(&decode_text(format!("\u{feff}{text}").as_bytes()).unwrap()).expect("valid input");
    assert_eq!((run.cursor, run.end, run.schedule.is_none()), (MomentId(2), MomentId(2), true));
    assert_eq!(run.events[1], (MomentId(1), Event::Act(NodeId(0), Act::Prepare { round: 5 })));
}

const DOCS: &str = include_str!("../../docs/reference/files.md");

#[test]
fn documented_example_matches_the_written_format() {
    let (_, rest) = DOCS.split_once("```json\n").expect("an example");
    let (example, _) = rest.split_once("```").expect("a closing fence");
    let run = parse_file(example).expect("valid input");
    let dense = |text: &str| text.split_whitespace().collect::<String>();
    assert_eq!(dense(&write_file(&run)), dense(example), "only whitespace may differ");
}

/// Returns the member names in a JSON text.
fn members(text: &str) -> impl Iterator<Item = &str> {
    text.split("\":").filter_map(|before| before.rsplit_once('"')).map(|(_, name)| name)
}

#[test]
fn documentation_names_every_key_and_option() {
    let golden = parse_file(GOLDEN).expect("valid input");
    let schedules = [Schedule::InOrder, Schedule::Duel, Schedule::Synchronous, Schedule::RoundRobin];
    let written: String =
        schedules.map(|play| write_file(&Run { schedule: Some(play), ..golden.clone() })).concat() + GOLDEN;
    let plays = written.split("\"play\":\"").skip(1).filter_map(|rest| rest.split('"').next());
    let switches = crate::common::synod_rules().flat_map(|(key, options)| [&[key], options].concat());
    let words = members(&written)
        .chain(plays)
        .chain(switches)
        .chain(Setup::KEYS.into_iter().collect::<Vec<&str>>())
        .chain(Terms::ALL.map(|(key, _)| key))
        .chain(Latency::ALL.map(Latency::key))
        .chain(Timer::ALL.map(Timer::key));
    let pages = [DOCS, include_str!("../../docs/reference/settings.md")].concat();
    let missing: Vec<&str> = words.filter(|word| !pages.contains(&format!("`{word}`"))).collect();
    assert_eq!(missing, Vec::<&str>::new());
}

/// Asserts that the golden file, with `from` replaced by `to`, is refused with `error` and a complete message.
#[track_caller]
fn assert_refused(from: &str, to: &str, error: &FileError) {
    assert!(GOLDEN.contains(from), "{from} is not in the file");
    let found = parse_file(&GOLDEN.replacen(from, to, 1)).expect_err("an invalid file");
    assert_eq!(found, *error, "{from} changed to {to}");
    let message = found.words();
    assert!(message.ends_with('.') && !message.contains("[problem") && !message.contains("{$"), "{message}");
}

fn member(
    event: impl Into<Option<u32>>,
    key: &'static str,
    found: impl Into<Option<&'static str>>,
) -> FileError {
    let found: Option<&str> = found.into();
    FileError::Member { event: event.into(), bad: BadMember { key, found: found.map(str::to_owned) } }
}

#[test]
fn invalid_files_get_specific_errors() {
    assert_refused(
        "\"paxoscope\": 1,",
        "\"paxoscope\": 1",
        &FileError::NotJson(NotJson { line: 3, column: 3 }),
    );
    assert_refused("\"paxoscope\": 1", "\"other\": 1", &FileError::NotOurs);
    assert_refused("\"paxoscope\": 1", "\"paxoscope\": 0", &FileError::NotOurs);
    assert_refused("\"paxoscope\": 1", "\"paxoscope\": 2", &FileError::Newer(2));
    assert_refused("\"protocol\":\"synod\"", "\"protocol\":\"zab\"", &member(None, "protocol", "zab"));
    assert_refused("\"cluster\"", "\"clutter\"", &member(None, "cluster", None));
    assert_refused("\"name\":\"A\"", "\"name\":\"\"", &member(None, "name", ""));
    assert_refused("\"name\":\"B\"", "\"name\":\"A\"", &FileError::Cluster(ConfigError::Names));
    assert_refused(
        "\"promise_quorum\":2",
        "\"promise_quorum\":4",
        &FileError::Cluster(ConfigError::Quorum(4)),
    );
    assert_refused("\"promise_quorum\":2", "\"promise_quorum\":-2", &member(None, "promise_quorum", "-2"));
    assert_refused(
        "\"rejections\":\"answered\"",
        "\"rejections\":\"loud\"",
        &member(None, "rejections", "loud"),
    );
    assert_refused("\"eager\":false", "\"eager\":0", &member(None, "eager", "0"));
    assert_refused("\"terms\": \"marshall\"", "\"terms\": \"latin\"", &member(None, "terms", "latin"));
    assert_refused("\"play\":\"random\"", "\"play\":[]", &member(None, "play", "[…]"));
    assert_refused("\"seed\":1", "\"seed\":9", &member(None, "seed", "9.844674407370955e+19"));
    assert_refused("\"message\":0", "\"massage\":0", &member(2, "message", None));
    assert_refused("\"message\":0", "\"message\":4294967296", &member(2, "message", "4294967296"));
    assert_refused("\"event\":\"send-accept\"", "\"event\":\"send\"", &member(10, "event", "send"));
    assert_refused("\"node\":\"B\"", "\"node\":\"Z\"", &member(11, "node", "Z"));
    assert_refused("\"link\":[\"A\",\"mid\"]", "\"link\":[\"A\"]", &member(13, "link", "[…]"));
    assert_refused("\"timer\":\"retry\"", "\"timer\":\"egg\"", &member(12, "timer", "egg"));
    assert_refused("\"id\":9", "\"id\":8", &member(9, "id", "8"));
    assert_refused("\"name\":\"B wants", "\"name\":0,\"n\":\"", &member(None, "name", "0"));
    assert_refused("\"cursor\": 12", "\"cursor\": 10", &FileError::Run(RunError::Moment(10)));
    assert_refused("\"end\": 18", "\"end\": 19", &FileError::Run(RunError::Moment(19)));
    assert_refused("\"moment\":11", "\"moment\":99", &FileError::Run(RunError::Moment(99)));
    assert_refused("\"parent\":9", "\"parent\":10", &FileError::Run(RunError::Parent(10)));
    let why = NotEnabled::NoSuchMessage;
    assert_refused(
        "\"message\":3",
        "\"message\":7",
        &FileError::Run(RunError::NotEnabled { moment: 8, why }),
    );
    let why = NotEnabled::BadGroups;
    assert_refused("[\"A\",\"left\"]", "[\"A\"]", &FileError::Run(RunError::NotEnabled { moment: 15, why }));
}

/// The user deletes a branch, repeats its first step, and undoes both.
#[test]
fn duplicate_sibling_events_round_trip() {
    let mut history = History::new(Rc::new(default_cluster()));
    let prepare = Event::Act(NodeId(0), Act::Prepare { round: 1 });
    let first = history.act(&prepare).expect("enabled");
    history.set_name(first, "first");
    history.remember();
    history.delete(first);
    history.remember();
    let second = history.act(&prepare).expect("enabled");
    history.set_name(second, "second");
    (0..3).for_each(|_| history.undo());
    history.set_name(second, "second");
    assert_eq!(history.moment(MomentId(0)).children, [first, second]);
    let run = Run::of(&history, Terms::Standard, None);
    assert_eq!(parse_file(&write_file(&run)).as_ref(), Ok(&run));
    assert_eq!(parse_packed(&write_packed(&run)).as_ref(), Ok(&run));
    let again = run.history().expect("the run replays");
    assert!(again.names().eq([(first, "first"), (second, "second")]));
}

#[test]
fn named_moments_are_limited_and_the_timeline_shows_a_subset() {
    let mut history = History::new(Rc::new(default_cluster()));
    for _ in 0..NAMES_MAX {
        let event = Schedule::Duel.next(history.world()).expect("a duel never ends");
        let moment = history.act(&event).expect("enabled");
        history.set_name(moment, "here");
    }
    let run = Run::of(&history, Terms::Standard, None);
    let read = parse_file(&write_file(&run)).expect("within the limit").history().expect("the run replays");
    assert_eq!(read.names().count(), NAMES_MAX);
    let flags = timeline(&read, Terms::Standard).flags;
    assert!((100..300).contains(&flags.len()), "{} buttons", flags.len());
    history.set_name(MomentId(0), "the start");
    let many = write_file(&Run::of(&history, Terms::Standard, None));
    assert_eq!(parse_file(&many), Err(FileError::TooManyNames(NAMES_MAX + 1)));
}

#[test]
fn oversized_files_are_refused_before_parsing() {
    let long = " ".repeat(FILE_MAX + 1);
    assert_eq!(parse_file(&long), Err(FileError::TooLarge(FILE_MAX + 1)));
    let head = &GOLDEN[..GOLDEN.find("\"events\"").expect("an events member")];
    let many = format!("{head}\"events\": [{}0]}}", "0,".repeat(EVENTS_MAX));
    assert_eq!(parse_file(&many), Err(FileError::TooManyEvents(EVENTS_MAX + 1)));
    let deep = format!("{head}\"events\": {}", "[".repeat(10_000_000));
    assert!(matches!(parse_file(&deep), Err(FileError::NotJson(_))));
}

/// Blank, invisible and direction-changing characters are refused, because a message from y could read as a message to
/// y.
#[test]
fn names_with_invisible_characters_are_refused() {
    for odd in ["", " ", "\\u200b", "\\u202eoof", "a\\nb", "x\\u2066"] {
        for place in ["\"A\"", "\"foo\""] {
            let text = GOLDEN.replace(place, &format!("\"{odd}\""));
            assert!(text != GOLDEN && parse_file(&text).is_err(), "{odd:?} for {place}");
        }
    }
}

#[test]
fn hostile_names_are_escaped_and_round_trip() {
    let hostile = "</script><img src=x>\0\u{202e}";
    let usual = default_cluster().apart().expect("a cluster with separate roles").clone();
    let names = ["</script><img src=x>", "\"", "\\"].map(str::to_owned);
    let mut config = Config { acceptors: names.to_vec(), ..usual };
    config.proposers[0].wants = Some(Value::new("\u{1d11e}\\u0000"));
    let mut run = linear_run(config, Terms::Standard, &[]);
    run.names = vec![(MomentId(0), hostile.to_owned())];
    let text = write_file(&run);
    assert!(!text.contains("</script>") && !text.contains('\0'));
    assert_eq!(parse_file(&text), Ok(run));
}
