//! The searches on Raft. Each finds the deliberate bugs, and nothing in the correct protocol.

use crate::common::cases::setup;
use crate::common::lessons::played;
use crate::common::seeds;
use paxoscope::check::{Bounds, Experiment, Finder, Goal, Outcome, Preset, RandomSearch, Search, Violation};
use paxoscope::scene::raft_reach_view;
use paxoscope::sim::World;

const BUGS: [&str; 6] = [
    "commit=any-term",
    "votes=any-log",
    "votes=longest-log",
    "keep-vote=no",
    "truncate=always",
    "replies=any-term",
];

#[test]
fn standard_check_finds_each_bug_in_ci() {
    for bug in BUGS {
        let mut check = Preset::of(&setup(&format!("raft&{bug}"))).check().expect("an opening");
        while !check.advance(1_000) {}
        let is_exhaustive = matches!(check.exhaustive().outcome(), Some(Outcome::Found(..)));
        assert_eq!(
            (is_exhaustive, check.counterexample().is_some()),
            (bug != BUGS[0], bug == BUGS[0]),
            "{bug}"
        );
    }
}

#[test]
fn experiments_have_their_stated_lengths() {
    let experiments: Vec<_> = Experiment::all().filter(|it| it.construction == "raft").collect();
    assert_eq!(experiments.len(), BUGS.len());
    for experiment in experiments {
        let root = World::clone(experiment.start().expect("an opening").world());
        let outcome = Finder::new(root, experiment.bounds(), experiment.goal().into_iter().collect()).run().0;
        let Outcome::Found(_, events) = outcome else { panic!("{}: {outcome:?}", experiment.key) };
        assert_eq!(experiment.breaks.map(|it| it.steps as usize), Some(events.len()), "{}", experiment.key);
    }
}

#[test]
fn random_search_finds_each_bug_on_five_servers_in_ci() {
    for bug in BUGS {
        let roots = RandomSearch::roots(&[setup(&format!("raft&servers=5&clients=0&{bug}"))]);
        for seed in seeds::of(1..11) {
            let found = RandomSearch::new(roots.clone(), &[], seed, RandomSearch::RUNS).run().0;
            assert!(matches!(found.map(|it| it.violation), Some(Violation::Goal(_))), "{bug}, seed {seed}");
        }
    }
}

#[test]
fn client_is_stuck_only_without_a_majority() {
    let is_stuck = |script| {
        let world = World::clone(played("protocol: raft\nbegins: first", script).world());
        let bounds = Bounds { depth: 0, memory: 32, ..Bounds::default() };
        match Search::new(world, bounds, vec![Goal::Stuck]).run().0 {
            Outcome::Stopped(paxoscope::check::Limit::Memory) => panic!("{script}: undecided"),
            outcome => matches!(outcome, Outcome::Found(..)),
        }
    };
    assert!(!is_stuck("C1 asks; deliver every request; deliver every AppendEntries; crash S1"));
    assert!(!is_stuck("partition S1 | S2 S3; C1 asks; deliver every request"));
    assert!(is_stuck("crash S2, S3; C1 asks"));
    assert!(is_stuck("crash S1, S3; C1 asks"));
}

fn answer(table: &str) -> (bool, String) {
    let view = raft_reach_view(table).unwrap_or_else(|error| panic!("{table}: {error}"));
    (view.run.is_some(), view.explanation.join(" "))
}

#[test]
fn reachable_logs_name_the_electable_servers_and_the_safe_entries() {
    let figure_7 = "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333";
    for (table, electable, safe) in [
        ("111 1222 1113", "S₂, S₃.", "index 1, of term 1"),
        ("124 12 12 1 13", "S₁, S₂, S₃, S₅.", "index 1, of term 1"),
        ("124 124 124 1 13", "S₁, S₂, S₃.", "index 3 of the log 124"),
        ("1 - -", "S₁, S₂, S₃.", "No entry is safe"),
        ("[1, 12] / 1 12 / -", "S₁, S₂.", "index 2 of the log [1,12]"),
        (figure_7, "S₁, S₂, S₄, S₅.", "index 9 of the log 111445566"),
    ] {
        let (is_reachable, text) = answer(table);
        assert!(
            is_reachable && text.contains(&format!("election: {electable}")) && text.contains(safe),
            "{table}: {text}"
        );
    }
}

#[test]
fn unreachable_logs_get_their_reason() {
    for (table, reason) in [
        ("111 11222 113", "The leader of term 3 was elected with the log 11,"),
        ("11 11 12 33 34", "search of all such orders found none"),
        ("33 34 1 12", "Each of these leaders needs 3 votes"),
        ("121 1 1", "fall at index 3"),
        ("12 112 1", "S₁ and S₂ have different entries before their first entry of term 2"),
        ("1 / 2", "The leader of term 2 was elected with an empty log"),
    ] {
        let (is_reachable, text) = answer(table);
        assert!(!is_reachable && text.contains(reason), "{table}: {text}");
    }
}

#[test]
fn bad_tables_name_the_cause() {
    for (table, cause) in [
        ("1x 1", "\"1x\""),
        ("10 1", "\"10\""),
        ("", "Invalid log"),
        ("11 1 1 1 1 1 1 1", "at most 7"),
        ("[99]", "up to 30"),
    ] {
        assert!(raft_reach_view(table).err().is_some_and(|error| error.contains(cause)), "{table}");
    }
}

#[test]
fn given_logs_start_a_lesson() {
    played(
        "protocol: raft",
        "given S1: log = 1 1 1; given S2: log = 1222; given S3: log = [1, 1, 1, 3]; expect S2: log = 1 2 2 2; \
         expect in flight: 0; expect unreachable: S1: log = 2 1",
    );
}
