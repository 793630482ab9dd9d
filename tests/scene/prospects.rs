//! What can still be chosen, in sentences: each kind of answer once, in a run that comes to it.

use crate::common::{ALL, Run, cluster, two};
use paxoscope::protocol::synod::Config;
use paxoscope::scene::{View, no_prospects, prospects};
use paxoscope::sim::History;
use paxoscope::text::Terms;
use std::rc::Rc;

fn history(run: &Run) -> History {
    let mut history = History::new(Rc::clone(run.world.setup()));
    for event in &run.events {
        history.act(event).expect("it has happened");
    }
    history
}

/// What is said of each value, and whether it can be chosen.
fn said(run: &Run) -> Vec<(bool, String)> {
    let rows = prospects(&View::of(&history(run), Terms::Standard));
    rows.into_iter().map(|row| (row.is_open, row.words)).collect()
}

fn check(run: &Run, expected: &[(bool, &str)]) {
    let said = said(run);
    let said: Vec<(bool, &str)> = said.iter().map(|(is_open, words)| (*is_open, words.as_str())).collect();
    assert_eq!(said, expected);
}

#[test]
fn at_first_everything_is_open() {
    let free = "top, mid, bot accepted nothing, so with that quorum a new proposal may carry any value.";
    let all = ["foo", "bar", "any other value"].map(|value| (true, format!("{value}: {free}")));
    assert_eq!(said(&Run::new(two())), all);
}

#[test]
fn an_accept_under_way_may_choose_and_once_it_has_nothing_else_can() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?"]);
    check(
        &run,
        &[
            (true, "foo: top, mid, bot may still accept ((1,A), foo)."),
            (
                true,
                "bar: top, mid, bot accepted nothing, so with that quorum a new proposal may carry any value.",
            ),
            (
                true,
                "any other value: top, mid, bot accepted nothing, so with that quorum a new proposal may carry any value.",
            ),
        ],
    );
    run.play(&["A>top accept"]);
    check(
        &run,
        &[
            (true, "foo: top accepted ((1,A), foo), and mid, bot still may."),
            (true, "bar: mid, bot accepted nothing, so with that quorum a new proposal may carry any value."),
            (
                true,
                "any other value: mid, bot accepted nothing, so with that quorum a new proposal may carry any value.",
            ),
        ],
    );
    run.play(&["A>mid accept"]);
    check(
        &run,
        &[
            (true, "foo: it is chosen. top, mid accepted ((1,A), foo)."),
            (
                false,
                "bar: no longer possible. Every quorum includes one of top, mid, which accepted ((1,A), foo).",
            ),
        ],
    );
}

/// A has prepared, and may send foo. It could send bar as well if somebody asked it to; nobody needs that, since every acceptor
/// is free.
#[test]
fn a_number_is_told_with_the_value_that_its_proposer_wants() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL);
    let said = said(&run);
    assert_eq!(said[0].1, "foo: top, mid, bot may still accept ((1,A), foo).");
    assert!(said[1].1.starts_with("bar: top, mid, bot accepted nothing"), "{}", said[1].1);
    run.play(&["ask A zap"]);
    let said = self::said(&run);
    assert!(
        said.iter().any(|(_, words)| words == "zap: top, mid, bot may still accept ((1,A), zap)."),
        "{said:?}"
    );
}

/// Its other accepts are lost, so only a new number can bring foo, and has to if it hears of it.
#[test]
fn what_was_accepted_once_may_be_adopted() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?", "drop A>mid accept", "drop A>bot accept"]);
    check(
        &run,
        &[
            (
                true,
                "foo: top may still accept ((1,A), foo). If top, mid, bot then promise a new ballot, ((1,A), foo) is the highest vote they report, so it is adopted.",
            ),
            (
                true,
                "bar: top, mid, bot accepted nothing, so with that quorum a new proposal may carry any value.",
            ),
            (
                true,
                "any other value: top, mid, bot accepted nothing, so with that quorum a new proposal may carry any value.",
            ),
        ],
    );
    run.play(&["A>top accept"]);
    check(
        &run,
        &[
            (
                true,
                "foo: if top, mid, bot promise a new ballot, ((1,A), foo) is the highest vote they report, so it is adopted.",
            ),
            (true, "bar: mid, bot accepted nothing, so with that quorum a new proposal may carry any value."),
            (
                true,
                "any other value: mid, bot accepted nothing, so with that quorum a new proposal may carry any value.",
            ),
        ],
    );
}

#[test]
fn a_value_that_every_quorum_hides_is_out() {
    let mut run = Run::new(cluster(&[("A", "foo"), ("B", "bar"), ("C", "baz")], &["top", "mid", "bot"], &[]));
    run.phase1("A", 1, "top mid").play(&["A accepts?", "A>top accept"]);
    run.phase1("B", 2, "mid bot").play(&["B accepts?", "B>mid accept"]);
    check(
        &run,
        &[
            (
                true,
                "foo: if top, bot promise a new ballot, ((1,A), foo) is the highest vote they report, so it is adopted.",
            ),
            (true, "bar: mid accepted ((2,B), bar), and top, bot still may."),
            (
                false,
                "baz: not possible. Every promise quorum includes one of top, mid, which would report a different value.",
            ),
        ],
    );
}

fn without(rule: &str, word: &str) -> Config {
    let mut config = two();
    config.set_rule(rule, word).expect("one of its words");
    config
}

#[test]
fn without_adopting_every_value_stays_open() {
    let open = "proposers don’t adopt reported values, so a new proposal may carry it.";
    let all = ["foo", "bar", "any other value"].map(|value| (true, format!("{value}: {open}")));
    assert_eq!(said(&Run::new(without("adoption", "own"))), all);
}

/// Where it can't be read off the nodes, that is said, with the rule.
#[test]
fn silence_has_its_reason() {
    for (rule, word, name) in [
        ("promises", "none", "Keep promises"),
        ("waits", "no", "Wait for a quorum"),
        ("adoption", "first", "Adopt the value of the highest-numbered proposal"),
        ("keep-acceptance", "no", "Acceptance on stable storage"),
    ] {
        let history = history(&Run::new(without(rule, word)));
        let view = View::of(&history, Terms::Standard);
        assert_eq!(prospects(&view), []);
        let words = no_prospects(&view);
        assert!(words.contains(&format!("without this rule: {name}.")), "{words}");
    }
    for config in [two(), without("adoption", "own"), without("repeats", "promised")] {
        assert_eq!(no_prospects(&View::of(&history(&Run::new(config)), Terms::Standard)), "");
    }
}
