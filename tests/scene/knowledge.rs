//! "What does it know?": a node knows what it did and what it was told, and nothing else.

use crate::common::{ALL, Run, two};
use paxoscope::protocol::NodeId;
use paxoscope::scene::{Course, Ink, Knowledge, Lanes, Metrics, Shape, Size, Stretch, diagram, sketch};
use paxoscope::sim::History;
use paxoscope::text::Terms;
use std::rc::Rc;

fn history(run: &Run) -> History {
    let mut history = History::new(Rc::clone(run.world.setup()));
    for event in &run.events {
        history.act(event).expect("it happened before");
    }
    history
}

fn ask(run: &Run, name: &str) -> Knowledge {
    Knowledge::of(&history(run), run.node(name), Terms::Standard)
}

/// What a node heard last of each other one, as "name: message".
fn heard(run: &Run, name: &str) -> Vec<String> {
    let known = ask(run, name);
    let setup = run.world.setup();
    let said = |node: NodeId| known.heard(node).map(|words| format!("{}: {words}", setup.name(node)));
    setup.nodes().filter_map(said).collect()
}

fn steps(run: &Run, name: &str) -> Vec<usize> {
    let known = ask(run, name);
    (1..=run.events.len()).filter(|&step| known.knows_step(step)).collect()
}

#[test]
fn a_node_knows_of_another_one_what_that_told_it_last() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare"]);
    assert_eq!((heard(&run, "top"), heard(&run, "A")), (vec!["A: prepare (1,A)".to_owned()], Vec::new()));
    run.play(&["top>A promise", "B prepares 2", "B>top prepare", "A>mid prepare", "mid>A promise"]);
    assert_eq!(heard(&run, "A"), ["top: promise (1,A)", "mid: promise (1,A)"], "of B, nobody told it");
    run.play(&["A accepts?", "A>top accept"]);
    assert_eq!(heard(&run, "top"), ["A: accept (1,A) foo", "B: prepare (2,B)"]);
}

/// That others told a node something is in its causal past, but not what they were told.
#[test]
fn nothing_is_known_of_what_no_message_said() {
    let mut run = Run::new(two());
    run.play(&["B prepares 1", "B>top prepare", "A prepares 2", "A>top prepare", "top>A promise"]);
    assert_eq!(heard(&run, "A"), ["top: promise (2,A)"]);
    assert_eq!(steps(&run, "A"), [3, 4, 5], "what it did, and that top had its prepare");
}

#[test]
fn a_crash_takes_what_was_heard() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?", "A>top accept", "A>mid accept", "top>A accepted"]);
    run.play(&["mid>A accepted", "A tells", "A>l1 success"]);
    assert!(ask(&run, "l1").knows_chosen && !heard(&run, "l1").is_empty());
    run.play(&["crash l1", "restart l1"]);
    assert!(!ask(&run, "l1").knows_chosen);
    assert_eq!((heard(&run, "l1"), steps(&run, "l1").len()), (Vec::new(), 2));
}

/// Where a message was lost is no node's to know, nor what has yet to happen.
#[test]
fn a_node_knows_of_its_steps_and_of_those_that_it_was_told_of() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare", "drop A>mid prepare", "B prepares 2"]);
    assert_eq!((steps(&run, "A"), steps(&run, "top"), steps(&run, "B")), (vec![1], vec![1, 2], vec![4]));
}

/// A value is chosen before anybody knows: the last acceptor knows of its own acceptance only.
#[test]
fn a_choice_is_known_to_who_can_know_of_every_acceptance() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?", "A>top accept", "A>mid accept"]);
    let chosen_at = run.world.ledger().chosen.get(0).expect("chosen").step as usize;
    for name in ["A", "B", "top", "mid", "bot", "l1"] {
        assert!(!ask(&run, name).knows_choice(chosen_at), "{name} can't know yet");
        assert!(!ask(&run, name).knows_chosen, "{name} can't know yet");
    }
    run.play(&["top>A accepted"]);
    assert!(!ask(&run, "A").knows_choice(chosen_at), "one of two");
    run.play(&["mid>A accepted"]);
    assert!(ask(&run, "A").knows_choice(chosen_at) && ask(&run, "A").knows_chosen);
    run.play(&["A tells", "A>l1 success"]);
    assert!(ask(&run, "l1").knows_choice(chosen_at), "told by one who knew");
    assert!(!ask(&run, "B").knows_choice(chosen_at));
}

/// The leader has heard from every acceptor when it is elected, and of no acceptance.
#[test]
fn so_it_is_with_the_slots_of_a_log() {
    let mut run = Run::with("pmmc", &[("clients", "0"), ("application", "none")]);
    run.play(&["L0 prepares 0"]).every("L0>* prepare").every("*>L0 promise");
    for value in ["A", "B"] {
        run.play(&[&format!("ask R1 {value}"), "R1>L0 propose", "L0>a1 accept", "L0>a2 accept"]);
        let chosen_at = run.events.len();
        assert_eq!(
            run.world.ledger().chosen.iter().last().map(|choice| choice.step as usize),
            Some(chosen_at)
        );
        for name in ["L0", "L1", "R1", "a1", "a2", "a3"] {
            assert!(!ask(&run, name).knows_choice(chosen_at), "{name} can't know yet that {value} is chosen");
        }
        run.play(&["a1>L0 accepted"]);
        assert!(!ask(&run, "L0").knows_choice(chosen_at), "{value}: one of two");
        run.play(&["a2>L0 accepted"]);
        assert!(ask(&run, "L0").knows_choice(chosen_at), "{value}");
        run.play(&["L0>R2 success"]);
        assert!(ask(&run, "R2").knows_choice(chosen_at), "{value}: told by one who knew");
        assert!(!ask(&run, "R1").knows_choice(chosen_at), "{value}");
        run.play(&["L0>R1 success"]);
    }
}

/// One has arrived, one was lost, and one is on its way: who sent them can't tell, and is shown as much of each.
#[test]
fn a_sender_does_not_know_what_became_of_its_messages() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare", "drop A>mid prepare"]);
    let history = history(&run);
    let mut diagram = diagram(&history, Terms::Standard, &Lanes::default(), Stretch::all(&history));
    diagram.knowledge = Some(Knowledge::of(&history, run.node("A"), Terms::Standard));
    let size = Size { width: 800.0, height: 300.0 };
    let parts = sketch(&diagram, Metrics::fitting(30.0, size, diagram.lanes.len())).parts;
    let lines = parts.iter().filter_map(|part| match (part.ink, &part.shape) {
        (Ink::Flight(_, course), Shape::Line(from, to)) if course != Course::Tip => {
            Some((part.is_unknown, (to.x - from.x).hypot(to.y - from.y).round()))
        }
        _ => None,
    });
    let (unknown, known): (Vec<_>, Vec<_>) = lines.partition(|line| line.0);
    assert_eq!(unknown.len(), 4, "three prepares, and a promise of which A has not heard");
    assert_eq!(known, [(false, 26.0); 3]);
}
