//! What a node's view shows, and who knows of a choice.

use crate::check::possible::{log_with_one_proposal, replay};
use crate::common::runs::scheduled_events;
use crate::common::stage::{LAPTOP, last};
use crate::common::{ALL, Run, seeds, two};
use paxoscope::check::possible::{Question, possible_runs};
use paxoscope::protocol::{Act, NodeId};
use paxoscope::scene::{Exposure, PieceKind, View, own_knowledge, possibilities, who_knows};
use paxoscope::sim::{Event, History, LocalHistory, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;

fn history(run: &Run) -> History {
    replay(run.world.setup(), &run.events)
}

fn status(run: &Run) -> String {
    let history = history(run);
    who_knows(&history, &View::of(&history, Terms::Standard))
}

fn view_of(run: &Run, name: &str) -> History {
    LocalHistory::of(&history(run), run.node(name)).view()
}

#[test]
fn status_says_who_knows_of_the_choice() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).play(&["A accepts?", "A>top accept"]);
    assert_eq!(status(&run), "");
    assert_eq!(status(run.play(&["A>mid accept", "top>A accepted"])), "nobody knows yet");
    assert_eq!(status(run.play(&["mid>A accepted"])), "A knows");
    assert_eq!(status(run.phase1("B", 2, "top mid")), "A and B know", "two promises report the same vote");
    assert_eq!(status(run.play(&["crash A", "crash B", "restart B"])), "nobody knows yet");
}

#[test]
fn node_that_learns_from_one_vote_does_not_know() {
    let mut config = two();
    paxoscope::protocol::Cluster::set(&mut config, "learns", "first-vote").expect("a rule");
    let mut run = Run::new(config);
    run.phase1("A", 1, ALL).phase2("A", "top");
    let view = view_of(&run, "A");
    assert_eq!(own_knowledge(&view, &View::of(&view, Terms::Standard)), "A takes foo to be chosen");
}

#[test]
fn view_shows_what_was_heard_until_a_crash() {
    let mut run = Run::new(two());
    run.phase1("A", 1, "top mid")
        .play(&["A accepts?", "A>top accept", "A>mid accept"])
        .phase1("B", 2, "mid bot");
    let shown = |run: &Run| {
        let stage = last(&view_of(run, "B"), LAPTOP);
        let has_vote =
            |pieces: &[paxoscope::scene::Piece]| pieces.iter().any(|piece| piece.kind == PieceKind::Vote);
        stage.nodes.iter().map(|node| (node.exposure, has_vote(&node.pieces))).collect::<Vec<_>>()
    };
    let (unknown, own) = ((Exposure::Unknown, false), (Exposure::Own, false));
    assert_eq!(
        shown(&run),
        [unknown, own, unknown, (Exposure::Heard, true), (Exposure::Heard, false), unknown]
    );
    assert_eq!(
        shown(run.play(&["crash B", "restart B"])),
        [unknown, own, unknown, unknown, unknown, unknown]
    );
}

#[test]
fn every_node_has_a_view_with_its_own_state_and_no_message_in_flight() {
    for (index, setup) in seeds::cases((0..).zip(super::unscripted::clusters())) {
        let setup = Rc::new(setup);
        let history =
            replay(&setup, &scheduled_events(&setup, &Schedule::Random(RandomSchedule::stormy(index)), 80));
        for node in setup.nodes() {
            let view = LocalHistory::of(&history, node).view();
            assert_eq!(view.world().node(node), history.world().node(node), "{}", setup.key());
            let stage = last(&view, LAPTOP);
            assert!(stage.tokens.iter().all(|token| !token.state.is_in_flight()), "{}", setup.key());
            assert!(stage.nodes.iter().all(|placed| stage.has_room_for(placed)), "{}", setup.key());
        }
    }
}

/// Without adoption, S1 replaces its vote for its own a with one for b.
#[test]
fn command_that_a_leader_has_replaced_is_no_mere_example() {
    let mut run = log_with_one_proposal("textbook-multi-paxos&adoption=own");
    run.apply(&Event::Act(NodeId(0), Act::Prepare { round: 4 })).expect("one of its ballots");
    run.apply(&run.world.new_request(NodeId(0), "b")).expect("a request");
    run.play(&["S1>S3 prepare", "S3>S1 promise"]);
    run.apply(&Event::Act(NodeId(0), Act::Resend { place: 0 })).expect("an open slot");
    let local = LocalHistory::of(&history(&run), NodeId(0));
    let seen = local.view();
    let question = Question::of(&seen).expect("a new leader");
    let shown = possibilities(&seen, &View::of(&seen, Terms::Standard), &question, &possible_runs(&local));
    assert_eq!(shown.pictures[0].verdict, "a is chosen");
    assert!(!shown.key.contains("has not heard"), "{}", shown.key);
}
