//! A message is read the same way wherever it appears, and an impossible line names a possible one.

use paxoscope::lesson::{examine, parse};
use paxoscope::scene::reach_view;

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
    let empty = ["promise(6, null)", "promise(6, ⊥, ⊥)", "promise(6, 0, nil)", "promise(6, -)"];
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
fn impossible_line_names_the_nearest_possible_one() {
    let cases = [
        ("protocol: raft", "", "fire timeout S2", "fire election S2"),
        (PLAIN, "P1 prepares 5; ", "deliver prepare(6) P1 -> A2", "deliver prepare P1 -> A2"),
        (PLAIN, "P1 prepares 5; ", "deliver prepare A3 -> P1", "deliver prepare P1 -> A3"),
        (PLAIN, "P1 prepares 5; ", "deliver promise A2 -> P1", "deliver prepare P1 -> A2"),
        (PLAIN, "P1 prepares 5; deliver every prepare; ", "P1 sends accept", "deliver promise A1 -> P1"),
        (PLAIN, &format!("{PROMISED}; "), "deliver every accept", "P1 sends accept"),
        (PLAIN, "crash P1; ", "P1 prepares", "restart P1"),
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
