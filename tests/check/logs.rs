//! "Can these logs occur?", and `given` lines with logs.

use crate::common::lessons::played;
use crate::common::seeds;
use paxoscope::check::log_problems;
use paxoscope::lesson::{parse, run};
use paxoscope::protocol::Setup;
use paxoscope::scene::reach_view;
use paxoscope::sim::{RandomSchedule, World};
use std::rc::Rc;

const TEXTBOOK: &str = "protocol: textbook-multi-paxos\nclients: 0\nbegins: nobody";
const PMMC: &str = "protocol: pmmc\nclients: 0\napplication: none";

fn is_reachable(table: &str) -> bool {
    reach_view(table).unwrap_or_else(|error| panic!("{table}: {error}")).run.is_some()
}

fn error(settings: &str, lines: &str) -> String {
    let source = format!("---\ntitle: T\n{settings}\n---\n```run\n{lines}\n```\n");
    parse("case", &source).and_then(|lesson| run(&lesson)).map(drop).expect_err(lines).to_string()
}

/// Starts from a state, and checks that the same text holds as an expectation.
fn assert_given(settings: &str, states: &[&str]) {
    let lines =
        ["given", "expect"].iter().flat_map(|word| states.iter().map(move |it| format!("{word} {it}")));
    let history = played(settings, &lines.collect::<Vec<_>>().join("; "));
    assert_eq!(history.world().in_flight(), []);
}

#[test]
fn slots_of_a_ballot_share_one_phase_1() {
    assert!(is_reachable("2:a / - / 3:x") && is_reachable("- / 2:b / 3:y"));
    let view = reach_view("2:a - / - 2:b / 3:x 3:y").unwrap();
    assert!(view.run.is_none() && view.explanation[0].contains("ballot 3"), "{:?}", view.explanation);
    assert_eq!(view.explanation.len(), 4, "each majority has an objection");
    assert!(is_reachable("1:a - / - 2:b / 3:x 3:y"), "ballot 2 can leave a hidden vote for x");
}

#[test]
fn impossible_slot_is_named() {
    let view = reach_view("1:x 1:y / 1:x 1:y / - 2:z").unwrap();
    assert!(view.run.is_none() && view.explanation[0].starts_with("Slot 2"), "{:?}", view.explanation);
}

#[test]
fn notations_give_the_same_answer() {
    let explanation = |table| reach_view(table).unwrap().explanation;
    for table in [
        "{1:(1,x), 2:(1,y)} {1:(1,x), 2:(2,z)} {2:(2,z)}",
        "{2:(1, y), 1:(1, x)}, {1:(1,x),2:(2,z)}; {2:(2,z)}",
        "(1,x) (1,y) / (1,x) (2,z) / ⊥ (2,z)",
        "1:x, 1:y / 1:x 2:z/ - 2:z",
        "1:x 1:y/1:x 2:z/- 2:z",
        "1:x 1:y\n1:x 2:z\n- 2:z\n",
        "{1:(1,x), 2:(1,y)} / 1:x 2:z / {2:(2,z)}",
    ] {
        assert_eq!(explanation(table), explanation("1:x 1:y / 1:x 2:z / - 2:z"), "{table}");
    }
}

#[test]
fn slash_inside_a_value_separates_nothing() {
    assert_eq!(reach_view("1:a/b 1:a/b -").unwrap().quorums.len(), 3);
}

#[test]
fn given_lets_a_replica_execute_to_open_its_window() {
    let pvalues = "accepted = [<0.0, 1, A>, <0.0, 2, B>, <0.0, 3, C>]";
    assert_given(&format!("{PMMC}\nwindow: 1"), &[&format!("a1: {pvalues}"), &format!("a2: {pvalues}")]);
}

#[test]
fn given_finds_the_hidden_ballot_behind_two_no_ops() {
    let all = "accepted = {1:(9,no-op), 2:(9,no-op), 3:(9,c)}";
    let (second, third) = (
        "S2: accepted = {1:(7,no-op), 2:(9,no-op), 3:(9,c)}",
        "S3: accepted = {1:(9,no-op), 2:(7,no-op), 3:(9,c)}",
    );
    assert_given(
        &format!("{TEXTBOOK}\nservers: 4"),
        &[&format!("S1: {all}"), second, third, &format!("S4: {all}")],
    );
}

#[test]
fn bad_tables_name_their_fault() {
    for (table, message) in [
        ("1:x y / -", "\"y\""),
        ("{1:(1,x), 1:(2,y)}", "1:(2,y)"),
        ("{1:(1,x)", "Invalid cell"),
        ("{10:(1,x)}", "at most 9 slots"),
        ("1:x / - /", "ends with a separator"),
        ("1000:x / -", "up to 999"),
        ("- / - / - / - / - / - / - / - / - / -", "not 10"),
    ] {
        let error = reach_view(table).err().unwrap_or_default();
        assert!(error.contains(message), "{table}: {error}");
    }
}

#[test]
fn logs_of_random_runs_are_reachable() {
    for (seed, servers) in seeds::of(0..120).zip(["3", "5"].iter().cycle()) {
        let mut setup = Setup::usual("textbook-multi-paxos").unwrap();
        setup.cluster_mut().set("servers", servers).unwrap();
        let mut world = World::new(Rc::new(setup));
        let schedule = RandomSchedule { loss: 300, patience: 12, ..RandomSchedule::stormy(seed) };
        for _ in 0..90 {
            world.apply(&schedule.next(&world).unwrap()).unwrap();
        }
        let cell = |node, slot| {
            world
                .node(node)
                .accepted_in(slot)
                .map_or("-".to_owned(), |it| format!("{}:{}", it.ballot.round, it.value))
        };
        let rows = world.setup().proposers().map(|node| [1, 2, 3, 4].map(|slot| cell(node, slot)).join(" "));
        let table = rows.collect::<Vec<_>>().join(" / ");
        assert!(is_reachable(&table), "{table}");
    }
}

#[test]
fn sheet_has_two_reachable_tables_whose_servers_lead() {
    for seed in 0..20 {
        let runs: Vec<_> =
            log_problems(seed).iter().map(|it| reach_view(&it.to_string()).unwrap().run).collect();
        let protocols: Vec<_> = runs.iter().flatten().map(|run| run.world().setup().key()).collect();
        assert_eq!((runs.len(), protocols), (4, vec!["textbook-multi-paxos"; 2]), "seed {seed}");
    }
}

#[test]
fn given_takes_the_logs_of_servers() {
    let mixed = [
        "S1: accepted = {1:(1,x), 2:(1,y)}",
        "S2: accepted = {1:(1,x), 2:(2,z)}",
        "S3: accepted = {2:(2,z)}, promised = 6",
    ];
    assert_given(TEXTBOOK, &mixed);
    assert_given("protocol: textbook-multi-paxos", &mixed);
    assert_given(
        &format!("{TEXTBOOK}\nservers: 5\npromise-quorum: 4\naccept-quorum: 2"),
        &["S1: accepted = {1:(1,x)}", "S2: accepted = {1:(7,y)}"],
    );
    let recovered =
        ["S1: acc = {1:(1,x), 2:(1,y)}", "S2: acc = {1:(2,x), 2:(2,z)}, rnd = 2", "S3: acc = {1:(2,x)}"];
    assert_given("protocol: multi-paxos\nterms: meling", &recovered);
    assert_given(
        "protocol: multi-paxos\none-at-a-time: no",
        &["S1: acc = {1:(1,x), 2:(1,y)}", "S3: acc = {2:(1,y)}"],
    );
}

#[test]
fn given_takes_the_pvalues_of_acceptors() {
    assert_given(
        PMMC,
        &[
            "a1: accepted = [<(0,L0), 1, A>, <(1,L1), 1, B>]",
            "a2: accepted = [<(1,L1), 1, B>, <(1,L1), 3, C>]",
        ],
    );
    assert_given(
        &format!("{PMMC}\nterms: krishnamurthy\npvalues: latest\nfirst-slot: 0"),
        &[
            "a1: accepted = [<0.0, 0, A>, <0.0, 2, C>]",
            "a3: accepted = [<2.1, 0, B>, <2.1, 1, B>], ballot_num = 3.0",
        ],
    );
}

#[test]
fn given_follows_the_quorum_sizes() {
    let synod = "proposers: P wants x; Q wants y\nacceptors: A B C D\nnumbers: plain\nquorums";
    let split = "A: accepted = (1, x); B: accepted = (1, x); C: accepted = (2, y)";
    let [reachable, unreachable] = ["reachable", "unreachable"].map(|word| format!("expect {word}: {split}"));
    assert!(error(&format!("{synod}: 2 3"), &unreachable).contains("a run of"));
    assert!(error(&format!("{synod}: 3 2"), &reachable).contains("the vote of C"));
    let votes = "given a1: accepted = {1:(0.0, A)}\ngiven a2: accepted = {1:(0.1, B)}";
    played(PMMC, &votes.replace('\n', "; "));
    assert!(error(&format!("{PMMC}\npromise-quorum: 3\naccept-quorum: 1"), votes).contains("a2 in slot 1"));
}

#[test]
fn given_explains_logs_that_it_cannot_reach() {
    for (settings, lines, message) in [
        (TEXTBOOK, "given S2: accepted = {1:(1,x)}", "S1 owns ballot 1"),
        (TEXTBOOK, "given S1: accepted = {1:(1,x), 1:(4,y)}", "second vote"),
        (TEXTBOOK, "given S1: accepted = (1, x)", "Invalid log"),
        (TEXTBOOK, "given S1: accepted = {0:(1,x)}", "Invalid log"),
        (TEXTBOOK, "expect unreachable: S1: accepted = {2:(1,x)}", "no run in this cluster"),
        (PMMC, "given a1: accepted = [<1, 1, A>]", "names no leader"),
        ("protocol: round-numbers", "given S1: acc = {}", "this value of \"promises\""),
    ] {
        let error = error(settings, lines);
        assert!(error.contains(message), "{lines}: {error}");
    }
}
