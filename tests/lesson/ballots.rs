//! Ballots that an author picks are unique, or get a warning.

use crate::common::lessons::played;
use crate::common::student::at;
use app::Simulation;
use paxoscope::check::{Bounds, Finder, Goal, Outcome, Search};
use paxoscope::lesson::{parse, run, warnings};
use paxoscope::protocol::{Act, NodeId, Value};
use paxoscope::sim::{Event, World};

const EXAM: &str = "proposers: P1 wants x from 2; P2 wants y from 6\nacceptors: a b c\nnumbers: plain";
const USUAL: &str = "proposers: P1 wants x; P2 wants y\nacceptors: a b c\nnumbers: plain";

/// Returns the lines with a warning. The script starts at line 10 if there are four settings.
fn warned(settings: &str, script: &str) -> Vec<usize> {
    let source =
        format!("---\ntitle: T\n{settings}\n---\n## P\n```run\n{}\n```\n", script.replace(';', "\n"));
    run(&parse("case", &source).expect("a lesson")).expect("the lesson passes");
    warnings(&source).iter().map(|warning| warning.line).collect()
}

#[test]
fn stored_lesson_with_a_shared_ballot_holds_and_warns_at_both_prepares() {
    let source = include_str!("../cases/verdicts/same-ballot-no-warning.md");
    assert!(run(&parse("case", source).expect("a lesson")).is_ok());
    let warnings = warnings(source);
    assert_eq!(warnings.iter().map(|it| it.line).collect::<Vec<_>>(), [10, 14]);
    assert!(warnings[0].message.contains("belongs to P2") && warnings[0].message.contains("stride: 10"));
}

#[test]
fn only_a_ballot_that_another_proposer_uses_or_can_reach_gets_a_warning() {
    let usual = format!("{USUAL}\neager: no");
    assert_eq!(warned(&usual, "P1 prepares 4; P2 prepares; fire retry P2"), [10, 12]);
    assert_eq!(warned(&usual, "P2 prepares 6; P1 prepares 4"), [0; 0], "P2 has passed ballot 4");
    assert_eq!(warned(&usual, "P1 prepares 5; P2 prepares 8; P1 prepares"), [0; 0]);
    assert_eq!(warned(&usual.replace("plain", "pairs"), "P1 prepares 2; P2 prepares 2"), [0; 0]);
    let servers = "proposers: S1 wants x; S2 wants y\nacceptors: S1 S2 S3\nnumbers: plain\neager: no";
    assert_eq!(warned(servers, "S1 prepares 4; S2 prepares 6"), [11]);
}

#[test]
fn ballot_of_a_given_state_gets_a_warning_when_another_proposer_uses_it() {
    let usual = format!("{USUAL}\neager: no");
    assert_eq!(warned(&usual, "given a: accepted = (5, y); P1 prepares 5"), [11]);
    assert_eq!(warned(&usual, "given a: accepted = (5, y); P1 prepares 7"), [0; 0]);
}

#[test]
fn first_ballots_whose_sequences_meet_get_a_warning_unless_written_as_equal() {
    assert_eq!(warned(EXAM, "P1 prepares"), [3]);
    assert_eq!(warned(&EXAM.replace(" from 6", ""), "P1 prepares"), [3], "P2 starts at 2 as well");
    assert_eq!(warned(&EXAM.replace('6', "2"), "P1 prepares; P2 prepares"), [0; 0]);
}

#[test]
fn stride_makes_the_ballots_of_an_exam_safe_in_ci() {
    let is_safe = |settings: &str| {
        let root = World::clone(
            played(&format!("{settings}\nrepeats: promised"), "P1 prepares; P2 prepares").world(),
        );
        let bounds = Bounds::parse("proposals=2").expect("bounds");
        Finder::new(root, bounds, vec![Goal::parse("agreement").expect("a goal")]).run().0
            == Outcome::Complete
    };
    let spaced = format!("{EXAM}\nstride: 10");
    assert_eq!([is_safe(EXAM), is_safe(&spaced)], [false, true]);
    let script = "P1 prepares; P2 prepares; P1 prepares 7; P1 prepares; fire retry P2; \
                  expect in flight: prepare 12 P1 -> a; expect in flight: prepare 16 P2 -> a";
    assert_eq!(warned(&spaced, script), [0; 0]);
}

#[test]
fn search_from_a_run_lets_a_proposer_catch_up_with_one_proposal() {
    let vote = |prepare: &str| {
        format!(
            "{prepare} to a, c; deliver every prepare; deliver every promise; P1 sends accept to c; deliver every accept"
        )
    };
    for (settings, prepare) in [
        (USUAL, "P1 prepares 2"),
        (USUAL, "P1 prepares 41"),
        (&USUAL.replace("plain", "pairs"), "P1 prepares 7"),
    ] {
        let root = World::clone(played(settings, &vote(prepare)).world());
        let goals = || vec![Goal::Chosen(Some(Value::new("y")))];
        let full = Search::new(root.clone(), Bounds::default(), goals()).run().0;
        for outcome in [full, Finder::new(root, Bounds::default(), goals()).run().0] {
            assert!(
                matches!(&outcome, Outcome::Found(_, events) if events.len() == 8),
                "{prepare}: {outcome:?}"
            );
        }
    }
}

#[test]
fn sandbox_warns_when_a_typed_ballot_belongs_to_another_proposer() {
    for (settings, round, is_shared) in
        [("plain", 2, true), ("plain", 3, false), ("plain&stride=10", 4, false)]
    {
        let mut state = at(&format!("#/sandbox?numbers={settings}"));
        state.handle(Simulation::Do(Event::Act(NodeId(0), Act::Prepare { round })));
        assert_eq!(state.problem, None);
        let is_warned =
            state.notice.as_deref().is_some_and(|text| text.starts_with("Ballot 2 also belongs to B."));
        assert_eq!((is_warned, state.notice.is_some()), (is_shared, is_shared), "{settings} {round}");
    }
}
