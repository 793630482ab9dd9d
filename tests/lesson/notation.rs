//! A message is read the same way wherever it appears, and an impossible line names a possible one.

use paxoscope::lesson::{examine, parse};
use paxoscope::scene::{raft_reach_view, reach_view};

const PLAIN: &str = "proposers: P1 wants foo; P2 wants bar\nacceptors: A1 A2 A3\nnumbers: plain";
const PAIRS: &str = "proposers: P1 wants foo; P2 wants bar\nacceptors: A1 A2 A3";
const LOG: &str = "protocol: textbook-multi-paxos\nclients: 0";
const PROMISED: &str = "P1 prepares 5; deliver every prepare; deliver every promise";

fn failures(settings: &str, script: &str) -> Vec<String> {
    let source = format!("---\n{settings}\n---\n## A\n```run\n{}\n```\n", script.replace("; ", "\n"));
    let errors = parse("case", &source).map_or_else(|error| vec![error], |lesson| examine(&lesson).1);
    errors.into_iter().map(|error| error.message).collect()
}

#[track_caller]
fn assert_holds(settings: &str, script: &str) {
    assert_eq!(failures(settings, script), Vec::<String>::new(), "{script}");
}

#[test]
fn accept_is_read_as_papers_write_it_in_every_kind_of_line() {
    let accepts = [
        "accept(5, \"foo\")",
        "accept (5, foo)",
        "Accept<5,'foo'>",
        "⟨accept, 5, foo⟩",
        "accept(v = foo, n = 5)",
        "accept 5 “foo”",
        "accept 5, foo",
        "accept((5,P1), foo)",
        "accept ((5,P1), foo)",
        "2a[ballot: 5, value: foo]",
    ];
    for (settings, accept) in accepts.iter().flat_map(|accept| [(PLAIN, accept), (PAIRS, accept)]) {
        let lines = [
            format!("{PROMISED}; P1 sends {accept}"),
            format!("expect in flight: {accept} P1 -> A1"),
            format!("deliver {accept} from P1 to A1"),
            format!("expect no {accept} P1 -> A1"),
            format!("drop P1 -> A2: {accept}"),
            format!("deliver every {accept}; expect chosen = foo"),
        ];
        assert_holds(settings, &lines.join("; "));
        let other = accept.replace("foo", "bar");
        for wrong in [format!("P1 sends {other}"), format!("P1 sends accept; deliver {other} P1 -> A1")] {
            assert_eq!(failures(settings, &format!("{PROMISED}; {wrong}")).len(), 1, "{wrong}");
        }
        let present = format!("{PROMISED}; P1 sends accept; expect no {accept} P1 -> A1");
        assert_eq!(failures(settings, &present).len(), 1, "{present}");
    }
}

#[test]
fn promise_matches_only_with_the_vote_that_it_reports() {
    let script =
        format!("{PROMISED}; P1 sends accept to A1; deliver all; P2 sends prepare(n=6); deliver all");
    let empty =
        ["promise(6, null)", "promise(6, ⊥, ⊥)", "promise(6, 0, nil)", "promise(6, -)", "promise(6, {})"];
    let reporting = ["promise(6, (5, \"foo\"))", "promise(6, 5, foo)", "promise(n=6, na=5, va=foo)"];
    for (promises, sender, other) in [(&empty[..], "A2", "A1"), (&reporting[..], "A1", "A2")] {
        for promise in promises {
            assert_holds(PLAIN, &format!("{script}; deliver {promise} {sender} -> P2"));
            assert_eq!(
                failures(PLAIN, &format!("{script}; deliver {promise} {other} -> P2")).len(),
                1,
                "{promise}"
            );
        }
    }
}

#[test]
fn accept_for_a_slot_is_read_as_the_algorithm_and_the_diagram_write_it() {
    let script = "S1 wants x; S1 proposes x; S1 wants y; S1 proposes y";
    for accept in ["accept(1, 2, y)", "accept y, slot 2", "accept y (ballot 1, slot 2)", "accept(slot=2)"] {
        assert_holds(LOG, &format!("{script}; deliver {accept} S1 -> S2; expect S2: accepted = {{2:(1,y)}}"));
    }
}

#[test]
fn messages_of_raft_and_pmmc_are_read_as_their_papers_and_the_stage_write_them() {
    let election = "fire election S1";
    let entry = "fire election S1; deliver every RequestVote; deliver every vote; deliver all; deliver all; S1 wants foo";
    let cases = [
        (
            "raft\nbegins: nobody",
            election,
            "RequestVote(1, S1, 0, 0) S1 -> S3",
            "RequestVote(1, S1, 2, 1) S1 -> S3",
        ),
        (
            "raft\nbegins: nobody",
            election,
            "RequestVote (term 1, empty log) S1 -> S3",
            "RequestVote (term 2, empty log) S1 -> S3",
        ),
        ("raft\nbegins: nobody", entry, "AppendEntries(1, foo) S1 -> S2", "AppendEntries(1, []) S1 -> S2"),
        ("pmmc", "L0 prepares", "⟨p1a, L0, (0,L0)⟩ L0 -> a2", "⟨p1a, L1, (0,L0)⟩ L0 -> a2"),
        ("pmmc", "L0 prepares; deliver all", "p1b(0.0, {}) a1 -> L0", "p1b(1.0, {}) a1 -> L0"),
    ];
    for (protocol, script, right, wrong) in cases {
        let settings = format!("protocol: {protocol}");
        assert_holds(&settings, &format!("{script}; deliver {right}; expect no {right}"));
        for line in [format!("deliver {wrong}"), format!("expect no {right}")] {
            assert_eq!(failures(&settings, &format!("{script}; {line}")).len(), 1, "{line}");
        }
    }
}

#[test]
fn absence_of_a_message_that_cannot_be_read_is_no_pass() {
    assert_eq!(failures(PLAIN, "P1 prepares 5; expect no prepare(5, 1, 2, 3, 4, 5) P1 -> A1").len(), 1);
}

#[test]
fn table_may_have_the_fields_that_errors_print() {
    let read = |table: &str| reach_view(table).map(|view| view.table).expect(table);
    assert_eq!(read("accepted = (5, foo); accepted = none; accepted = none"), read("5:foo - -"));
    for pvalues in [
        "[<(0,L₀), 1, x>, <(0,L₁), 2, y>] / [<(0,L₀), 1, x>] / []",
        "[<0.0, 1, x>, <0.1, 2, y>] / [<0.0, 1, x>] / []",
    ] {
        assert_eq!(read(pvalues), read("1:x 2:y / 1:x - / - -"));
    }
    let terms = |table: &str| raft_reach_view(table).map(|view| view.table).expect(table);
    assert_eq!(terms("{1:(1,foo), 2:(2,y)} / log = {1:(1,foo)} / {}"), terms("12 1 -"));
}

#[test]
fn table_may_have_the_votes_that_the_inspector_the_grid_and_the_diagram_print() {
    let read = |table: &str| reach_view(table).map(|view| view.table);
    let logs = read("2:x - 2:z / 1:w - - / - - -").expect("a table");
    for table in [
        "slot 1: x (ballot 2) slot 3: z (ballot 2) / slot 1: w (ballot 1) / none",
        "Slot 1: x (Ballot 2), Slot 3: z (Ballot 2)\nSlot 1: w (Ballot 1)\n-",
        "S1: slot 1: x (ballot 2), slot 3: z (ballot 2)\nS2: slot 1: w (ballot 1)\nS3: none",
        "x² - z² / w¹ / -",
    ] {
        assert_eq!(read(table).as_ref(), Ok(&logs), "{table}");
    }
    assert_eq!(read("slot 1: x (ballot (2,S₁)) / slot 1: w (ballot (1,S₂)) / -"), read("2.1:x / 1.2:w / -"));
    assert_eq!(read("accepted (1, x), voted (12, y), none"), read("x¹ y¹² -"));
    assert_eq!(read("1:x² - -").expect("a table")[0].1, ["1:x²"]);
    assert_eq!(read("1:gap nothing keins Lücke gap"), read("1:gap - - - -"));
    // These may be two servers or one.
    assert!(read("slot 1: x (ballot 2)\nslot 3: z (ballot 2)\nslot 1: w (ballot 1)").is_err());
    let terms = |table: &str| raft_reach_view(table).map(|view| view.table).expect(table);
    assert_eq!(terms("index 1: a (term 1), index 2: b (term 2) / index 1: a (term 1) / -"), terms("12 1 -"));
}

#[test]
fn raft_entries_that_differ_only_in_their_commands_are_not_called_reachable() {
    for table in ["{1:(1,a)} / {1:(1,b)} / {}", "index 1: a (term 1) / - / index 1: b (term 1)"] {
        assert!(raft_reach_view(table).is_err_and(|error| error.contains("1:(1,a) and 1:(1,b)")), "{table}");
    }
    assert!(raft_reach_view("{1:(1,a)} / {1:(2,b)} / {1:(1, a)}").is_ok());
}

#[test]
fn expectation_may_quote_the_inspector() {
    let script = "S1 wants x; S1 proposes x; S1 wants y; S1 proposes y";
    for (field, right, wrong) in [
        ("accepted", "slot 1: x (ballot 1), slot 2: y (ballot 1)", "slot 1: x (ballot 1)"),
        ("accepted", "slot 1: x (ballot 1) slot 2: y (ballot 1)", "none"),
        ("executed", "none", "x"),
    ] {
        assert_holds(LOG, &format!("{script}; expect S1: {field} = {right}"));
        assert_eq!(failures(LOG, &format!("{script}; expect S1: {field} = {wrong}")).len(), 1, "{wrong}");
    }
}

#[test]
fn impossible_line_names_the_nearest_possible_one() {
    let cases = [
        ("protocol: raft", "", "fire timeout S2", "fire election S2"),
        (PLAIN, "P1 prepares 5; ", "deliver prepare(6) P1 -> A2", "deliver prepare P1 -> A2"),
        (PLAIN, "P1 prepares 5; ", "deliver prepare A3 -> P1", "deliver prepare P1 -> A3"),
        (PLAIN, "P1 prepares 5; ", "deliver promise A2 -> P1", "deliver prepare P1 -> A2"),
        (PLAIN, "P1 prepares 5; ", "P1 sends accept", "deliver prepare P1 -> A1"),
        (PLAIN, &format!("{PROMISED}; "), "deliver every accept", "P1 sends accept"),
        (LOG, "S1 wants x; ", "S1 proposes y", "S1 proposes x"),
    ];
    for (settings, before, line, nearest) in cases {
        let errors = failures(settings, &format!("{before}{line}"));
        assert!(
            errors[0].ends_with(&format!("The nearest possible line is: {nearest}")),
            "{line}: {errors:?}"
        );
        assert_holds(settings, &format!("{before}{nearest}"));
    }
}

#[test]
fn table_may_have_the_ballots_that_the_page_prints() {
    let read = |table: &str| reach_view(table).map(|view| (view.table, view.run.is_some()));
    for table in
        ["((2,A),blue) ((1,A),red) -", "((2, P₁), blue), ((1, P₁), red), none", "(2,A):blue (1,A):red -"]
    {
        assert_eq!(read(table), read("2.1:blue 1.1:red -"), "{table}");
    }
    assert_eq!(read("((1,P10),x) ((1,P9),y) -"), read("1.2:x 1.1:y -"));
    assert_eq!(read("((1,B),x) ((1,A),y) -"), read("1.2:x 1.1:y -"));
    assert!(read("((1,left),x) ((1,right),y) -").is_err_and(|error| error.contains("(1,left) or (1,right)")));
    assert!(reach_view("((2,A),blue) - -").is_ok_and(|view| view.explanation[0].contains("(2,A) = 4")));
}
