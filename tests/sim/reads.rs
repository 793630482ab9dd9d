//! Confirmed reads and leases, by hand and under the clock.

use super::timed::play;
use crate::common::cases::{case, setup};
use crate::common::source::files;
use paxoscope::check::{Property, judge};
use paxoscope::lesson::{parse, run, warnings};
use paxoscope::protocol::{ConfigError, Setup};
use paxoscope::scene::causes::Why;
use paxoscope::scene::diagram::{Diagram, Story};
use paxoscope::scene::{Lanes, Stretch};
use paxoscope::share::{Run, parse_file, parse_link, write_file, write_link};
use paxoscope::sim::{History, RandomSchedule, Schedule, World};
use paxoscope::text::Terms;
use std::rc::Rc;

const CLUSTER: &str = "protocol: textbook-multi-paxos\noperations: Get k; Put k new";
/// Only the script starts a ballot or repeats a request.
const PATIENT: &str = "delays: 10\ntimeouts: 1000\nheartbeat: 500";

/// S1 asks at 0 and gets its grants at 170. They end at 410, and a read reaches S1 at 475.
const LATE_GRANTS: &str = "fire heartbeat S1
    C2 asks
    fire retry C2
    deliver request C2 -> S2
    drop every request
    at 170 ms deliver every grant
    at 170 ms partition S1 | S2 S3
    at 412 ms S2 prepares
    wait until C2: results = {B: ok}
    expect time = 462 ms
    at 465 ms C1 asks
    wait until time = 700 ms";

#[track_caller]
fn played(settings: &str, script: &str) -> History {
    let history = play(CLUSTER, settings, script).unwrap_or_else(|error| panic!("{settings}: {error}"));
    assert!(!has_old_leases(history.world().setup()), "the script needs the old rule");
    history
}

fn has_old_leases(setup: &Setup) -> bool {
    setup.cluster().rules().iter().any(|(key, _)| *key == "lease-renewal")
}

fn is_stale(history: &History) -> bool {
    judge(Property::Linearizable, history.world()).is_violated()
}

#[test]
fn lease_counts_from_before_the_request() {
    played(
        &format!("reads: lease\nlease: 400\n{PATIENT}"),
        &format!("{LATE_GRANTS}\nexpect C1: results = {{}}"),
    );
    for fault in ["lease: 400\nlease-start: replies", "lease: 400; S1 800"] {
        let script = format!("{LATE_GRANTS}\nexpect C1: results = {{A: none}}");
        assert!(is_stale(&played(&format!("reads: lease\n{fault}\n{PATIENT}"), &script)), "{fault}");
    }
}

#[test]
fn asking_again_does_not_extend_earlier_grants() {
    let script = "fire heartbeat S1; deliver every lease; deliver grant S2 -> S1
        C1 asks; deliver request C1 -> S1; deliver reply S1 -> C1
        fire renewal S1; fire renewal S1; drop every lease; deliver grant S3 -> S1; expect rule ignore-old-round at S1
        C1 wants Get k; deliver request C1 -> S1; expect no reply S1 -> C1
        fire renewal S1; deliver lease S1 -> S3; deliver grant S3 -> S1; expect rule answer-under-lease at S1";
    played("reads: lease", &script.replace("; ", "\n"));
}

#[test]
fn server_with_a_grant_neither_promises_nor_stands() {
    let script = "fire heartbeat S1; deliver lease S1 -> S3
        expect cannot: S3 prepares; fire detector S3; expect rule wait-for-grant at S3
        S2 prepares; duplicate prepare S2 -> S3; deliver prepare S2 -> S3; expect S3: promised = 1
        fire renewal S1; fire renewal S1; fire lease S3; deliver copy prepare S2 -> S3; expect S3: promised = 2";
    played("reads: lease", &script.replace("; ", "\n"));
}

#[test]
fn confirmation_counts_only_for_reads_that_arrived_before_its_round() {
    let script = "C1 asks; deliver request C1 -> S1; deliver every confirm
        C2 wants Get k; deliver request C2 -> S1
        deliver confirmed S2 -> S1; expect in flight: reply S1 -> C1; expect no reply S1 -> C2
        deliver confirmed S3 -> S1; expect rule ignore-old-round at S1; expect no reply S1 -> C2
        deliver confirm S1 -> S2; deliver confirmed S2 -> S1; expect in flight: reply S1 -> C2";
    played("reads: confirmed", &script.replace("; ", "\n"));
}

#[test]
fn quorum_for_a_read_is_an_accept_quorum() {
    let script = "C1 asks; deliver request C1 -> S1; deliver every confirm
        deliver confirmed S2 -> S1; expect no reply S1 -> C1
        deliver confirmed S3 -> S1; expect in flight: reply S1 -> C1";
    played("reads: confirmed\npromise-quorum: 1\naccept-quorum: 3", &script.replace("; ", "\n"));
}

#[test]
fn scripts_about_reads_hold() {
    let cases = files(&["tests/cases/reads"], &[".md"]);
    assert!(cases.len() >= 6);
    for file in cases {
        let lesson = parse("case", &file.text).unwrap();
        assert_eq!((run(&lesson).err(), has_old_leases(&lesson.setup)), (None, false), "{}", file.path);
    }
}

#[test]
fn lease_timers_that_are_due_together_expire_in_order() {
    let script = "fire detector S3; deliver every prepare; deliver every promise; deliver every lease
        deliver every grant; set time: on; wait until S1: holder = none; expect S3: grants = 1/3";
    play(CLUSTER, "reads: lease\nlease-renewal: late\nbegins: nobody", &script.replace("; ", "\n")).unwrap();
}

fn story_of<T>(history: &History, why: Option<Why>, look: impl Fn(&Story<'_>) -> T) -> T {
    look(&Story { why, ..Story::new(history, Terms::Standard, &Lanes::default()) })
}

#[test]
fn stale_read_is_blamed_on_the_grant_that_ended_early() {
    for (name, server) in [("slow-leader-clock", "S₃"), ("grant-ends-early", "S₂")] {
        let lesson = parse(name, &case(&format!("reads/{name}.md"))).unwrap();
        let mut history = History::new(Rc::clone(&lesson.setup));
        for event in run(&lesson).unwrap().events {
            history.act(&event).unwrap();
        }
        let window = paxoscope::scene::diagram::Window::new(
            paxoscope::scene::Size { width: 1200.0, height: 500.0 },
            paxoscope::scene::diagram::Form::Full,
        );
        let answer =
            story_of(&history, Some(Why::Violation), |story| Diagram::new(story, window).explanation);
        let blame = format!("The grant of {server} ended before the lease of S₁");
        assert!(answer.as_ref().is_some_and(|answer| answer.contains(&blame)), "{name}: {answer:?}");
    }
}

#[test]
fn diagram_names_the_lease_and_its_grants() {
    let script = "fire heartbeat S1\nwait 40 ms";
    let history = played(&format!("reads: lease\n{PATIENT}"), script);
    let diagram =
        story_of(&history, None, |story| Diagram::figure(story, Stretch { from: 0, to: usize::MAX }));
    let count = |name: &str| diagram.texts.iter().filter(|(text, _)| text == name).count();
    assert_eq!(count("grant"), 2);
    assert!(count("lease") >= 1);
}

#[test]
fn schedulers_keep_the_order_of_lease_timers_and_serve_every_client() {
    let cluster = Rc::new(setup("textbook-multi-paxos&reads=lease&operations=Put k x;Get k;Get k"));
    for seed in 0..20 {
        let mut world = World::new(Rc::clone(&cluster));
        let stormy = Schedule::Random(RandomSchedule::stormy(seed));
        for _ in 0..300 {
            let event = stormy.next(&world).expect("a timer is always set");
            assert!(world.keeps_lease_order(&event), "seed {seed}");
            world.apply(&event).unwrap();
        }
        for node in world.down().iter() {
            world.apply(&paxoscope::sim::Event::Restart(node)).unwrap();
        }
        let mut steps = 0;
        while let Some(event) = Schedule::InOrder.next(&world) {
            assert!(world.keeps_lease_order(&event) && steps < 2_000, "seed {seed}");
            world.apply(&event).unwrap();
            steps += 1;
        }
        assert!(world.ledger().calls.iter().all(|call| call.answer.is_some()), "seed {seed}");
        assert!(judge(Property::Linearizable, &world).holds(), "seed {seed}");
    }
}

#[test]
fn links_and_files_keep_the_reads_their_bugs_and_the_lease() {
    let history =
        played(&format!("reads: lease\nlease-start: replies\nlease: 90; S1 200\n{PATIENT}"), "wait 600");
    let stored = Run::of_line(&history, Terms::Standard, None);
    assert_eq!(parse_link(&write_link(&stored).expect("a link")).as_ref(), Ok(&stored));
    assert_eq!(parse_file(&write_file(&stored)), Ok(stored));
}

#[test]
fn default_lease_follows_the_delays_and_a_short_one_warns() {
    let script = "fire heartbeat S1\nwait 3000\nexpect S1: holder = S1, grants = 3/3";
    let history = played("reads: lease\ndelays: 80\ntimeouts: 5000", script);
    let stored = Run::of_line(&history, Terms::Standard, None);
    assert_eq!(parse_link(&write_link(&stored).expect("a link")).as_ref(), Ok(&stored));
    assert_eq!(parse_file(&write_file(&stored)), Ok(stored));

    let warnings_with = |lease: &str| {
        let head = format!("title: T\n{CLUSTER}\nreads: lease\ndelays: 80\ntimeouts: 5000\nlease: {lease}");
        warnings(&format!("---\n{head}\n---\n## P\n```run\nwait 10\n```\n"))
    };
    assert_eq!((warnings_with("auto"), warnings_with("360")), (vec![], vec![]));
    assert!(warnings_with("350")[0].to_string().contains("at least 356"));
}

#[test]
fn stored_lessons_and_runs_keep_the_old_lease_rule() {
    let stored = parse_file(include_str!("../compat/files/lease-run.json")).expect("a run");
    assert!(has_old_leases(&stored.setup));
    let history = play(CLUSTER, "reads: lease", "fire heartbeat S1\nfire lease S1").expect("a run");
    assert!(has_old_leases(history.world().setup()));
}

#[test]
fn reconfiguration_and_idle_bugs_are_refused() {
    for (settings, key) in [
        ([("reads", "lease"), ("new-servers", "1")], "reads"),
        ([("reads", "confirmed"), ("new-servers", "1")], "reads"),
        ([("reads", "confirmed"), ("grants", "ignored")], "grants"),
        ([("reads", "log"), ("read-recovery", "skipped")], "read-recovery"),
    ] {
        let mut cluster = Setup::usual("textbook-multi-paxos").unwrap();
        for (key, value) in settings {
            cluster.cluster_mut().set(key, value).unwrap();
        }
        assert_eq!(cluster.cluster().validate(), Err(ConfigError::Switches(key)));
    }
    let error = play(CLUSTER, "reads: lease\nservers: 4\nnew-servers: 1", "").unwrap_err();
    assert!(error.contains("cannot be combined with a reconfiguration"), "{error}");
    let error = play(CLUSTER, "servers: 3\nnew-servers: 2", "").unwrap_err();
    assert!(error.contains("At most half of the servers can be new"), "{error}");
}
