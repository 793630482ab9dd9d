//! Mutation testing of the lab's check. Every mutant of the reference solution must fail, or be known to be correct.

use crate::common::lab::{edited, first_failure};
use crate::common::seeds;
use paxoscope::protocol::script::LabStage;

const COMPARISONS: [&str; 6] = ["<", "<=", ">", ">=", "==", "!="];

/// The mutants that pass, each with the reason why it is correct.
const CORRECT: [(&str, &str); 4] = [
    (
        "7: > becomes >=",
        "Repeating a promise rules out nothing new, and the proposer counts each acceptor once.",
    ),
    ("14: >= becomes ==", "The acceptor votes less often, and the majority that has promised still votes."),
    (
        "30: != becomes <",
        "A higher ballot arrives only after a restart. The proposer then uses ballot 0, which the majority that has promised refuses.",
    ),
    ("40: without || is_quorum(this.votes)", "The proposer decides the same value again."),
];

/// Returns the mutants of the reference's lines in this range, each with its name.
fn mutants(range: std::ops::RangeInclusive<usize>) -> Vec<(String, String)> {
    let reference = LabStage::Whole.solution();
    let lines: Vec<&str> = reference.lines().collect();
    let mut mutants = Vec::new();
    for (number, line) in (1..).zip(&lines).filter(|(number, _)| range.contains(number)) {
        let mut add = |change: String, old: &str, new: &str| {
            let mutant =
                [&lines[..number - 1], &[&line.replacen(old, new, 1)], &lines[number..]].concat().join("\n");
            mutants.push((format!("{number}: {change}"), mutant));
        };
        for old in COMPARISONS.into_iter().filter(|old| line.contains(&format!(" {old} "))) {
            for new in COMPARISONS.into_iter().filter(|new| *new != old) {
                add(format!("{old} becomes {new}"), &format!(" {old} "), &format!(" {new} "));
            }
        }
        // A line has at most one simple statement, either on its own or as the body of an `if`.
        if let Some((statement, _)) = line.split_once(';') {
            let statement = if statement.trim().starts_with("if ") {
                statement.split_once("{ ").unwrap().1
            } else {
                statement
            };
            add(format!("without {}", statement.trim()), &format!("{statement};"), "");
        }
        if let Some(guard) = line.trim().strip_prefix("if ").and_then(|it| it.strip_suffix(" { return; }")) {
            for condition in guard.split(" || ") {
                add(format!("without || {condition}"), condition, "false");
            }
        }
    }
    mutants
}

fn assert_survivors_are_correct(range: std::ops::RangeInclusive<usize>, count: usize) {
    let mutants = mutants(range);
    assert_eq!(mutants.len(), count);
    for (name, source) in seeds::one_in(3, mutants) {
        let failure = first_failure(&source, LabStage::Whole);
        assert_eq!(
            failure.is_none(),
            CORRECT.iter().any(|(correct, _)| *correct == name),
            "{name}: {failure:?}"
        );
        // Each failure comes from the change, and has a specific explanation.
        let is_vague =
            |sentence: &str| sentence.contains("Syntax") || sentence.contains("violation is complete");
        assert!(failure.as_ref().is_none_or(|(_, it)| !is_vague(&it.sentence)), "{name}: {failure:?}");
    }
}

#[test]
fn acceptor_mutants_fail_unless_correct_in_ci() {
    assert_survivors_are_correct(1..=18, 14);
}

#[test]
fn proposer_mutants_fail_unless_correct_in_ci() {
    assert_survivors_are_correct(19..=47, 36);
}

#[test]
fn mistakes_that_need_a_large_run_are_found_in_ci() {
    let vote = "voted: ballot, value: value }";
    let mistakes: [&[(&str, &str)]; 9] = [
        // Four or five acceptors.
        &[("acceptor_count() / 2", "1")],
        &[("from in this.promises", "this.promises.len() > 0 && this.promises[-1] == from")],
        // Three or more ballots.
        &[("voted > this.highest", "voted > 0 && this.highest == 0")],
        &[("voted > this.highest", "voted > 0 && (this.highest == 0 || value > this.value)")],
        &[(vote, "voted: if this.disk.voted == 0 { ballot } else { this.disk.voted }, value: value }")],
        &[(
            "promise(ballot, this.disk.voted",
            "promise(ballot, if this.disk.voted > 0 { ballot } else { 0 }",
        )],
        // A second ballot of the same proposer.
        &[("value: value, highest: 0", "value: value, highest: this.highest")],
        // A restart.
        &[
            ("#{ disk: #{ promised: 0, ", "#{ promised: 0, disk: #{ "),
            ("this.disk.promised", "this.promised"),
            ("this.disk = #{ promised: ballot, ", "this.promised = ballot; this.disk = #{ "),
        ],
        &[("ballot != this.ballot || from in this.votes", "ballot < this.ballot || from in this.votes")],
    ];
    for edits in mistakes {
        let failure = first_failure(&edited(edits), LabStage::Whole);
        assert!(
            failure.as_ref().is_some_and(|(it, _)| !it.is_progress() && it.key() != "runs"),
            "{edits:?}: {failure:?}"
        );
    }
}
