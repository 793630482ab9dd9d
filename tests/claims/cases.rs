//! Runs about which the page can easily say something false. `tests/cases/claims.tsv` has their addresses.

use super::what_if::false_statements;
use crate::common::cases::case;
use crate::common::student::at;
use app::AppState;
use paxoscope::scene::diagram::{Diagram, Story};
use paxoscope::scene::{Lanes, LineMark, StepGroup, Stretch, algorithm, proof, safety};
use paxoscope::sim::History;
use paxoscope::text::Terms;

fn opened(name: &str) -> AppState {
    let addresses = case("claims.tsv");
    at(addresses.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('\t')).expect(name))
}

fn run(state: &AppState) -> History {
    state.session().expect("a run").history.until_cursor()
}

fn diagram(name: &str) -> Diagram {
    let run = run(&opened(name));
    Diagram::figure(&Story::new(&run, Terms::Standard, &Lanes::default()), Stretch::all(&run))
}

#[test]
fn verdicts_say_what_the_replay_shows() {
    const SAME: &str = "In this run, the outcome is the same.";
    for (name, verdict) in [
        ("lost-arrives-1", "The outcome is the same after a retry. P₁ starts a new ballot."),
        ("drop-undone-1", SAME),
        ("later-1", SAME),
        (
            "livelock-1",
            "Still unfinished at the limit of 9,500 ms. Leaders do not last: 17 ballots have won phase 1 in this run.",
        ),
        ("livelock-3", "Still undecided at the limit of 3,200 ms."),
        (
            "remedy-1",
            "Still undecided at the limit of 9,500 ms. Leaders do not last: 7 have been elected in this run. Still waiting: C₁.",
        ),
        ("remedy-2", "Blocked until one of S₁, S₂ restarts."),
        ("false-retry-1", SAME),
        ("stalled-1", SAME),
        ("retired-1", SAME),
    ] {
        let view = opened(name).what_if_view().expect(name);
        let answer = view.answer.expect(name);
        assert_eq!(format!("{} {}", answer.conclusion, answer.explanation).trim(), verdict, "{name}");
        assert_eq!(false_statements(&view.past, str::to_owned), [""; 0], "{name}");
    }
}

#[test]
fn crashing_the_current_acceptors_blocks_a_reconfigured_cluster() {
    let state = at("#/lesson/pmmc-reconfigure/22");
    let run = run(&state);
    let mut world = paxoscope::sim::World::clone(run.world());
    for name in ["a4", "a5"] {
        let node = world.setup().node_named(name).expect(name);
        world.apply(&paxoscope::sim::Event::Crash(node)).expect("the node is up");
    }
    assert!(paxoscope::check::lack(&world).is_some());
}

#[test]
fn link_with_an_impossible_move_opens_and_explains_it() {
    let state = at("#/what-if/crash=2,0+move=0,8/lesson/paxos-run/13");
    let problem = state.problem.as_ref().expect("an explanation").words();
    assert!(problem.contains("The replay cannot show what would happen if prepare 1"), "{problem}");
    assert!(problem.ends_with("A₁ is down by then."), "{problem}");
    assert_eq!(state.what_if_view().expect("the question").clauses.len(), 1);
}

#[test]
fn diagram_outlines_every_vote_of_a_quorum() {
    for (name, title, count) in [
        ("raft-outline-1", "x is now committed at index 1, on S₁, S₂", 1),
        ("raft-outline-2", "d is now committed at index 3, on S₂, S₃, S₅", 2),
        ("missing-vote", "x is chosen in ballot 1 by A₁, A₃", 2),
    ] {
        assert_eq!(
            diagram(name).outlines.iter().filter(|(text, _)| text.contains(title)).count(),
            count,
            "{name}"
        );
    }
}

#[test]
fn word_chosen_stands_at_the_vote_that_completes_the_quorum() {
    let diagram = diagram("chosen-word-1");
    let (_, word) = diagram.texts.iter().find(|(text, _)| text.starts_with("chosen: ")).expect("the word");
    let mut outlines: Vec<f32> = diagram.outlines.iter().map(|(_, rect)| rect.centre().x).collect();
    outlines.sort_by(f32::total_cmp);
    assert!((word.centre().x - outlines[1]).abs() < (word.centre().x - outlines[0]).abs());
}

#[test]
fn heartbeats_are_counted_for_each_sender() {
    let diagram = diagram("heartbeats-1");
    let headings = diagram.texts.windows(2).filter(|lines| lines[1].0 == "heartbeats");
    let mut counts: Vec<&str> = headings.map(|lines| lines[0].0.as_str()).collect();
    counts.sort_unstable();
    assert_eq!(counts, ["2", "3"]);
}

#[test]
fn algorithm_marks_refusals_and_bugs_for_what_they_are() {
    for (name, mark, remark) in [
        ("nack-1", LineMark::Current, "P₁: a late refusal; it has learned the value of 1"),
        ("nack-3", LineMark::Current, "P₂: one refusal: 1 is already promised"),
        ("bug-unmarked-1", LineMark::Broken, "P₁: counts the promise from A₁ twice"),
        ("bug-unmarked-3", LineMark::Broken, "P₁: counts a promise for the old ballot 1"),
    ] {
        let state = opened(name);
        let run = run(&state);
        let lines = algorithm(state.view().zip(Some(StepGroup::since(&run, run.position() - 1))));
        let marked: Vec<_> =
            lines.iter().filter_map(|line| Some((line.mark?, line.remark.as_str()))).collect();
        assert_eq!(marked, [(mark, remark)], "{name}");
    }
}

#[test]
fn proof_stops_at_a_premise_that_fails() {
    for (name, words) in [
        ("proof-guarantee-1", "guarantees nothing for later ballots"),
        ("proof-induction-1", "it is not below 2. So this induction does not apply"),
        ("proof-rule-off-1", "only happens to propose x"),
    ] {
        let state = opened(name);
        let steps = proof(&run(&state), &state.view().expect("a run"));
        let last = &steps.last().expect("a step").text;
        assert!(last.contains(words), "{name}: {last}");
    }
}

#[test]
fn two_values_in_a_slot_are_not_safe() {
    let status = safety(&opened("two-chosen-1").view().expect("a run"));
    assert_eq!(status.chosen_words, "m1 and m2 are both chosen in slot 1!");
    assert!(!status.choice_holds);
}
