//! The progress check, and the verdicts on states that can or cannot go on.

use crate::common::cases::{case, setup};
use crate::common::lessons::played;
use paxoscope::check::{Bounds, Finder, Goal, Outcome, Preset, RandomSearch, StandardCheck, Violation, lack};
use paxoscope::lesson::{parse, run};
use paxoscope::protocol::NodeId;
use paxoscope::sim::World;

fn state(name: &str) -> World {
    let lesson = parse(name, &case(&format!("answers/{name}.md"))).expect(name);
    let mut world = World::new(lesson.setup.clone());
    for event in run(&lesson).expect(name).events {
        world.apply(&event).expect(name);
    }
    world
}

fn random_finding(query: &str, runs: u64) -> Option<Violation> {
    let roots = RandomSearch::roots(&Preset::of(&setup(query)).sampled);
    let (found, _) = RandomSearch::new(roots, &[], RandomSearch::SEED, runs).with_progress_checks().run();
    found.map(|found| found.violation)
}

#[test]
fn standard_check_finds_the_released_stall() {
    let found = random_finding("textbook-multi-paxos&old-heartbeats=ignored", StandardCheck::RUNS);
    assert_eq!(found, Some(Violation::NoProgress));
}

#[test]
fn standard_check_finds_no_stall_under_the_corrected_rules_in_ci() {
    assert_eq!(random_finding("textbook-multi-paxos", StandardCheck::RUNS), None);
}

#[test]
fn correct_protocols_recover_in_ci() {
    for query in [
        "textbook-multi-paxos&window=1",
        "textbook-multi-paxos&servers=5&promise-quorum=4&accept-quorum=2",
        "raft&timeouts=equal",
        "pmmc&office=ping",
    ] {
        assert_eq!(random_finding(query, 6_000), None, "{query}");
    }
}

#[test]
fn lagging_member_learns_of_the_reconfiguration() {
    let goal = Goal::parse("chosen y").expect("a goal");
    let mut finder = Finder::new(state("stall-state"), Bounds { timers: 2, ..Bounds::default() }, vec![goal]);
    assert!(matches!(finder.advance(1_000_000), Some(Outcome::Found(..))));
}

/// S4 has executed the old slots, S1 and S2 have left, and S3 still waits for them.
#[test]
fn server_in_the_old_configuration_gets_its_last_slot() {
    let settings = "protocol: textbook-multi-paxos\nservers: 5\nclients: 0\nnew-servers: 2\nwindow: 1";
    let change = "S1 wants reconfig; S1 proposes reconfig; drop accept S1 -> S3; deliver every accept
        deliver every accepted; S1 executes reconfig; deliver heartbeat S1 -> S4; drop every heartbeat
        deliver every inquire; deliver every commit; S4 executes reconfig";
    let as_candidate =
        "crash S1, S2; fire detector S3; fire detector S3; fire detector S4; deliver prepare S4 -> S3
        deliver inquire S3 -> S4";
    let catch_up = "deliver commit S4 -> S3; S3 executes reconfig";
    let run = played(settings, &format!("{change}; {as_candidate}; {catch_up}"));
    assert_eq!(run.world().node(NodeId(2)).server().map(|server| server.done), Some(1));
}

/// S3 takes over in the window's last slot, which S4 has already executed. Its heartbeats keep S4 from timing out.
#[test]
fn leader_in_the_old_configuration_is_told_of_its_last_slot() {
    let settings = "protocol: textbook-multi-paxos\nservers: 5\nclients: 0\nnew-servers: 2";
    let script = "S1 wants reconfig; S1 proposes reconfig; deliver every accept; deliver every accepted
        S1 executes reconfig; S1 proposes no-op; deliver every accept; S3 executes reconfig
        deliver every accepted; S1 executes no-op; deliver heartbeat S1 -> S4; drop every heartbeat
        deliver every inquire; deliver every commit; S4 executes reconfig; S4 executes no-op
        fire detector S3; deliver prepare S3 -> S2; deliver promise S2 -> S3; crash S1, S2
        fire heartbeat S3; deliver heartbeat S3 -> S4; deliver commit S4 -> S3; S3 executes no-op";
    assert!(played(settings, script).world().leaders().is_empty(), "S3 steps down");
}

#[test]
fn stuck_means_that_no_work_can_complete() {
    assert!(!Goal::Stuck.is_reached(&state("not-stuck-state")));
    assert!(Goal::Stuck.is_reached(&state("raft-lag-state")));
    let committed = "S1 wants x; deliver every AppendEntries; deliver every success";
    for (ending, is_stuck) in [
        ("crash S2", false),
        ("partition S1 | S2 S3", true),
        // Without a no-op, the next leader cannot commit x again.
        ("crash S1", true),
        ("fire heartbeat S1; deliver AppendEntries S1 -> S2; drop every AppendEntries; crash S1", false),
    ] {
        let run = played("protocol: raft\nclients: 0\nbegins: first", &format!("{committed}; {ending}"));
        assert_eq!(Goal::Stuck.is_reached(run.world()), is_stuck, "{ending}");
    }
}

#[test]
fn leader_in_office_needs_only_its_accept_quorum() {
    assert_eq!(lack(&state("flexible-state")), None);
    let log = "protocol: textbook-multi-paxos\nservers: 5\npromise-quorum: 4\naccept-quorum: 2";
    let synod = "proposers: P wants x\nacceptors: A B C\nquorums: 3 1";
    for (settings, script, can_choose) in [
        (log, "partition S1 S2 | S3 S4 S5", true),
        (log, "crash S1, S2", false),
        (log, "crash S4, S5; fire detector S2; deliver every prepare", false),
        (synod, "P prepares; deliver every prepare; crash C", true),
        (synod, "P prepares; crash C", false),
    ] {
        assert_eq!(lack(played(settings, script).world()).is_none(), can_choose, "{script}");
    }
}

/// A bug can hide behind any setting that no cluster of the check has.
#[test]
fn standard_check_has_every_kind_of_cluster_that_lessons_use() {
    /// Settings that give a size, a name or a notation, and select no code.
    const NOT_KINDS: [&str; 15] = [
        "names",
        "proposers",
        "acceptors",
        "learners",
        "servers",
        "replicas",
        "leaders",
        "clients",
        "requests",
        "operations",
        "participants",
        "coordinator",
        "balance",
        "notation",
        "protocol",
    ];
    let settings = |setup: &paxoscope::protocol::Setup| -> Vec<String> {
        let query = paxoscope::share::write_cluster(setup);
        let is_kind =
            |setting: &&str| setting.split_once('=').is_some_and(|(key, _)| !NOT_KINDS.contains(&key));
        query.split('&').filter(is_kind).map(str::to_owned).collect()
    };
    let mut missing = std::collections::BTreeSet::new();
    for lesson in paxoscope::lesson::library().iter() {
        let key = lesson.setup.key();
        let is_correct =
            ["synod", "multi-paxos", "textbook-multi-paxos", "pmmc", "raft", "election"].contains(&key);
        if !is_correct || !paxoscope::scene::unsafe_rules(&lesson.setup).is_empty() {
            continue;
        }
        let preset = Preset::of(&setup(key));
        let covered: Vec<String> = preset.sampled.iter().chain(&preset.variants).flat_map(settings).collect();
        let lacking = settings(&lesson.setup).into_iter().filter(|setting| !covered.contains(setting));
        missing.extend(lacking.map(|setting| format!("{key}: {setting}")));
    }
    assert!(missing.is_empty(), "{missing:?}");
}
