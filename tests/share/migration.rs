//! Runs that were stored before a rule was corrected. Versions with those rules wrote the files in `tests/cases/errata`.

use crate::common::cases::{case, setup};
use crate::common::runs::tree;
use crate::common::seeds;
use paxoscope::check::{Property, judge};
use paxoscope::lesson::{parse, run, warnings};
use paxoscope::scene::erratum_notice;
use paxoscope::share::{
    Run, can_reopen_itf, parse_file, parse_itf, parse_link, parse_packed, write_file, write_itf, write_link,
    write_packed,
};
use paxoscope::text::Terms;
use std::rc::Rc;

const AFFECTED: [(&str, &str, Option<Property>); 6] = [
    ("reused-slots", "in a slot that it has learned", Some(Property::SlotAgreement)),
    ("remembered-start", "remembers the first election", None),
    ("overwritten-slots", "an executed slot can be overwritten", Some(Property::SlotAgreement)),
    ("stale-reports", "trusts stale reports", Some(Property::SameDecision)),
    ("shared-ballots", "servers share their ballots", Some(Property::Consistency)),
    ("listed-ranks", "rank in the order listed", None),
];

fn stored(name: &str) -> Run {
    parse_file(&case(&format!("errata/{name}.json"))).expect("a valid file")
}

fn assert_round_trips(run: &Run, name: &str) {
    assert_eq!(&parse_file(&write_file(run)).expect("a file"), run, "{name}");
    assert_eq!(&parse_packed(&write_packed(run)).expect("a packed run"), run, "{name}");
    let line = Run::of_line(&run.history().expect("valid"), run.terms, None);
    let linked = parse_link(&write_link(&line).expect("the run fits in a link")).expect("a link");
    assert_eq!((&linked.setup, &linked.events), (&line.setup, &line.events), "{name}");
    if can_reopen_itf(&line) {
        let traced = parse_itf(&write_itf(&line)).expect("a trace");
        assert_eq!((&traced.setup, &traced.events), (&line.setup, &line.events), "{name}");
    }
}

#[test]
fn affected_runs_open_whole_with_a_notice() {
    for (name, bug, property) in AFFECTED {
        let run = stored(name);
        assert_eq!(run.events.len(), case(&format!("errata/{name}.json")).matches("\"parent\"").count());
        assert!(erratum_notice(&run.setup).is_some_and(|notice| notice.contains(bug)), "{name}");
        let history = run.history().expect("valid");
        assert!(property.is_none_or(|it| !judge(it, history.world()).holds()), "{name}");
        assert_round_trips(&run, name);
    }
}

#[test]
fn affected_links_and_traces_open_like_their_files() {
    for (name, ..) in AFFECTED {
        let (file, link) =
            (stored(name), parse_link(case(&format!("errata/{name}.link")).trim()).expect(name));
        assert_eq!((link.setup, link.events), (file.setup, file.events), "{name}");
    }
    let (file, trace) =
        (stored("listed-ranks"), parse_itf(&case("errata/listed-ranks.itf.json")).expect("a trace"));
    assert_eq!((trace.setup, trace.events), (file.setup, file.events));
}

#[test]
fn run_that_is_still_possible_moves_to_the_corrected_rule() {
    for (name, possible) in [("overwritten-slots", 10), ("stale-reports", 10), ("listed-ranks", 4)] {
        let mut json: serde_json::Value =
            serde_json::from_str(&case(&format!("errata/{name}.json"))).expect("JSON");
        json["events"].as_array_mut().expect("events").truncate(possible);
        (json["cursor"], json["end"]) = (possible.into(), possible.into());
        let run = parse_file(&json.to_string()).expect("a valid file");
        assert_eq!((erratum_notice(&run.setup), run.events.len()), (None, possible), "{name}");
    }
}

#[test]
fn affected_lesson_plays_with_a_warning() {
    let source = case("errata/listed-ranks.md");
    assert_eq!(run(&parse("ties", &source).expect("a lesson")).expect("the lesson passes").events.len(), 5);
    assert!(format!("{:?}", warnings(&source)).contains("ties: listed"));
    assert_eq!(warnings(&source.replacen("---\n", "---\nties: listed\n", 1)), []);
}

/// The migration must not change newly written runs, under either rule.
#[test]
fn new_runs_reopen_unchanged() {
    for query in [
        "multi-paxos&servers=5",
        "multi-paxos&executed=overwritten",
        "three-phase-commit&termination=yes",
        "three-phase-commit&termination=stale-reports",
        "pmmc&application=bank",
        "pmmc&commands=merged",
        "attempt-4-continued&numbers=plain",
        "attempt-4-continued&numbers=plain&server-ballots=shared",
    ] {
        let setup = Rc::new(setup(query));
        for seed in seeds::of(0..60) {
            let run = Run::of(&tree(&setup, seed, 120), Terms::usual(&setup), None);
            assert_round_trips(&run, &format!("{query}, seed {seed}"));
        }
    }
}

#[test]
fn stalled_reconfiguration_opens_under_the_corrected_rule() {
    let run = parse_link(case("errata/ignored-heartbeats.link").trim()).expect("a link");
    let history = run.history().expect("valid");
    assert_eq!(erratum_notice(&run.setup), None);
    assert!(
        history
            .world()
            .in_flight()
            .iter()
            .any(|it| it.message.kind() == paxoscope::protocol::MessageKind::Inquire)
    );
    assert_round_trips(&run, "ignored-heartbeats");
}

#[test]
fn stored_runs_tell_new_requests_from_retries() {
    for (settings, script) in [
        (
            "protocol: raft\nbegins: first",
            "S1 wants x; S1 wants x; S1 retries x; C1 wants x; deliver every request",
        ),
        (
            "protocol: textbook-multi-paxos",
            "C1 wants x; C2 wants x; C2 retries x; deliver every request; S1 proposes 2nd x",
        ),
    ] {
        let history = crate::common::lessons::played(settings, script);
        assert_round_trips(&Run::of_line(&history, Terms::Standard, None), script);
        let recorded = paxoscope::lesson::record("T", &history, Terms::Standard).expect(script);
        assert!(run(&parse("t", &recorded).expect(script)).expect(script).events.iter().eq(history.events()));
    }
}

#[test]
fn setting_that_is_written_only_when_changed_is_read_back() {
    let history = crate::common::lessons::played("protocol: multi-paxos\nno-ops: yes", "C1 asks");
    assert_round_trips(&Run::of_line(&history, Terms::Standard, None), "no-ops");
}

/// The restarted replica now sends a proposal as well, so the later messages have other numbers. The file has no mark,
/// because it is invalid under the oldest rules.
#[test]
fn run_of_a_stalled_replica_moves_to_the_corrected_rule() {
    let with_old_rule = r#""forgotten-slots": "ignored", "replicas""#;
    let old = case("errata/forgotten-slots.json").replacen('{', r#"{"corrected": 2,"#, 1).replacen(
        r#""replicas""#,
        with_old_rule,
        1,
    );
    let (old, moved) = (parse_file(&old).expect("a valid file"), stored("forgotten-slots"));
    assert!(erratum_notice(&old.setup).is_some() && erratum_notice(&moved.setup).is_none());
    assert_eq!((old.events.len(), moved.events.len()), (32, 32));
    assert_ne!(old.events, moved.events);
    assert_round_trips(&old, "under the old rule");
    assert_round_trips(&moved, "moved");
}

#[test]
fn mark_of_the_first_corrections_does_not_exclude_the_second() {
    let marked = case("errata/reused-slots.json").replacen('{', "{\"corrected\": true,", 1);
    assert_eq!(parse_file(&marked).expect("a valid file"), stored("reused-slots"));

    let lesson = parse("", &case("verdicts/learned-slot-command.md")).expect("a lesson");
    let history = run(&lesson).expect("it plays").history(&lesson).expect("valid");
    let corrected = Run::of_line(&history, Terms::Standard, None);
    assert!(
        erratum_notice(&corrected.setup).is_none() && write_file(&corrected).contains("\"corrected\": 2")
    );
    assert_round_trips(&corrected, "learned-slot-command");
}
