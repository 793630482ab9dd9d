//! Tests the "What does it know?" panel: a node knows only its own actions and the messages it received.

use crate::common::{ALL, Run, two};
use paxoscope::protocol::NodeId;
use paxoscope::scene::{Knowledge, Lanes, Stretch};
use paxoscope::sim::History;
use paxoscope::text::Terms;
use std::rc::Rc;

fn history(run: &Run) -> History {
    let mut history = History::new(Rc::clone(run.world.setup()));
    for event in &run.events {
        history.act(event).expect("a recorded event replays");
    }
    history
}

fn knowledge_of(run: &Run, name: &str) -> Knowledge {
    Knowledge::of(&history(run), run.node(name), Terms::Standard)
}

/// Returns the last message that a node received from each other node, as "name: message".
fn last_received(run: &Run, name: &str) -> Vec<String> {
    let known = knowledge_of(run, name);
    let setup = run.world.setup();
    let entry = |node: NodeId| known.heard(node).map(|message| format!("{}: {message}", setup.name(node)));
    setup.nodes().filter_map(entry).collect()
}

fn steps(run: &Run, name: &str) -> Vec<usize> {
    let known = knowledge_of(run, name);
    (1..=run.events.len()).filter(|&step| known.knows_step(step)).collect()
}

#[test]
fn node_knows_the_last_message_from_each_sender() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare"]);
    assert_eq!(
        (last_received(&run, "top"), last_received(&run, "A")),
        (vec!["A: prepare (1,A)".to_owned()], Vec::new())
    );
    run.play(&["top>A promise", "B prepares 2", "B>top prepare", "A>mid prepare", "mid>A promise"]);
    assert_eq!(
        last_received(&run, "A"),
        ["top: promise (1,A)", "mid: promise (1,A)"],
        "A has received nothing about B"
    );
    run.play(&["A accepts?", "A>top accept"]);
    assert_eq!(last_received(&run, "top"), ["A: accept ((1,A), foo)", "B: prepare (2,B)"]);
}

/// B's prepare is in A's causal past, but no message to A reports it.
#[test]
fn knowledge_excludes_unreported_causal_past() {
    let mut run = Run::new(two());
    run.play(&["B prepares 1", "B>top prepare", "A prepares 2", "A>top prepare", "top>A promise"]);
    assert_eq!(last_received(&run, "A"), ["top: promise (2,A)"]);
    assert_eq!(steps(&run, "A"), [3, 4, 5], "A knows its own steps and that top received its prepare");
}

#[test]
fn crash_erases_received_messages() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?", "A>top accept", "A>mid accept", "top>A accepted"]);
    run.play(&["mid>A accepted", "A tells", "A>l1 success"]);
    assert!(knowledge_of(&run, "l1").knows_chosen && !last_received(&run, "l1").is_empty());
    run.play(&["crash l1", "restart l1"]);
    assert!(!knowledge_of(&run, "l1").knows_chosen);
    assert_eq!((last_received(&run, "l1"), steps(&run, "l1").len()), (Vec::new(), 2));
}

/// No node knows about message losses or future steps.
#[test]
fn node_knows_only_its_own_and_reported_steps() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare", "drop A>mid prepare", "B prepares 2"]);
    assert_eq!((steps(&run, "A"), steps(&run, "top"), steps(&run, "B")), (vec![1], vec![1, 2], vec![4]));
}

/// A value is chosen before any node knows it, since the last acceptor sees only its own acceptance.
#[test]
fn choice_is_known_only_after_a_quorum_or_a_success_message() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?", "A>top accept", "A>mid accept"]);
    let chosen_at = run.world.ledger().chosen.get(0).expect("chosen").step as usize;
    for name in ["A", "B", "top", "mid", "bot", "l1"] {
        assert!(!knowledge_of(&run, name).knows_choice(chosen_at), "{name} can't know yet");
        assert!(!knowledge_of(&run, name).knows_chosen, "{name} can't know yet");
    }
    run.play(&["top>A accepted"]);
    assert!(!knowledge_of(&run, "A").knows_choice(chosen_at), "only one of two acceptances has arrived");
    run.play(&["mid>A accepted"]);
    assert!(knowledge_of(&run, "A").knows_choice(chosen_at) && knowledge_of(&run, "A").knows_chosen);
    run.play(&["A tells", "A>l1 success"]);
    assert!(knowledge_of(&run, "l1").knows_choice(chosen_at), "the learner received a success message");
    assert!(!knowledge_of(&run, "B").knows_choice(chosen_at));
}

/// Once elected, the leader has promises from every acceptor but no acceptances.
#[test]
fn slot_choice_is_known_only_after_a_quorum_or_a_decision() {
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
            assert!(
                !knowledge_of(&run, name).knows_choice(chosen_at),
                "{name} can't know yet that {value} is chosen"
            );
        }
        run.play(&["a1>L0 accepted"]);
        assert!(
            !knowledge_of(&run, "L0").knows_choice(chosen_at),
            "{value}: only one of two acceptances has arrived"
        );
        run.play(&["a2>L0 accepted"]);
        assert!(knowledge_of(&run, "L0").knows_choice(chosen_at), "{value}");
        run.play(&["L0>R2 success"]);
        assert!(
            knowledge_of(&run, "R2").knows_choice(chosen_at),
            "{value}: the replica received the decision"
        );
        assert!(!knowledge_of(&run, "R1").knows_choice(chosen_at), "{value}");
        run.play(&["L0>R1 success"]);
    }
}

/// One message arrived, one was lost and one is in flight.
#[test]
fn sender_does_not_know_message_outcomes() {
    use paxoscope::scene::Ink;
    use paxoscope::scene::diagram::{Diagram, DiagramInk, Story};
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare", "drop A>mid prepare"]);
    let history = history(&run);
    let (knowledge, lanes) = (Knowledge::of(&history, run.node("A"), Terms::Standard), Lanes::default());
    let story = Story { knowledge: Some(&knowledge), ..Story::new(&history, Terms::Standard, &lanes) };
    let parts = Diagram::figure(&story, Stretch::all(&history)).drawing.parts;
    let is_outcome = |ink| {
        matches!(ink, Ink::Diagram(DiagramInk::Promise(_) | DiagramInk::Lost(_) | DiagramInk::InFlight(_)))
    };
    let outcomes: Vec<_> = parts.iter().filter(|part| is_outcome(part.ink)).collect();
    assert!(outcomes.len() >= 3 && outcomes.iter().all(|part| part.is_unknown), "{outcomes:?}");
}
