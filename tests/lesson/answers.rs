//! Request identity, Raft's `given`, and claims about later elections and commits.

use crate::common::cases::case;
use crate::common::source::files;
use paxoscope::lesson::{parse, run, warnings};

const RAFT: &str = "protocol: raft\nclients: 0";

fn source(settings: &str, script: &str) -> String {
    format!("---\ntitle: T\n{settings}\n---\n## P\n```run\n{script}\n```\n")
}

/// Plays a lesson, and returns its warnings or its first error.
fn play(source: &str) -> Result<Vec<String>, String> {
    parse("t", source).and_then(|lesson| run(&lesson)).map_err(|error| error.message)?;
    Ok(warnings(source).into_iter().map(|warning| warning.message).collect())
}

fn assert_holds(settings: &str, script: &str) {
    assert_eq!(play(&source(settings, script)), Ok(Vec::new()), "{settings}\n{script}");
}

#[test]
fn cases_hold_without_a_warning() {
    let cases = files(&["tests/cases/answers"], &[".md"]);
    assert_eq!(cases.len(), 14);
    for file in cases {
        assert_eq!(play(&file.text), Ok(Vec::new()), "{}", file.path);
    }
}

#[test]
fn equal_texts_are_different_requests_unless_retried() {
    assert_holds(
        &format!("{RAFT}\nbegins: first"),
        "S1 wants a\nS1 wants a\nS1 retries a\nexpect S1: log = 1 1",
    );
    let requests = "C1 wants a\nC2 wants a\nC1 retries a\ndeliver every request";
    assert_holds("protocol: raft\nclients: 2\nbegins: first", &format!("{requests}\nexpect S1: log = 1 1"));
    for protocol in ["textbook-multi-paxos", "single-server", "multi-paxos\nbegins: first"] {
        assert_holds(
            &format!("protocol: {protocol}\nclients: 2\nrequests: 0\nterms: standard"),
            &format!("{requests}\nexpect possible: S1: executed = [a, a]"),
        );
    }
}

#[test]
fn clients_no_op_is_answered() {
    for protocol in ["raft", "pmmc", "textbook-multi-paxos"] {
        assert_holds(
            &format!("protocol: {protocol}\nclients: 1"),
            "C1 wants no-op\nexpect possible: C1: waits for = none",
        );
    }
}

#[test]
fn wiped_paxos_server_forgets_the_first_ballot() {
    assert_holds("protocol: textbook-multi-paxos", "wipe S2\nexpect S2: promised = none");
}

#[test]
fn only_a_declared_leader_leads_after_given() {
    for (given, leaders) in [
        ("S1: log = 1 2; S2: log = 1 3; S3: log = 1", "none"),
        ("S1: log = 1 2; S2: log = 1 3, state = leader; S3: log = 1", "S2"),
        ("S1: log = 1; S2: log = 1; S3: log = 1, state = leader", "S3"),
    ] {
        assert_holds(RAFT, &format!("given {given}\nexpect leaders = {leaders}"));
    }
    for (given, term) in [
        ("S1: log = 1 2; S2: log = 1 2, state = leader; S3: log = 1", 2),
        ("S1: log = 1 1 1; S2: log = 1 2 2 2, state = leader; S3: log = 1 1 1 3", 4),
    ] {
        assert_holds(RAFT, &format!("given {given}\nexpect leaders = S2\nexpect S2: currentTerm = {term}"));
    }
    let hopeless = play(&source(RAFT, "given S1: log = 1; S2: log = 1; S3: state = leader"));
    assert!(hopeless.is_err_and(|error| error.contains("S3 cannot win")));
}

#[test]
fn released_scripts_keep_their_meaning_with_a_warning() {
    for (script, advice) in [
        (
            "given S1: log = 1 2; S2: log = 1 3; S3: log = 1\nS2 wants x\nexpect leaders = S2",
            "state = leader",
        ),
        ("given S1: log = 1 2; S2: log = 1 3; S3: log = 1\nexpect leaders = S1, S2", "state = leader"),
        ("given S1: log = 1, state = leader\nS1 wants x\nS1 wants x\nexpect S1: log = 1 1", "retries"),
    ] {
        let result = play(&source(RAFT, script));
        assert!(
            result.as_ref().is_ok_and(|warnings| warnings.concat().contains(advice)),
            "{script}: {result:?}"
        );
    }
}

#[test]
fn inverted_key_fails() {
    let inverted = case("answers/who-can-win.md").replace("+ S5", "- S5").replace("- S7", "+ S7");
    assert!(play(&inverted).is_err_and(|error| error.contains("no continuation leads there")));
}

/// Figure 7 of the Raft paper. Exactly four of its servers are as up-to-date as a majority.
#[test]
fn every_election_after_figure_7_is_settled() {
    let lesson = case("answers/who-can-win.md");
    let mut script: Vec<String> =
        lesson.lines().filter(|it| it.starts_with("given")).map(str::to_owned).collect();
    for server in 1..=7 {
        let verdict = if [1, 2, 4, 5].contains(&server) { "possible" } else { "impossible" };
        script.push(format!("expect {verdict}: S{server}: state = leader, currentTerm = 8"));
    }
    assert_holds(&format!("{RAFT}\nservers: 7"), &script.join("\n"));
}

#[test]
fn fate_of_an_uncommitted_entry_is_settled() {
    let script = "given S1: log = 1 2; S2: log = 1 3; S3: log = 1 4; S4: log = 1 4; S5: log = 1
        expect impossible: chosen slot 2 = b
        expect impossible: S1: state = leader, log = 1 2
        expect possible: chosen slot 2 = c
        expect possible: chosen slot 2 = d
        expect impossible: chosen slot 1 = b";
    assert_holds(&format!("{RAFT}\nservers: 5"), script);
}

#[test]
fn commits_and_past_terms_rule_out_later_states() {
    let deposed = "partition S1 S2 | S3 S4 S5
        S1 wants x
        fire election S3
        deliver every RequestVote
        deliver every vote
        expect impossible: S1: commitIndex = 1, currentTerm = 1
        expect possible: chosen slot 1 = x
        S3 wants y
        deliver every AppendEntries
        expect impossible: S1: applied = [x]
        expect possible: S1: applied = [y]
        expect impossible: S4: log = 1
        expect possible: S4: log = 2 2";
    assert_holds(&format!("{RAFT}\nservers: 5\nbegins: first"), deposed);
    let outbid = "S2 prepares
        S3 prepares
        expect possible: S2: state = Leader, promised = 2
        deliver prepare S3 -> S1
        expect impossible: S2: state = Leader, promised = 2
        expect impossible: chosen slot 1 = x; chosen slot 1 = y";
    assert_holds("protocol: textbook-multi-paxos\nclients: 0", outbid);
}
