//! Tests that the view model stays consistent as a run progresses.

use crate::common::stage::last;
use crate::common::{ALL, Run, pmmc, two};
use app::{AppState, Navigation, Progress};
use paxoscope::protocol::{Act, NodeId, Role, Value};
use paxoscope::scene::{Marks, Size, Stretch, Target, TokenState, journal, timeline, value_slot};
use paxoscope::sim::{Event, History, MsgId};
use paxoscope::text::Terms;
use std::rc::Rc;

#[test]
fn value_keeps_its_colour_when_others_are_proposed() {
    let mut run = Run::new(two());
    let slot = |run: &Run, value: &str| value_slot(&run.world, &Value::new(value));
    run.play(&["ask A zebra"]).phase1("A", 1, ALL).play(&["A accepts?"]);
    assert_eq!(slot(&run, "zebra"), 2);
    run.play(&["ask B ant"]).phase1("B", 2, "top").play(&["crash A"]);
    run.play(&["B>mid prepare", "mid>B promise", "B accepts?"]);
    let proposed: Vec<&str> = run.world.ledger().proposed.iter().map(Value::as_str).collect();
    assert_eq!(proposed, ["zebra", "ant"]);
    assert_eq!((slot(&run, "zebra"), slot(&run, "ant"), slot(&run, "foo")), (2, 3, 0));
}

/// Returns the votes in all rows at a lesson stop, on a stage of this width.
fn values(route: &str, width: f32) -> Vec<String> {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Arrive(route.to_owned()));
    let cards = last(&state.session().expect(route).history, Size { width, height: 800.0 }).nodes;
    let votes = cards.into_iter().flat_map(|placed| placed.pieces);
    votes.filter(|piece| piece.kind == paxoscope::scene::PieceKind::Vote).map(|piece| piece.text).collect()
}

#[test]
fn long_values_are_abbreviated_on_discs() {
    for width in [1440.0, 390.0] {
        assert_eq!(values("#/lesson/converge/38", width), ["W $20", "D $10", "D $10", "D $10", "D $10"]);
        assert_eq!(values("#/lesson/two-proposers/20", width), ["foo"]);
    }
}

#[test]
fn long_scrubber_keeps_every_choice_and_fault() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", ALL);
    let mut history = History::new(Rc::clone(run.world.setup()));
    for event in &run.events {
        history.act(event).expect("a recorded event replays");
    }
    for _ in 0..200 {
        for event in
            [Event::Crash(NodeId(0)), Event::Restart(NodeId(0)), Event::Request(NodeId(1), Value::new("x"))]
        {
            history.act(&event).expect("the event is enabled");
        }
    }
    let ticks = timeline(&history, Terms::Standard).ticks;
    let count = |kind: &str| ticks.iter().filter(|tick| tick.kind == kind).count();
    assert_eq!((count("chosen"), count("fault")), (1, 200));
    assert!(ticks.len() < 450, "other ticks are sampled: {}", ticks.len());
}

/// No node received the message, so every view must show it like a dropped one.
#[test]
fn message_to_a_crashed_node_is_shown_as_lost() {
    let mut history = History::new(Rc::clone(Run::new(two()).world.setup()));
    let (prepare, crash) = (Event::Act(NodeId(0), Act::Prepare { round: 1 }), Event::Crash(NodeId(2)));
    for (event, state, tick) in [
        (&prepare, None, "act"),
        (&Event::Deliver(MsgId(1)), Some(TokenState::Arrived), "prepare"),
        (&crash, None, "fault"),
        (&Event::Deliver(MsgId(0)), Some(TokenState::Lost), "fault"),
        (&Event::Drop(MsgId(2)), Some(TokenState::Lost), "fault"),
    ] {
        history.act(event).expect("the event is enabled");
        let size = Size { width: 844.0, height: 450.0 };
        let tokens = last(&history, size).tokens;
        let gone = tokens.iter().map(|token| token.state).find(|state| !matches!(state, TokenState::Flying));
        assert_eq!(gone, state, "{event:?}");
        let ticks = timeline(&history, Terms::Standard).ticks;
        assert_eq!(ticks.last().map(|tick| tick.kind), Some(tick), "{event:?}");
    }
}

/// Stepping back shows the moment as it was, without animating its messages again.
#[test]
fn messages_animate_only_when_stepping_forward() {
    let mut history = History::new(Rc::clone(Run::new(two()).world.setup()));
    let animated = |history: &History| {
        let tokens = last(history, Size { width: 844.0, height: 450.0 }).tokens;
        tokens.iter().filter(|token| token.start.is_some()).count()
    };
    let answer = Event::Deliver(MsgId(0));
    history.act(&Event::Act(NodeId(0), Act::Prepare { round: 1 })).expect("the event is enabled");
    assert_eq!(animated(&history), 3);
    history.act(&answer).expect("the event is enabled");
    assert_eq!(animated(&history), 1);
    history.seek(1);
    assert_eq!(animated(&history), 0);
    history.act(&answer).expect("a recorded event replays");
    assert_eq!(animated(&history), 1);
    history.seek(0);
    history.seek(1);
    assert_eq!(animated(&history), 3);
}

/// A message that is still in flight highlights the step that sent it.
#[test]
fn journal_highlights_the_steps_that_sent_or_received_a_message() {
    let mut history = History::new(Rc::clone(Run::new(two()).world.setup()));
    for event in [Event::Act(NodeId(0), Act::Prepare { round: 1 }), Event::Deliver(MsgId(0))] {
        history.act(&event).expect("the event is enabled");
    }
    let rows = journal(&history, Terms::Standard, Stretch { from: 0, to: 9 });
    let lit = |message| {
        let marks = Marks { lit: Some(Target::Message(MsgId(message))), selected: None };
        rows.iter().map(|row| row.is_lit(marks)).collect::<Vec<_>>()
    };
    assert_eq!(lit(0), [true, true], "sent, then received");
    assert_eq!(lit(1), [true, false], "in flight");
    assert_eq!(lit(3), [false, true], "the reply");
    assert_eq!(lit(9), [false, false]);
}

/// Seventeen nodes on a 1440×900 screen: four clients send a request, and each of five replicas proposes each request
/// to three leaders. The sixty tokens would overlap.
#[test]
fn crowded_stage_omits_overlapping_tokens() {
    let start = pmmc::cluster("clients=4 requests=1 replicas=5 leaders=3 acceptors=5");
    let mut history = History::new(Rc::clone(start.setup()));
    for client in start.setup().nodes().filter(|&node| start.setup().role(node) == Role::Client) {
        history.act(&Event::Act(client, Act::Ask)).expect("the client has a request");
    }
    let requests: Vec<_> = history.world().in_flight().iter().map(|packet| packet.id).collect();
    for request in requests {
        history.act(&Event::Deliver(request)).expect("the message is in flight");
    }
    let stage = last(&history, Size { width: 844.0, height: 450.0 });
    let flying: Vec<_> = stage.tokens.iter().filter(|token| token.state == TokenState::Flying).collect();
    assert_eq!(flying.len() + stage.hidden, 60);
    assert!(flying.len() > 12, "{}", flying.len());
    let (width, height) = (24.7 * stage.unit, 22.0 * stage.unit);
    for (index, token) in flying.iter().enumerate() {
        for older in &flying[..index] {
            let (x, y) = ((token.at.x - older.at.x).abs(), (token.at.y - older.at.y).abs());
            assert!(
                (width - x).max(0.0) * (height - y).max(0.0) <= 0.2 * width * height,
                "{token:?} {older:?}"
            );
        }
    }
}
