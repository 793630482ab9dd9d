//! Seeded property tests for the parsers of text that people type. `tests/share/fuzz.rs` mutates links and files byte by byte.

use crate::common::parsers;
use paxoscope::check::VoteTable;
use paxoscope::lesson::lesson_sources;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{Config, RngSeed, TestRunner};
use std::cell::Cell;

/// Checks inputs, and requires that some are accepted and some refused, so that both paths are tested.
fn check(cases: u32, inputs: &impl Strategy<Value = String>, accepts: fn(&str) -> bool) {
    let config =
        Config { failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..Config::with_cases(cases) };
    let accepted = Cell::new(0);
    let result = TestRunner::new(config).run(inputs, |input| {
        accepted.set(accepted.get() + u32::from(accepts(&input)));
        Ok(())
    });
    result.unwrap_or_else(|error| panic!("{error}"));
    assert!((cases / 50..cases).contains(&accepted.get()), "{} of {cases} accepted", accepted.get());
}

/// Edits a text word by word: deletes, repeats, moves or replaces a word, or inserts a token.
fn edited(text: impl Strategy<Value = String>, tokens: &'static str) -> impl Strategy<Value = String> {
    let edit = (0..5_u8, any::<Index>(), any::<Index>(), select(tokens.split('¦').collect::<Vec<_>>()));
    (text, prop::collection::vec(edit, 0..4)).prop_map(|(text, edits)| {
        let mut words: Vec<&str> =
            text.split_inclusive([' ', '\n', ',', ':', '/', '&', '=']).chain([""]).collect();
        for (kind, at, other, token) in edits {
            let (at, other) = (at.index(words.len()), other.index(words.len()));
            match kind {
                0 => words[at] = "",
                1 => words.insert(at, words[other]),
                2 => words.swap(at, other),
                3 => words[at] = token,
                _ => words.insert(at, token),
            }
        }
        words.concat()
    })
}

fn any_of(texts: &[&str]) -> impl Strategy<Value = String> + use<> {
    select(texts.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>())
}

const WORDS: &str =
    "\n¦\r¦ ¦é¦𝄞¦0 ¦4294967296 ¦-> ¦, ¦(¦)¦{¦}¦# ¦= ¦: ¦; ¦every ¦no ¦2nd ¦copy ¦slot ¦none ¦(1,A) ¦1.2 ¦to ";

#[test]
fn edited_lessons_play_or_name_a_line() {
    const MARKUP: &str = "\n¦\r¦é¦\u{1}¦\n---\n¦\n```\n¦\n```run\n¦\n```ask\n¦\n## ¦$¦$$¦|¦\n|-|\n¦> ¦- ¦{¦}¦![a](b)¦[^a]¦<!--¦\"¦[¦0 ¦; ";
    let short: Vec<&str> =
        lesson_sources().iter().map(|(_, source)| *source).filter(|source| source.len() < 2_000).collect();
    check(600, &edited(any_of(&short), MARKUP), parsers::lesson);
}

#[test]
fn edited_scripts_play_or_name_a_line() {
    let scripts = [
        "A prepares\ndeliver prepare A -> x, y\ndeliver every promise\nA sends accept\ndeliver accept (1,A) A -> x, y\nexpect chosen = foo",
        "B prepares 2\nduplicate prepare B -> x\ndrop copy prepare B -> x\nexpect no promise x -> B\nexpect x: promised = none",
        "given x: accepted = ((1,A), foo)\ncrash y\npartition A x | B y z L\nheal\nrestart y\nexpect agreement holds",
    ];
    check(3_000, &edited(any_of(&scripts), WORDS), parsers::script);
}

#[test]
fn edited_tables_are_read_back_or_refused() {
    let tables = ["1:x - 3:y", "(1, x), none, (2, y)", "1.2:a | - | 2.1:b", "1:x\t\t2:y", "<1,x>; ⊥; <4,z>"];
    check(3_000, &edited(any_of(&tables), WORDS), parsers::table);
}

#[test]
fn table_keeps_every_cell_whatever_the_separator() {
    let cell = prop_oneof![Just("-".to_owned()), "[1-9]:[a-z]{1,3}"];
    let tables = (prop::collection::vec(cell, 1..=9), select(&[" ", ", ", ",", "\t", " | ", "; ", "\n"][..]));
    let config = Config { failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..Config::default() };
    let result = TestRunner::new(config).run(&tables, |(cells, separator)| {
        let table: VoteTable = cells.join(separator).parse().expect("a table");
        let read = table
            .votes()
            .iter()
            .map(|vote| vote.as_ref().map_or("-".to_owned(), |it| format!("{}:{}", it.ballot, it.value)));
        prop_assert_eq!(read.collect::<Vec<_>>(), cells);
        Ok(())
    });
    result.unwrap_or_else(|error| panic!("{error}"));
}

#[test]
fn edited_addresses_and_run_files_are_read_back_or_refused() {
    let links = [
        "#/lesson/duel/3",
        "#/sandbox?proposers=foo:1,bar:2&acceptors=3&learners=1",
        "#/sandbox?protocol=pmmc&collect=yes",
    ];
    check(2_000, &edited(any_of(&links), "%¦%20¦&¦?¦/¦é¦0¦99&¦)¦lang=de&"), parsers::link);
    let file = include_str!("../cases/run-branches.json");
    check(1_000, &edited(any_of(&[file]), "null,¦1.0,¦-1,¦\"é\",¦[],¦{},¦ ¦4294967296,"), parsers::run_file);
}

#[test]
fn edited_formulas_are_typeset_or_refused() {
    let formulas = [
        r"a \not{=} \text{ if $ b > 0 $ , max\_bal }",
        r"\begin{cases} v & \big( x \big) \\ w & \frac{ 1 }{ 2 } \end{cases}",
    ];
    check(
        3_000,
        &edited(any_of(&formulas), r"{¦}¦$¦\¦^¦_¦&¦é¦\not ¦\text{¦\color{red}¦\\"),
        parsers::formula,
    );
}

#[test]
fn edited_lab_code_runs_or_reports_its_line() {
    const TOKENS: &str =
        "\n¦\r¦é¦{¦}¦(¦)¦[¦]¦;¦`¦\"¦() ¦this ¦from ¦loop ¦|| ¦-1 ¦1.5 ¦#{} ¦[] ¦/*¦return; ¦fn ¦this = 1; ";
    let source = paxoscope::protocol::script::LabStage::Whole.solution();
    check(600, &edited(Just(source), TOKENS), parsers::code);
}
